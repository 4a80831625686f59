// Steps through the operations of a history in linearization order.

const operations = [...document.querySelectorAll('[data-n]')].sort((a, b) => a.dataset.n - b.dataset.n);
const last = operations.length - 1;
let current = -1;

function select(n) {
  if (!operations.length) return;
  operations[current]?.classList.remove('on');
  current = Math.max(0, Math.min(last, n));
  const operation = operations[current];
  operation.classList.add('on');
  scrollToOperation(operation);
  const caption = operation.querySelector('text').textContent;
  const state = operation.dataset.state && `, then ${operation.dataset.state}`;
  $('now').textContent = `${current + 1} of ${last + 1}: ${caption}${state}`;
  $('back').disabled = current === 0;
  $('next').disabled = current === last;
}

function scrollToOperation(operation) {
  const { x, width } = operation.getBBox();
  const isUnderNames = x - $('chart').viewBox.baseVal.x < main.scrollLeft + 40;
  if (isUnderNames || x + width > main.scrollLeft + main.clientWidth) {
    main.scrollLeft = x - main.clientWidth / 2;
  }
}

const back = () => select(current - 1);
const next = () => select(current + 1);

$('back').onclick = back;
$('next').onclick = next;
$('chart').addEventListener('click', event => {
  const operation = event.target.closest('[data-n]');
  if (operation) select(operations.indexOf(operation));
});
bindKeys({ ArrowLeft: back, ArrowRight: next, Home: () => select(0), End: () => select(last) });
select(last);
