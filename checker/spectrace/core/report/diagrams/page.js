// Steps through a sequence diagram. Step 0 is the first state; the address names the step as #n.

const rows = [...document.querySelectorAll('tr[data-n]')];
const details = [...document.querySelectorAll('.detail')];
const hiddenVariables = new Set();
const last = rows.length - 1;
const hasCycle = data.loop !== null && data.loop < last;
let current = -1;
let addressTimer;
let matches = [];  // the steps that have the text of the search

function select(n, scroll = true) {
  n = Math.max(0, Math.min(last, n));
  if (n === current) return;
  // Measure before anything changes, so that the browser lays the page out only once.
  const target = scroll && scrollTarget(n);
  highlight(n);
  current = n;
  const label = data.steps[n].label;
  $('now').textContent = n ? `step ${n} of ${last}: ${label}` : label;
  $('first').disabled = $('back').disabled = n === 0;
  $('next').disabled = $('last').disabled = n === last && !hasCycle;
  showState();
  $('panel').scrollTop = 0;
  if (target) main.scrollTo(target);
  clearTimeout(addressTimer);
  addressTimer = setTimeout(updateAddress, 150);  // browsers limit how often it may change
}

function highlight(n) {
  rows[current]?.classList.remove('on');
  rows[current]?.removeAttribute('aria-current');
  for (const part of [...document.getElementsByClassName('hot')]) part.classList.remove('hot');
  details[current]?.classList.remove('on');
  details[n].classList.add('on');
  rows[n].classList.add('on');
  rows[n].setAttribute('aria-current', 'step');
  for (const arrow of data.steps[n].arrows) {
    for (const part of document.getElementsByClassName('a' + arrow)) part.classList.add('hot');
  }
}

function showState() {
  $('state').replaceChildren(...stateCards(data, current, hiddenVariables));
}

function switchVariable({ value, checked }) {
  hiddenVariables[checked ? 'delete' : 'add'](value);
  for (const part of document.querySelectorAll('[data-v]')) part.hidden = hiddenVariables.has(part.dataset.v);
  showState();
  search();
}

// Marks the steps whose label or effects have the text, apart from hidden variables.
function search() {
  const wanted = $('search').value.toLowerCase();
  const hasText = part => !part.hidden && part.textContent.toLowerCase().includes(wanted);
  const listParts = n => [...details[n].children, ...rows[n].querySelectorAll('[data-v]')];
  matches = wanted ? [...rows.keys()].filter(n => listParts(n).some(hasText)) : [];
  rows.forEach((row, n) => row.classList.toggle('match', matches.includes(n)));
  $('found').textContent = wanted && `${matches.length} found`;
}

function selectMatch(backwards) {
  const ordered = backwards ? matches.toReversed() : matches;
  select(ordered.find(n => backwards ? n < current : n > current) ?? ordered[0] ?? current);
}

function toggleVariables() {
  $('variables').open = !$('variables').open;
  $('variables').firstChild.focus();
}

function updateAddress() {
  const address = current === data.start ? location.pathname + location.search : '#' + current;
  try {
    history.replaceState(null, '', address);
  } catch {
    // A page in a notebook has no address.
  }
}

// The nearest scroll position at which step n and its lane are in view.
function scrollTarget(n) {
  const row = rows[n];
  const headerHeight = document.querySelector('thead').offsetHeight;
  const bottom = n === last ? main.scrollHeight : row.offsetTop + row.offsetHeight;
  let top = Math.max(main.scrollTop, bottom - main.clientHeight);
  top = Math.min(top, row.offsetTop - headerHeight);

  let left = main.scrollLeft;
  if (data.steps[n].x !== null) {
    const x = row.children[1].offsetLeft + data.steps[n].x;
    const lanesWidth = main.clientWidth - stickyDetailsWidth();
    if (x < left + 60 || x > left + lanesWidth - 60) left = x - lanesWidth / 2;
  }
  return { left, top };
}

// On a wide screen, the column of details stays in view while the lanes scroll sideways.
function stickyDetailsWidth() {
  const cell = rows[0].lastElementChild;
  return getComputedStyle(cell).position === 'sticky' ? cell.offsetWidth : 0;
}

const first = () => select(0);
const back = () => select(current - 1);
const next = () => select(current === last && hasCycle ? data.loop + 1 : current + 1);
const end = () => select(last);

function selectFromAddress() {
  const address = location.hash.slice(1);
  const isStep = /^\d+$/.test(address) && Number(address) <= last;
  if (address && !isStep) $('found').textContent = `there is no step ${address}`;
  else search();
  select(isStep ? Number(address) : data.start);
}

if (rows.length) {
  document.querySelector('tbody').addEventListener('click', event => {
    const row = event.target.closest('tr[data-n]');
    if (row && !String(getSelection())) select(Number(row.dataset.n), false);
  });
  $('first').onclick = first;
  $('back').onclick = back;
  $('next').onclick = next;
  $('last').onclick = end;
  bindKeys({
    ArrowRight: next, ArrowDown: next, j: next,
    ArrowLeft: back, ArrowUp: back, k: back,
    Home: first, End: end,
    PageDown: () => select(current + 10), PageUp: () => select(current - 10),
    '/': () => $('search').focus(), n: () => selectMatch(false), N: () => selectMatch(true),
    a: () => $('more').click(), v: toggleVariables, s: () => $('panel').focus(), Escape: () => main.focus(),
  });
  $('search').oninput = search;
  $('search').onkeydown = event => {
    if (event.key === 'Enter') selectMatch(event.shiftKey);
    if (event.key === 'Enter' || event.key === 'Escape') {
      event.preventDefault();  // keeps the text
      main.focus();
    }
  };
  $('variables').onchange = event => switchVariable(event.target);
  $('panel').onkeydown = event => {  // with the focus, it scrolls
    if (event.target === $('panel') && /Up|Down/.test(event.key)) event.stopPropagation();
  };
  addEventListener('hashchange', selectFromAddress);
  selectFromAddress();
}
