// Connects the page to its run (LiveServer.java). The address of the page always repeats this run.
import prepared from './scenes.js';
import {describe, drawCluster, seconds} from './cluster.js';

const {scenes, story: STORY} = prepared;
const HINT = 'Click a link to cut or heal it. Click a node to kill, pause or restart it. Every action applies to all clusters.';
const AUTOPILOT_HINT = 'Click a voter (a leader or a follower) and kill it. If a majority and a standby are left, the standby gets the vote after 5 s of silence. Restart the node, and it becomes a standby.';
const DIFFERS = 'This run differs from the scene, so the scene’s text does not apply.';

const $ = id => document.getElementById(id);
const root = document.documentElement.classList;
const isFrozen = () => root.contains('frozen');
const sendSpeed = () => control('speed=' + (isFrozen() ? 0 : $('speed').value));

let events; // The connection to the run.
let requests; // Gives the name of the run, after all earlier requests. So actions keep their order.
let view; // The newest view of the run.
let inputs; // The inputs of the run (View.Inputs), once the server has accepted its address.
let setup = new URLSearchParams('seed=1&nodes=5'); // The newest accepted script, so it never contains a mistake.
let scene; // The name of the scene with which the run began, if any.
let skipTo; // The time to which the run fast-forwards.
let stopReason = '';

/** Shows a notice until the next click or key. The reason why no run is playing always stays. */
function say(notice) {
  $('message').textContent = [stopReason, notice].filter(Boolean).join('\n');
}

/** Starts a new run. The browser's history keeps the present run and its time. */
function start(query) {
  updateAddress(!root.contains('real'));
  history.pushState(null, '', '?' + query);
  load(setup.get('nodes'));
}

/** Plays the run in the page's address, which only the server checks. Gives notice of another number of nodes. */
function load(nodesBefore) {
  const given = new URLSearchParams(location.search);
  scene = given.get('scene');
  skipTo = Number(given.get('at'));
  view = inputs = undefined;
  $('menu').close();
  showFrozen(given.has('at'));
  showStory(given.has('story'));
  stop('Starting the clusters …');
  events = new EventSource('events' + location.search);
  const on = (name, handle) => events.addEventListener(name, event => handle(JSON.parse(event.data)));
  requests = new Promise(resolve => on('start', started => {
    document.title = 'Quorate live: ' + started.title;
    root.toggle('real', started.real);
    showFrozen(isFrozen());
    $('mode').textContent = started.real ? 'real sockets and files,' : 'simulated,';
    showInputs(started.inputs);
    resolve(started.run);
  }));
  if ($('speed').value !== '100') sendSpeed();
  on('view', next => {
    if (!view) begin(next, nodesBefore);
    show(next);
  });
  on('end', reason => {
    if (!inputs) {
      scene = null;
      showStory(false); // The story has no button to start over.
      showInputs();
    }
    stop(reason);
  });
  events.onerror = () => stop('The server does not answer. Run ./quorate live again, and reload this page.');
}

function stop(reason) {
  events?.close();
  root.add('stopped');
  stopReason = reason;
  say('');
}

function control(query) {
  const own = events;
  const hasEnded = () => own.readyState === EventSource.CLOSED;
  requests = requests.then(async run => {
    if (hasEnded()) return run;
    const answer = await fetch(`control?run=${run}&${query}`, {method: 'POST'});
    if (!answer.ok && !hasEnded()) say(await answer.text());
    return run;
  });
}

function begin(first, nodesBefore) {
  document.documentElement.dataset.clusters = first.clusters.length;
  root.remove('stopped');
  stopReason = '';
  const nodes = setup.get('nodes');
  const differs = nodesBefore && nodes !== nodesBefore && !root.contains('story');
  say(differs && `This run needs ${nodes} nodes instead of ${nodesBefore}. The browser’s Back button returns to the previous run.`);
}

function show(next) {
  sayRefusals(next);
  view = next;
  if (view.inputs.script !== inputs.script) showInputs(view.inputs);
  updateAddress();
  $('clock').textContent = seconds(view.millis);
  view.clusters.forEach((cluster, index) => drawCluster($('clusters'), index, cluster));
  drawChart($('throughput'), view.throughput);
  if (!root.contains('story')) drawChart($('latency'), view.latency);
}

/** Repeats each cluster's newest refusal as a notice, because the list of events may be out of sight. */
function sayRefusals(next) {
  const found = next.clusters.flatMap(({name, events: all}, index) => {
    const seen = view?.clusters[index].events[0]?.number ?? 0;
    const refusal = all.find(event => event.kind === 'REFUSAL' && event.number > seen);
    return refusal ? [{name, ...refusal}] : [];
  });
  const names = text => new Intl.ListFormat('en-GB').format(found.filter(one => one.text === text).map(one => one.name));
  const lines = new Set(found.map(({millis, text}) => `At ${seconds(millis)}, in ${names(text)}, ${text}`));
  if (lines.size) say([...lines].join('\n'));
}

function updateAddress(withTime = isFrozen()) {
  if (!inputs) return;
  const time = withTime && 'at=' + Math.max(skipTo, view?.millis ?? 0);
  const query = '?' + [root.contains('story') && 'story', scene && 'scene=' + scene, inputs.script, time].filter(Boolean).join('&');
  if (query !== location.search) history.replaceState(null, '', query);
}

/** Only simulated time can freeze. */
function showFrozen(frozen) {
  root.toggle('frozen', frozen && !root.contains('real'));
  $('freeze').textContent = isFrozen() ? 'Continue' : 'Freeze';
}

/** Enters or leaves the story. If that hides the focused element, its counterpart gets the focus. */
function showStory(shown) {
  const losesFocus = document.activeElement.closest(shown ? '.not-story' : '.only-story');
  root.toggle('story', shown);
  if (losesFocus) $(shown ? 'next' : 'tell').focus();
}

/** Shows the inputs of a run, or none. A scene's title, text and button count only while the server confirms the scene. */
function showInputs(next) {
  const claim = scene && next.scene === scene ? scenes[scene] : undefined;
  // Otherwise a shorter text would move the links away under the pointer.
  $('caption').style.minHeight = inputs ? $('caption').getBoundingClientRect().height + 'px' : '';
  inputs = next;
  if (next) setup = new URLSearchParams(next.script);
  $('seed').value = setup.get('seed');
  $('autopilot').checked = setup.has('autopilot');
  $('title').textContent = claim?.title ?? 'Your own run';
  $('caption').textContent = claim?.text ?? (scene ? DIFFERS : setup.has('autopilot') ? AUTOPILOT_HINT : HINT);
  $('page').textContent = `${STORY.indexOf(scene) + 1} of ${STORY.length}`;
  document.querySelectorAll('[data-scene]').forEach(one => one.setAttribute('aria-pressed', !!claim && one.dataset.scene === scene));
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

async function share() {
  try {
    await navigator.clipboard.writeText(location.href);
    say('Copied: ' + location.href);
  } catch {
    prompt('Copy this address:', location.href);
  }
}

function startOver(nodes) {
  start(`seed=${$('seed').value}&nodes=${nodes}` + ($('autopilot').checked ? '&autopilot=1' : ''));
}

const BUTTONS = {
  share,
  replay() {
    updateAddress(false);
    load();
  },
  reset: () => startOver(setup.get('nodes')),
  tell: () => start('story&scene=' + STORY[0]),
  back: () => turnPage(-1),
  next: () => turnPage(1),
  leave() {
    showStory(false);
    updateAddress();
  },
  freeze() {
    showFrozen(!isFrozen());
    updateAddress();
    sendSpeed();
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
  say('');
  const target = event.target.closest('button, [role=button]');
  if (target) press(target);
});

document.addEventListener('keydown', event => {
  if (event.ctrlKey || event.metaKey || event.altKey || event.repeat || event.target.closest('dialog[open]')) return;
  say('');
  const key = event.key.toLowerCase();
  const presses = event.target.matches('[role=button]') && ['enter', ' '].includes(key);
  const handle = presses ? () => press(event.target) : KEYS[key] ?? (root.contains('story') && STORY_KEYS[key]);
  if (handle) {
    event.preventDefault();
    handle();
  }
});

$('speed').onchange = sendSpeed;
$('autopilot').onchange = () => startOver($('autopilot').checked ? 5 : setup.get('nodes'));
$('seed').onchange = () => {
  const query = new URLSearchParams(location.search);
  query.set('seed', $('seed').value);
  start(query.toString());
};
addEventListener('pagehide', () => events.close());
addEventListener('pageshow', () => load());
addEventListener('popstate', () => load());
