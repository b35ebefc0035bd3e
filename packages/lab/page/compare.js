// Two runs side by side. Loaded after timeline.js.
const { comparison, reports } = JSON.parse(document.getElementById('run').textContent);
const sides = ['A', 'B'];
const chip = (verdict) =>
  verdict === null ? '-' : make('span', { class: `chip ${verdict}` }, verdict.replace('-', ' '));

/** @param rows each a name and its cells */
function table(title, header, rows) {
  const cells = ([name, ...rest]) => [
    make('td', {}, name),
    ...rest.map((cell, index) => make('td', { 'data-name': header[index + 1] }, cell)),
  ];
  const head = make('tr', {}, ...header.map((name) => make('th', {}, name)));
  return [make('h2', {}, title), make('table', {}, head, ...rows.map((row) => make('tr', {}, ...cells(row))))];
}

function runCard({ run, controlPlane, verdict, host, notKnown }, side) {
  return make(
    'div',
    {},
    make('p', {}, chip(verdict), make('strong', {}, `${sides[side]}: ${controlPlane}`)),
    make(
      'p',
      { class: 'soft small' },
      make('a', { href: `../${encodeURIComponent(run)}/report.html` }, run),
      host && ` · load ${host.load} on ${host.cores} cores`,
    ),
    ...notKnown.map((line) => make('p', { class: 'warn small' }, line)),
  );
}

const storyRows = comparison.timeline.map(({ side, number, sinceOriginMs, phase, lane, text }) =>
  make(
    'li',
    { class: `side-${side}`, style: `--phase: var(--${phase})` },
    make('time', {}, `+${time(sinceOriginMs)}`),
    make('div', {}, make('h3', {}, `${sides[side]}${number} · ${phase} · ${lane}`), text),
  ),
);

/** Both timelines start equally long before their first fault, and pan and zoom together. */
function timelines() {
  const origins = comparison.runs.map(({ originMs }) => originMs);
  const beforeMs = Math.min(...reports.map(({ startedMs }, side) => origins[side] - startedMs));
  const afterMs = Math.max(...reports.map(({ endedMs }, side) => endedMs - origins[side]));
  const both = reports.map((run, side) => {
    const own = ['writes', ...(run.traffic === undefined ? [] : ['traffic']), 'lab'];
    const statements = run.story.episodes.flatMap(({ statements, fromMs }) =>
      statements.map((each) => ({ ...each, sinceMs: fromMs })),
    );
    // Without it, the end of the shorter run would look like an outage.
    const over = { label: 'the run has ended', fromMs: run.endedMs, toMs: origins[side] + afterMs, side: 'B' };
    const ended = over.toMs > over.fromMs ? own.slice(0, -1).map((lane) => ({ ...over, lane })) : [];
    const timeline = new Timeline({
      ...run,
      bands: [...run.bands, ...ended],
      own,
      statements: statements.map((each, index) => ({ ...each, number: index + 1 })),
    });
    Object.assign(timeline.run, { startedMs: origins[side] - beforeMs, endedMs: origins[side] + afterMs });
    timeline.to = timeline.lengthMs;
    timeline.show = (from, to) => {
      for (const each of both) {
        Timeline.prototype.show.call(each, from, to);
      }
    };
    return timeline;
  });
  return both.flatMap((timeline, side) => {
    const [heading, canvas, event] = timeline.elements();
    heading.querySelector('h2').textContent = `${sides[side]}: ${comparison.runs[side].controlPlane}`;
    return [heading, canvas, event];
  });
}

const marks = { held: ['good', '✓ '], missed: ['bad', '✗ '], measured: ['', ''] };
const figures = comparison.expectations.map(({ what, wanted, figures: both }) => [
  what,
  ...both.map((figure) => {
    if (figure === null) {
      return '-';
    }
    const [tone, mark] = marks[figure.verdict];
    return make('span', { class: tone }, mark + figure.text);
  }),
  wanted || 'only measured',
]);
function yesOrNo(value) {
  if (value === null) {
    return 'not known';
  }
  return value ? 'yes' : 'no';
}

// Steps and expectations that passed in both runs would hide the rest.
const facts = comparison.facts
  .filter(({ fact, values }) => !/^(step|expectation): /.test(fact) || values.includes(false))
  .map(({ fact, values }) => [fact, ...values.map(yesOrNo)]);
document.getElementById('compare').append(
  make('p', { class: 'soft small' }, 'Wherry failure lab · comparison'),
  make('h1', {}, [...new Set(reports.map(({ title }) => title))].join(' / ')),
  make('div', { class: 'answer' }, ...comparison.opening.map((text) => make('p', {}, text))),
  ...table('Measured, in the order of time', ['What', ...sides, 'Expected'], figures),
  make('div', { class: 'pair' }, ...comparison.runs.map(runCard)),
  ...table('Facts', ['What', ...sides], facts),
  make('h2', {}, 'What happened, from the first fault'),
  make('ol', { class: 'both' }, ...storyRows),
  ...timelines(),
  ...table(
    'Invariants',
    ['What', ...sides],
    comparison.invariants.map(({ what, verdicts }) => [what, ...verdicts.map(chip)]),
  ),
);
