'use strict';
const $ = id => document.getElementById(id);
const ops = [...document.querySelectorAll('[data-n]')].sort((a, b) => a.dataset.n - b.dataset.n);
const main = document.querySelector('main');
let now = -1;

function go(n) {
  if (!ops.length) return;
  n = Math.max(0, Math.min(ops.length - 1, n));
  ops[now]?.classList.remove('on');
  now = n;
  ops[n].classList.add('on');
  const { x, width } = ops[n].getBBox(), left = main.scrollLeft, room = main.clientWidth;
  if (x - ops[0].ownerSVGElement.viewBox.baseVal.x < left + 40 || x + width > left + room) main.scrollLeft = x - room / 2;
  $('now').textContent = `${n + 1} of ${ops.length}: ${ops[n].querySelector('text').textContent}, then ${ops[n].dataset.state}`;
  $('back').disabled = n === 0;
  $('next').disabled = n === ops.length - 1;
}

$('back').onclick = () => go(now - 1);
$('next').onclick = () => go(now + 1);
$('chart').addEventListener('click', event => {
  const op = event.target.closest('[data-n]');
  if (op) go(ops.indexOf(op));
});
addEventListener('keydown', event => {
  const to = { ArrowLeft: now - 1, ArrowRight: now + 1, Home: 0, End: ops.length - 1 }[event.key];
  if (to === undefined || event.ctrlKey || event.altKey || event.metaKey) return;
  event.preventDefault();
  go(to);
});
go(ops.length - 1);
