// Zooms and pans a state graph, and walks from state to state.

const ZOOM_STEP = 1.25;
const MAX_SCALE = 4;
const MIN_OPENING_SCALE = 0.7;  // smaller text is hard to read
const DRAG_THRESHOLD = 4;  // pixels; a shorter movement is a click

const graph = $('graph');
const size = graph.viewBox.baseVal;
const nodes = [...document.querySelectorAll('[data-n]')];
const visited = [];
let current = -1;
let scale = 1;

// ── zooming and panning ──

const fittingScale = () => Math.min(1, main.clientWidth / size.width, main.clientHeight / size.height);

// Sets the scale. The point of the graph at `fixed` in the window stays where it is.
function zoomTo(wanted, fixed = centreOf(main)) {
  const before = graph.getBoundingClientRect();
  const x = (fixed.x - before.left) / scale;
  const y = (fixed.y - before.top) / scale;
  scale = Math.max(Math.min(fittingScale(), 0.5), Math.min(MAX_SCALE, wanted));
  graph.style.setProperty('--width', `${Math.floor(size.width * scale)}px`);
  graph.style.setProperty('--height', `${Math.floor(size.height * scale)}px`);
  const after = graph.getBoundingClientRect();
  main.scrollBy(after.left + x * scale - fixed.x, after.top + y * scale - fixed.y);
  $('scale').textContent = `${Math.round(100 * scale)}%`;
}

function centreOf(target) {
  const box = target.getBoundingClientRect();
  return { x: box.left + box.width / 2, y: box.top + box.height / 2 };
}

const zoomIn = () => zoomTo(scale * ZOOM_STEP);
const zoomOut = () => zoomTo(scale / ZOOM_STEP);
const fit = () => zoomTo(fittingScale());

// A pinch on a touchpad arrives as a wheel event with Ctrl.
main.addEventListener('wheel', event => {
  if (!event.ctrlKey && !event.metaKey) return;
  event.preventDefault();
  const amount = Math.max(-25, Math.min(25, event.deltaY));
  zoomTo(scale * Math.exp(-amount / 100), { x: event.clientX, y: event.clientY });
}, { passive: false });

let drag = null;
graph.addEventListener('mousedown', event => {
  drag = { x: event.clientX, y: event.clientY, left: main.scrollLeft, top: main.scrollTop, moved: false };
});
addEventListener('mousemove', event => {
  if (!drag || event.buttons !== 1) return;
  const dx = event.clientX - drag.x;
  const dy = event.clientY - drag.y;
  drag.moved ||= Math.hypot(dx, dy) > DRAG_THRESHOLD;
  if (drag.moved) main.scrollTo(drag.left - dx, drag.top - dy);
});
addEventListener('mouseup', () => setTimeout(() => { drag = null; }));  // after the click event

// ── walking ──

function select(n) {
  for (const selected of [...document.querySelectorAll('svg .on')]) selected.classList.remove('on');
  current = n;
  nodes[n].classList.add('on');
  scrollToNode(nodes[n]);
  const outgoing = data.edges.filter(edge => edge.source === n);
  for (const edge of outgoing.filter(edge => edge.route !== null)) {
    const drawn = document.querySelector(`[data-e="${edge.route}"]`);
    drawn.classList.add('on');
    nodes[0].before(drawn);  // on top of the edges that share its course
  }
  const state = element('section', undefined, 'on');
  state.append(element('h2', `state ${n}`), ...data.nodes[n].map(line => element('div', line)));
  $('state').replaceChildren(state, stepButtons(outgoing));
  const plural = visited.length === 1 ? '' : 's';
  $('now').textContent = visited.length ? `${visited.length} step${plural} from the start` : '';
  $('back').disabled = !visited.length;
}

function scrollToNode(node) {
  const box = node.getBoundingClientRect();
  const view = main.getBoundingClientRect();
  if (box.left < view.left || box.right > view.right) main.scrollLeft += centreOf(node).x - centreOf(main).x;
  if (box.top < view.top || box.bottom > view.bottom) main.scrollTop += centreOf(node).y - centreOf(main).y;
}

function stepButtons(edges) {
  const section = element('section', undefined, 'steps');
  section.append(element('h2', 'next'));
  for (const { source, target, labels, violation } of edges) {
    for (const label of labels) {
      const text = target === source ? `${label} (stutters)` : `${label} → state ${target}`;
      const button = element('button', violation ? `${text}: ${violation}` : text);
      button.onclick = () => walk(target);
      section.append(button);
    }
  }
  if (!edges.length) section.append(element('div', 'no step leads to another node'));
  return section;
}

function walk(n) {
  if (n === current) return;
  visited.push(current);
  select(n);
}

function back() {
  if (visited.length) select(visited.pop());
}

graph.addEventListener('click', event => {
  const node = event.target.closest('[data-n]');
  if (node && !drag?.moved) walk(Number(node.dataset.n));
});
$('back').onclick = back;
$('zoom-in').onclick = zoomIn;
$('zoom-out').onclick = zoomOut;
$('fit').onclick = fit;
bindKeys({ ArrowLeft: back, '+': zoomIn, '=': zoomIn, '-': zoomOut, 0: fit });

zoomTo(Math.max(MIN_OPENING_SCALE, Math.min(1, main.clientWidth / size.width)), { x: 0, y: 0 });
if (nodes.length) select(0);
