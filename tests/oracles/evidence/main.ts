// npm run oracle:evidence -- [--record [--fresh]] [--report] [scenario…]
import { writeFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { sideBySide } from '../../../scripts/measure/play.ts';
import { noteVersions } from '../recording.ts';
import { evidenceOf, forget, keepAll, kept, keptCount } from './capture.ts';
import { isOfCluster } from './chance.ts';
import { type Comparison, compare, comparisonOf, MISSING_METRICS_FILE, missingMetrics } from './compare.ts';
import { readRecording, recordedScenarios, withScenario, writeRecording } from './recording.ts';
import { unusedExceptions } from './required.ts';
import { daemonScenarios, healthyOf, scenarios } from './scenarios/index.ts';

/** A scenario mostly waits. */
const AT_ONCE = 3;

const flag = { type: 'boolean' } as const;
const { positionals, values } = parseArgs({
  allowPositionals: true,
  options: { record: flag, fresh: flag, report: flag },
});
const all = Object.keys(scenarios);
const unknown = positionals.find((prefix) => !all.some((name) => name.startsWith(prefix)));
if (unknown !== undefined) {
  throw new Error(`No scenario begins with "${unknown}". There are: ${all.join(', ')}`);
}
const recorded = recordedScenarios(readRecording());
/** An experiment that has no recording yet is chosen only by its whole name. */
const isChosen = (name: string): boolean =>
  positionals.includes(name) ||
  (recorded.includes(name) && (positionals.length === 0 || positionals.some((prefix) => name.startsWith(prefix))));
const chosen = all.filter(isChosen);
await (values.record ? record() : check());

async function record(): Promise<void> {
  if (values.fresh) {
    for (const name of chosen) {
      forget(name, 'official');
    }
  }
  await sideBySide([...new Set([...chosen.flatMap(healthyOf), ...chosen])], AT_ONCE, async (name) => {
    const runs = name in daemonScenarios ? 3 : 2;
    while (keptCount(name, 'official') < runs) {
      keepAll(name, await scenarios[name]('official'));
      console.log(`${name}: run ${keptCount(name, 'official')} of ${runs}`);
    }
  });
  const runsOf = (name: string) => kept(name, 'official').map((capture) => evidenceOf(capture));
  const healthy = new Map([...new Set(chosen.flatMap(healthyOf))].map((name) => [name, runsOf(name)]));
  let recording = readRecording();
  for (const name of chosen) {
    const healthyRuns = healthyOf(name).flatMap((each) => healthy.get(each));
    recording = withScenario(recording, name, runsOf(name), healthyRuns);
  }
  writeRecording(recording);
  for (const name of chosen) {
    await noteVersions(import.meta.dirname, name);
  }
  if (!recorded.filter(isOfCluster).every((name) => chosen.includes(name))) {
    return;
  }
  for (const { signs } of unusedExceptions(recording)) {
    console.log(`No official run has a sign that needs this exception of chance.ts: ${signs}`);
    process.exitCode = 1;
  }
}

async function check(): Promise<void> {
  const recording = readRecording();
  const missing = chosen.find((name) => !recorded.includes(name));
  if (missing !== undefined) {
    throw new Error(`${missing} has no recording: add --record`);
  }
  const comparisons: Comparison[] = [];
  await sideBySide(chosen, AT_ONCE, async (name) => {
    const comparison = values.report
      ? comparisonOf(recording, name, kept(name, 'wherry'))
      : await compare(recording, name);
    const { equal, excused, differences } = comparison;
    comparisons.push(comparison);
    console.log([`${name}: ${equal.length} equal, ${excused.size} accepted`, ...differences].join('\n  '));
    if (differences.length > 0) {
      process.exitCode = 1;
    }
  });
  for (const [title, kind] of Object.entries({ messages: /^\S+ logs /, series: /^\S+ moves /, events: /^event / })) {
    const count = (signsOf) => comparisons.flatMap(signsOf).filter((sign) => kind.test(sign)).length;
    console.log(
      `${title}: ${count(({ equal }) => equal)} equal, ${count(({ excused }) => [...excused.keys()])} accepted`,
    );
  }
  if (positionals.length === 0) {
    writeFileSync(MISSING_METRICS_FILE, missingMetrics(recording, comparisons));
  }
}
