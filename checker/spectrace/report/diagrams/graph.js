'use strict';
const $ = id => document.getElementById(id);
const data = JSON.parse($('data').textContent);
const main = document.querySelector('main'), nodes = [...document.querySelectorAll('[data-n]')];
const past = [];
let now = -1;

function element(name, text, look) {
  const made = document.createElement(name);
  if (text !== undefined) made.textContent = text;
  if (look) made.className = look;
  return made;
}

function go(n) {
  for (const on of [...document.querySelectorAll('svg .on')]) on.classList.remove('on');
  now = n;
  nodes[n].classList.add('on');
  const box = nodes[n].getBBox();
  if (box.x < main.scrollLeft || box.x + box.width > main.scrollLeft + main.clientWidth) main.scrollLeft = box.x - main.clientWidth / 3;
  if (box.y < main.scrollTop || box.y + box.height > main.scrollTop + main.clientHeight) main.scrollTop = box.y - main.clientHeight / 3;
  const state = element('section', undefined, 'on'), steps = element('section');
  state.append(element('h2', `state ${n}`), ...data.nodes[n].map(line => element('div', line)));
  steps.append(element('h2', 'next'));
  for (const [from, to, labels, wrong, drawn] of data.edges) {
    if (from !== n) continue;
    if (drawn !== null) document.querySelector(`[data-e="${drawn}"]`).classList.add('on');
    for (const label of labels) {
      const line = element('div'), button = element('button', to === n ? `${label}: changes nothing here` : `${label} → state ${to}`);
      button.onclick = () => walk(to);
      line.append(button, wrong ? ` ${wrong}` : '');
      steps.append(line);
    }
  }
  if (!steps.querySelector('button')) steps.append(element('div', 'nothing can happen here'));
  $('state').replaceChildren(state, steps);
  $('now').textContent = past.length ? `${past.length} step${past.length > 1 ? 's' : ''} back to the start` : '';
  $('back').disabled = !past.length;
}

function walk(n) {
  if (n === now) return;
  past.push(now);
  go(n);
}

function back() {
  if (past.length) go(past.pop());
}

$('back').onclick = back;
$('graph').addEventListener('click', event => {
  const node = event.target.closest('[data-n]');
  if (node) walk(+node.dataset.n);
});
addEventListener('keydown', event => {
  if (event.key !== 'ArrowLeft' || event.ctrlKey || event.altKey || event.metaKey) return;
  event.preventDefault();
  back();
});
if (nodes.length) go(0);
