import { type ApiObject, qualified, type Resource } from '@wherry/api';
import type { ApiClient } from '@wherry/client';
import { type ConsoleCluster, type FaultView, faultView, Refused } from '@wherry/console';
import { describeError, Failure } from '@wherry/kubectl/failure';
import { followLogs, historyText, httpVisit, nodePortUrl, parseFaultFlags } from '@wherry/lab';
import { commandFor, describeFailures, hasMitigation } from '@wherry/presets';
import type { Context } from '../context/context.ts';
import { asUserError } from '../context/user-error.ts';
import { rejectHeld } from '../daemons/holds.ts';
import { findDaemon, observeDaemons } from '../daemons/records.ts';
import { beginFault, endFault } from '../lab/fault-lifecycle.ts';
import { hostCpus } from '../lab/host-cpus.ts';
import { labCluster, listLogs } from '../lab/sites/lab-cluster.ts';
import { ownSite } from '../lab/sites/local-cluster.ts';
import { showLog } from '../operations/daemon-logs.ts';
import type { FaultSite } from '../operations/fault-site.ts';
import { readFaults } from '../state/fault-records.ts';
import type { ClusterLayout } from '../state/layout.ts';
import { readConfig } from '../state/stored-config.ts';
import { loggedHistory } from '../why/why-site.ts';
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
  const lab = labCluster(context, layout);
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
    ...consoleFaults(context, layout, ownSite(context, layout)),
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
      const chunks: Buffer[] = [];
      const write = async (bytes: string | Uint8Array) => {
        chunks.push(Buffer.from(bytes));
      };
      const captured = { ...context, terminal: { ...context.terminal, write } };
      await showLog(captured, name, requireDaemon(daemon).record.spec.name, { follow: false, tail: LOG_LINES });
      return Buffer.concat(chunks).toString();
    },
    async why(resource, object, isServed) {
      if (isServed) return askWhy(context, layout, resource, object);
      return historyText(await loggedHistory(layout, resource, object), false).join('\n');
    },
    experiments: listExperiments(context, layout),
    runExperiment: experimentRunner(context, name),
  };
}

export function consoleFaults(
  context: Context,
  layout: ClusterLayout,
  site: FaultSite,
): Pick<ConsoleCluster, 'faults' | 'beginFault' | 'endFault'> {
  return {
    faults: () => faultViews(layout),
    beginFault: ({ kind, targets, ...flags }) =>
      refusing(() => {
        const request = asUserError(() => parseFaultFlags(kind, targets, flags));
        return beginFault(context, site, request, { name: 'wherry console', bound: true });
      }),
    async endFault(id) {
      // The ID becomes part of a file name.
      if (!readFaults(layout).some((fault) => fault.id === id)) throw new Refused(404, `Fault "${id}" has ended.`);
      await refusing(() => endFault(context, site, id));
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
  return (await labCluster({ ...context, signal }, layout).command(words)).output;
}

function faultViews(layout: ClusterLayout): readonly FaultView[] {
  const records = readFaults(layout);
  const specs = records.length === 0 ? [] : observeDaemons(layout).map(({ record }) => record.spec);
  return records.map((record) => faultView(record, specs));
}
