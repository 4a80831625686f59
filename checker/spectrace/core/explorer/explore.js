// The explorer. A trace is a list of choices: the index of an initial state, then that of each step.
// The server turns choices into a view (see page.py), and the address holds them as #0.2.1.
// Choices belong to a version of the spec (see reloading.py), which each entry of the history keeps.

const POLL_MILLISECONDS = 1000;

let view = null;
let redoChoices = [];
let isBusy = false;
let isAddressNew = false;  // the browser has moved to an entry that is not shown yet

// ── requests ──

async function post(path, body = {}) {
  const response = await fetch(path, {
    method: 'POST',
    headers: { 'Content-Type': 'application/json', 'X-Token': data.token },
    body: JSON.stringify({ version: view?.version, choices: view?.choices, scenario: !$('texts').hidden, ...body }),
  });
  const reply = await response.json();
  if (!response.ok) throw new Error(reply.error);
  return reply;
}

function showStatus(text, isError = false) {
  $('said').textContent = text;
  $('said').className = isError ? 'bad' : '';
}

// Runs one request at a time. An error is shown, and leaves the view unchanged.
async function runExclusively(request) {
  if (isBusy) return;
  isBusy = true;
  document.body.classList.add('busy');
  try {
    await request();
  } catch (error) {
    const unreachable = 'the server does not answer: is `spectrace explore` still running?';
    showStatus(error instanceof TypeError ? unreachable : error.message, true);
  } finally {
    isBusy = false;
    document.body.classList.remove('busy');
  }
  if (isAddressNew) await followAddress();
}

const go = choices => runExclusively(async () => {
  show(await post('view', { choices }), String(choices) !== String(view.choices));
  showStatus('');
});

// Notices an edit. If the server does not answer, `go` says so.
async function poll() {
  if (!view || isBusy || document.hidden) return;
  const { version } = await post('version').catch(() => ({}));
  if (version !== view.version || !($('texts').hidden || view.scenario)) await go(view.choices);
}

async function keepPolling() {
  await poll();
  setTimeout(keepPolling, POLL_MILLISECONDS);
}

const reach = () => runExclusively(async () => {
  if (!$('goal').value.trim()) return;
  showStatus('searching …');
  const reply = await post('reach', { goal: $('goal').value });
  const steps = reply.added;
  show(reply, steps > 0);
  if (!reply.reached) showStatus('no such state is reachable from here', true);
  else showStatus(steps ? `${steps} step${steps > 1 ? 's' : ''}` : 'it is true here');
});

const save = () => runExclusively(async () => {
  const { text } = await post('save');
  const link = element('a');
  link.href = URL.createObjectURL(new Blob([text], { type: 'application/json' }));
  link.download = data.name;
  link.click();
  URL.revokeObjectURL(link.href);
});

// ── showing a view ──

// isMove: the user has gone to another state, which the browser's Back can undo.
function show(newView, isMove) {
  const known = view?.version === newView.version && view ? [...view.choices, ...redoChoices] : [];
  view = newView;
  redoChoices = view.choices.every((n, i) => n === known[i]) ? known.slice(view.choices.length) : [];
  document.querySelector('header').outerHTML = view.header;  // escaped by the server
  showFailures();  // first, as it changes the space for the trace
  showTrace();
  showState();
  showEnabledSteps();
  showProperties();
  showDisabledActions();
  document.querySelector('aside').scrollTop = 0;
  [$('text').textContent, $('replay').textContent] = view.scenario ?? ['', ''];
  // After an edit, there may be no counterexample.
  const call = view.version ? data.call.replace(/ --counterexample$/, '') : data.call;
  $('call').textContent = `${call} --at ${view.choices.join('.')}`;
  if (isAddressNew) return;
  history[isMove ? 'pushState' : 'replaceState'](view.version, '', '#' + view.choices.join('.'));
}

// These are above all that scrolls, and so stay in view.
function showFailures() {
  $('failures').hidden = !view.failures.length;
  $('failures').replaceChildren(...view.failures.flatMap(({ claim, why }) => [
    element('div', claim, 'b x'), element('div', why.join('\n')),
  ]));
  $('remarks').hidden = !view.remarks.length;
  $('remarks').textContent = view.remarks.join('\n');
}

function showTrace() {
  document.documentElement.style.setProperty('--told', view.told + 'px');
  document.documentElement.style.setProperty('--wide', view.wide + 'px');
  main.innerHTML = view.rows;  // the server has escaped all text in it
  const last = view.steps.length - 1;
  const row = main.querySelector(`tr[data-n="${last}"]`);
  row.classList.add('on');
  row.setAttribute('aria-current', 'step');
  row.scrollIntoView({ block: 'nearest' });
  $('now').textContent = last ? `step ${last}: ${view.steps[last].label}` : view.steps[0].label;
  $('first').disabled = $('back').disabled = last === 0;
  $('forth').disabled = !redoChoices.length;
}

function showState() {
  const cards = stateCards(view, view.steps.length - 1, new Set(view.network.map(([name]) => name)));
  if (view.network.length) {
    const card = element('section');
    card.append(...view.network.map(([name, value]) => element('div', `${name}: ${value}`)));
    cards.push(card);
  }
  $('state').replaceChildren(...cards);
}

function showEnabledSteps() {
  const items = view.next.map((step, n) => {
    const button = element('button', `${n}  ${step.label}`, step.fault ? 'fault' : '');
    button.append(...step.told.map(text => element('small', text)));
    // The second click of a double click would hit a step of the next state.
    button.onclick = event => event.detail > 1 || go([...view.choices, n]);
    button.disabled = step.fault;
    button.dataset.m = n;
    return button;
  });
  if (view.choices.length === 1 && view.starts > 1) {
    const [start] = view.choices;
    const button = element('button', `another ${view.initial ? 'initial' : 'first'} state (${start + 1} of ${view.starts})`);
    button.onclick = () => go([(start + 1) % view.starts]);
    items.unshift(button);
  }
  if (!view.complete) items.push(element('div', '… and more: there are too many to list'));
  if (!items.length) items.push(element('div', 'no action is enabled'));
  $('next').replaceChildren(...items);
}

function showProperties() {
  const reachable = view.properties.filter(p => p.kind === 'reachable');
  const safety = view.properties.filter(p => p.kind !== 'reachable');
  const items = view.failures.map(({ claim }) => element('div', claim, 'b x'));
  const groups = [
    ['hold', safety, ''],
    ['not checked here', view.undecided.map(name => ({ name })), ''],
    ['reached here', reachable.filter(p => p.holds), ''],
    ['not reached here', reachable.filter(p => !p.holds), 'd'],
  ];
  for (const [title, properties, className] of groups) {
    const names = properties.map(p => p.name).join(', ');
    if (names) items.push(element('div', `${title}: ${names}`, className));
  }
  $('properties').replaceChildren(...items);
}

function showDisabledActions() {
  $('blocked').parentElement.hidden = !view.blocked.length;
  $('blocked').replaceChildren(...view.blocked.map(([who, action, why]) => {
    const item = element('div', who ? `${who}: ${action}` : action);
    item.append(element('small', why));
    return item;
  }));
}

// ── navigation ──

// Goes back to the state after step n. The later steps can be redone.
function rewind(n) {
  if (n < 0 || n >= view.choices.length - 1) return;
  go(view.choices.slice(0, n + 1));
}

const first = () => rewind(0);
const back = () => rewind(view.choices.length - 2);

function forward() {
  if (redoChoices.length) go([...view.choices, redoChoices[0]]);
}

// An address that does not apply leaves its error on the page, beside the last or the first view.
const followAddress = () => runExclusively(async () => {
  isAddressNew = false;
  const address = location.hash.slice(1);
  try {
    if (!/^(\d{1,9}(\.\d{1,9})*)?$/.test(address)) throw new Error('expected numbers separated by dots');
    const choices = address ? address.split('.').map(Number) : [];
    show(await post('view', { choices, version: history.state ?? undefined }), false);
    showStatus('');
  } catch (error) {
    if (!view) show(await post('view', { choices: [] }), false);
    error.message = `#${address}: ${error.message}`;
    throw error;
  }
});

$('first').onclick = first;
$('back').onclick = back;
$('forth').onclick = forward;
$('reach').onclick = reach;
$('save').onclick = save;
$('scenario').onclick = () => {
  $('texts').hidden = !$('texts').hidden;
  $('state').hidden = !$('texts').hidden;
  if (!$('texts').hidden) go(view.choices);  // or `poll`, if a request is under way
};
$('goal').addEventListener('keydown', event => {
  if (event.key === 'Enter') reach();
});
main.addEventListener('click', event => {
  const row = event.target.closest('tr[data-n]');
  if (row && !String(getSelection())) rewind(Number(row.dataset.n));
});
const keys = { ArrowLeft: back, ArrowRight: forward, Home: first };
for (let digit = 0; digit <= 9; digit++) {
  keys[digit] = () => $('next').querySelector(`[data-m="${digit}"]`)?.click();
}
bindKeys(keys);
addEventListener('popstate', () => {
  isAddressNew = true;  // if a request is under way, the address is followed after it
  followAddress();
});
followAddress();
keepPolling();
