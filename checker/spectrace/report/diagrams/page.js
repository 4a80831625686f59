'use strict';
const $ = id => document.getElementById(id);
const data = JSON.parse($('data').textContent);
const rows = [...document.querySelectorAll('tr[data-n]')];
const last = rows.length - 1;
const main = document.querySelector('main');
let now = -1, link;

// The values after step n: the initial values with the changes of steps 1 to n.
function values(n) {
  const found = data.first.slice();
  for (let i = 1; i <= n; i++) for (const [place, value] of data.steps[i].changes) found[place] = value;
  return found;
}

function element(name, text, look) {
  const made = document.createElement(name);
  if (text !== undefined) made.textContent = text;
  if (look) made.className = look;
  return made;
}

function state(n) {
  const found = values(n), changed = new Set(data.steps[n].changes.map(c => c[0])), made = [];
  for (const [name, places] of data.groups) {
    const card = element('section', undefined, name !== '' && name === data.steps[n].process ? 'on' : '');
    if (name !== '') card.append(element('h2', name));
    for (const [place, path] of places) {
      if (found[place] === null || found[place] === undefined) continue;
      const line = element('div'), isolate = element('bdi', path);
      line.append(isolate, ': ', element('bdi', found[place], changed.has(place) ? 'new' : ''));
      card.append(line);
    }
    if (card.querySelector('div')) made.push(card);
  }
  const box = $('state');
  box.replaceChildren(...made);
  const first = box.querySelector('.new') ?? box.querySelector('.on');
  box.scrollTop = first ? Math.max(0, first.offsetTop - box.offsetTop - box.clientHeight / 2) : 0;
}

function go(n, scroll = true) {
  if (last < 0) return;
  n = Math.max(0, Math.min(last, n));
  if (n === now) return;
  const place = scroll && scrollTarget(n);  // read before anything changes: the page is laid out once
  if (now >= 0) {
    rows[now].classList.remove('on');
    rows[now].removeAttribute('aria-current');
    for (const hot of [...document.getElementsByClassName('hot')]) hot.classList.remove('hot');
  }
  now = n;
  rows[n].classList.add('on');
  rows[n].setAttribute('aria-current', 'step');
  for (const arrow of data.steps[n].arrows)
    for (const part of document.getElementsByClassName('a' + arrow)) part.classList.add('hot');
  $('now').textContent = n ? `step ${n} of ${last}: ${data.steps[n].label}` : data.steps[0].label;
  $('first').disabled = $('back').disabled = n === 0;
  $('next').disabled = $('last').disabled = n === last && !loops();
  state(n);
  if (place) main.scrollTo(...place);
  clearTimeout(link);
  link = setTimeout(() => {
    try { history.replaceState(null, '', n ? '#' + n : location.pathname + location.search); } catch { /* in a notebook */ }
  }, 150);
}

// Where to scroll, so that a step and its process can be seen.
function scrollTarget(n) {
  const row = rows[n], cell = row.children[1], head = document.querySelector('thead').offsetHeight;
  let left = main.scrollLeft, top = main.scrollTop;
  const start = row.offsetTop, end = start + row.offsetHeight, height = main.clientHeight;
  if (start < top + head) top = start - head;
  else if (end > top + height || n === last) top = n === last && document.querySelector('.why') ? start - head : end - height;
  const x = data.steps[n].x, room = main.clientWidth - textWidth();
  if (x !== null && (cell.offsetLeft + x < left + 60 || cell.offsetLeft + x > left + room - 60)) left = cell.offsetLeft + x - room / 2;
  return [left, top];
}

// The width of the text column, which stays visible when the lanes scroll sideways.
const textWidth = () => getComputedStyle(rows[0].lastElementChild).position === 'sticky' ? rows[0].lastElementChild.offsetWidth : 0;
const loops = () => data.loop !== null && data.loop < last;
const next = () => go(now === last && loops() ? data.loop + 1 : now + 1);

document.querySelector('tbody')?.addEventListener('click', event => {
  const row = event.target.closest('tr[data-n]');
  if (row && !String(getSelection())) go(+row.dataset.n, false);
});
$('first').onclick = () => go(0);
$('back').onclick = () => go(now - 1);
$('next').onclick = next;
$('last').onclick = () => go(last);
const KEYS = { ArrowRight: next, ArrowDown: next, j: next, ArrowLeft: () => go(now - 1), ArrowUp: () => go(now - 1), k: () => go(now - 1),
  Home: () => go(0), End: () => go(last), PageDown: () => go(now + 10), PageUp: () => go(now - 10) };
addEventListener('keydown', event => {
  if (event.ctrlKey || event.altKey || event.metaKey || !Object.hasOwn(KEYS, event.key)) return;
  event.preventDefault();
  KEYS[event.key]();
});
addEventListener('hashchange', () => go(+location.hash.slice(1) || 0));
go(+location.hash.slice(1) || 0);
