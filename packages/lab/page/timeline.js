// The timeline of a run or of a live cluster. It uses no library, so that a saved report opens anywhere.

/** Creates an element with attributes and children. Strings are inserted as text, never as HTML. */
function make(name, attributes = {}, ...children) {
  const element = document.createElement(name);
  for (const [key, value] of Object.entries(attributes)) {
    if (key.startsWith('on')) element.addEventListener(key.slice(2), value);
    else element.setAttribute(key, value);
  }
  element.append(...children.filter((child) => child !== undefined));
  return element;
}

function time(ms) {
  if (ms === undefined) return '–';
  if (Math.abs(ms) < 1000) return `${Math.round(ms)} ms`;
  return Math.abs(ms) < 60_000
    ? `${(ms / 1000).toFixed(2)} s`
    : `${Math.floor(ms / 60_000)} min ${Math.round((ms % 60_000) / 1000)} s`;
}

/** Shortens a name in the middle, because pod names differ at the end. */
function shortened(name, length) {
  return name.length <= length ? name : `${name.slice(0, length - 6)}…${name.slice(-5)}`;
}

const kinds = {
  step: ['Steps', '#8b5cf6'],
  fault: ['Faults', '#c0362c'],
  leader: ['Leaders', '#d97706'],
  request: ['Client requests', '#0e9aa7'],
  plan: ['Decisions', '#1f5fbf'],
  watch: ['Lists and watches', '#c2529b'],
  life: ['Starts and stops', '#1a7f4b'],
  problem: ['Warnings', '#e0685e'],
  other: ['Everything else', '#94a0b0'],
};
const LANE = 24;
const AXIS = 24;
/** A click within this many pixels selects an event. */
const NEAR = 12;
/** The most causes shown for one event. */
const CAUSES_MAX = 20;

/** Drawn on a canvas: each pixel of a lane is painted at most once per kind, so 100,000 events stay responsive. */
// biome-ignore lint/correctness/noUnusedVariables: live.js and report.js use it; the page joins the scripts.
class Timeline {
  /** @param run the times, lanes, events, writes and outages to draw; `add` appends more */
  constructor(run) {
    this.run = run;
    const others = run.events.map(({ lane }) => lane).filter((lane) => !run.own.includes(lane));
    this.lanes = [...new Set([...run.own, ...run.lanes, ...others, ...run.spans.map(({ lane }) => lane)])];
    this.shown = new Set(Object.keys(kinds).filter((kind) => kind !== 'other'));
    this.from = 0;
    this.to = this.lengthMs;
    this.chosen = undefined;
    this.canvas = make('canvas', {
      height: AXIS + this.lanes.length * LANE,
      'aria-label': 'Events over time, one lane for each daemon',
    });
    this.event = make('div', { class: 'event', 'aria-live': 'polite' });
    this.listen();
    new ResizeObserver(() => this.draw()).observe(this.canvas);
    matchMedia('(prefers-color-scheme: dark)').addEventListener('change', () => this.draw());
    this.choose(this.bestExample());
  }

  get lengthMs() {
    return Math.max(1, this.run.endedMs - this.run.startedMs);
  }

  since(atMs) {
    return `+${time(Math.max(0, atMs - this.run.startedMs))}`;
  }

  /** The event whose causal chain involves the most daemons. It is selected initially, as an example. */
  bestExample() {
    const { events } = this.run;
    const laneCounts = events.map((_, index) => new Set(this.causesOf(index).map((each) => events[each].lane)).size);
    const longest = laneCounts.reduce((a, b) => Math.max(a, b), 0);
    return longest > 1 ? laneCounts.lastIndexOf(longest) : undefined;
  }

  elements() {
    const filters = Object.entries(kinds).map(([kind, [name, colour]]) => {
      const box = make('input', { type: 'checkbox', onchange: () => this.toggle(kind, box.checked) });
      box.checked = this.shown.has(kind);
      return make('label', {}, box, make('i', { style: `background:${colour}` }), name);
    });
    const whole = make('button', { type: 'button', onclick: () => this.show(0, this.lengthMs) }, 'Whole run');
    const zoomIn = make('button', { type: 'button', onclick: () => this.zoom(0.5, 0.5) }, 'Zoom in');
    return [
      make('h2', {}, 'Timeline'),
      make(
        'p',
        { class: 'soft' },
        'Point at an event to see its causes, and click to select it. Drag to pan; Ctrl+scroll zooms.',
      ),
      make('div', { class: 'tools' }, ...filters, zoomIn, whole),
      make('div', { class: 'timeline' }, this.canvas),
      this.event,
    ];
  }

  /** Appends events and extends the timeline to `endedMs`. */
  add(events, endedMs) {
    this.run.endedMs = endedMs;
    for (const event of events) {
      if (!this.lanes.includes(event.lane)) this.lanes.push(event.lane);
      this.run.events.push(event);
    }
  }

  toggle(kind, on) {
    if (on) this.shown.add(kind);
    else this.shown.delete(kind);
    this.draw();
  }

  show(from, to) {
    const span = Math.min(this.lengthMs, Math.max(10, to - from));
    this.from = Math.min(Math.max(0, from), this.lengthMs - span);
    this.to = this.from + span;
    this.draw();
  }

  /** Shows the last `span` milliseconds, or the first while the run is shorter. */
  showLast(span) {
    this.from = Math.max(0, this.lengthMs - span);
    this.to = this.from + span;
    this.draw();
  }

  /** @param at the fixed point of the zoom, as a fraction of the width */
  zoom(factor, at) {
    const centre = this.from + (this.to - this.from) * at;
    const span = (this.to - this.from) * factor;
    this.show(centre - span * at, centre + span * (1 - at));
  }

  get left() {
    return Math.min(180, this.width * 0.3);
  }

  x(ms) {
    return this.left + ((ms - this.from) / (this.to - this.from)) * (this.width - this.left);
  }

  draw() {
    const { canvas, lanes } = this;
    const width = canvas.clientWidth;
    // Read once per frame: querying the DOM for each event would dominate the drawing time.
    this.width = width;
    const height = AXIS + lanes.length * LANE;
    const ratio = devicePixelRatio || 1;
    canvas.width = width * ratio;
    canvas.height = height * ratio;
    canvas.style.height = `${height}px`;
    const pen = canvas.getContext('2d');
    pen.scale(ratio, ratio);
    const style = getComputedStyle(document.documentElement);
    const colour = (name) => style.getPropertyValue(name);
    pen.font = '12px system-ui, sans-serif';
    pen.textBaseline = 'middle';
    this.axis(pen, colour, width, height);
    for (const [index, lane] of lanes.entries()) {
      const y = AXIS + index * LANE;
      pen.fillStyle = colour('--line');
      pen.fillRect(0, y, width, 1);
      pen.fillStyle = colour('--ink');
      pen.fillText(shortened(lane, (this.left - 16) / 6), 8, y + LANE / 2, this.left - 16);
    }
    pen.save();
    pen.beginPath();
    pen.rect(this.left, 0, width - this.left, height);
    pen.clip();
    this.spans(pen, colour);
    this.outages(pen, colour('--bad'));
    for (const lane of ['writes', 'traffic']) {
      this.ticks(pen, lane, this.run[lane]?.acknowledgedMs ?? [], colour('--good'));
      this.ticks(pen, lane, this.run[lane]?.failedMs ?? [], colour('--bad'));
    }
    this.dots(pen);
    this.chain(pen, colour('--accent'));
    pen.restore();
  }

  axis(pen, colour, width, height) {
    const about = (this.to - this.from) / Math.max(2, (width - this.left) / 90);
    const power = 10 ** Math.floor(Math.log10(about));
    const step = [1, 2, 5, 10].map((factor) => factor * power).find((each) => each >= about) ?? about;
    for (let ms = Math.ceil(this.from / step) * step; ms <= this.to; ms += step) {
      const x = this.x(ms);
      pen.fillStyle = colour('--line');
      pen.fillRect(x, AXIS, 1, height);
      pen.fillStyle = colour('--soft');
      pen.fillText(time(ms), x + 4, AXIS / 2);
    }
  }

  /** Draws leadership and pod states as a line along the lane's lower edge, labelled where there is space. */
  spans(pen, colour) {
    for (const { lane, what, good, fromMs, toMs } of this.run.spans) {
      const [from, to] = [this.x(fromMs - this.run.startedMs), this.x(toMs - this.run.startedMs)];
      const y = AXIS + this.lanes.indexOf(lane) * LANE;
      pen.fillStyle = colour(good ? '--good' : '--soft');
      pen.fillRect(from, y + LANE - 4, Math.max(1, to - from - 1), 3);
      pen.fillStyle = colour('--soft');
      if (pen.measureText(what).width < to - Math.max(from, this.left) - 12)
        pen.fillText(what, Math.max(from, this.left) + 6, y + LANE / 2 - 2);
    }
  }

  /** Draws outages as red bands, labelled with the fault where there is space. */
  outages(pen, colour) {
    for (const { what, members, fromMs, toMs } of this.run.outages) {
      const [from, to] = [this.x(fromMs - this.run.startedMs), this.x(toMs - this.run.startedMs)];
      for (const member of members) {
        const y = AXIS + this.lanes.indexOf(member) * LANE;
        pen.fillStyle = colour;
        pen.globalAlpha = 0.16;
        pen.fillRect(from, y + 1, Math.max(2, to - from), LANE - 1);
        pen.globalAlpha = 1;
        if (pen.measureText(what).width < to - from - 12)
          pen.fillText(what, Math.max(from, this.left) + 6, y + LANE / 2);
      }
    }
  }

  ticks(pen, lane, times, colour) {
    const y = AXIS + this.lanes.indexOf(lane) * LANE;
    pen.fillStyle = colour;
    let last = -1;
    for (const atMs of times) {
      const x = Math.round(this.x(atMs - this.run.startedMs));
      if (x === last) continue;
      last = x;
      pen.fillRect(x, y + 5, 1, LANE - 10);
    }
  }

  dots(pen) {
    const painted = new Map(Object.keys(kinds).map((kind) => [kind, new Set()]));
    this.places = [];
    const place = new Map(this.lanes.map((lane, index) => [lane, AXIS + index * LANE + LANE / 2]));
    for (const [index, { atMs, lane, kind }] of this.run.events.entries()) {
      const ms = atMs - this.run.startedMs;
      if (!this.shown.has(kind) || ms < this.from || ms > this.to) continue;
      const x = this.x(ms);
      const y = place.get(lane);
      this.places.push({ x, y, index });
      const key = y * this.width + Math.round(x / 2);
      if (painted.get(kind).has(key)) continue;
      painted.get(kind).add(key);
      pen.fillStyle = kinds[kind][1];
      pen.beginPath();
      pen.arc(x, y, kind === 'other' ? 2 : 4, 0, 7);
      pen.fill();
    }
  }

  /** Draws the selected event's causal chain as a line across the lanes. */
  chain(pen, colour) {
    pen.strokeStyle = colour;
    pen.lineWidth = 2;
    pen.beginPath();
    for (const index of this.causesOf(this.chosen)) {
      const { atMs, lane } = this.run.events[index];
      pen.lineTo(this.x(atMs - this.run.startedMs), AXIS + this.lanes.indexOf(lane) * LANE + LANE / 2);
    }
    pen.stroke();
  }

  causesOf(index) {
    const chain = [];
    for (
      let next = index;
      next !== undefined && chain.length < CAUSES_MAX && !chain.includes(next);
      next = this.run.events[next].cause
    )
      chain.push(next);
    return chain;
  }

  /** Selects an event, which stays selected when the pointer leaves. */
  choose(index) {
    this.chosen = index;
    this.showDetails(index);
    this.draw();
  }

  /** Shows the event under the pointer, or else the selected one. */
  showDetails(index) {
    const lines = this.causesOf(index).map((each, depth) => {
      const { atMs, lane, text, details = [] } = this.run.events[each];
      const more = depth === 0 ? details.map((line) => make('li', {}, line)) : [];
      return make(
        'li',
        {},
        make('span', { class: 'soft' }, `${this.since(atMs)} ${lane}: `),
        text,
        ...(more.length === 0 ? [] : [make('ul', {}, ...more)]),
      );
    });
    const hint = make('span', { class: 'soft' }, 'No event is selected.');
    this.event.replaceChildren(lines.length === 0 ? hint : make('ul', { class: 'plain' }, ...lines));
  }

  hover(x, y) {
    const index = this.nearest(x, y);
    if (index === this.under) return;
    this.under = index;
    this.canvas.style.cursor = index === undefined ? '' : 'pointer';
    this.showDetails(index ?? this.chosen);
  }

  listen() {
    const { canvas } = this;
    let dragged;
    canvas.addEventListener('pointerdown', (event) => {
      dragged = { x: event.clientX, from: this.from, moved: false };
      canvas.setPointerCapture(event.pointerId);
    });
    canvas.addEventListener('pointermove', (event) => {
      if (dragged === undefined) {
        this.hover(event.offsetX, event.offsetY);
        return;
      }
      const moved = event.clientX - dragged.x;
      if (Math.abs(moved) > 3) dragged.moved = true;
      if (!dragged.moved) return;
      const span = this.to - this.from;
      const from = dragged.from - (moved / (canvas.clientWidth - this.left)) * span;
      this.show(from, from + span);
    });
    canvas.addEventListener('pointerup', (event) => {
      if (dragged?.moved === false) this.choose(this.nearest(event.offsetX, event.offsetY));
      dragged = undefined;
    });
    canvas.addEventListener(
      'wheel',
      (event) => {
        if (!event.ctrlKey) return;
        event.preventDefault();
        this.zoom(event.deltaY > 0 ? 1.25 : 0.8, (event.offsetX - this.left) / (canvas.clientWidth - this.left));
      },
      { passive: false },
    );
  }

  nearest(x, y) {
    let best;
    for (const place of this.places) {
      const distance = Math.hypot(place.x - x, place.y - y);
      if (distance <= (best?.distance ?? NEAR)) best = { distance, index: place.index };
    }
    return best?.index;
  }
}
