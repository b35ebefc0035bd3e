// The live page of `wherry lab watch`. Loaded after timeline.js.
const WINDOW_MS = 60_000;
/** Bounds the memory of a page that stays open for days. */
const EVENTS_MAX = 200_000;

const root = document.getElementById('live');
const state = make('p', { class: 'soft', role: 'status' }, 'Connecting…');
const place = make('div');
let timeline;
let follows = true;

/** Panning or zooming stops the view from following new events. */
const follow = make('button', { type: 'button', onclick: () => setFollows(!follows) }, 'Pause');
function setFollows(on) {
  follows = on;
  follow.textContent = on ? 'Pause' : 'Follow';
}
place.addEventListener('pointerdown', ({ target }) => {
  if (target.tagName === 'CANVAS') {
    setFollows(false);
  }
});

const source = new EventSource('events');
source.addEventListener('begin', ({ data }) => {
  timeline = new Timeline({ own: [], spans: [], events: [], ...JSON.parse(data) });
  place.replaceChildren(...timeline.elements());
  state.textContent = 'Live. Scale something, kill something, and see who reacts to whom.';
});
source.addEventListener('told', ({ data }) => {
  const { events, nowMs } = JSON.parse(data);
  timeline.add(events, nowMs);
  if (follows) {
    timeline.showLast(WINDOW_MS);
  }
  if (timeline.run.events.length < EVENTS_MAX) {
    return;
  }
  source.close();
  state.textContent = 'The event limit of this page is reached. Reload it to continue.';
});
source.addEventListener('error', () => {
  state.textContent = 'Connection lost. Is “wherry lab watch” still running?';
});

root.append(make('h1', {}, document.title), state, follow, place);
