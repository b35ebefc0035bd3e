// Registers the node and reports its status: computed every few seconds, written when it changed and at least every
// five minutes.
// Upstream: pkg/kubelet/kubelet_node_status.go.

import {
  compareQuantities,
  getCondition,
  isAlreadyExists,
  isForbidden,
  isNotFound,
  KUBELET_FEATURES,
  type Node,
  type NodeCondition,
  type NodeStatus,
  type NodeSystemInfo,
  PROVIDED_NODE_IP,
  resources,
} from '@wherry/api';
import { type ApiClient, type Informer, withTimeout } from '@wherry/client';
import { backOff, type Clock, type Logger, logWait, routineClock, type Wait } from '@wherry/daemon';
import { jsonEqual, messageOf } from '@wherry/formats';
import { type EventSink, nodeReference } from '../apiclient/pod-events.ts';
import { waitAtMost } from '../concurrency/deadline.ts';
import type { Semaphore } from '../concurrency/semaphore.ts';
import type { DeviceAmounts } from '../devices/device-manager.ts';
import type { ImageInfo, Runtime } from '../runtime/runtime.ts';
import type { OnMissingNode } from './missing-node.ts';
import { type Heartbeat, jitteredPeriodMs } from './node-lease.ts';
import { withExtendedResources } from './plan/extended-resources.ts';
import { conditionEvents, type NodeHealth, nodeConditions, sameConditions } from './plan/node-conditions.ts';
import {
  CONTROLLER_ATTACHES_ANNOTATION,
  type NodeDescription,
  newNode,
  nodeLabels,
  nodeStatusBase,
  providedIps,
  withDevices,
} from './plan/node-object.ts';
import {
  HEARTBEAT_TIMEOUT,
  IMAGE_LIST,
  REGISTRATION_BACKOFF,
  RUNTIME_CALL,
  STATUS_CHECK,
  STATUS_REPORT,
} from './waits.ts';

export interface NodeStatusManagerOptions extends Heartbeat {
  readonly client: ApiClient;
  readonly nodes: Pick<Informer<Node>, 'get'>;
  readonly runtime: Runtime;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly events: EventSink;
  readonly description: NodeDescription;
  readonly register: boolean;
  readonly onMissingNode: OnMissingNode;
  /** Devices that plugins advertise, by resource name. */
  readonly devices?: () => DeviceAmounts;
  /** How often the status is computed. */
  readonly checkMs: number;
  /**
   * How often an unchanged status is written.
   * @default 5 min
   */
  readonly reportMs?: number;
  /** Limits concurrent writes when many nodes share a process. */
  readonly writes?: Semaphore;
  /** @throws when the runtime does not answer */
  readonly systemInfo: () => Promise<NodeSystemInfo>;
  /**
   * How long each status waits for the runtime's version; with 0 it does not ask. So upstream reports a runtime that
   * hangs only when that call has timed out, and one that refuses at once.
   */
  readonly runtimeWaitMs: number;
  readonly health: () => Promise<NodeHealth>;
  /**
   * Attachable volumes that must not be detached.
   * @default none
   */
  readonly volumesInUse?: () => readonly string[];
}

const REPORT_RETRY_MS = 10_000;
/** Upstream's nodeStatusUpdateRetry: so many attempts follow each other without a wait. */
const REPORT_ATTEMPTS = 5;
const REGISTER_RETRY_MS_MAX = 7_000;
/** The default of --node-status-max-images. */
const IMAGES_MAX = 50;
const IMAGES_READ_MS = 60_000;

const UNANSWERED = { ...HEARTBEAT_TIMEOUT, reason: "a write of the node's status had no answer" };

class ExistingNodeError extends Error {}

export class NodeStatusManager {
  readonly #options: NodeStatusManagerOptions;
  #reportedAtMs = Number.NEGATIVE_INFINITY;
  /** Added to the time until the next report of an unchanged status, so that nodes which changed together drift apart. */
  #reportDelayMs = 0;
  #conditions: readonly NodeCondition[] | undefined;
  #images: { readonly list: readonly ImageInfo[]; readonly atMs: number } | undefined;
  #registered: Node | undefined;
  #base: NodeStatus | undefined;
  #isUnschedulable = false;
  #hasReportedReboot = false;
  #wake = Promise.withResolvers<void>();
  #nextReport = Promise.withResolvers<void>();
  readonly #registration = Promise.withResolvers<void>();
  readonly #firstAttempt = Promise.withResolvers<boolean>();
  #hasAttempted = false;

  constructor(options: NodeStatusManagerOptions) {
    this.#options = options;
  }

  /** The Node object as the API last showed it. */
  get node(): Node | undefined {
    const known = this.#options.nodes.get(this.#options.description.name);
    // The informer has the object, so our own copy can go.
    if (known !== undefined) {
      this.#registered = undefined;
    }
    return known ?? this.#registered;
  }

  /** Resolves once the Node object exists, or `run` was aborted. */
  get registered(): Promise<void> {
    return this.#registration.promise;
  }

  /** Resolves after the first attempt to register, to whether it has failed. */
  get failsToRegister(): Promise<boolean> {
    return this.#firstAttempt.promise;
  }

  /** Upstream's error for a Node that the kubelet does not have. A kubelet that has only just started has none. */
  get nodeProblem(): string | undefined {
    return this.#hasAttempted && this.node === undefined
      ? `node "${this.#options.description.name}" not found`
      : undefined;
  }

  get hasReported(): boolean {
    return Number.isFinite(this.#reportedAtMs);
  }

  /** The informer has seen the Node's deletion, so the result of the last write is out of date. */
  nodeDeleted(): void {
    this.#registered = undefined;
  }

  /** Computes the status now, for example because the network has become ready. */
  checkNow(): void {
    this.#wake.resolve();
  }

  /** Resolves when a status that is computed after this call has been sent, has failed or has proved unchanged. */
  reportNow(): Promise<void> {
    this.checkNow();
    return this.#nextReport.promise;
  }

  async run(signal: AbortSignal): Promise<void> {
    const { clock, checkMs, logger } = this.#options;
    await this.#register(signal);
    this.#attempted(false);
    this.#registration.resolve();
    signal.addEventListener('abort', () => this.#wake.resolve(), { once: true });
    let failures = 0;
    let endedMs = clock.monotonicMs();
    while (!signal.aborted) {
      // Reset before the report, so that a change during the report triggers another one.
      this.#wake = Promise.withResolvers<void>();
      const report = this.#nextReport;
      this.#nextReport = Promise.withResolvers<void>();
      let waitMs = checkMs;
      const startedMs = clock.monotonicMs();
      const readyBefore = getCondition(this.node?.status?.conditions, 'Ready');
      try {
        await this.#report();
        const ready = getCondition(this.#conditions, 'Ready');
        if (ready?.status !== readyBefore?.status || ready?.message !== readyBefore?.message) {
          const awaits = failures > 0 ? 'api' : 'runtime';
          this.#logWait({ ...STATUS_CHECK, awaits, ms: startedMs - endedMs, leftMs: startedMs - clock.monotonicMs() });
        }
        failures = 0;
      } catch (error) {
        logger.warn({ err: error, node: this.#options.description.name }, 'Error updating node status, will retry');
        this.#logWait({ ...STATUS_CHECK, ms: startedMs - endedMs, leftMs: startedMs - clock.monotonicMs() });
        this.#logWait({ ...UNANSWERED, ms: clock.monotonicMs() - startedMs });
        failures++;
        if (failures > 1) {
          this.#options.onRepeatedFailure?.();
        }
        const isLast = failures % REPORT_ATTEMPTS === 0;
        if (isLast) {
          logger.warn({ err: 'update node status exceeds retry count' }, 'Unable to update node status');
        }
        waitMs = isLast ? Math.min(checkMs, REPORT_RETRY_MS) : 0;
      }
      report.resolve();
      endedMs = clock.monotonicMs();
      const tick = routineClock(clock).setTimer(jitteredPeriodMs(this.#options, waitMs), this.#wake.resolve);
      await this.#wake.promise;
      tick.cancel();
    }
    this.#nextReport.resolve();
  }

  #logWait(wait: Wait): void {
    logWait(this.#options.logger, { ...wait, controller: 'kubelet', key: this.#options.description.name });
  }

  async #register(signal: AbortSignal): Promise<void> {
    const { clock, logger, register } = this.#options;
    for (
      let waitMs: number = REGISTRATION_BACKOFF.ms;
      !signal.aborted;
      waitMs = Math.min(waitMs * 2, REGISTER_RETRY_MS_MAX)
    ) {
      logger.info({ node: this.#options.description.name }, 'Attempting to register node');
      try {
        this.#registered = await this.#limited(() => this.#tryRegister(register));
        logger.info({ node: this.#options.description.name }, 'Successfully registered node');
        this.#recordEvent('Starting', 'Starting kubelet.');
        return;
      } catch (error) {
        const step = error instanceof ExistingNodeError ? ', error getting existing node' : '';
        const fields = { err: error, node: this.#options.description.name };
        logger.warn(fields, `Unable to register node with API server${step}`);
        this.#attempted(true);
        if (this.nodeProblem !== undefined) {
          logger.warn({ err: this.nodeProblem }, 'Error getting the current node from lister');
        }
        this.#logWait({ ...REGISTRATION_BACKOFF, ms: waitMs, leftMs: waitMs });
        await backOff(clock, waitMs, signal);
      }
    }
  }

  #attempted(hasFailed: boolean): void {
    this.#hasAttempted = true;
    this.#firstAttempt.resolve(hasFailed);
  }

  #limited<T>(work: () => Promise<T>): Promise<T> {
    return this.#options.writes?.run(work) ?? work();
  }

  async #tryRegister(register: boolean): Promise<Node> {
    const { client, description } = this.#options;
    let refusal: unknown;
    if (register && this.#options.nodes.get(description.name) === undefined) {
      try {
        const status = await this.#status();
        const created = await client.create(resources.nodes, newNode(description, status));
        this.#reported(status);
        return created;
      } catch (error) {
        // As upstream, a kubelet that may not create its Node uses one that exists.
        if (!isAlreadyExists(error) && !isForbidden(error)) {
          throw error;
        }
        refusal = error;
      }
    }
    const present = await this.#existingNode(refusal);
    this.#options.logger.info({ node: description.name }, 'Node was previously registered');
    const labels = nodeLabels(description);
    const missing = Object.entries(labels).filter(([key, value]) => present.metadata?.labels?.[key] !== value);
    const isAnnotated = present.metadata?.annotations?.[CONTROLLER_ATTACHES_ANNOTATION] === 'true';
    if (missing.length === 0 && isAnnotated) {
      return present;
    }
    const annotations = { [CONTROLLER_ATTACHES_ANNOTATION]: 'true' };
    const patch = { metadata: { labels: Object.fromEntries(missing), annotations } };
    return client.patch(resources.nodes, description.name, patch, { type: 'strategic' });
  }

  /**
   * @param refusal why the Node was not created. Upstream does not log it, though it is usually the cause.
   * @throws ExistingNodeError
   */
  async #existingNode(refusal: unknown): Promise<Node> {
    const { client, nodes, description } = this.#options;
    try {
      return nodes.get(description.name) ?? (await client.get(resources.nodes, description.name));
    } catch (error) {
      const cause = refusal === undefined ? '' : `; its creation has failed with: ${messageOf(refusal)}`;
      throw new ExistingNodeError(messageOf(error) + cause);
    }
  }

  async #status(): Promise<NodeStatus> {
    const { description, clock, runtime, runtimeWaitMs, health } = this.#options;
    // A failure is reported by the conditions.
    if (runtimeWaitMs > 0) {
      const askedMs = clock.monotonicMs();
      await waitAtMost(clock, runtimeWaitMs, Promise.allSettled([runtime.version()]));
      this.#logWait({ ...RUNTIME_CALL, ms: clock.monotonicMs() - askedMs });
    }
    const nowMs = clock.now();
    this.#base ??= nodeStatusBase(description, await this.#options.systemInfo());
    const { statusImagesMax = IMAGES_MAX } = description;
    const images = (await this.#readImages())
      .filter(({ names }) => names.length > 0)
      .sort((left, right) => right.sizeBytes - left.sizeBytes)
      .slice(0, statusImagesMax < 0 ? undefined : statusImagesMax);
    return {
      ...withDevices(this.#base, this.#options.devices?.() ?? {}),
      features: { supplementalGroupsPolicy: this.#options.runtime.hasGroupsPolicy ?? true },
      declaredFeatures: KUBELET_FEATURES,
      conditions: nodeConditions(this.node?.status?.conditions ?? this.#conditions, await health(), nowMs),
      images: images.map(({ names, sizeBytes }) => ({ names: names.slice(0, 5), sizeBytes })),
      ...this.#volumesInUse(),
    };
  }

  /**
   * Falls back to the last known list: a hanging or failing engine must not block the status update that reports it.
   */
  async #readImages(): Promise<readonly ImageInfo[]> {
    const { clock, runtime, logger } = this.#options;
    if (this.#images !== undefined && clock.monotonicMs() - this.#images.atMs <= IMAGES_READ_MS) {
      return this.#images.list;
    }
    const askedMs = clock.monotonicMs();
    const asked = runtime.images().catch((error: unknown) => {
      logger.warn({ err: error }, 'cannot list the images of this node');
    });
    const list = (await waitAtMost(clock, IMAGE_LIST.ms, asked)) ?? this.#images?.list ?? [];
    this.#logWait({ ...IMAGE_LIST, ms: clock.monotonicMs() - askedMs });
    this.#images = { list, atMs: clock.monotonicMs() };
    return list;
  }

  /** Sends an empty list only to clear a previous one. */
  #volumesInUse(): Pick<NodeStatus, 'volumesInUse'> {
    const volumesInUse = this.#options.volumesInUse?.() ?? [];
    const mustSend = volumesInUse.length > 0 || (this.node?.status?.volumesInUse ?? []).length > 0;
    return mustSend ? { volumesInUse } : {};
  }

  async #report(): Promise<void> {
    const { client, clock, description, reportMs = STATUS_REPORT.ms } = this.#options;
    const { timeoutMs = STATUS_CHECK.ms, register, onMissingNode, random } = this.#options;
    const known = this.node;
    const { status: next, patch } = withExtendedResources(await this.#status(), known?.status);
    this.#recordChanges(known, next);
    const due = clock.monotonicMs() - this.#reportedAtMs >= reportMs + this.#reportDelayMs;
    const conditions = next.conditions ?? [];
    // As upstream, these two are restored whenever they are removed or changed.
    const labels = { 'kubernetes.io/arch': description.architecture, 'kubernetes.io/os': 'linux' };
    const hasLabels = Object.entries(labels).every(([key, value]) => known?.metadata?.labels?.[key] === value);
    const provided = providedIps(description);
    const isAnnotated = known?.metadata?.annotations?.[PROVIDED_NODE_IP] === provided;
    // With a cloud provider, the kubelet's own addresses only serve a node that has none.
    const setsAddresses = !description.hasCloudProvider || (known?.status?.addresses ?? []).length === 0;
    const unchanged =
      hasLabels &&
      isAnnotated &&
      (!setsAddresses || jsonEqual(known?.status?.addresses, next.addresses)) &&
      sameConditions(
        known?.status?.conditions?.filter(({ type }) => conditions.some((condition) => condition.type === type)),
        conditions,
      ) &&
      jsonEqual(known?.status?.images ?? [], next.images) &&
      jsonEqual(known?.status?.volumesInUse ?? [], next.volumesInUse ?? []) &&
      sameAmounts(known?.status?.capacity, next.capacity) &&
      sameAmounts(known?.status?.allocatable, next.allocatable) &&
      jsonEqual(known?.status?.nodeInfo, next.nodeInfo) &&
      jsonEqual(known?.status?.features, next.features);
    if (unchanged && !due) {
      return;
    }
    this.#reportDelayMs = unchanged && this.hasReported ? 0 : reportMs * (random.next() - 0.5);
    // A strategic merge would merge addresses by type, and a node may have two of one type.
    const addresses = [...(next.addresses ?? []), { $patch: 'replace' }];
    try {
      const options = { subresource: 'status', type: 'strategic' } as const;
      const metadata = { labels, annotations: { [PROVIDED_NODE_IP]: provided ?? null } };
      const status = { ...patch, addresses: setsAddresses ? addresses : undefined };
      const body = hasLabels && isAnnotated ? { status } : { metadata, status };
      const write = (signal: AbortSignal) =>
        client.patch(resources.nodes, description.name, body, { ...options, signal });
      this.#registered = await this.#limited(() => withTimeout(clock, timeoutMs, write));
    } catch (error) {
      if (!isNotFound(error) || !register) {
        throw error;
      }
      this.#registered = await onMissingNode(error, () => client.create(resources.nodes, newNode(description, next)));
    }
    this.#reported(next);
  }

  /** Records the events for a cordon, its end, and a boot ID other than the one that the Node shows. */
  #recordChanges(known: Node | undefined, next: NodeStatus): void {
    const { description, events } = this.#options;
    const isUnschedulable = known?.spec?.unschedulable === true;
    if (isUnschedulable !== this.#isUnschedulable) {
      const reason = isUnschedulable ? 'NodeNotSchedulable' : 'NodeSchedulable';
      this.#recordEvent(reason, `Node ${description.name} status is now: ${reason}`);
      this.#isUnschedulable = isUnschedulable;
    }
    const shown = known?.status?.nodeInfo?.bootID;
    const own = next.nodeInfo?.bootID;
    if (this.#hasReportedReboot || !shown || shown === own) {
      return;
    }
    this.#hasReportedReboot = true;
    const message = `Node ${description.name} has been rebooted, boot id: ${own}`;
    events.event(nodeReference(description.name), 'Warning', 'Rebooted', message);
  }

  #reported({ conditions = [] }: NodeStatus): void {
    const { clock, description, logger } = this.#options;
    this.#reportedAtMs = clock.monotonicMs();
    for (const reason of conditionEvents(this.#conditions, conditions)) {
      this.#recordEvent(reason, `Node ${description.name} status is now: ${reason}`);
      logger.info({ reason, node: description.name }, 'node condition changed');
      if (reason === 'NodeNotReady') {
        logger.info({ node: description.name, condition: getCondition(conditions, 'Ready') }, 'Node became not ready');
      }
    }
    this.#conditions = conditions;
  }

  #recordEvent(reason: string, message: string): void {
    this.#options.events.event(nodeReference(this.#options.description.name), 'Normal', reason, message);
  }
}

/** The API server stores quantities in their canonical form: `8Gi` for `8388608Ki`. */
function sameAmounts(stored: NodeStatus['capacity'] = {}, own: NodeStatus['capacity'] = {}): boolean {
  const isStored = ([name, amount]: [string, string | number]): boolean => {
    const other = stored[name];
    return other === amount || (other !== undefined && compareQuantities(other, amount) === 0);
  };
  return Object.keys(stored).length === Object.keys(own).length && Object.entries(own).every(isStored);
}
