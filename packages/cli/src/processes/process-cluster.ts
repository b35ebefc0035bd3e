import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { readConnection } from '@wherry/client';
import { type ClusterLayout, type Context, unlessCode } from '@wherry/clusters/home';
import { withoutUndefined } from '@wherry/formats';
import { type Cluster, ContainerObserver, type LogFile, LogFiles } from '@wherry/lab';
import { folderCluster } from '../connection/folder-cluster.ts';
import { requestProbe } from '../daemons/health.ts';
import { findDaemon } from '../daemons/records.ts';
import { dockerAt } from '../engine/docker.ts';
import { dockerHost } from '../engine/provider.ts';
import { withFaults } from '../faults/fault-lifecycle.ts';
import { diagnoseDaemon, isStoreAlarm } from '../lifecycle/wait.ts';
import { waitForStarted } from '../lifecycle/wait-for-started.ts';
import { CLUSTER_LABEL } from '../nodes/network.ts';
import { nodeNetwork } from '../state/config.ts';
import { officialVersions } from '../state/official.ts';
import { readConfig, requireConfig } from '../state/stored-config.ts';
import { adoptStoreMember } from '../store/adopt-member.ts';
import { operateOnStore } from '../store/operate.ts';
import { storeReading } from '../store/stored-objects.ts';
import { daemonOperations, daemonStates, members } from './daemons.ts';
import { processFaults } from './process-faults.ts';
import { briefStatus, processStatus } from './process-status.ts';

const METRICS_TIMEOUT_MS = 10_000;

/** A cluster of `wherry up`, or a node of `wherry join`. Its daemons are processes of this computer. */
export function processCluster(caller: Context, layout: ClusterLayout): Cluster {
  const { name } = layout;
  const logFiles = new LogFiles();
  return withFaults(caller, (context) => ({
    ...folderCluster(context, layout),
    async setup() {
      const config = readConfig(layout);
      const { profile = 'upstream', mitigations, bugs, official } = config ?? {};
      const failures = config && (config.failures ?? 'upstream');
      return {
        profile,
        ...withoutUndefined({ failures, mitigations, bugs, official: official && officialVersions(official) }),
      };
    },
    daemons: async () => daemonStates(context, layout),
    members: () => members(context, layout),
    status: (isBrief) => (isBrief ? briefStatus(context, layout) : processStatus(context, layout)),
    async isStarting(member) {
      const daemon = findDaemon(layout, member);
      const problem = daemon?.state === 'running' ? await diagnoseDaemon(layout, daemon) : undefined;
      return problem !== undefined && !isStoreAlarm(problem);
    },
    untilHealthy: (names, isWhole) => waitForStarted(context, layout, names, isWhole),
    adoptStoreMember: (member, failure) => adoptStoreMember(context, layout, member, failure),

    logs: async () => listLogs(layout).map((file) => logFiles.open(file)),
    async metrics(member) {
      const response = await ask(layout, member, '/metrics');
      if (response?.status !== 200) {
        throw new Error(response ? `status ${response.status}` : 'no answer');
      }
      return response.body;
    },
    async raftState(member) {
      const response = await ask(layout, member, '/raft');
      return response?.status === 200 ? response.body : undefined;
    },
    async schedulerUrls() {
      const { official, ports } = readConfig(layout) ?? {};
      const urls = (ports?.schedulers ?? []).map((port) => `https://127.0.0.1:${port}`);
      return official?.scheduler === undefined ? urls : undefined;
    },
    ...storeReading(
      context,
      (request, signal) => operateOnStore({ ...context, signal }, { name }, request),
      () => requireConfig(layout).etcd?.prefix,
    ),
    observeContainers() {
      const config = requireConfig(layout);
      if (!nodeNetwork(config) || config.runtime !== 'docker') {
        return undefined;
      }
      const containers = { docker: dockerAt(dockerHost(context)), label: `${CLUSTER_LABEL}=${name}` };
      return new ContainerObserver(containers, context.clock);
    },

    ...daemonOperations(context, layout),
    ...processFaults(context, layout),
  }));
}

async function ask(layout: ClusterLayout, member: string, path: string): ReturnType<typeof requestProbe> {
  const spec = findDaemon(layout, member)?.record.spec;
  // An API server's metrics are for administrators.
  const { cert = '', key = '' } = spec?.kind === 'apiserver' ? readConnection(layout.kubeconfig) : {};
  return spec && requestProbe(spec.probe, path, METRICS_TIMEOUT_MS, { cert, key });
}

const logName = /^(.+?)(\.jsonl|\.audit\.log)$/;

/** The logs of all daemons, including the API servers' audit logs. */
function listLogs(layout: ClusterLayout): readonly LogFile[] {
  const files = unlessCode(['ENOENT'], () => readdirSync(layout.logs)) ?? [];
  return files.flatMap((file) => {
    const [, member, ending] = logName.exec(file) ?? [];
    return member === undefined ? [] : [{ member, path: join(layout.logs, file), isAudit: ending !== '.jsonl' }];
  });
}
