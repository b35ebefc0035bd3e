import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { repository } from '../../harness/repository.ts';
import { classesOf, reportText } from '../apiserver/report.ts';
import type { Recording } from '../recording.ts';
import { startKubelet } from './kubelet.ts';
import { startMetricsServer } from './metrics-server.ts';
import { type Patience, Play, type Scenario } from './play.ts';
import { node } from './scenarios/manifests.ts';
import { Side } from './side.ts';
import { outdatedIn } from './verdict.ts';

const AT_ONCE = 12;
/** For steps that do not name the state to reach. */
export const PATIENCE: Patience = { agreedMs: 1_500, differingMs: 6_000, events: true };
const folder = join(repository, '.cache/controller-oracle');

export interface Run {
  /** Their folder. Without it, the official side is read from the recording. */
  readonly programs: string | undefined;
  readonly recording?: Recording;
  readonly scenarios: readonly (readonly [name: string, Scenario])[];
  readonly seed: number;
  readonly patience: Patience;
  /** Further flags of both controller-managers. */
  readonly managerFlags?: readonly string[];
  /** Called with the report of each scenario that has ended: empty when the sides agreed. */
  readonly onReport: (name: string, report: string) => void;
  /** Called after the last scenario, while the daemons still run. */
  readonly onEnd?: (sides: readonly [official: Side, wherry: Side]) => Promise<void>;
}

/** Starts both clusters, plays the scenarios and stops the clusters. Logs and snapshots stay in `.cache`. */
export async function runScenarios(run: Run): Promise<void> {
  mkdirSync(folder, { recursive: true });
  const { managerFlags: flags = [] } = run;
  const starts = [
    ...(run.programs === undefined ? [] : [Side.start(join(folder, 'official'), flags, run.programs)]),
    Side.start(join(folder, 'wherry'), flags),
  ];
  const started = (await Promise.allSettled(starts)).flatMap((one) => (one.status === 'fulfilled' ? [one.value] : []));
  const stops = started.map(startKubelet);
  try {
    const sides = await Promise.all(starts);
    if (run.scenarios.some(([, { metrics }]) => metrics)) {
      stops.push(...(await Promise.all(sides.map(startMetricsServer))));
    }
    for (const entry of run.scenarios.filter(([, { alone }]) => alone)) {
      const play = await playOne(run, sides, entry);
      await report(run, play);
      await play.clear();
    }
    const shared = newPlay(run, sides, 'shared');
    await shared.create(node('shared', { cpu: '1000', memory: '1Ti', pods: '5000' }));
    await shared.settle('Node shared:kind=Node', 'Node shared:spec.taints=undefined');
    keepSnapshots(run, shared);
    const waiting = run.scenarios.filter(([, { alone }]) => !alone).values();
    const played: Play[] = [];
    const worker = async (): Promise<void> => {
      for (const entry of waiting) {
        played.push(await playOne(run, sides, entry));
      }
    };
    await Promise.all(Array.from({ length: AT_ONCE }, worker));
    await Promise.all(played.map((play) => report(run, play)));
    await run.onEnd?.(sides);
  } finally {
    for (const stop of stops) {
      stop();
    }
    await Promise.all(started.map((side) => side.close()));
  }
}

function newPlay({ patience, programs, recording, seed }: Run, sides: readonly Side[], name: string): Play {
  return new Play(name, sides, patience, seed, programs === undefined ? recording.get(name) : undefined);
}

function keepSnapshots({ recording }: Run, { name, steps }: Play): void {
  recording?.keep(
    name,
    steps.map(({ official }) => official),
  );
}

async function playOne(run: Run, sides: readonly Side[], [name, scenario]: Run['scenarios'][number]) {
  const play = newPlay(run, sides, name);
  try {
    await play.create({ kind: 'Namespace', metadata: { name } });
    await play.settle('ServiceAccount default:kind=ServiceAccount', 'ConfigMap kube-root-ca.crt:kind=ConfigMap');
    await scenario.play(play);
  } catch (error) {
    play.steps.push({ differences: [`failed: ${(error as Error).message}`], allowed: [], official: {}, wherry: {} });
  }
  return play;
}

async function report(run: Run, play: Play): Promise<void> {
  if (run.scenarios.find(([name]) => name === play.name)?.[1].events !== false) {
    await play.settleEvents();
  }
  keepSnapshots(run, play);
  const { name, steps } = play;
  writeFileSync(join(folder, `${name}.json`), JSON.stringify(steps, undefined, 1));
  const findings = steps.map(({ differences }, step) => ({ case: name, step, differences }));
  // What is accepted may be an event, which cannot occur where events are left out.
  const outdated = run.patience.events
    ? outdatedIn(
        name,
        steps.flatMap(({ allowed }) => allowed),
      )
    : [];
  run.onReport(name, reportText(classesOf([...findings, { case: name, step: 0, differences: outdated }])));
}
