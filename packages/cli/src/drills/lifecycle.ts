import { join } from 'node:path';
import { type ClusterLayout, type Context, unlessDamaged, withLock } from '@wherry/clusters/home';
import { chooseSeed } from '@wherry/clusters/lab';
import { Progress } from '@wherry/kubectl';
import { describeError, Failure } from '@wherry/kubectl/failure';
import type { Drill } from '@wherry/lab';
import { UNSET_ADVICE } from '../challenges/lifecycle.ts';
import { challengeCluster, unusedCluster } from '../challenges/progress.ts';
import { providerEvenIfDamaged } from '../clusters/open.ts';
import { rejectCopiedFolder } from '../machines/down.ts';
import { MachineCluster } from '../machines/machine-cluster.ts';
import { readMachinesRecord } from '../machines/record.ts';
import { formatOfficial, parseOfficial } from '../official/outside-programs.ts';
import type { OfficialFlags } from '../state/official.ts';
import { explanationOf, show } from './actions.ts';
import { allDrills, loadDrill, RANDOM, sourceOf } from './catalog.ts';
import { verifyPrograms, withApi } from './check.ts';
import { makeHealthyCluster } from './healthy-cluster.ts';
import {
  challengeCommand,
  type DrillProgress,
  drillCluster,
  readDrillProgress,
  requireDrill,
  writeDrillProgress,
} from './progress.ts';
import { countStart, readStarts, seedForRandom } from './random.ts';
import { machineTimeMs, observeSigns, runStep } from './scripts.ts';
import { readFingerprints } from './shop.ts';

export interface StartFlags extends OfficialFlags {
  readonly difficulty?: Drill['difficulty'];
  readonly reuse?: true;
  readonly seed?: string;
  readonly yes?: true;
}

/** `wherry lab challenge start` for a drill. It takes the place of the last challenge or drill. */
export async function start(context: Context, name: string, flags: StartFlags): Promise<void> {
  const { difficulty, reuse, seed: givenSeed, official: givenOfficial, ...upFlags } = flags;
  const seed = name === RANDOM ? chooseRandomSeed(context, givenSeed, difficulty) : chooseSeed(context, givenSeed);
  const source = sourceOf(context, name, seed);
  const drill = loadDrill(context, source, seed);
  const official = chooseOfficial(context, givenOfficial);
  const layout = await layoutFor(context, drill, official);
  const machineFlags = { ...upFlags, ...drill.size, ...(!drill.size.upgradable && { official }) };
  const steps = new Progress(context.terminal, context.clock);
  await withDrillLock(context, layout, async () => {
    const reused = reuse ? await reusableCluster(context, layout, drill) : undefined;
    const progress: DrillProgress = { ...unstarted, name, source, seed, official };
    // Written first, so that the cluster of an interrupted start is not taken for one of the user's.
    await writeDrillProgress(layout, progress);
    const cluster = reused ?? (await makeHealthyCluster(context, layout, machineFlags, steps));
    const found = await steps.step(
      'breaking the cluster, and waiting for the symptoms',
      () => breakCluster(cluster, loadDrill(context, source, seed, cluster)),
      () => 'the cluster is broken',
    );
    await writeDrillProgress(layout, { ...progress, ...found, state: 'started' });
    await countStart(context, source);
    if (found.observations.some(({ isSeen }) => !isSeen)) {
      context.terminal.err(`Warning: a sign did not appear. "${challengeCommand(context, 'solution')}" tells which`);
    }
  });
  context.terminal.err('');
  show(context, name);
}

function chooseRandomSeed(context: Context, given: string | undefined, difficulty: StartFlags['difficulty']): number {
  const seed = given === undefined ? undefined : chooseSeed(context, given);
  const choice = { difficulty, seed, ...readStarts(context) };
  return seedForRandom(allDrills(context), choice, context.random);
}

const unstarted: Omit<DrillProgress, 'name' | 'source' | 'seed'> = {
  state: 'starting',
  hintsShown: 0,
  played: [],
  variables: {},
  hasGivenUp: false,
  objects: {},
  observations: [],
};

/** Keeps two starts apart. The cluster's own lock cannot, since `up` takes and releases it in between. */
const withDrillLock = <T>(context: Context, layout: ClusterLayout, work: () => Promise<T>): Promise<T> =>
  withLock({ ...layout, lock: join(layout.folder, 'drill.lock') }, context.pid, work);

/** Without `--official`, a drill has the same programs as the previous drill. */
function chooseOfficial(context: Context, given: string | undefined): string {
  if (given !== undefined) {
    return formatOfficial(parseOfficial(given));
  }
  const last = challengeCluster(context);
  if (last === undefined) {
    return formatOfficial([]);
  }
  const record = unlessDamaged(() => readMachinesRecord(last));
  if (record !== undefined && !record.upgradable) {
    return formatOfficial(record.official);
  }
  return readDrillProgress(last)?.official ?? formatOfficial([]);
}

/** Removes the last challenge's cluster, unless it has machines with the programs that are asked for. */
async function layoutFor(context: Context, { size }: Drill, official: string): Promise<ClusterLayout> {
  const last = challengeCluster(context);
  if (last === undefined) {
    return unusedCluster(context);
  }
  const record = unlessDamaged(() => readMachinesRecord(last));
  const isSameKind = record !== undefined && record.upgradable === size.upgradable;
  if (isSameKind && (size.upgradable || official === formatOfficial(record.official))) {
    rejectCopiedFolder(last);
  } else {
    await removeCluster(context, last);
  }
  return last;
}

/** @returns the last drill's cluster if it can take this one as it is; otherwise it prints why not */
async function reusableCluster(
  context: Context,
  layout: ClusterLayout,
  { size }: Drill,
): Promise<MachineCluster | undefined> {
  const last = readDrillProgress(layout);
  if (last === undefined) {
    return undefined;
  }
  const cluster = new MachineCluster(context, layout);
  const findObstacle = async (): Promise<string | undefined> => {
    if (size.upgradable) {
      return 'this drill needs one that has not been upgraded';
    }
    if (last.state !== 'solved') {
      return 'its drill is not solved';
    }
    if (cluster.record.controlPlanes !== size.controlPlanes || cluster.record.nodes !== size.nodes) {
      return 'this drill needs another size';
    }
    return verifyPrograms(cluster).then(() => undefined, describeError);
  };
  const obstacle = await findObstacle();
  if (obstacle === undefined) {
    return cluster;
  }
  context.terminal.err(`Cannot reuse the last cluster: ${obstacle}`);
  return undefined;
}

async function breakCluster(
  cluster: MachineCluster,
  { fault, signs }: Drill,
): Promise<Pick<DrillProgress, 'objects' | 'observations'>> {
  try {
    const objects = await withApi(cluster, readFingerprints);
    const faultAtMs = await machineTimeMs(cluster);
    for (const step of fault) {
      await runStep(cluster, step);
    }
    return { objects, observations: await observeSigns(cluster, signs, faultAtMs) };
  } catch (cause) {
    cluster.context.signal.throwIfAborted();
    throw new Failure('Cannot prepare the drill; start it again', { cause });
  }
}

/** `wherry lab challenge give-up`. The explanation comes first, to be read while the machines boot. */
export async function giveUp(context: Context, name: string | undefined): Promise<void> {
  const started = requireDrill(context, name);
  const { drill, cluster, progress } = started;
  const { layout } = cluster;
  await withDrillLock(context, layout, async () => {
    context.terminal.out(`${explanationOf(started)}\n`);
    await writeDrillProgress(layout, { ...progress, hasGivenUp: true, state: 'started' });
    await makeHealthyCluster(context, layout, drill.size, new Progress(context.terminal, context.clock));
    await writeDrillProgress(layout, { ...progress, hasGivenUp: true, state: 'solved' });
  });
}

/** `wherry lab challenge stop`. It also removes what a failed start left. */
export async function stop(context: Context, name: string | undefined): Promise<void> {
  const last = drillCluster(context);
  const isMeant = last !== undefined && (name === undefined || readDrillProgress(last)?.name === name);
  await removeCluster(context, isMeant ? last : requireDrill(context, name).cluster.layout);
  context.terminal.out(UNSET_ADVICE);
}

export function removeCluster(context: Context, layout: ClusterLayout): Promise<void> {
  return withDrillLock(context, layout, () => providerEvenIfDamaged({ context, name: layout.name, layout }).down(true));
}
