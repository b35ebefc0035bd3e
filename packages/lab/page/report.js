// The report of one run. Loaded after timeline.js.
const run = JSON.parse(document.getElementById('run').textContent);
run.own = ['writes', ...(run.traffic === undefined ? [] : ['traffic']), 'lab'];
const root = document.getElementById('report');
const timeline = new Timeline(run);
const since = (atMs) => timeline.since(atMs);
const verdict = (held, good, bad) => make('span', { class: held ? 'good' : 'bad' }, held ? good : bad);

function head() {
  const profile = run.profile === 'fast' ? ', with shortened timings (profile fast)' : ", with upstream's own timings";
  return [
    make('h1', {}, run.title),
    ...run.learn.split(/\n\s*\n/).map((text) => make('p', {}, text)),
    make('p', { class: 'verdict' }, verdict(run.held, 'All checks passed.', 'Some checks failed.')),
    make('p', { class: 'soft' }, `${new Date(run.startedMs).toLocaleString()}, ${time(timeline.lengthMs)}${profile}.`),
  ];
}

function expectations() {
  const rows = run.expectations.map((each) =>
    make(
      'tr',
      {},
      make('td', {}, each.what),
      make(
        'td',
        { class: 'figure', 'data-name': 'Here' },
        verdict(each.held, time(each.observedMs), time(each.observedMs)),
      ),
      make('td', { 'data-name': 'Expected' }, each.wanted),
      make('td', { 'data-name': 'Upstream' }, each.upstream, ' ', make('a', { href: each.source }, 'source')),
    ),
  );
  const header = ['What', 'Here', 'Expected', 'Upstream'].map((name) => make('th', {}, name));
  return [make('h2', {}, 'Expected and observed'), make('table', {}, make('tr', {}, ...header), ...rows), load()];
}

function load() {
  const count = (what, { acknowledgedMs, failedMs }) =>
    `${what}: ${acknowledgedMs.length} answered, ${failedMs.length} failed. `;
  return make(
    'p',
    { class: 'soft' },
    count('Writes to the API', run.writes),
    run.traffic && count('Requests to the application', run.traffic),
  );
}

function invariants() {
  const items = run.invariants.map(({ what, problems, unchecked }) =>
    make(
      'li',
      unchecked === undefined ? {} : { class: 'soft' },
      unchecked === undefined ? verdict(problems.length === 0, '✓ ', '✗ ') : '– ',
      unchecked === undefined ? what : `${what} (not checked: ${unchecked})`,
      ...(problems.length === 0 ? [] : [make('ul', {}, ...problems.slice(0, 20).map((text) => make('li', {}, text)))]),
    ),
  );
  return [make('h2', {}, 'Invariants'), make('ul', { class: 'plain' }, ...items)];
}

function steps() {
  const rows = run.steps.map(({ what, note, problem, startedMs, endedMs }) =>
    make(
      'tr',
      {},
      make('td', { class: 'figure', 'data-name': 'At' }, since(startedMs)),
      make('td', {}, what, ...(problem === undefined ? [] : [make('div', { class: 'bad' }, problem)])),
      make('td', { class: 'figure', 'data-name': 'Took' }, time(endedMs - startedMs)),
      make('td', { class: 'soft' }, note ?? ''),
    ),
  );
  const header = ['At', 'Step', 'Took', ''].map((name) => make('th', {}, name));
  return [make('h2', {}, 'Steps'), make('table', {}, make('tr', {}, ...header), ...rows)];
}

function rerunSection() {
  return [
    make('h2', {}, 'Run it again'),
    make('p', {}, make('code', {}, run.command)),
    make(
      'p',
      { class: 'soft' },
      `Seed ${run.seed}, API server ${run.server}, Node.js ${run.node}, ${run.events.length} events.`,
    ),
  ];
}

root.append(...head(), ...expectations(), ...invariants(), ...timeline.elements(), ...steps(), ...rerunSection());
timeline.draw();
