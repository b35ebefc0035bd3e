// What the daemons of a Compose project say of themselves: their health, their metrics, and which of them lead.
import { readConnection } from '@wherry/client';
import type { Context } from '@wherry/clusters/home';
import { Failure } from '@wherry/kubectl/failure';
import type { Cluster, DaemonState, Member } from '@wherry/lab';
import { holdOn } from '@wherry/presets';
import { reportsLeader, requestProbe } from '../daemons/health.ts';
import { isStoreAlarm } from '../lifecycle/wait.ts';
import { faultsInForce } from '../state/fault-records.ts';
import { lastLogLine } from './logs.ts';
import type { Project, Service } from './project.ts';
import type { Ports } from './reach.ts';
import { listeners } from './roles.ts';

const SAMPLE_SECONDS = 1;
const PROBE_SECONDS = 5;
const METRICS_SECONDS = 10;
const POLL_MS = 300;
const HEALTHY_MS_MAX = 600_000;
/** Short, because a daemon may be unable to get healthy until the user has started the next one. */
const HINDERED_MS_MAX = 10_000;

interface ClusterPart {
  readonly folder: string;
  readonly kubeconfig: string;
}

type Health = Pick<Cluster, 'members' | 'isStarting' | 'untilHealthy'> & {
  metrics(member: string): Promise<string>;
  raftState(member: string): Promise<string | undefined>;
  leads(member: string): Promise<boolean>;
  statuses(): Promise<readonly (Member & { readonly healthy: boolean })[]>;
};

export function composeHealth(context: Context, project: Project, ports: Ports, cluster: ClusterPart): Health {
  /** @returns undefined if the daemon does not answer */
  async function request(service: Service | undefined, kind: string, path: string, seconds: number) {
    const { probe, metricsPort } = listeners[kind] ?? {};
    if (service?.state !== 'running' || probe === undefined) {
      return undefined;
    }
    if (probe.scheme === 'https') {
      // An API server's metrics are for administrators.
      const { cert = '', key = '' } =
        kind === 'apiserver' && path === '/metrics' ? readConnection(cluster.kubeconfig) : {};
      const address = await ports.addressOf(service, probe.port);
      return requestProbe({ ...probe, ...address }, path, seconds * 1000, { cert, key });
    }
    const port = path === '/metrics' ? (metricsPort ?? probe.port) : probe.port;
    // A container that stops meanwhile has not answered either.
    const { output } = await project.run(service, `get ${port} ${path} ${seconds}`).catch(() => ({ output: '' }));
    const [, status, body = ''] = /^HTTP\/\S+ (\d+) .*?\r\n\r\n(.*)$/s.exec(output) ?? [];
    return status === undefined ? undefined : { status: Number(status), body };
  }

  async function isLeader(service: Service, { kind, state }: DaemonState, seconds: number): Promise<boolean> {
    const probe = listeners[kind]?.probe;
    if (state !== 'running' || probe?.leaderMetric === undefined) {
      return false;
    }
    return reportsLeader(probe, (await request(service, kind, '/metrics', seconds))?.body ?? '');
  }

  /** @returns undefined if it is healthy */
  async function problemOf(service: Service, { name, kind, state }: DaemonState): Promise<string | undefined> {
    if (state !== 'running') {
      return state === 'paused' ? state : `ended: ${await lastLogLine(project, service, name)}`;
    }
    const response = await request(service, kind, '/healthz', PROBE_SECONDS);
    if (response === undefined) {
      return 'does not answer';
    }
    const failed = response.body.match(/^\[-\].*/gm) ?? [response.body.trim()];
    return response.status === 200 ? undefined : failed.join('; ');
  }

  /** @param names by default all, and none of a cluster that is down */
  async function ask<T>(work: (service: Service, daemon: DaemonState) => Promise<T>, names?: readonly string[]) {
    const services = await project.services();
    if (names === undefined && services.every(({ state }) => state === 'gone')) {
      return [];
    }
    const isWanted = ({ name }: { readonly name: string }) => names?.includes(name) ?? true;
    const askIn = async (service: Service) =>
      Promise.all((await project.daemonsIn(service)).filter(isWanted).map((daemon) => work(service, daemon)));
    return (await Promise.all(services.filter(({ daemons }) => daemons.some(isWanted)).map(askIn))).flat();
  }

  async function page(member: string, path: string) {
    return (await ask((service, { kind }) => request(service, kind, path, METRICS_SECONDS), [member]))[0];
  }

  async function diagnose(names: readonly string[]) {
    const found = await ask(
      async (service, daemon) => ({ ...daemon, problem: await problemOf(service, daemon) }),
      names,
    );
    return found.flatMap(({ problem, ...daemon }) => (problem === undefined ? [] : { ...daemon, problem }));
  }

  return {
    members: () =>
      ask(async (service, daemon) => ({ ...daemon, leader: await isLeader(service, daemon, SAMPLE_SECONDS) })),
    leads: async (member) =>
      (await ask((service, daemon) => isLeader(service, daemon, PROBE_SECONDS), [member])).includes(true),
    statuses: () =>
      ask(async (service, daemon) => ({
        ...daemon,
        leader: await isLeader(service, daemon, PROBE_SECONDS),
        healthy: daemon.state === 'running' && (await problemOf(service, daemon)) === undefined,
      })),
    async raftState(member) {
      const response = await page(member, '/raft');
      return response?.status === 200 ? response.body : undefined;
    },
    async metrics(member) {
      const response = await page(member, '/metrics');
      if (response?.status !== 200) {
        throw new Error(response ? `status ${response.status}` : 'no answer');
      }
      return response.body;
    },
    isStarting: async (member) =>
      (await diagnose([member])).some((each) => each.state === 'running' && !isStoreAlarm(each)),
    async untilHealthy(names, isWhole) {
      const { clock, signal } = context;
      const deadlineMs = clock.monotonicMs() + (isWhole ? HEALTHY_MS_MAX : HINDERED_MS_MAX);
      for (let pending = names; ; await clock.sleep(POLL_MS, signal)) {
        const faults = faultsInForce(cluster, clock.now());
        const problems = (await diagnose(pending)).filter((daemon) => holdOn(faults, daemon) === undefined);
        const awaited = problems.filter((each) => !isStoreAlarm(each));
        // A worker starts its engine first, so its daemons may have had no process yet.
        const ended = awaited.find(({ state, startedAt }) => state === 'gone' && startedAt !== undefined);
        if (ended !== undefined) {
          throw new Failure(`${ended.name} ${ended.problem}`);
        }
        const [first] = awaited;
        const isLate = clock.monotonicMs() > deadlineMs;
        if (first !== undefined && isLate && isWhole) {
          throw new Failure(`${first.name} is not healthy: ${first.problem}`);
        }
        if (first === undefined || isLate) {
          const running = problems.filter(({ state }) => state !== 'gone');
          return running.map(({ name, problem }) => `${name} runs, but is not healthy: ${problem}`);
        }
        pending = problems.map(({ name }) => name);
      }
    },
  };
}
