// The timeline of a run or of a live cluster. It uses no library, so that a saved report opens anywhere.
// Loaded after lanes.js, load.js and scale.js.

/** Creates an element with attributes and children. Strings are inserted as text, never as HTML. */
function make(name, attributes = {}, ...children) {
  const element = document.createElement(name);
  for (const [key, value] of Object.entries(attributes)) {
    if (key.startsWith('on')) {
      element.addEventListener(key.slice(2), value);
    } else {
      element.setAttribute(key, value);
    }
  }
  element.append(...children.filter((child) => child !== undefined));
  return element;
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
/** Heights in pixels: a row's line of events, and a line of text. */
const DOTS = 21;
const LINE = 15;
const TIMER = 19;
/** A lane has at most this many lines of timers. Those that decided something come first. */
const TIMER_LINES_MAX = 4;
/** Below this width, a lane's name stands above it. */
const NARROW = 560;
const AXIS = 24;
/** A click within this many pixels selects an event. */
const NEAR = 12;
/** The main part is followed by this share of its length, so that the recovery does not stand at the edge. */
const AFTER_SHARE = 0.12;
/** The most causes shown for one event. */
const CAUSES_MAX = 20;

/** The timers in a period, in lines in which none covers another. Those that run side by side for several objects are one. */
function timerLines(timers, fromMs, toMs) {
  const inView = timers.filter((timer) => timer.toMs > fromMs && timer.fromMs < toMs);
  const seconds = (ms) => Math.round(ms / 1000);
  const groups = Map.groupBy(inView, (each) => [each.reason, seconds(each.fromMs), seconds(each.toMs)].join());
  const lines = [];
  for (const same of groups.values()) {
    const timer = same.find(({ hasDecided }) => hasDecided) ?? same[0];
    const { reason, setting, subject, cancelledMs } = timer;
    const label = [time(timer.toMs - timer.fromMs), reason, setting].filter(Boolean).join(' · ');
    const subjects = subject && ` (${same.map((each) => each.subject).join(', ')})`;
    const text = `${label}${subjects ?? ''}${cancelledMs === undefined ? '' : '. It did not run out.'}`;
    const covers = (other) => other.fromMs < timer.toMs - 50 && timer.fromMs < other.toMs - 50;
    // Each reason keeps to its own line, so that its label has room.
    const isFree = (line) => !line.some(covers);
    let line = lines.find((each) => each[0].reason === reason && isFree(each));
    if (line === undefined && lines.length < TIMER_LINES_MAX) {
      line = [];
      lines.push(line);
    }
    (line ?? lines.find(isFree))?.push({ ...timer, label, text });
  }
  for (const line of lines) {
    line.sort((a, b) => a.fromMs - b.fromMs);
    for (const [at, timer] of line.entries()) {
      timer.freeFromMs = at === 0 ? fromMs : timer.fromMs;
    }
  }
  return lines;
}

/** Drawn on a canvas: each pixel of a lane is painted at most once per kind, so 100,000 events stay responsive. */
// biome-ignore lint/correctness/noUnusedVariables: live.js and report.js use it; the page joins the scripts.
class Timeline {
  /** @param run the times, lanes, events, spans, bands and numbered statements to draw; `add` appends more events */
  constructor(run) {
    this.run = { bands: [], statements: [], timers: [], votes: [], ...run };
    const others = [...this.run.bands, ...run.events, ...run.spans, ...this.run.timers].map(({ lane }) => lane);
    this.lanes = [...new Set([...run.own, ...run.lanes, ...others])];
    this.quiet = new Set(run.story === undefined ? [] : this.quietLanes());
    this.folded = true;
    this.shown = new Set(Object.keys(kinds).filter((kind) => kind !== 'other'));
    this.scale = new TimeScale(this.run);
    /** The places of the scale that are in view, and how far beyond the run's end the view may go. */
    this.overshoot = 0;
    this.from = 0;
    this.to = this.lengthMs;
    this.chosen = {};
    this.canvas = make('canvas', { role: 'img', 'aria-label': 'Events over time, one lane for each daemon' });
    this.event = make('div', { class: 'event', 'aria-live': 'polite' });
    this.listen();
    new ResizeObserver(() => this.draw()).observe(this.canvas);
    matchMedia('(prefers-color-scheme: dark)').addEventListener('change', () => this.draw());
    this.choose({});
  }

  get lengthMs() {
    return Math.max(1, this.scale.placeOf(this.run.endedMs) + this.overshoot);
  }

  since(atMs) {
    const { startedMs, originMs = startedMs } = this.run;
    const ms = Math.max(startedMs, atMs) - originMs;
    return `${ms < 0 ? '−' : '+'}${time(Math.abs(ms))}`;
  }

  /** The daemons and pods to which nothing happened. */
  quietLanes() {
    const { events, spans, bands, statements, timers, own, startedMs, endedMs } = this.run;
    const active = [
      ...events.filter(({ atMs, kind }) => atMs > startedMs && kind !== 'other'),
      ...spans.filter(({ lane, fromMs, toMs }) => lane.startsWith('node ') || fromMs > startedMs || toMs < endedMs),
      ...bands,
      ...statements,
      ...timers,
    ];
    const busy = new Set([...own, ...active.map(({ lane }) => lane)]);
    return this.lanes.filter((lane) => !busy.has(lane));
  }

  elements() {
    const filters = Object.entries(kinds).map(([kind, [name, colour]]) => {
      const box = make('input', { type: 'checkbox', onchange: () => this.toggle(kind, box.checked) });
      box.checked = this.shown.has(kind);
      return make('label', {}, box, make('i', { style: `background:${colour}` }), name);
    });
    const whole = make('button', { type: 'button', onclick: () => this.showWhole() }, 'Whole run');
    const zoomIn = make('button', { type: 'button', onclick: () => this.zoom(0.5, 0.5) }, 'Zoom in');
    const unfold = make('button', { type: 'button', class: 'fold', onclick: () => fold(!this.folded) });
    const fold = (folded) => {
      this.folded = folded;
      unfold.textContent = `${folded ? '▸ Show' : '▾ Hide'} lanes in which nothing happened: ${[...this.quiet].join(', ')}`;
      unfold.setAttribute('aria-expanded', !folded);
      this.draw();
    };
    fold(true);
    return [
      make('div', { class: 'heading' }, make('h2', {}, 'Timeline'), zoomIn, whole),
      make('div', { class: 'timeline' }, this.canvas, this.quiet.size === 0 ? undefined : unfold),
      this.event,
      make('div', { class: 'tools' }, ...filters),
      make(
        'p',
        { class: 'soft small' },
        'Select a dot to see its causes, or a bar to read it. A framed bar is a timer, from its last reset to its deadline; a ring is a candidate, and an arrow a vote. Between zigzag lines a long wait is shortened. Drag to pan; Ctrl+scroll zooms.',
      ),
    ];
  }

  /** Appends events and extends the timeline to `endedMs`. */
  add(events, endedMs) {
    this.run.endedMs = endedMs;
    for (const event of events) {
      if (!this.lanes.includes(event.lane)) {
        this.lanes.push(event.lane);
      }
      this.run.events.push(event);
    }
  }

  toggle(kind, on) {
    if (on) {
      this.shown.add(kind);
    } else {
      this.shown.delete(kind);
    }
    this.draw();
  }

  show(from, to) {
    const span = Math.min(this.lengthMs, Math.max(10, to - from));
    this.from = Math.min(Math.max(0, from), this.lengthMs - span);
    this.to = this.from + span;
    this.draw();
  }

  /** Leaves out the set-up and most of the clean-up, and shortens long waits. */
  showMain() {
    this.scale = TimeScale.ofStory(this.run);
    const from = this.scale.placeOf(this.run.main.fromMs);
    const to = this.scale.placeOf(this.run.main.toMs);
    this.overshoot = (to - from) * AFTER_SHARE;
    this.show(from, to + this.overshoot);
  }

  /** Shows the whole run, to scale. */
  showWhole() {
    this.scale = new TimeScale(this.run);
    this.overshoot = 0;
    this.show(0, this.lengthMs);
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
    return this.width < NARROW ? 0 : 190;
  }

  /** The rows from top to bottom. Each is only as high as what it has to show. */
  layOut() {
    const { run } = this;
    const lanes = this.lanes.filter((lane) => !this.folded || !this.quiet.has(lane));
    const ofLanes = lanes.flatMap((lane) => {
      const of = (all) => all.filter((each) => each.lane === lane);
      const row = { lane, name: lane, spans: of(run.spans), statements: of(run.statements) };
      row.bands = of(run.bands).sort((a, b) => a.fromMs - b.fromMs);
      row.timerLines = timerLines(of(run.timers), this.scale.timeAt(this.from), this.scale.timeAt(this.to));
      if (!run.own.includes(lane) || lane === 'lab') {
        return [row];
      }
      const what = lane === 'writes' ? 'API writes' : 'App requests';
      const rates = { ...row, name: `${what}: ok, failed`, curve: 'rates' };
      const latency = { ...row, name: `${what}: latency`, curve: 'latency', statements: [], timerLines: [] };
      return run[lane].tookMs.length < run[lane].acknowledgedMs.length ? [rates] : [rates, latency];
    });
    const rows = [...paint.loadRows(run), ...ofLanes];
    let y = AXIS;
    for (const row of rows) {
      row.start = y;
      row.top = y + (this.left === 0 ? LINE + 2 : 0);
      // Bands that overlap get a line each for their labels.
      const ends = [];
      row.bandLines = row.bands.map(({ fromMs, toMs }) => {
        const line = [...ends, 0].findIndex((endMs) => endMs <= fromMs);
        ends[line] = toMs;
        return line;
      });
      row.timerLines ??= [];
      row.timersY = row.top + ends.length * LINE + 3;
      const above = row.top + ends.length * LINE + row.timerLines.length * TIMER;
      const below = above + (row.statements.length > 0 ? DOTS : 0);
      const hasDots = !/^(pod|node) /.test(row.lane);
      row.statementsY = above + 12;
      row.dotsY = below + (hasDots ? DOTS / 2 : 6);
      row.barY = below + (hasDots ? DOTS - 1 : 4);
      row.bottom = row.curve ? below + CURVE : row.barY + (row.spans.length > 0 ? BAR + 3 : 1);
      if (row.curve) {
        row.dotsY = row.bottom - 2;
      }
      y = row.bottom;
    }
    return rows;
  }

  draw() {
    const { canvas, run } = this;
    // Read once per frame: querying the DOM for each event would dominate the drawing time.
    this.width = canvas.clientWidth;
    if (this.width === 0) {
      return;
    }
    const { width, left } = this;
    this.rows = this.layOut();
    const height = this.rows.at(-1)?.bottom ?? AXIS;
    const ratio = devicePixelRatio || 1;
    canvas.width = width * ratio;
    canvas.height = height * ratio;
    canvas.style.height = `${height}px`;
    const pen = canvas.getContext('2d');
    pen.scale(ratio, ratio);
    pen.font = '11.5px system-ui, sans-serif';
    pen.textBaseline = 'middle';
    const style = getComputedStyle(document.documentElement);
    const msPerPixel = (this.to - this.from) / (width - left);
    const view = {
      pen,
      left,
      right: width,
      colour: (name) => style.getPropertyValue(name),
      x: (atMs) => left + (this.scale.placeOf(atMs) - this.from) / msPerPixel,
      timeAt: (x) => this.scale.timeAt(this.from + (x - left) * msPerPixel),
    };
    this.view = view;
    this.axis(view, height);
    pen.save();
    pen.beginPath();
    pen.rect(left, 0, width - left, height);
    pen.clip();
    for (const row of this.rows) {
      for (const [at, band] of row.bands.entries()) {
        paint.band(view, band, row, row.top + row.bandLines[at] * LINE + 9);
      }
      for (const span of row.spans) {
        paint.span(view, span, row.barY);
      }
      for (const [line, timers] of row.timerLines.entries()) {
        for (const [at, timer] of timers.entries()) {
          paint.timer(view, timer, row.timersY + line * TIMER, timers[at + 1]?.fromMs ?? Infinity);
        }
      }
      if (row.curve === 'load') {
        row.scale = paint.load(view, run, row);
      } else if (row.curve) {
        row.scale = paint.curve(view, run, row);
      }
    }
    paint.triggerEnds(
      view,
      run,
      this.rows.filter(({ curve }) => curve === 'load'),
    );
    const dotsY = new Map(this.rows.map((row) => [row.lane, row.dotsY]));
    this.chain(view, dotsY);
    this.dots(view, dotsY);
    paint.votes(view, run.votes, dotsY);
    if (run.main !== undefined) {
      paint.margins(view, run, AXIS, height);
    }
    for (const cut of this.scale.cuts) {
      paint.cut(view, cut, AXIS, height);
    }
    this.numbers = this.rows.flatMap((row) => paint.statements(view, row));
    pen.restore();
    for (const row of this.rows) {
      this.name(view, row);
    }
  }

  name({ pen, colour, left, right }, { name, scale = '', start, bottom }) {
    pen.fillStyle = colour('--line');
    pen.fillRect(0, start, right, 1);
    const y = left === 0 ? start + 10 : (start + bottom) / 2 - (scale === '' ? 0 : 7);
    pen.fillStyle = colour('--ink');
    pen.fillText(shortened(name, left === 0 ? 50 : 28), 8, y, (left || right) - 14);
    pen.fillStyle = colour('--soft');
    if (left === 0) {
      pen.fillText(scale, pen.measureText(name).width + 18, y);
    } else {
      pen.fillText(scale, 8, y + LINE);
    }
  }

  axis({ pen, colour, left, right, x, timeAt }, height) {
    const about = (this.to - this.from) / Math.max(2, (right - left) / 70);
    const power = 10 ** Math.floor(Math.log10(about));
    const steps = about > 10_000 ? [15_000, 30_000, 60_000, 120_000, 300_000] : [1, 2, 5, 10].map((n) => n * power);
    const step = steps.find((each) => each >= about) ?? about;
    const { startedMs, originMs = startedMs } = this.run;
    for (const { fromMs, toMs } of this.scale.periodsToScale(timeAt(left), timeAt(right))) {
      for (let ms = Math.ceil((fromMs - originMs) / step) * step; ms <= toMs - originMs; ms += step) {
        const at = x(originMs + ms);
        const label = `${ms < 0 ? '−' : ''}${time(Math.abs(ms))}`;
        pen.fillStyle = colour('--grid');
        pen.fillRect(at, 0, 1, height);
        pen.fillStyle = colour('--soft');
        if (at + pen.measureText(label).width + 4 < x(toMs)) {
          pen.fillText(label, at + 4, AXIS / 2);
        }
      }
    }
  }

  dots({ pen, x: xOf }, dotsY) {
    const painted = new Map(Object.keys(kinds).map((kind) => [kind, new Set()]));
    this.places = [];
    for (const [index, { atMs, lane, kind }] of this.run.events.entries()) {
      const ms = this.scale.placeOf(atMs);
      const y = dotsY.get(lane);
      if (!this.shown.has(kind) || ms < this.from || ms > this.to || y === undefined) {
        continue;
      }
      const x = xOf(atMs);
      this.places.push({ x, y, index });
      const key = y * this.width + Math.round(x / 2);
      if (painted.get(kind).has(key)) {
        continue;
      }
      painted.get(kind).add(key);
      pen.fillStyle = kinds[kind][1];
      pen.beginPath();
      pen.arc(x, y, kind === 'other' ? 2 : 3, 0, 7);
      pen.fill();
    }
  }

  /** Draws the selected event's causal chain as a line across the lanes, and a ring around each of its events. */
  chain({ pen, colour, x }, dotsY) {
    const points = this.causesOf(this.chosen)
      .map(({ atMs, lane }) => [x(atMs), dotsY.get(lane)])
      .filter(([, y]) => y !== undefined);
    pen.strokeStyle = colour('--accent');
    pen.lineWidth = 1.5;
    pen.beginPath();
    for (const point of points) {
      pen.lineTo(...point);
    }
    for (const [at, y] of points) {
      pen.moveTo(at + 6, y);
      pen.arc(at, y, 6, 0, 7);
    }
    pen.stroke();
  }

  /** Returns the chain from the first cause to the event itself. A chain of the story stops at its fault. */
  causesOf({ index, statement, sinceMs = statement?.sinceMs ?? 0 }) {
    const { events } = this.run;
    const chain = [];
    for (
      let next = events[index ?? statement?.event];
      next !== undefined && next.atMs >= sinceMs && chain.length < CAUSES_MAX && !chain.includes(next);
      next = events[next.cause]
    ) {
      chain.unshift(next);
    }
    return chain;
  }

  /** Selects an event by `index`, a `statement` of the story, or a `period`. It stays selected when the pointer leaves. */
  choose(target) {
    this.chosen = target;
    this.showDetails(target);
    this.draw();
  }

  showDetails(target) {
    const line = (when, lane, text, details = []) => {
      const more = details.length === 0 ? undefined : make('ul', {}, ...details.map((each) => make('li', {}, each)));
      return make('li', {}, make('span', { class: 'soft' }, `${when} · ${lane}`), make('div', {}, text, more));
    };
    const chain = this.causesOf(target);
    const lines = chain.map(({ atMs, lane, text, details }, at) =>
      line(this.since(atMs), lane, text, at === chain.length - 1 ? details : []),
    );
    const { statement, period } = target;
    if (statement && lines.length === 0) {
      lines.push(line(this.since(statement.atMs), statement.lane, statement.text));
    }
    if (period) {
      lines.push(
        line(
          `${this.since(period.fromMs)} to ${this.since(period.toMs)}`,
          period.lane,
          period.text ?? period.label ?? period.what,
        ),
      );
    }
    const title = lines.length > 1 ? 'Chain of causes' : lines.length === 1 ? 'Selected' : 'Nothing is selected';
    this.event.replaceChildren(make('h3', {}, title), make('ol', {}, ...lines));
  }

  hover(x, y) {
    const target = this.nearest(x, y);
    const under = target.index ?? target.statement ?? target.period;
    if (under === this.under) {
      return;
    }
    this.under = under;
    this.canvas.style.cursor = under === undefined ? '' : 'pointer';
    this.showDetails(under === undefined ? this.chosen : target);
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
      if (Math.abs(moved) > 3) {
        dragged.moved = true;
      }
      if (!dragged.moved) {
        return;
      }
      const span = this.to - this.from;
      const from = dragged.from - (moved / (canvas.clientWidth - this.left)) * span;
      this.show(from, from + span);
    });
    canvas.addEventListener('pointerup', (event) => {
      if (dragged?.moved === false) {
        this.choose(this.nearest(event.offsetX, event.offsetY));
      }
      dragged = undefined;
    });
    canvas.addEventListener('pointercancel', () => {
      dragged = undefined;
    });
    canvas.addEventListener('pointerleave', () => this.hover(-NEAR, -NEAR));
    canvas.addEventListener(
      'wheel',
      (event) => {
        if (!event.ctrlKey) {
          return;
        }
        event.preventDefault();
        this.zoom(event.deltaY > 0 ? 1.25 : 0.8, (event.offsetX - this.left) / (canvas.clientWidth - this.left));
      },
      { passive: false },
    );
  }

  /** What is at this point: a number of the story, else an event, else a bar or band. */
  nearest(x, y) {
    const closest = (places) =>
      places
        .map((place) => ({ place, distance: Math.hypot(place.x - x, place.y - y) }))
        .filter(({ distance }) => distance <= NEAR)
        .sort((a, b) => a.distance - b.distance)[0]?.place;
    const found = closest(this.numbers) ?? closest(this.places);
    if (found !== undefined) {
      return found;
    }
    const row = this.rows.find(({ top, bottom }) => y >= top && y < bottom);
    if (row === undefined || x < this.left) {
      return {};
    }
    const atMs = this.view.timeAt(x);
    const timers = row.timerLines[Math.floor((y - row.timersY) / TIMER)] ?? [];
    const periods = y >= row.barY ? [...row.spans, ...row.bands] : [...timers, ...row.bands, ...row.spans];
    return { period: periods.find(({ fromMs, toMs }) => fromMs <= atMs && atMs <= toMs) };
  }
}
