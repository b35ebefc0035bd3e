// The report of one run. Loaded after timeline.js.
const run = JSON.parse(document.getElementById('run').textContent);
run.own = ['writes', ...(run.traffic === undefined ? [] : ['traffic']), 'lab'];
// Statements are numbered through all episodes.
run.statements = run.story.episodes.flatMap(({ statements, fromMs }) =>
  statements.map((statement) => Object.assign(statement, { sinceMs: fromMs })),
);
for (const [index, statement] of run.statements.entries()) {
  statement.number = index + 1;
}
const root = document.getElementById('report');
const timeline = new Timeline(run);
const since = (atMs) => timeline.since(atMs);

const PART_SHADES = 6;
const OTHER_TIMERS_MAX = 4;

function head() {
  const outcome = run.verdict;
  const expected = run.invariants.filter(
    ({ problems, isViolationExpected }) => isViolationExpected && problems.length > 0,
  );
  return [
    make(
      'p',
      { class: 'soft small' },
      make('strong', { class: `chip ${outcome}` }, outcome),
      `Wherry failure lab · ${run.experiment}${run.simulated ? ' · simulated' : ''}`,
      run.failures && ` · failures ${run.failures}`,
      ...Object.entries(run.parameters ?? {}).map(([name, value]) => ` · ${name}=${value}`),
    ),
    make('h1', {}, run.title),
    ...rendered(run.answerHtml),
    ...(run.bugs ?? []).map((bug) => make('p', { class: 'warn' }, `The bug ${bug} was switched on.`)),
    ...(run.caveat ? [make('p', { class: 'warn small' }, run.caveat)] : []),
    ...expected.map(({ what }) => make('p', { class: 'bad' }, `Violated, as expected: ${what}.`)),
  ];
}

function circumstances() {
  const profile = run.profile === 'fast' ? 'shortened timings (profile fast)' : "upstream's own timings";
  const load = run.host && `load ${run.host.load} on ${run.host.cores} cores`;
  const facts = [
    run.simulated ? 'simulated' : new Date(run.startedMs).toLocaleString(),
    time(timeline.lengthMs),
    profile,
    run.failures && `failures ${run.failures}`,
    ...(run.mitigations ?? []).map((name) => `mitigation ${name}`),
    load,
  ].filter(Boolean);
  const programs = Object.entries(run.official ?? {}).map((program) => program.join(' '));
  const official = `With the official ${programs.join(', ')}. They log no revisions, so what they did is told in the order of time, without chains of causes.`;
  const simulated = `Simulated: the daemons' own code on virtual time, so no time here is a measurement. The lab writes less often while it only waits. Trace ${run.trace}.`;
  const overload = `The host was overloaded (${load}), so the times may be the host's and not the cluster's.`;
  return [
    make('p', { class: 'soft small' }, facts.join(' · ')),
    ...(run.simulated ? [make('p', { class: 'soft small' }, simulated)] : []),
    ...(programs.length > 0 ? [make('p', { class: 'soft small' }, official)] : []),
    ...(run.host?.overloaded ? [make('p', { class: 'warn small' }, overload)] : []),
  ];
}

function statementItem(statement) {
  const { number, phase, atMs, sentence, isOverall } = statement;
  const show = () => {
    timeline.showMain();
    timeline.choose({ statement });
    timeline.event.scrollIntoView({ behavior: 'smooth', block: 'end' });
  };
  const when = isOverall ? 'overall' : since(atMs);
  return make(
    'button',
    { type: 'button', class: 'statement', style: `--phase: var(--${phase})`, onclick: show },
    make('b', {}, String(number)),
    make('span', { class: 'when' }, when),
    make('span', { class: 'phase' }, phase),
    make('span', { class: 'text' }, sentence),
  );
}

function story() {
  const { setup, episodes, untold } = run.story;
  const told = episodes.flatMap(({ statements }, index) => {
    const before = index === 0 && setup !== '' ? make('p', { class: 'soft small' }, `Before: ${setup}`) : undefined;
    const title = episodes.length === 1 ? 'What happened' : `What happened, part ${index + 1}`;
    return [make('h2', {}, title), make('div', { class: 'story' }, before, ...statements.map(statementItem))];
  });
  return untold === 0
    ? told
    : [...told, make('p', { class: 'soft' }, `${untold} later faults are only on the timeline.`)];
}

const differs = 'This run violated an invariant, so the text below does not describe it.';
const isViolated = run.invariants.some(({ problems }) => problems.length > 0);
const lesson = () => [
  ...(run.description === '' ? [] : [make('h2', {}, isViolated ? 'What a correct cluster does' : 'What it teaches')]),
  ...(run.description !== '' && isViolated ? [make('p', { class: 'bad' }, differs)] : []),
  ...run.description.split(/\n\s*\n/).map((text) => make('p', {}, text)),
];

const sourceLink = (href) => (/^https?:\/\//.test(href ?? '') ? make('a', { href }, 'source') : undefined);

function upstreamFigures({ measured, upstream, source }) {
  const how = measured && make('span', { class: 'soft small' }, ` ${measured.programs}, profile ${measured.profile}`);
  return [
    measured && make('div', {}, 'Measured: ', make('strong', {}, time(measured.observedMs)), how),
    upstream ? make('div', {}, `Quoted: ${upstream} `, sourceLink(source)) : undefined,
  ];
}

function incident() {
  if (run.incident === undefined) {
    return [];
  }
  const { where, source, read, differences } = run.incident;
  return [
    make('h2', {}, 'The real incident'),
    make('p', {}, `${where}: `, sourceLink(source)),
    ...(read === undefined ? [] : [make('p', {}, `What was read of it: ${read}`)]),
    make('p', {}, differences),
  ];
}

const tones = { held: 'good', missed: 'bad', measured: '' };

function expectations() {
  if (run.expectations.length === 0) {
    return [];
  }
  const rows = run.expectations.map(({ figure, ...each }) =>
    make(
      'tr',
      {},
      make('td', {}, figure.name),
      make('td', { class: 'figure', 'data-name': 'Here' }, make('span', { class: tones[figure.verdict] }, figure.text)),
      make('td', { 'data-name': 'Expected' }, figure.bound ?? 'only measured'),
      make('td', { 'data-name': 'Upstream' }, ...upstreamFigures(each)),
    ),
  );
  const header = ['What', 'Here', 'Expected', 'Upstream'].map((name) => make('th', {}, name));
  return [make('h2', {}, 'Expected and observed'), make('table', {}, make('tr', {}, ...header), ...rows)];
}

/** The answer, the table of workloads and the curves come as HTML in which all text is escaped. */
function rendered(html) {
  const section = make('div', {});
  section.innerHTML = html;
  return html === '' ? [] : [section];
}

const overTime = () => rendered(run.curvesHtml && `<h2>Over time</h2>${run.curvesHtml}`);

/** One bar for each measured time, and under it the parts in the same order. */
function whereTimeWent() {
  const times = run.expectations.filter(({ parts }) => parts?.some(({ reason }) => reason !== undefined));
  const reasons = [...new Set(times.flatMap(({ parts }) => parts.flatMap(({ reason }) => reason ?? [])))];
  const shade = ({ reason }) =>
    reason === undefined ? { class: 'unexplained' } : { class: `shade-${reasons.indexOf(reason) % PART_SHADES}` };
  const figures = times.map(({ figure, parts, shownParts }) => {
    const longestMs = Math.max(...shownParts.map(({ ms }) => ms));
    const segments = parts.map((part) => make('i', { ...shade(part), style: `flex-grow: ${part.ms}` }));
    const rows = shownParts.map((part) =>
      partRow(part, part.ms === longestMs ? { class: 'longest' } : {}, make('i', shade(part))),
    );
    return make(
      'figure',
      { class: 'parts' },
      make('figcaption', {}, `${figure.name}: `, make('strong', {}, figure.text)),
      make('div', { class: 'bar', 'aria-hidden': 'true' }, ...segments),
      make('ol', {}, ...rows),
    );
  });
  const all = [...figures, ...otherTimers(reasons)];
  return all.length === 0 ? [] : [make('h2', {}, 'Where the time went'), make('div', { class: 'times' }, ...all)];
}

/** The longest timers that have decided a step of the story, and are no part of a measured time. */
function otherTimers(measured) {
  const lengthMs = ({ fromMs, toMs }) => toMs - fromMs;
  const others = run.timers
    .filter((timer) => timer.hasDecided && !measured.includes(timer.reason) && lengthMs(timer) >= 1000)
    .filter(({ toMs }) => toMs > run.originMs && toMs <= run.main.toMs)
    .sort((a, b) => lengthMs(b) - lengthMs(a));
  const longest = [...Map.groupBy(others, ({ reason }) => reason).values()].slice(0, OTHER_TIMERS_MAX);
  const rows = longest.map(([timer]) => partRow({ ...timer, ms: lengthMs(timer) }, {}, make('b')));
  const title = measured.length === 0 ? 'The timers that decided the steps' : 'Timers that decided other steps';
  return rows.length === 0
    ? []
    : [make('figure', { class: 'parts' }, make('figcaption', {}, title), make('ol', {}, ...rows))];
}

function partRow({ ms, reason = 'not known', setting = 'none', object, times }, attributes, swatch) {
  const text = `${reason}${object === undefined ? '' : ` (${object})`}${times > 1 ? `, ${times} times` : ''} `;
  const name = make('span', {}, text, setting === 'none' ? undefined : make('code', {}, setting));
  return make('li', attributes, swatch, make('span', { class: 'figure' }, time(ms)), name);
}

function costs() {
  if (run.costs === undefined) {
    return [];
  }
  const [header, ...rows] = run.costs.rows;
  const cells = (row) => row.map((text, at) => make('td', at === 0 ? {} : { 'data-name': header[at] }, text));
  return [
    make('h2', {}, 'What the simulation charged'),
    make(
      'p',
      {},
      `A daemon with a limit paid these costs, which were measured on ${run.costs.measuredOn}. They give the shape of an overload. The number of clients at which it begins will differ in any real cluster.`,
    ),
    make(
      'table',
      {},
      make('tr', {}, ...header.map((name) => make('th', {}, name))),
      ...rows.map((row) => make('tr', {}, ...cells(row))),
    ),
  ];
}

function faultHits() {
  const items = run.faults.map(({ what, hitsText }) => make('li', {}, `${what}: ${hitsText}`));
  return items.length === 0 ? [] : [make('h2', {}, 'What each fault hit'), make('ul', {}, ...items)];
}

function observedFacts() {
  if (run.facts === undefined) {
    return [];
  }
  const { observed, incomplete } = run.facts;
  const list = make('ul', {}, ...observed.map((fact) => make('li', {}, fact)));
  const unknown = incomplete && make('p', {}, 'Other facts about the daemons are not known.');
  const none = incomplete ? undefined : make('p', {}, 'None of the facts was observed.');
  return [make('h2', {}, 'Facts'), observed.length === 0 ? none : list, unknown].filter(Boolean);
}

function invariants() {
  const items = run.invariants.map(({ id, what, problems, unchecked, verdict: outcome }) => {
    const found = problems.slice(0, 20).map((text) => make('li', {}, text));
    return make(
      'li',
      {},
      make('span', { class: `chip ${outcome}` }, outcome.replace('-', ' ')),
      make(
        'div',
        {},
        `${what} `,
        make('code', { class: 'soft' }, id),
        unchecked && make('div', { class: 'soft small' }, unchecked),
        found.length === 0 ? undefined : make('ul', { class: 'bad small' }, ...found),
      ),
    );
  });
  return [make('h2', {}, 'Invariants'), make('ul', { class: 'invariants' }, ...items)];
}

function steps() {
  const items = run.steps.map(({ what, note, problem, ignoredProblem, isNotKnown, output, startedMs, tookMs }) =>
    make(
      'li',
      {},
      make('span', { class: 'soft' }, since(startedMs)),
      make(
        'div',
        {},
        what,
        note && make('div', { class: 'soft small' }, note),
        problem && make('div', { class: 'bad' }, problem),
        ignoredProblem &&
          make(
            'div',
            { class: 'soft small' },
            `${isNotKnown ? 'Whether this came about is' : 'This optional step failed:'} ${ignoredProblem}`,
          ),
        output && make('pre', { tabindex: 0 }, output),
      ),
      make('span', { class: 'soft' }, time(tookMs)),
    ),
  );
  return [make('h2', {}, 'Steps'), make('ol', { class: 'steps' }, ...items)];
}

const folded = (title, text) => make('details', {}, make('summary', {}, title), make('pre', { tabindex: 0 }, text));

function rerunSection() {
  return [
    make('h2', {}, 'Run it again'),
    make('p', {}, make('code', {}, run.command)),
    ...(run.file === undefined ? [] : [folded('The experiment file', run.file)]),
    ...(run.manifests ?? []).map(({ source, text }) =>
      folded(`Manifests: ${source}`, text ?? 'They were not recorded.'),
    ),
    make(
      'p',
      { class: 'soft' },
      `Seed ${run.seed}, API server ${run.server}, Node.js ${run.node}, ${run.events.length} events.`,
    ),
  ];
}

const explanation = make('section', {}, ...lesson(), ...circumstances());
root.append(...head(), ...rendered(run.workloadsHtml), ...whereTimeWent(), ...timeline.elements());
root.append(make('div', { class: 'opening' }, make('section', {}, ...story()), explanation));
root.append(...overTime(), ...incident());
root.append(...expectations(), ...faultHits(), ...observedFacts(), ...costs());
root.append(...invariants(), ...steps(), ...rerunSection());
timeline.showMain();
const first = run.story.episodes.find(({ chainEnd }) => chainEnd !== undefined);
timeline.choose(
  first === undefined ? { statement: run.statements[0] } : { index: first.chainEnd, sinceMs: first.fromMs },
);
