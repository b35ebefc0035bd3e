// Draws what a cluster does as it happens, after timeline.js.
const WINDOW_MS = 60_000;
/** More would make a page that is left open for days heavy. */
const EVENTS_MAX = 200_000;

const root = document.getElementById('live');
const state = make('p', { class: 'soft', role: 'status' }, 'Connecting…');
const place = make('div');
let timeline;
let follows = true;

/** Moving the timeline by hand stops it, or one could never look at anything. */
const follow = make('button', { type: 'button', onclick: () => setFollows(!follows) }, 'Stop');
function setFollows(on) {
  follows = on;
  follow.textContent = on ? 'Stop' : 'Go on';
}
place.addEventListener('pointerdown', ({ target }) => {
  if (target.tagName === 'CANVAS') setFollows(false);
});

const source = new EventSource('events');
source.addEventListener('begin', ({ data }) => {
  timeline = new Timeline({ own: [], outages: [], spans: [], events: [], ...JSON.parse(data) });
  place.replaceChildren(...timeline.elements());
  state.textContent = 'Live. Scale something, kill something, and see who reacts to whom.';
});
source.addEventListener('told', ({ data }) => {
  const { events, nowMs } = JSON.parse(data);
  timeline.add(events, nowMs);
  if (follows) timeline.showLast(WINDOW_MS);
  if (timeline.run.events.length < EVENTS_MAX) return;
  source.close();
  state.textContent = 'That is all that one page holds: reload it to go on.';
});
source.addEventListener('error', () => {
  state.textContent = 'The connection is gone. Does “wherry lab watch” still run?';
});

root.append(make('h1', {}, document.title), state, follow, place);
