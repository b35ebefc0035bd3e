// The rows of the timeline that show the load: what the clients of each step met, and the memory of limited daemons.
// Loaded after lanes.js.

const megabytes = (bytes) => `${Math.round(bytes / 1e6)} MB`;
const perSecond = (rate) => `${Math.round(rate)} a second`;

/** The curves that share a row, with their colours. */
const loadCharts = [
  { title: 'clients served', shades: { working: '--good' }, scale: (most) => `${most} clients` },
  { title: 'queue', shades: { queue: '--warn' }, scale: (most) => `${Math.round(most)} requests` },
  { title: 'latency', shades: { latency: '--accent' }, scale: time },
  { title: 'ok, failed', shades: { served: '--good', failed: '--bad' }, scale: perSecond },
  { title: 'rejected (429)', shades: { rejected: '--impact' }, scale: perSecond },
  { title: 'memory', shades: { memory: '--side' }, scale: megabytes },
];

const isLimit = ({ kind }) => kind.startsWith('limit-');

function loadRows({ curves = [] }) {
  return [...new Set(curves.map(({ of }) => of))].flatMap((of) =>
    loadCharts.flatMap((chart) => {
      const own = curves.filter((curve) => curve.of === of && curve.kind in chart.shades);
      if (own.length === 0) {
        return [];
      }
      const empty = { spans: [], bands: [], statements: [] };
      return [{ ...empty, lane: `load of ${of}`, name: `${of}: ${chart.title}`, curve: 'load', of, chart, own }];
    }),
  );
}

function dashedLine({ pen }, shade, from, to) {
  pen.strokeStyle = shade;
  pen.lineWidth = 1;
  pen.setLineDash([4, 3]);
  pen.beginPath();
  pen.moveTo(...from);
  pen.lineTo(...to);
  pen.stroke();
  pen.setLineDash([]);
}

/** @returns the scale, in words */
function paintLoad(view, { outages = [] }, { of, chart, own, bottom }) {
  const { x, colour } = view;
  const limits = 'memory' in chart.shades ? outages.filter(({ memoryBytes }) => memoryBytes?.[of] !== undefined) : [];
  const most = Math.max(1, ...own.flatMap(({ points }) => points.map(([, value]) => value ?? 0)));
  const top = Math.max(most, ...limits.map(({ memoryBytes }) => memoryBytes[of]));
  for (const { kind, points } of own) {
    const placed = points.map(([atMs, value]) => ({ x: x(atMs), value: value ?? undefined }));
    paintLine(view, placed, 'value', top, bottom - 2, colour(chart.shades[kind]));
  }
  for (const { memoryBytes, fromMs, toMs } of limits) {
    const y = bottom - 2 - (memoryBytes[of] / top) * (CURVE - 12);
    dashedLine(view, colour('--bad'), [x(fromMs), y], [x(toMs), y]);
  }
  const limit = limits.length === 0 ? '' : `, limit ${megabytes(limits[0].memoryBytes[of])}`;
  return `up to ${chart.scale(most)}${limit}`;
}

/** A line through the rows of the load where each fault ends. A limit is the cluster's capacity, and no trigger. */
function paintTriggerEnds(view, { outages = [], endedMs }, rows) {
  const { pen, colour, x, right } = view;
  if (rows.length === 0) {
    return;
  }
  const label = 'the trigger ends';
  for (const { toMs } of outages.filter((outage) => !isLimit(outage) && outage.toMs < endedMs)) {
    dashedLine(view, colour('--ink'), [x(toMs), rows[0].top], [x(toMs), rows.at(-1).bottom]);
    const width = pen.measureText(label).width;
    pen.fillStyle = colour('--ink');
    pen.fillText(label, x(toMs) + width + 8 < right ? x(toMs) + 4 : x(toMs) - width - 4, rows[0].top + 7);
  }
}

Object.assign(paint, { loadRows, load: paintLoad, triggerEnds: paintTriggerEnds });
