// Reads pods from a CRI runtime. A status is cached while the list shows the same state.
// Upstream: pkg/kubelet/kuberuntime/kuberuntime_manager.go, GetPods and GetPodStatus.
import { PLACEHOLDER_ADDRESS } from '@wherry/images';
import { Semaphore } from '../../concurrency/semaphore.ts';
import {
  containerFromLabels,
  isOfOfficialKubelet,
  isOwned,
  isSandbox,
  ownedLabels,
  POD_UID_LABEL,
  podOf,
  sandboxFromLabels,
} from '../docker/labels.ts';
import type { RuntimeContainer, RuntimeSandbox } from '../plan/runtime-state.ts';
import type { PodIdentity } from '../runtime.ts';
import { CONFIG_ANNOTATION, type CriSettings, officialSandboxConfig, type SandboxConfig } from './configs.ts';
import { type CriClient, unlessNotFound } from './cri-client.ts';
import { type ContainerStatus, containerPhases, type Listed, SANDBOX_READY, type SandboxStatus } from './messages.ts';
import { annotatedFacts, officialContainer, officialSandbox, type RequestedSandbox } from './official-pods.ts';

const STATUS_CALLS_MAX = 8;

interface Common {
  readonly state: number;
  readonly pod: PodIdentity;
  /** 0 unless it runs. */
  readonly pid: number;
}
export type SandboxEntry = Common & { readonly sandbox: RuntimeSandbox; readonly config: SandboxConfig };
export type ContainerEntry = Common & { readonly container: RuntimeContainer; readonly logPath: string };
export type Entry = SandboxEntry | ContainerEntry;

/** The verbose part of a status. CRI leaves its form open; containerd and CRI-O use these names. */
interface Info {
  /** By default a sandbox of CRI-O has no process. */
  readonly pid?: number;
  readonly sandboxID?: string;
  /** Only containerd reports this field. */
  readonly config?: RequestedSandbox;
  readonly runtimeSpec?: {
    process?: { user?: { uid: number; gid: number; additionalGids?: readonly number[] } };
  } | null;
}

const millis = (nanos: number): number => Math.floor(nanos / 1e6);

export class Statuses {
  readonly #client: CriClient;
  readonly #settings: CriSettings;
  readonly #calls = new Semaphore(STATUS_CALLS_MAX);
  readonly #known = new Map<string, Entry>();

  constructor(client: CriClient, settings: CriSettings) {
    this.#client = client;
    this.#settings = settings;
  }

  /** The sandboxes and containers that this kubelet manages, or those of one pod. */
  async list(podUid?: string): Promise<readonly Listed[]> {
    const { owner, adoptsPods } = this.#settings;
    const ofPod = podUid === undefined ? {} : { [POD_UID_LABEL]: podUid };
    const filter = { labels: adoptsPods ? ofPod : ownedLabels(owner, podUid) };
    const lists = await Promise.all([
      this.#client.call('ListPodSandbox', { filter }),
      this.#client.call('ListContainers', { filter }),
    ]);
    const listed = lists.flatMap(({ items }): readonly Listed[] => items);
    return adoptsPods ? listed.filter(({ labels }) => isOwned(owner, labels) || isOfOfficialKubelet(labels)) : listed;
  }

  /** @returns undefined if it was removed meanwhile */
  async of({ id, state, labels }: Listed): Promise<Entry | undefined> {
    const known = this.#known.get(id);
    if (known?.state === state) {
      return known;
    }
    const read = (): Promise<Entry> => (isSandbox(labels) ? this.sandbox(id) : this.container(id));
    return this.#calls.run(read).catch(unlessNotFound);
  }

  async sandbox(id: string): Promise<SandboxEntry> {
    const { status, info } = await this.#client.call('PodSandboxStatus', { id, verbose: true });
    return this.#keep(id, readSandbox(this.#settings, status, JSON.parse(info['info'] ?? '{}')));
  }

  async container(id: string): Promise<ContainerEntry> {
    const { status, info } = await this.#client.call('ContainerStatus', { id, verbose: true });
    return this.#keep(id, readContainer(status, JSON.parse(info['info'] ?? '{}')));
  }

  /** The status that was read last. */
  cached(id: string): Entry | undefined {
    return this.#known.get(id);
  }

  cachedIds(): readonly string[] {
    return [...this.#known.keys()];
  }

  async cachedSandbox(id: string): Promise<SandboxEntry> {
    const known = this.#known.get(id);
    return known !== undefined && 'sandbox' in known ? known : this.sandbox(id);
  }

  /** @returns undefined if the runtime has neither a container nor a sandbox of this ID */
  async find(id: string): Promise<Entry | undefined> {
    return (
      this.#known.get(id) ??
      (await this.container(id).catch(unlessNotFound)) ??
      (await this.sandbox(id).catch(unlessNotFound))
    );
  }

  forget(id: string): void {
    this.#known.delete(id);
  }

  #keep<T extends Entry>(id: string, entry: T): T {
    this.#known.set(id, entry);
    return entry;
  }
}

/**
 * The pods that have any process, also those that were started under another name of the node. Their cgroups must stay,
 * since removing a slice ends its processes.
 */
export async function runningPodUids(client: CriClient): Promise<ReadonlySet<string>> {
  const { items: sandboxes } = await client.call('ListPodSandbox');
  const { items: containers } = await client.call('ListContainers');
  const running = [
    ...sandboxes.filter(({ state }) => state === SANDBOX_READY),
    ...containers.filter(({ state }) => containerPhases[state] === 'running'),
  ];
  return new Set(running.map(({ labels }) => podOf(labels).uid));
}

function readSandbox(settings: CriSettings, status: SandboxStatus, info: Info): SandboxEntry {
  const { id, state, labels, network } = status;
  const ready = state === SANDBOX_READY;
  const pid = ready ? (info.pid ?? 0) : 0;
  const isOfficial = isOfOfficialKubelet(labels);
  const labelled = isOfficial ? officialSandbox(status) : sandboxFromLabels(labels);
  const isWired = !labelled.hostNetwork && network !== null && !['', PLACEHOLDER_ADDRESS].includes(network.ip);
  const sandbox = {
    id,
    ...labelled,
    ...(isWired && { ips: [network.ip, ...network.additionalIps.map((ip) => ip.id)], isWiredByOthers: true }),
    ready,
    createdAtMs: millis(status.createdAt),
    ...(pid > 0 && { pid }),
  };
  const config = isOfficial
    ? officialSandboxConfig(settings, status, info.config)
    : JSON.parse(status.annotations[CONFIG_ANNOTATION] ?? '{}');
  return { state, pod: podOf(labels), pid, sandbox, config };
}

function readContainer(status: ContainerStatus, info: Info): ContainerEntry {
  const { id, state, labels, exitCode, message, logPath } = status;
  const phase = containerPhases[state] ?? 'unknown';
  const limits = status.resources?.linux;
  const user = info.runtimeSpec?.process?.user;
  const groups = user && [...new Set([user.gid, ...(user.additionalGids ?? [])])].sort((left, right) => left - right);
  const container: RuntimeContainer = {
    id,
    ...(isOfOfficialKubelet(labels) ? officialContainer(status, info.sandboxID ?? '') : containerFromLabels(labels)),
    ...annotatedFacts(status),
    phase,
    createdAtMs: millis(status.createdAt),
    // A container that could not be started has no start time.
    ...(phase !== 'created' && { startedAtMs: millis(status.startedAt || status.createdAt) }),
    ...(phase === 'exited' && {
      finishedAtMs: millis(Math.max(status.finishedAt, status.startedAt, status.createdAt)),
      exitCode,
      reason: status.reason || (exitCode === 0 ? 'Completed' : 'Error'),
      ...(message !== '' && { message }),
    }),
    ...(limits && {
      cgroup: { cpuShares: limits.cpuShares, cpuQuotaMicros: limits.cpuQuotaMicros, memoryBytes: limits.memoryBytes },
    }),
    ...(user && { user: { uid: user.uid, gid: user.gid, supplementalGroups: groups ?? [] } }),
  };
  return { state, pod: podOf(labels), pid: phase === 'running' ? (info.pid ?? 0) : 0, container, logPath };
}
