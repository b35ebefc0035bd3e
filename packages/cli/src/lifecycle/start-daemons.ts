import { type ClusterLayout, type Context, isExperimentStep, signalProcess } from '@wherry/clusters/home';
import { allSettledOrThrow, END_BACKOFFS_SIGNAL } from '@wherry/daemon';
import { holdOf } from '../daemons/holds.ts';
import { hasLostNode } from '../daemons/lost-node.ts';
import { type DaemonAction, planDaemons } from '../daemons/plan.ts';
import { findDaemon, isBackingOff, type ObservedDaemon, observeDaemons } from '../daemons/records.ts';
import { desiredDaemon, specProgram, startDaemon } from '../daemons/start.ts';
import { inStoppingOrder, killDaemon, stopDaemon, stopDaemons, stopPromptly } from '../daemons/stop.ts';
import { isOwnProgram } from '../specs/specs.ts';
import type { DaemonSpec } from '../state/daemon-spec.ts';
import type { AnchorPids } from './start-nodes.ts';
import type { Undo } from './undo.ts';

/**
 * Nobody watches a cluster before `up` returns, so its daemons start without the waits that only make them as slow as
 * upstream's. A daemon that is started in any other way has them.
 */
const withoutWaits = { WHERRY_MAX_STARTUP_WAIT: '0s' };

interface StartOptions {
  /** A reason to restart also the daemons that are up to date. */
  readonly whyRestart?: string | undefined;
  /** Runs when the old processes have stopped, and before the new ones start. */
  beforeStart?(actions: readonly DaemonAction[]): Promise<void>;
}

/**
 * Starts, restarts or resumes these daemons concurrently, as `planDaemons` decides. Outdated bundles are rebuilt first.
 * A daemon that a fault has killed or paused stays so.
 */
export async function startDaemons(
  context: Context,
  layout: ClusterLayout,
  wanted: readonly DaemonSpec[],
  pids: AnchorPids,
  undo: Undo,
  options: StartOptions = {},
): Promise<readonly DaemonAction[]> {
  const heldState = (spec: DaemonSpec) => holdOf(context, layout, spec)?.state;
  const specs = wanted.filter((spec) => heldState(spec) !== 'gone');
  const desired = await allSettledOrThrow(
    specs.map(async (spec) => {
      const namespace = spec.namespace === undefined ? undefined : pids.get(spec.namespace);
      return desiredDaemon(context, spec, await specProgram(context, spec), namespace);
    }),
  );
  const names = new Set(specs.map((spec) => spec.name));
  const observed = observeDaemons(layout).filter((daemon) => names.has(daemon.record.spec.name));
  const actions = planDaemons(desired, observed, observed.filter(hasLostNode), options.whyRestart).filter(
    (action) => action.kind !== 'resume' || heldState(action.running.record.spec) === undefined,
  );
  // Stop all before starting any, because a new daemon may need a freed port: the balancer takes over the API server's.
  const replaced = actions.filter((action) => action.kind === 'replace');
  const stopInOrder = isExperimentStep(context) ? stopDaemon : stopPromptly;
  // A paused daemon would have to run in order to stop.
  const stop = (daemon: ObservedDaemon) =>
    (heldState(daemon.record.spec) === 'paused' ? killDaemon : stopInOrder)(context, daemon);
  for (const group of inStoppingOrder(replaced.map(({ running }) => running))) {
    await allSettledOrThrow(group.map(stop));
  }
  await options.beforeStart?.(actions);
  await allSettledOrThrow(actions.map((action) => perform(context, layout, action, undo)));
  return actions;
}

/** Makes the informers of Wherry's running daemons try again at once. */
export function endBackoffs(context: Context, layout: ClusterLayout): void {
  if (isExperimentStep(context)) {
    return;
  }
  for (const { record, state } of observeDaemons(layout)) {
    if (state === 'running' && isOwnProgram(record.spec)) {
      signalProcess(record.process, END_BACKOFFS_SIGNAL);
    }
  }
}

/** Stops recorded daemons that are no longer part of the cluster. */
export async function stopObsoleteDaemons(
  context: Context,
  layout: ClusterLayout,
  specs: readonly DaemonSpec[],
): Promise<readonly DaemonAction[]> {
  const names = new Set(specs.map((spec) => spec.name));
  const obsolete = observeDaemons(layout).filter((daemon) => !names.has(daemon.record.spec.name));
  await stopDaemons(context, layout, obsolete);
  return planDaemons([], obsolete);
}

async function perform(context: Context, layout: ClusterLayout, action: DaemonAction, undo: Undo): Promise<void> {
  const settings = isExperimentStep(context) ? {} : withoutWaits;
  switch (action.kind) {
    case 'resume':
      signalProcess(action.running.record.process, 'SIGCONT');
      return;
    case 'stop':
      await stopPromptly(context, action.running);
      return;
    case 'replace':
      // A daemon that ran before this command must keep running even if the command fails, so register no undo.
      await startDaemon(context, layout, action.daemon, {}, settings);
      return;
    case 'start': {
      const { name } = action.daemon.spec;
      const earlier = findDaemon(layout, name);
      // Such a daemon would have returned without this command, so a rollback must leave its new restarter alone.
      const wasBackingOff = earlier !== undefined && isBackingOff(earlier);
      const started = {
        record: await startDaemon(context, layout, action.daemon, {}, settings),
        state: 'running',
      } as const;
      if (earlier === undefined) {
        undo.add(name, () => stopDaemons(context, layout, [started]));
      } else if (!wasBackingOff) {
        undo.add(name, () => stopPromptly(context, started));
      }
    }
  }
}
