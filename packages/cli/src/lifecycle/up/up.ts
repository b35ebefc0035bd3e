// `wherry up` on this computer, as a list of phases.
//
// The problem. The cluster may be new, stopped, running, or left half done by an interrupted command, and the flags may
// change any part of it. Any step can fail, on a cluster that holds the user's data.
//
// The idea. There is one path for all of these. It works out the configuration that the cluster is to have, and then
// creates and starts what differs from it. The phases that can refuse a configuration come before those that change
// the cluster, and each of those records how to undo its work.
//
// The invariant. A failed `up` leaves the cluster as it found it. The exception is a cluster with an unhealthy daemon,
// which is kept so that its logs can be read.
//
// Upstream: cmd/kubeadm/app/cmd/init.go.
import { existsSync } from 'node:fs';
import { type Node, resources } from '@wherry/api';
import { type ClusterLayout, type Context, hasClusterData, hasRecord } from '@wherry/clusters/home';
import type { Progress } from '@wherry/kubectl';
import { Failure } from '@wherry/kubectl/failure';
import { lastWarning, withoutLogPaths } from '../../daemons/logs.ts';
import type { DaemonAction } from '../../daemons/plan.ts';
import { observeDaemons } from '../../daemons/records.ts';
import { engineFinder, type FindEngine } from '../../engine/provider.ts';
import type { ClusterConfig, UpFlags } from '../../state/config.ts';
import { faultsInForce, readFaults } from '../../state/fault-records.ts';
import { Undo } from '../undo.ts';
import { Unhealthy, withAdminClient } from '../wait.ts';
import { writeFiles } from './files.ts';
import { askBindAddress, lacksBindAddress, recordBindAddress } from './joined-hosts.ts';
import { makePlan, recover } from './plan.ts';
import { checkDaemonFlags, checkMachine } from './preflight.ts';
import { awaitHealth, awaitHollowNodes, awaitNodes, watchFileWarnings } from './readiness.ts';
import { startAll } from './start.ts';
import type { Startup } from './startup.ts';

export interface UpResult {
  readonly config: ClusterConfig;
  /** The configuration that it had, if any. */
  readonly before: ClusterConfig | undefined;
  readonly nodes: readonly Node[];
  readonly actions: readonly DaemonAction[];
  /** Whether its store was empty. */
  readonly isNewCluster: boolean;
}

/** Reconciles a cluster with its recorded configuration and the flags. */
export async function up(
  context: Context,
  layout: ClusterLayout,
  flags: UpFlags,
  progress: Progress,
  findEngine: FindEngine = engineFinder(context, progress),
): Promise<UpResult> {
  const undo = new Undo();
  const isNew = !hasRecord(layout, 'cluster') && !hasClusterData(layout);
  try {
    const faults = faultsInForce(layout, context.clock.now());
    const startup = { context, layout, progress, undo, findEngine, faults, hasFaults: readFaults(layout).length > 0 };
    if (!lacksBindAddress(layout, flags)) {
      return await runPhases(startup, flags);
    }
    const bindAddress = await askBindAddress(startup);
    const result = await runPhases(startup, { ...flags, ...(bindAddress !== undefined && { bindAddress }) });
    return { ...result, config: await recordBindAddress(startup, result.config) };
  } catch (error) {
    if (error instanceof Unhealthy) {
      throw error;
    }
    if (isNew && !context.signal.aborted) {
      undo.add('the logs', () => showLastWarnings(layout, progress));
    }
    await undo.run((problem) => context.terminal.err(problem));
    if (error instanceof Failure && !existsSync(layout.logs)) {
      error.message = withoutLogPaths(layout, error.message);
    }
    throw error;
  }
}

async function runPhases(startup: Startup, flags: UpFlags): Promise<UpResult> {
  await recover(startup);
  const plan = await makePlan(startup, flags, () => hasNodes(startup));
  const { config, recorded, isNewCluster } = plan;

  await checkMachine(startup, plan);
  const changed = await checkDaemonFlags(startup, plan);

  const changesPrograms = JSON.stringify(config.official) !== JSON.stringify(recorded?.official);
  if ((changed.length > 0 || changesPrograms) && recorded !== undefined && plan.wasRunning) {
    // This is added first so that it runs last, when the former configuration has been restored.
    startup.undo.add("the daemons' flags", () => startAsRecorded(startup));
  }
  await writeFiles(startup, plan);

  const warnings = watchFileWarnings(startup, config);
  const started = await startAll(startup, plan);

  const nodes = await awaitNodes(startup, config);
  await awaitHollowNodes(startup, config);
  await awaitHealth(startup, plan, { ...started, warnings, changed });
  return { config, before: recorded, nodes, actions: started.actions, isNewCluster };
}

/** Hosts may have joined a cluster that has no nodes of its own. Only its API can tell, so it is started as it is. */
async function hasNodes(startup: Startup): Promise<boolean> {
  await runPhases(startup, {});
  const { signal } = startup.context;
  const { items } = await withAdminClient(startup.layout, (client) =>
    client.list(resources.nodes, { limit: 1, signal }),
  );
  return items.length > 0;
}

/** Restarts the daemons with the recorded flags. It ignores Ctrl-C, and is not itself rolled back. */
async function startAsRecorded(startup: Startup): Promise<void> {
  startup.progress.note('restoring the previous flags of the daemons');
  const context = { ...startup.context, signal: new AbortController().signal };
  await runPhases({ ...startup, context, undo: new Undo() }, {});
}

/** The rollback of a new cluster removes the logs, which may hold the only hint at the cause. */
async function showLastWarnings(layout: ClusterLayout, progress: Progress): Promise<void> {
  const names = observeDaemons(layout).map(({ record }) => record.spec.name);
  if (names.length > 0) {
    progress.note('removing the new cluster and its logs');
  }
  for (const name of names) {
    const warning = await lastWarning(layout, name);
    if (warning !== undefined) {
      progress.note(`last warning of ${name}: ${warning}`);
    }
  }
}
