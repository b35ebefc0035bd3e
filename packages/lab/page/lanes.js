// Paints the parts of the timeline's rows. `view` has the canvas context `pen`, the theme's `colour`s, the plot's
// `left` and `right` edges, and `x` and `timeAt`, which convert between times and pixels.

const BAR = 16;
const CURVE = 46;
/** Curves have at most one point for this many pixels, and for this much time. */
const BUCKET = 6;
const BUCKET_MS_MIN = 250;
const ZIGZAG = 6;

/** The page has no modules, so this repeats `roughly` of @wherry/formats for the axes. A test compares the two. */
function time(ms) {
  if (ms === undefined) {
    return '–';
  }
  if (Math.round(ms) < 0) {
    return `-${time(-ms)}`;
  }
  if (Math.round(ms) < 1000) {
    return Math.round(ms) === 0 ? '0s' : `${Math.round(ms)}ms`;
  }
  const tenths = Math.round(ms / 100);
  const hours = Math.floor(tenths / 36_000);
  const minutes = Math.floor((tenths % 36_000) / 600);
  return `${hours > 0 ? `${hours}h` : ''}${tenths >= 600 ? `${minutes}m` : ''}${(tenths % 600) / 10}s`;
}

/** Writes as much of the text as fits between two x positions. */
function fitText({ pen, left, right }, text, from, to, y) {
  const start = Math.max(from, left) + 5;
  const room = Math.min(to, right) - start - 3;
  let length = text.length;
  const cut = () => (length === text.length ? text : `${text.slice(0, length)}…`);
  while (length > 3 && pen.measureText(cut()).width > room) {
    length--;
  }
  if (length > 3 || (length === text.length && pen.measureText(text).width <= room)) {
    pen.fillText(cut(), start, y);
  }
}

function tint(pen, colour, alpha, ...rectangle) {
  pen.fillStyle = colour;
  pen.globalAlpha = alpha;
  pen.fillRect(...rectangle);
  pen.globalAlpha = 1;
}

/** A period of leadership, or a state of a node or pod. */
function paintSpan(view, { what, good, fromMs, toMs }, y) {
  const { pen, colour, x } = view;
  const from = x(fromMs);
  const to = x(toMs);
  const width = Math.max(1, to - from - 1);
  tint(pen, colour('--panel'), 1, from, y, width, BAR);
  tint(pen, colour(good ? '--good' : '--warn'), 0.24, from, y, width, BAR);
  tint(pen, colour(good ? '--good' : '--warn'), 1, from, y, Math.min(2, width), BAR);
  pen.fillStyle = colour('--ink');
  fitText(view, what, from, to, y + BAR / 2 + 0.5);
}

/** An outage, over the whole row. The two sides of a partition have different colours. */
function paintBand(view, { label, side, isLimit, fromMs, toMs }, row, labelY) {
  const { pen, colour, x } = view;
  const from = x(fromMs);
  const to = x(toMs);
  const ofOutage = side === 'B' ? '--side' : '--bad';
  const shade = colour(isLimit ? '--soft' : ofOutage);
  tint(pen, shade, isLimit ? 0.06 : 0.14, from, row.top, Math.max(2, to - from), row.bottom - row.top);
  tint(pen, shade, 1, from, row.top, 1.5, row.bottom - row.top);
  // A label may run past a short band, unless another band follows.
  const next = row.bands.find((band) => band.fromMs >= toMs);
  fitText(view, label, from, next === undefined ? view.right : x(next.fromMs), labelY);
}

/** A timer from its last reset to its deadline. What remained of one that was reset in time is only outlined. */
function paintTimer(view, timer, y, labelEndMs) {
  const { pen, colour, x } = view;
  const { fromMs, toMs, cancelledMs, hasDecided } = timer;
  const from = x(fromMs);
  const to = Math.max(x(toMs), from + 2);
  const shade = colour(hasDecided ? '--timer' : '--soft');
  tint(pen, shade, hasDecided ? 0.28 : 0.14, from, y, Math.max(2, x(cancelledMs ?? toMs) - from), BAR);
  pen.strokeStyle = shade;
  pen.lineWidth = 1;
  pen.setLineDash(cancelledMs === undefined ? [] : [3, 3]);
  pen.strokeRect(from + 0.5, y + 0.5, to - from - 1, BAR - 1);
  pen.setLineDash([]);
  tint(pen, shade, 1, x(cancelledMs ?? toMs) - 2, y, 2.5, BAR);
  pen.fillStyle = colour('--ink');
  // A label that does not fit in its bar stands after it, or before it where the plot ends.
  const labels = [timer.label, timer.setting ?? timer.reason];
  const places = [
    [from, to],
    [to, Math.min(view.right, x(labelEndMs))],
    [Math.max(view.left, x(timer.freeFromMs)), from, true],
  ];
  for (const label of labels) {
    const width = pen.measureText(label).width + 9;
    const place = places.find(([start, end]) => Math.min(end, view.right) - Math.max(start, view.left) >= width);
    if (place === undefined) {
      continue;
    }
    fitText(view, label, place[2] ? from - width : place[0], place[1], y + BAR / 2 + 0.5);
    return;
  }
  fitText(view, labels[1], from, to, y + BAR / 2 + 0.5);
}

/** Each vote is an arrow from the voter's lane to the candidate's, where a ring marks the candidate. */
function paintVotes({ pen, colour, x }, votes, dotsY) {
  pen.strokeStyle = pen.fillStyle = colour('--warn');
  pen.lineWidth = 1.5;
  for (const { atMs, voter, candidate } of votes) {
    const [at, from, to] = [x(atMs), dotsY.get(voter), dotsY.get(candidate)];
    if (from === undefined || to === undefined) {
      continue;
    }
    pen.beginPath();
    if (voter === candidate) {
      pen.arc(at, to, 7, 0, 7);
      pen.stroke();
      continue;
    }
    const side = Math.sign(from - to);
    pen.moveTo(at, from);
    pen.quadraticCurveTo(at + 26, (from + to) / 2, at + 5, to + side * 7);
    pen.stroke();
    pen.beginPath();
    pen.moveTo(at + 4, to + side * 6);
    pen.lineTo(at + 13, to + side * 10);
    pen.lineTo(at + 6, to + side * 15);
    pen.fill();
  }
}

/** Fades the set-up and the clean-up, whose restarts are not what the run is about. */
function paintMargins(view, { main, startedMs, endedMs }, top, bottom) {
  const { pen, colour, x } = view;
  const margins = [
    ['set-up', x(startedMs), x(main.fromMs)],
    ['clean-up', x(main.toMs), x(endedMs)],
  ];
  for (const [label, from, to] of margins) {
    if (to <= from) {
      continue;
    }
    tint(pen, colour('--grid'), 0.7, from, top, to - from, bottom - top);
    pen.fillStyle = colour('--soft');
    fitText(view, label, from, to, top + 9);
  }
}

/** Marks a period that is not to scale with a zigzag line at each end, and says how long it was. */
function paintCut(view, { fromMs, toMs }, top, bottom) {
  const { pen, colour, x } = view;
  tint(pen, colour('--grid'), 1, x(fromMs), 0, x(toMs) - x(fromMs), top);
  pen.fillStyle = colour('--ink');
  const length = `… ${time(Math.round((toMs - fromMs) / 1000) * 1000)} …`;
  const label = pen.measureText(length).width < x(toMs) - x(fromMs) - 8 ? length : '…';
  pen.fillText(label, (x(fromMs) + x(toMs) - pen.measureText(label).width) / 2, top / 2);
  pen.strokeStyle = colour('--soft');
  pen.lineWidth = 1;
  pen.globalAlpha = 0.45;
  for (const at of [x(fromMs), x(toMs)]) {
    pen.beginPath();
    for (let y = 0; y <= bottom; y += ZIGZAG) {
      pen.lineTo(at + (y % (2 * ZIGZAG) === 0 ? -2 : 2), y);
    }
    pen.stroke();
  }
  pen.globalAlpha = 1;
}

/**
 * Groups requests by time. The buckets count from the run's start, so that they stay the same while one drags.
 * @returns one point per bucket in view, with its rate and its slowest request
 */
function buckets({ left, right, x, timeAt }, run, times, tookMs) {
  const points = [];
  for (let fromMs = run.startedMs; x(fromMs) <= right + BUCKET;) {
    const toMs = Math.max(fromMs + BUCKET_MS_MIN, timeAt(x(fromMs) + BUCKET));
    // The run's last bucket is incomplete, and would look like a drop.
    if (toMs > run.endedMs) {
      break;
    }
    if (x(toMs) < left) {
      points.length = 0;
    }
    points.push({ x: x((fromMs + toMs) / 2), fromMs, toMs, rate: 0 });
    fromMs = toMs;
  }
  for (const [index, atMs] of times.entries()) {
    const point = bucketAt(points, atMs);
    if (point === undefined) {
      continue;
    }
    point.rate += 1000 / (point.toMs - point.fromMs);
    if (tookMs[index] !== undefined) {
      point.slowestMs = Math.max(point.slowestMs ?? 0, tookMs[index]);
    }
  }
  return points;
}

/** Finds the bucket that contains `atMs` by binary search. */
function bucketAt(points, atMs) {
  let low = 0;
  let high = points.length;
  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    if (atMs < points[middle].fromMs) {
      high = middle;
    } else if (atMs >= points[middle].toMs) {
      low = middle + 1;
    } else {
      return points[middle];
    }
  }
  return undefined;
}

/** A filled line, broken where a point has no value. */
function paintLine({ pen }, points, key, highest, bottom, shade) {
  const parts = [[]];
  for (const point of points) {
    if (point[key] === undefined) {
      parts.push([]);
    } else {
      parts.at(-1).push([point.x, bottom - (point[key] / highest) * (CURVE - 12)]);
    }
  }
  pen.strokeStyle = pen.fillStyle = shade;
  pen.lineWidth = 1.5;
  pen.lineJoin = pen.lineCap = 'round';
  for (const part of parts.filter(({ length }) => length > 0)) {
    pen.beginPath();
    // A single point would hardly be seen, so it stands on a stem.
    if (part.length === 1) {
      pen.moveTo(part[0][0], bottom);
    }
    for (const [x, y] of part) {
      pen.lineTo(x, y);
    }
    pen.stroke();
    pen.lineTo(part.at(-1)[0], bottom);
    pen.lineTo(part[0][0], bottom);
    pen.globalAlpha = 0.14;
    pen.fill();
    pen.globalAlpha = 1;
  }
}

/** Answers and errors per second, or the latency of the slowest request, answered or not. @returns the scale, in words */
function paintCurve(view, run, { lane, curve, bottom }) {
  const { acknowledgedMs, failedMs, tookMs, failedAfterMs } = run[lane];
  const answers = buckets(view, run, acknowledgedMs, tookMs);
  const errors = buckets(view, run, failedMs, failedAfterMs);
  const highest = (points, key) => Math.max(1, ...points.map((point) => point[key] ?? 0));
  if (curve === 'latency') {
    const slowestMs = highest([...answers, ...errors], 'slowestMs');
    paintLine(view, answers, 'slowestMs', slowestMs, bottom - 2, view.colour('--accent'));
    paintLine(view, errors, 'slowestMs', slowestMs, bottom - 2, view.colour('--bad'));
    return `up to ${time(slowestMs)}`;
  }
  const top = highest([...answers, ...errors], 'rate');
  const nearErrors = errors.map((point, at) =>
    [at - 1, at, at + 1].some((each) => errors[each]?.rate > 0) ? point : {},
  );
  paintLine(view, answers, 'rate', top, bottom - 2, view.colour('--good'));
  paintLine(view, nearErrors, 'rate', top, bottom - 2, view.colour('--bad'));
  return `up to ${Math.round(top)} a second`;
}

/** The numbers of the story. Those that would cover each other move right, with a line to their time on the line of events. */
function paintStatements(view, { statements, statementsY: y, dotsY }) {
  const { pen, colour, x, left, right } = view;
  const shown = statements
    .filter(({ atMs }) => x(atMs) >= left - 1 && x(atMs) <= right + 1)
    .sort((a, b) => a.atMs - b.atMs);
  const isWide = right - left > 600;
  const places = shown.map((statement) => {
    const label = isWide ? (statement.label ?? '') : '';
    return {
      statement,
      label,
      x: x(statement.atMs),
      width: 20 + (label === '' ? 0 : pen.measureText(label).width + 10),
    };
  });
  let free = left + 10;
  for (const place of places) {
    place.x = Math.max(place.x, free);
    free = place.x + place.width + 1;
  }
  free = right + 10;
  for (const place of places.toReversed()) {
    place.x = Math.min(place.x, free - place.width);
    free = place.x;
  }
  for (const { statement, x: at } of places) {
    pen.strokeStyle = colour(`--${statement.phase}`);
    pen.lineWidth = 1.25;
    pen.beginPath();
    pen.moveTo(at, y + 7);
    pen.lineTo(x(statement.atMs), dotsY);
    pen.stroke();
  }
  for (const { statement, label, x: at, width } of places) {
    pen.fillStyle = colour(`--${statement.phase}`);
    pen.beginPath();
    pen.roundRect(at - 9, y - 9, width - 2, 18, 9);
    pen.fill();
    pen.fillStyle = colour('--panel');
    pen.fillText(label, at + 11, y + 0.5);
    pen.save();
    pen.font = 'bold 11px system-ui, sans-serif';
    pen.textAlign = 'center';
    pen.fillText(statement.number, at, y + 0.5);
    pen.restore();
  }
  return places.map(({ statement, x: at }) => ({ x: at, y, statement }));
}

// biome-ignore lint/correctness/noUnusedVariables: timeline.js uses it; the page joins the scripts.
const paint = {
  span: paintSpan,
  band: paintBand,
  timer: paintTimer,
  votes: paintVotes,
  margins: paintMargins,
  cut: paintCut,
  curve: paintCurve,
  statements: paintStatements,
};
