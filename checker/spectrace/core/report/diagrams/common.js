'use strict';
// What the scripts of all pages share. Text from specs and logs is only ever set as textContent.

const $ = id => document.getElementById(id);
const data = JSON.parse($('data').textContent);
const main = document.querySelector('main');

function element(tag, text, className) {
  const created = document.createElement(tag);
  if (text !== undefined) created.textContent = text;
  if (className) created.className = className;
  return created;
}

// Calls handlers[key] when that key is pressed without a modifier, except in a text field.
function bindKeys(handlers) {
  addEventListener('keydown', event => {
    if (event.ctrlKey || event.altKey || event.metaKey) return;
    if (event.target.matches?.('input:not([type=checkbox])') || !Object.hasOwn(handlers, event.key)) return;
    event.preventDefault();
    handlers[event.key]();
  });
}

// See `_find_edit` in page.py.
function applyEdit(parts, edit) {
  if (edit === null) return null;
  const [start, end, middle] = edit;
  return parts.slice(0, start).concat(middle, parts.slice(parts.length - end));
}

// The elements of a collection or of the network, each with the text after it, and the text before
// them. Any other value is one element.
function splitItems(text) {
  const open = text.match(/^(<<|[{[(])/)?.[0] ?? '';
  const items = [];
  let depth = 0;
  let start = open.length;
  for (const { 0: token, index } of text.matchAll(/"(?:\\.|[^"\\])*"|<<|>>|[{[()\]}]|, | @@ /g)) {
    depth += /^(<<|[{[(])/.test(token) - /^(>>|[)\]}])/.test(token);
    if (/^[, ]/.test(token) ? depth === (open ? 1 : 0) : open && depth === 0) {
      items.push([text.slice(start, index), token]);
      start = index + token.length;
    }
  }
  if (start < text.length) items.push([text.slice(start), '']);
  return [open, items];
}

// A value, in which the elements that `old` lacks are marked. Many messages get a line each.
function drawValue(text, old) {
  const [open, items] = splitItems(text);
  const before = new Map();
  for (const [item] of splitItems(old)[1]) before.set(item, (before.get(item) ?? 0) + 1);
  const hasLines = items.length > 1 && text.length > 40 && items.some(([x]) => /[(\[<]| (to|from) /.test(x));
  const value = element('bdi', open);
  for (const [item, after] of items) {
    const part = element('span', undefined, hasLines ? 'item' : '');
    part.append(element('span', item, before.get(item) > 0 ? '' : 'new'), after);
    before.set(item, (before.get(item) ?? 0) - 1);
    value.append(part);
  }
  return value;
}

// A card for each actor with its variables after step n. `trace` is what `script_data` returns.
function stateCards(trace, n, hidden = new Set()) {
  const values = trace.first.map(value => value?.split(', ') ?? null);
  let previous = values;
  for (const step of trace.steps.slice(1, n + 1)) {
    if (step === trace.steps[n]) previous = [...values];
    for (const [location, edit] of step.changes) values[location] = applyEdit(values[location] ?? [], edit);
  }
  const cards = [];
  for (const [actor, locations] of trace.groups) {
    const card = element('section');
    if (actor !== '') {
      card.append(element('h2', actor));
      card.classList.toggle('on', actor === trace.steps[n].process);
    }
    for (const [location, name, variable] of locations) {
      if (values[location] === null || hidden.has(variable)) continue;
      const line = element('div');
      const value = drawValue(values[location].join(', '), previous[location]?.join(', ') ?? '');
      line.append(element('bdi', name), ': ', value);
      card.append(line);
    }
    if (card.querySelector('div')) cards.push(card);
  }
  return cards;
}
