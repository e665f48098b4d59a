// Connects the page to its run (LiveServer.java). The address of the page always repeats this run.
import scenes from './scenes.js';
import {describe, drawCluster, seconds} from './cluster.js';

const STORY = ['agree', 'lost-follower', 'lost-leader', 'no-majority', 'quorum-loss', 'constrained'];
const HINT = 'Click a link to cut or heal it. Click a node to kill, pause or restart it. Every action applies to all clusters.';
const AUTOPILOT_HINT = 'Click a voter (a leader or a follower) and kill it. After 5 s of silence, a standby gets its vote. Restart the node, and it becomes a standby.';

const $ = id => document.getElementById(id);
const root = document.documentElement.classList;
const say = text => $('message').textContent = text;
const isFrozen = () => root.contains('frozen');
const speed = () => isFrozen() ? 0 : $('speed').value;

let events; // The connection to the run.
let requests; // Gives the name of the run, after all earlier requests. So actions keep their order.
let view; // The newest view of the run.
let scene; // The name of the scene with which the run began, if any.

/** Starts a new run. Parameters that the query lacks come from its scene. */
function start(query) {
  const given = new URLSearchParams(query);
  scene = Object.hasOwn(scenes, given.get('scene')) ? given.get('scene') : undefined;
  view = undefined;
  $('seed').value = given.get('seed') ?? 1;
  $('autopilot').checked = new URLSearchParams(`${given}&${scenes[scene]?.query ?? ''}`).get('autopilot') === '1';
  showFrozen(given.has('at'));
  showScene(given.has('story') && STORY.includes(scene));
  history.replaceState(null, '', '?' + query);
  stop('Starting the clusters …');
  events = new EventSource(`events?speed=${speed()}&${given}&${scenes[scene]?.query ?? ''}`);
  const on = (name, handle) => events.addEventListener(name, event => handle(JSON.parse(event.data)));
  requests = new Promise(resolve => on('start', ({run, real, title}) => {
    document.title = 'Quorate live: ' + title;
    root.toggle('real', real);
    showFrozen(isFrozen());
    $('mode').textContent = real ? 'real sockets and files,' : 'simulated,';
    resolve(run);
  }));
  on('view', show);
  on('end', stop);
  events.onerror = () => stop('The server does not answer. Run ./quorate live again, and reload this page.');
}

function stop(reason) {
  events?.close();
  root.add('stopped');
  say(reason);
}

function control(query) {
  if (events.readyState === EventSource.CLOSED) return;
  requests = requests.then(async run => {
    const answer = await fetch(`control?run=${run}&${query}`, {method: 'POST'});
    if (!answer.ok) say(await answer.text());
    return run;
  });
}

function show(next) {
  const before = view;
  view = next;
  if (!before) {
    document.documentElement.dataset.clusters = view.clusters.length;
    root.remove('stopped');
    say('');
  }
  if (view.script !== before?.script) updateAddress();
  $('clock').textContent = seconds(view.millis);
  view.clusters.forEach((cluster, index) => drawCluster($('clusters'), index, cluster));
  drawChart($('throughput'), view.throughput);
  if (!root.contains('story')) drawChart($('latency'), view.latency);
}

function updateAddress() {
  const parts = [root.contains('story') && 'story', scene && 'scene=' + scene, view?.script];
  history.replaceState(null, '', '?' + parts.filter(Boolean).join('&'));
}

/** Only simulated time can freeze. */
function showFrozen(frozen) {
  root.toggle('frozen', frozen && !root.contains('real'));
  $('freeze').textContent = isFrozen() ? 'Continue' : 'Freeze';
}

function showScene(asStory) {
  root.toggle('story', asStory);
  $('title').textContent = scenes[scene]?.title ?? '';
  $('caption').textContent = scenes[scene]?.text ?? ($('autopilot').checked ? AUTOPILOT_HINT : HINT);
  $('page').textContent = `${STORY.indexOf(scene) + 1} of ${STORY.length}`;
  document.querySelectorAll('[data-scene]').forEach(one => one.setAttribute('aria-pressed', one.dataset.scene === scene));
}

function turnPage(by) {
  const next = STORY[STORY.indexOf(scene) + by];
  if (next && root.contains('story')) start('story&scene=' + next);
}

function openMenu(name) {
  const found = view.clusters.flatMap(cluster => cluster.nodes.filter(node => node.name === name).map(node => ({cluster, node})));
  const any = test => found.some(({node}) => test(node.role));
  const useless = {
    kill: !any(role => role !== 'down'),
    pause: !any(role => role !== 'down' && role !== 'paused'),
    resume: !any(role => role === 'paused'),
  };
  $('menu-title').textContent = `Node ${name} at ${seconds(view.millis)}`;
  $('menu-status').textContent = found.map(({cluster, node}) => `${cluster.name}: ${describe(node)}`).join('\n');
  for (const button of $('menu').querySelectorAll('button:not([value=""])')) {
    button.hidden = useless[button.value];
    button.dataset.action = `${button.value}:${name}`;
  }
  $('menu').showModal();
}

/** Copies the address. That of a frozen run leads to the same moment. */
async function share() {
  const address = location.href + (isFrozen() && view ? '&at=' + view.millis : '');
  try {
    await navigator.clipboard.writeText(address);
    const copied = say('Copied: ' + address);
    setTimeout(() => $('message').textContent === copied && say(''), 4000);
  } catch {
    prompt('Copy this address:', address);
  }
}

const BUTTONS = {
  share,
  replay: () => start(location.search.slice(1)),
  reset: () => start('seed=' + $('seed').value + ($('autopilot').checked ? '&autopilot=1' : '')),
  tell: () => start('story&scene=' + STORY[0]),
  back: () => turnPage(-1),
  next: () => turnPage(1),
  leave() {
    showScene(false);
    updateAddress();
  },
  freeze() {
    showFrozen(!isFrozen());
    control('speed=' + speed());
  },
};

// A remote control for talks sends PageUp and PageDown.
const STORY_KEYS = {arrowleft: BUTTONS.back, pageup: BUTTONS.back, arrowright: BUTTONS.next, pagedown: BUTTONS.next, escape: BUTTONS.leave};
const KEYS = {s: BUTTONS.tell, r: BUTTONS.replay, f: BUTTONS.freeze, h: () => control('action=repair')};

function press(target) {
  if (target.dataset.action) control('action=' + target.dataset.action);
  else if (target.dataset.scene) start(`scene=${target.dataset.scene}&seed=${$('seed').value}`);
  else if (target.matches('.node') && view) openMenu(target.dataset.name);
  else BUTTONS[target.id]?.();
}

document.addEventListener('click', event => {
  const target = event.target.closest('button, [role=button]');
  if (target) press(target);
});

document.addEventListener('keydown', event => {
  if (event.ctrlKey || event.metaKey || event.altKey || event.repeat || event.target.closest('dialog[open]')) return;
  const key = event.key.toLowerCase();
  const presses = event.target.matches('[role=button]') && ['enter', ' '].includes(key);
  const handle = presses ? () => press(event.target) : KEYS[key] ?? (root.contains('story') && STORY_KEYS[key]);
  if (handle) {
    event.preventDefault();
    handle();
  }
});

$('speed').onchange = () => control('speed=' + speed());
$('autopilot').onchange = BUTTONS.reset;
$('seed').onchange = () => {
  const query = new URLSearchParams(location.search);
  query.set('seed', $('seed').value);
  start(query.toString());
};
addEventListener('pagehide', () => events.close());
addEventListener('pageshow', BUTTONS.replay);
