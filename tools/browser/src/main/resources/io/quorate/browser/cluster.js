// Draws one cluster (View.Cluster in Java). Nodes and links keep their elements, so that they keep the keyboard focus.

export const seconds = millis => (millis / 1000).toFixed(1) + ' s';

/** Returns the status of a node in words. */
export function describe(node) {
  const log = node.last > 0 && `log up to ${node.last}, decided up to ${node.decided}`;
  return [node.role, node.round, log, node.problem].filter(Boolean).join(', ');
}

const create = kind => document.getElementById('parts').content.querySelector('.' + kind).cloneNode(true);

/** Changes a text only if it differs. Otherwise a screen reader would repeat it. */
function write(parent, selector, text) {
  const element = parent.querySelector(selector);
  if (element.textContent !== text) element.textContent = text;
}

function set(element, attributes) {
  Object.entries(attributes).forEach(([name, value]) => element.setAttribute(name, value));
}

/** Gives a parent one child for each item. The name of an item identifies its child. */
function drawEach(parent, kind, items, draw) {
  const old = new Map([...parent.children].map(child => [child.dataset.name, child]));
  for (const item of items) {
    const child = old.get(item.name) ?? parent.appendChild(create(kind));
    old.delete(item.name);
    child.dataset.name = item.name;
    draw(child, item);
  }
  const losesFocus = [...old.values()].includes(document.activeElement);
  old.forEach(child => child.remove());
  if (losesFocus) parent.firstElementChild.focus();
}

function onRing(nodes) {
  return nodes.map((node, i) => {
    const angle = 2 * Math.PI * i / nodes.length;
    return {...node, x: 175 * Math.sin(angle), y: 11 - 131 * Math.cos(angle)};
  });
}

function drawNode(element, node) {
  set(element, {class: 'node ' + node.role, transform: `translate(${node.x} ${node.y})`, 'aria-label': `${node.name}, ${node.role}`});
  write(element, 'title', node.problem || `Kill, pause or restart ${node.name}`);
  write(element, '.name', node.name);
  write(element, '.role', node.role);
  write(element, '.round', node.round);
  write(element, '.log', node.last === 0 ? '' : 'log ' + node.last);
}

function drawLink(element, {name, one, other, cut, opposite}) {
  const [dx, dy] = [other.x - one.x, other.y - one.y];
  const half = Math.hypot(dx, dy) / 2;
  const degrees = Math.atan2(dy, dx) * 180 / Math.PI;
  set(element, {transform: `translate(${one.x + dx / 2} ${one.y + dy / 2}) rotate(${degrees})`});
  set(element.querySelector('rect'), {x: -half, width: 2 * half});
  set(element.querySelector('line'), {x1: -half, x2: half});
  // The links of opposite nodes all meet in the middle. A cross there would not identify its link.
  set(element.querySelector('path'), {transform: `translate(${opposite ? -half / 4 : 0}) rotate(${-degrees})`});
  element.classList.toggle('cut', cut);
  element.classList.toggle('unused', [one, other].some(node => ['down', 'removed'].includes(node.role)));
  element.classList.toggle('standby', [one, other].some(node => node.role === 'standby'));
  element.dataset.action = (cut ? 'heal:' : 'cut:') + name;
  write(element, 'title', `${cut ? 'Heal' : 'Cut'} the link between ${one.name} and ${other.name}`);
}

function links(nodes, cut) {
  return nodes.flatMap((one, i) => nodes.slice(i + 1).map((other, between) => ({
    name: `${one.name}:${other.name}`, one, other,
    opposite: 2 * (between + 1) === nodes.length,
    cut: cut.some(link => link.one === one.name && link.other === other.name),
  })));
}

function element(tag, className, ...content) {
  const made = Object.assign(document.createElement(tag), {className});
  made.append(...content);
  return made;
}

function drawList(list, items) {
  if (list.innerHTML !== items.map(item => item.outerHTML).join('')) list.replaceChildren(...items);
}

function drawAutopilot(line, [report]) {
  line.hidden = !report;
  if (!report) return;
  line.querySelector('.tolerance').classList.toggle('none', report.tolerance === 0);
  write(line, '.tolerance', `${report.tolerance || 'no'} voter may fail`);
  write(line, '.outlook', report.outlook);
}

/** Draws a cluster as the child of a parent with an index. */
export function drawCluster(parent, index, cluster) {
  const section = parent.children[index] ?? parent.appendChild(create('cluster'));
  const nodes = onRing(cluster.nodes);
  section.classList.toggle('unavailable', !cluster.service.available);
  write(section, 'h2', cluster.name);
  write(section, '.service', cluster.service.available ? '✓ serving' : '✕ no service');
  write(section, '.outage', seconds(cluster.service.outageMillis));
  drawAutopilot(section.querySelector('.autopilot'), cluster.autopilot);
  drawEach(section.querySelector('.links'), 'link', links(nodes, cluster.cut), drawLink);
  drawEach(section.querySelector('.nodes'), 'node', nodes, drawNode);
  drawList(section.querySelector('.events'), cluster.events.map(event =>
    element('li', event.kind.toLowerCase(), element('span', '', seconds(event.millis)), ' ', event.text)));
  drawList(section.querySelector('.phases'), cluster.phases.map(phase =>
    element('li', phase.ended ? '' : 'current', phase.name, ' ', element('span', '', phase.millis + ' ms'))));
}
