// npm run oracle:evidence -- [scenario…] | --record
import { writeFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { officialPrograms } from '../controllers/run.ts';
import { type Comparison, compare, MISSING_METRICS_FILE, missingMetrics } from './compare.ts';
import { OBSERVED_MS, play } from './play.ts';
import { readRecording, recordingOf, writeRecording } from './recording.ts';
import { scenarios } from './scenarios/index.ts';

const OFFICIAL_RUNS = 3;
/** A scenario mostly waits. */
const AT_ONCE = 5;

const { positionals, values } = parseArgs({ allowPositionals: true, options: { record: { type: 'boolean' } } });
const all = Object.keys(scenarios);
const unknown = positionals.find((prefix) => !all.some((name) => name.startsWith(prefix)));
if (unknown !== undefined) throw new Error(`No scenario begins with "${unknown}". There are: ${all.join(', ')}`);
if (values.record && positionals.length > 0) throw new Error('--record plays every scenario, and takes no name');
await (values.record ? record() : check());

async function playEach(names: readonly string[], work: (name: string) => Promise<void>): Promise<void> {
  const waiting = names.values();
  const worker = async (): Promise<void> => {
    for (const name of waiting) await work(name);
  };
  await Promise.all(Array.from({ length: AT_ONCE }, worker));
}

async function record(): Promise<void> {
  const official = await officialPrograms();
  if (official === undefined) throw new Error('No official programs: install micromamba');
  const runs = new Map(all.map((name) => [name, []]));
  await playEach(Array(OFFICIAL_RUNS).fill(all).flat(), async (name) => {
    runs.get(name).push(await play(name, { official, forMsMax: OBSERVED_MS }));
    console.log(`${name}: run ${runs.get(name).length} of ${OFFICIAL_RUNS}`);
  });
  writeRecording(recordingOf(runs));
}

async function check(): Promise<void> {
  const recording = readRecording();
  const names = all.filter((name) => positionals.length === 0 || positionals.some((prefix) => name.startsWith(prefix)));
  const comparisons: Comparison[] = [];
  await playEach(names, async (name) => {
    const comparison = await compare(recording, name);
    const { equal, excused, differences } = comparison;
    comparisons.push(comparison);
    console.log([`${name}: ${equal.length} equal, ${excused.size} accepted`, ...differences].join('\n  '));
    if (differences.length > 0) process.exitCode = 1;
  });
  for (const [title, kind] of Object.entries({ messages: /^\S+ logs /, series: /^\S+ moves /, events: /^event / })) {
    const count = (signsOf) => comparisons.flatMap(signsOf).filter((sign) => kind.test(sign)).length;
    console.log(
      `${title}: ${count(({ equal }) => equal)} equal, ${count(({ excused }) => [...excused.keys()])} accepted`,
    );
  }
  if (positionals.length === 0) writeFileSync(MISSING_METRICS_FILE, missingMetrics(recording, comparisons));
}
