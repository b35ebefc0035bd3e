import { type ApiObject, qualified, type Resource } from '@wherry/api';
import type { ApiClient } from '@wherry/client';
import { historyOf } from '@wherry/clusters';
import { type ConsoleCluster, type FaultView, faultView, Refused } from '@wherry/console';
import { describeError, Failure } from '@wherry/kubectl/failure';
import { type Cluster, followLogs, historyText, httpVisit, nodePortUrl, parseFaultFlags } from '@wherry/lab';
import { commandFor, describeFailures, hasMitigation } from '@wherry/presets';
import type { Context } from '../context/context.ts';
import { asUserError } from '../context/user-error.ts';
import { rejectHeld } from '../daemons/holds.ts';
import { findDaemon, observeDaemons } from '../daemons/records.ts';
import { hostCpus } from '../lab/host-cpus.ts';
import { listLogs, processCluster } from '../processes/process-cluster.ts';
import { readFaults } from '../state/fault-records.ts';
import type { ClusterLayout } from '../state/layout.ts';
import { readConfig } from '../state/stored-config.ts';
import { experimentRunner, listExperiments } from './experiments.ts';
import { podTraffic } from './pod-traffic.ts';
import { daemonSampler } from './sample-daemons.ts';

/** How much of each log is read at the start. */
const LOG_HISTORY_BYTES = 8 << 20;
export const LOG_LINES = 300;
const WHY_MS_MAX = 30_000;

/** Implements `ConsoleCluster` for a cluster on this machine, with the lab's faults, records and keeper. */
export function consoleCluster(context: Context, layout: ClusterLayout, client: ApiClient): ConsoleCluster {
  const { name } = layout;
  const lab = processCluster(context, layout);
  const requireDaemon = (daemon: string) => {
    const found = findDaemon(layout, daemon);
    if (found === undefined) throw new Refused(404, `There is no daemon "${daemon}".`);
    return found;
  };
  return {
    name,
    upCommand: commandFor(layout, 'up'),
    failures: () => describeFailures(readConfig(layout) ?? {}),
    asksAllMembers: () => !hasMitigation(readConfig(layout) ?? {}, 'leader-only'),
    cpus: hostCpus(),
    daemons: daemonSampler(layout, context.clock),
    ...consoleFaults(layout, lab),
    revive: (daemon) =>
      refusing(() => {
        const { record, state } = requireDaemon(daemon);
        rejectHeld(context, layout, record.spec, state);
        return state === 'paused' ? lab.resume(daemon) : lab.start(daemon);
      }),
    events: (signal, onRead, onGap) =>
      followLogs(async () => listLogs(layout), context.clock, signal, LOG_HISTORY_BYTES, onRead, onGap),
    reach: async (service) => httpVisit(await nodePortUrl(client, service)),
    podTraffic: podTraffic(client, context.clock),
    async daemonLog(daemon) {
      const own = requireDaemon(daemon).record.spec.name;
      const log = (await lab.logs()).find(({ member, isAudit }) => member === own && !isAudit);
      return (await log?.tail(LOG_LINES))?.lines.join('\n') ?? '';
    },
    async why(resource, object, isServed) {
      if (isServed) return askWhy(context, layout, resource, object);
      return historyText(await historyOf(lab, resource, object), false).join('\n');
    },
    experiments: listExperiments(context, layout),
    runExperiment: experimentRunner(context, name),
  };
}

export function consoleFaults(
  layout: ClusterLayout,
  { faults }: Cluster,
): Pick<ConsoleCluster, 'faults' | 'beginFault' | 'endFault'> {
  return {
    faults: () => faultViews(layout),
    beginFault: ({ kind, targets, ...flags }) =>
      refusing(() => {
        const request = asUserError(() => parseFaultFlags(kind, targets, flags));
        return faults.begin(request, { name: 'wherry console', bound: true });
      }),
    async endFault(id) {
      // The ID becomes part of a file name.
      if (!readFaults(layout).some((fault) => fault.id === id)) throw new Refused(404, `Fault "${id}" has ended.`);
      await refusing(() => faults.end(id));
    },
  };
}

export async function refusing(work: () => Promise<unknown>): Promise<void> {
  try {
    await work();
  } catch (error) {
    throw error instanceof Failure ? new Refused(400, describeError(error)) : error;
  }
}

/** The output of `wherry why`. */
export async function askWhy(
  context: Context,
  layout: ClusterLayout,
  resource: Resource,
  object: ApiObject,
): Promise<string> {
  const { name, namespace = 'default' } = object.metadata ?? {};
  const signal = AbortSignal.any([context.signal, AbortSignal.timeout(WHY_MS_MAX)]);
  const words = ['why', `--namespace=${namespace}`, `${qualified(resource)}/${name}`];
  return (await processCluster({ ...context, signal }, layout).command(words)).output;
}

function faultViews(layout: ClusterLayout): readonly FaultView[] {
  const records = readFaults(layout);
  const specs = records.length === 0 ? [] : observeDaemons(layout).map(({ record }) => record.spec);
  return records.map((record) => faultView(record, specs));
}
