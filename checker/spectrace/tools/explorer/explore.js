'use strict';
const $ = id => document.getElementById(id);
const own = JSON.parse($('data').textContent);
const main = document.querySelector('main');
let shown = null, ahead = [], busy = false;

function element(name, text, look) {
  const made = document.createElement(name);
  if (text !== undefined) made.textContent = text;
  if (look) made.className = look;
  return made;
}

async function ask(what, given) {
  const answer = await fetch(what, { method: 'POST', headers: { 'Content-Type': 'application/json', 'X-Token': own.token },
    body: JSON.stringify(given) });
  const found = await answer.json();
  if (!answer.ok) throw new Error(found.error);
  return found;
}

function say(text, bad = false) {
  $('said').textContent = text;
  $('said').className = bad ? 'bad' : '';
}

// Runs one request at a time.  An error is shown, and leaves the view unchanged.
async function exclusively(work) {
  if (busy) return;
  busy = true;
  document.body.classList.add('busy');
  try {
    await work();
  } catch (why) {
    say(why instanceof TypeError ? 'the server does not answer: was `spectrace explore` ended?' : why.message, true);
  } finally {
    busy = false;
    document.body.classList.remove('busy');
  }
}

const go = (choices, later = []) => exclusively(async () => {
  show(await ask('view', { choices }));
  ahead = later;
  $('forth').disabled = !ahead.length;
  say('');
});

function show(view) {
  shown = view;
  document.documentElement.style.setProperty('--told', view.told + 'px');
  document.documentElement.style.setProperty('--wide', view.wide + 'px');
  main.innerHTML = view.rows;  // made by the server, where all text is escaped
  const rows = [...main.querySelectorAll('tr[data-n]')], last = rows.length - 1;
  rows[last].classList.add('on');
  rows[last].setAttribute('aria-current', 'step');
  rows[last].scrollIntoView({ block: 'nearest' });
  $('now').textContent = last ? `step ${last}: ${view.steps[last].label}` : view.steps[0].label;
  $('first').disabled = $('back').disabled = !last;
  cards(view, last);
  next(view);
  $('properties').replaceChildren(...properties(view.properties));
  document.querySelector('#blocked').parentElement.hidden = !view.blocked.length;
  $('blocked').replaceChildren(...view.blocked.map(([who, action, why]) => {
    const line = element('div', who ? `${who}: ${action}` : action);
    line.append(element('small', why));
    return line;
  }));
  write();
  history.replaceState(null, '', '#' + view.choices.join('.'));
}

function cards(view, last) {
  const found = view.first.slice(), changed = new Set(view.steps[last].changes.map(c => c[0]));
  for (const step of view.steps) for (const [place, value] of step.changes) found[place] = value;
  const made = view.groups.map(([name, places]) => {
    const card = element('section', undefined, name !== '' && name === view.steps[last].process ? 'on' : '');
    if (name !== '') card.append(element('h2', name));
    for (const [place, path] of places) {
      if (found[place] === null || found[place] === undefined) continue;
      const line = element('div');
      line.append(element('bdi', path), ': ', element('bdi', found[place], changed.has(place) ? 'new' : ''));
      card.append(line);
    }
    return card;
  });
  const hidden = element('section');
  hidden.append(...view.network.map(([name, value]) => element('div', `${name}: ${value}`)));
  $('state').replaceChildren(...[...made, hidden].filter(card => card.querySelector('div')));
}

function next(view) {
  const buttons = view.next.map((move, n) => {
    const button = element('button', `${n}  ${move.label}`, move.fault ? 'fault' : '');
    button.append(...move.told.map(text => element('small', text)));
    button.onclick = () => go([...shown.choices, n]);
    button.disabled = move.fault;
    button.dataset.m = n;
    return button;
  });
  if (view.choices.length === 1 && view.starts > 1) {
    const other = element('button', `another initial state (${view.choices[0] + 1} of ${view.starts})`);
    other.onclick = () => go([(shown.choices[0] + 1) % shown.starts]);
    buttons.unshift(other);
  }
  if (!view.complete) buttons.push(element('div', '… and more: there are too many to look at'));
  $('next').replaceChildren(...(buttons.length ? buttons : [element('div', 'nothing can happen here')]));
}

// False properties are listed with their reason, the others only by name.
function properties(found) {
  const good = p => p.kind === 'reachable' || p.holds === true, names = list => list.map(p => p.name).join(', ');
  const lines = found.filter(p => !good(p)).map(({ kind, name, holds, why }) => {
    const line = element('div');
    line.append(element('span', kind === 'deadlock' ? 'deadlock' : `${name} ${holds === null ? 'has no value' : 'is false'}`, 'no'));
    line.append(element('pre', why.join('\n')));
    return line;
  });
  const rest = [['hold', found.filter(p => p.kind !== 'reachable' && good(p))],
    ['reached here', found.filter(p => p.kind === 'reachable' && p.holds)],
    ['not reached here', found.filter(p => p.kind === 'reachable' && !p.holds)]];
  for (const [title, list] of rest) if (list.length) lines.push(element('div', `${title}: ${names(list)}`, title === 'not reached here' ? 'd' : ''));
  return lines;
}

function write() {
  $('text').textContent = ['scenario as_explored', ...shown.labels.map(x => '    ' + x)].join('\n')
    + `\n\n${own.call} --at ${shown.choices.join('.')}`;
}

const back = () => shown.choices.length > 1 && go(shown.choices.slice(0, -1), [shown.choices.at(-1), ...ahead]);
const forth = () => ahead.length && go([...shown.choices, ahead[0]], ahead.slice(1));
const first = () => shown.choices.length > 1 && go(shown.choices.slice(0, 1), [...shown.choices.slice(1), ...ahead]);
const reach = () => exclusively(async () => {
  if (!$('goal').value.trim()) return;
  say('looking for a way …');
  const found = await ask('reach', { choices: shown.choices, goal: $('goal').value });
  const steps = found.choices.length - shown.choices.length;
  if (found.reached) {
    show(found);
    ahead = [];
    $('forth').disabled = true;
  }
  say(found.reached ? (steps ? `${steps} step${steps > 1 ? 's' : ''}` : 'it is true here') : 'no state from here on is like that', !found.reached);
});

$('first').onclick = first;
$('back').onclick = back;
$('forth').onclick = forth;
$('reach').onclick = reach;
$('goal').addEventListener('keydown', event => { if (event.key === 'Enter') reach(); });
$('scenario').onclick = () => { $('text').hidden = !$('text').hidden; $('state').hidden = !$('text').hidden; };
$('save').onclick = () => exclusively(async () => {
  const { text } = await ask('save', { choices: shown.choices });
  const link = element('a');
  link.href = URL.createObjectURL(new Blob([text], { type: 'application/json' }));
  link.download = own.name;
  link.click();
  URL.revokeObjectURL(link.href);
});
main.addEventListener('click', event => {
  const row = event.target.closest('tr[data-n]');
  if (!row || String(getSelection())) return;
  const kept = +row.dataset.n + 1;
  if (kept < shown.choices.length) go(shown.choices.slice(0, kept), [...shown.choices.slice(kept), ...ahead]);
});
const KEYS = { ArrowLeft: back, ArrowRight: forth, Home: first };
addEventListener('keydown', event => {
  if (event.ctrlKey || event.altKey || event.metaKey || event.target === $('goal')) return;
  if (/^\d$/.test(event.key)) $('next').querySelector(`[data-m="${event.key}"]`)?.click();
  else if (Object.hasOwn(KEYS, event.key)) KEYS[event.key]();
  else return;
  event.preventDefault();
});
const asked = () => location.hash.slice(1).split('.').filter(x => /^\d+$/.test(x)).map(Number);
addEventListener('hashchange', () => go(asked()));
go(asked()).then(() => shown ?? go([]));
