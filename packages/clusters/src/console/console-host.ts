import { qualified } from '@wherry/api';
import type { ApiClient } from '@wherry/client';
import type { ConsoleHost } from '@wherry/console';
import type { Cluster, ClusterKind } from '@wherry/lab';
import { commandFor, describeFailures, hasMitigation } from '@wherry/presets';
import type { Context } from '../context/context.ts';
import { hostCpus } from '../lab/host-cpus.ts';
import type { LabContext } from '../lab-host/lab-context.ts';
import { experimentRunner, listExperiments } from './experiments.ts';
import { followEvents } from './follow-events.ts';
import { podTraffic } from './pod-traffic.ts';
import { DaemonSampler } from './sample-daemons.ts';

const WHY_MS_MAX = 30_000;

/** @param open gives the cluster, whose commands end when the context's signal aborts */
export async function consoleHost(
  context: LabContext,
  open: (context: Context) => Promise<Cluster>,
  kind: ClusterKind,
  client: ApiClient,
): Promise<ConsoleHost> {
  const { clock } = context;
  const cluster = await open(context);
  const sampler = new DaemonSampler(cluster, await cluster.setup(), clock);
  const isAudited = (await cluster.logs()).some(({ isAudit }) => isAudit);
  return {
    name: cluster.name,
    owner: 'wherry console',
    upCommand: commandFor(cluster, 'up'),
    cpus: hostCpus(),
    failures: () => describeFailures(sampler.setup),
    asksAllMembers: () => !hasMitigation(sampler.setup, 'leader-only'),
    daemons: () => sampler.sample(),
    // Without an audit log, the Events tell best what happens to objects.
    ...(!isAudited && { apiEvents: (following) => followEvents(client, clock, following) }),
    podTraffic: podTraffic(client, clock),
    async runWhy(resource, object) {
      const { name, namespace = 'default' } = object.metadata ?? {};
      const signal = AbortSignal.any([context.signal, AbortSignal.timeout(WHY_MS_MAX)]);
      const words = ['why', `--namespace=${namespace}`, `${qualified(resource)}/${name}`];
      const limited = await open({ ...context, signal });
      return (await limited.command(words)).output;
    },
    experiments: listExperiments(context, kind, () => sampler.states),
    runExperiment: experimentRunner(context, cluster),
  };
}
