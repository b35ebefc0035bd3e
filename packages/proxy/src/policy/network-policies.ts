import {
  type EndpointSlice,
  type Namespace,
  type NetworkPolicy,
  type Node,
  objectKey,
  type Pod,
  resources,
  type Service,
} from '@wherry/api';
import { type Change, type Informer, type InformerFactory, logPlan } from '@wherry/client';
import { type Clock, type Logger, pause, type Scope } from '@wherry/daemon';
import type { IpFamily } from '@wherry/formats';
import { BY_SERVICE, serviceKeyOf } from '../sync/service-proxy.ts';
import { planPolicies } from './plan/policy-table.ts';
import { dnsServers, type PolicyPod, policyPod } from './plan/policy-view.ts';
import type { TableContent } from './plan/table-content.ts';

const DNS_SERVICE = 'kube-system/kube-dns';
const RETRY_MS_MIN = 100;
const RETRY_MS_MAX = 5_000;

export interface NetworkPoliciesOptions {
  readonly informers: Pick<InformerFactory, 'informer'>;
  readonly services: Informer<Service>;
  readonly slices: Informer<EndpointSlice>;
  /** Of this node alone. */
  readonly nodes: Informer<Node>;
  readonly nodeName: string;
  readonly tables: { apply(wanted: ReadonlyMap<string, TableContent>): Promise<number>; isIntact(): Promise<boolean> };
  /** Those the node speaks. */
  readonly families: () => ReadonlySet<IpFamily>;
  /** How often the table is looked at for damage by others. */
  readonly checkPeriodMs: number;
  readonly clock: Clock;
  readonly logger: Logger;
}

/** What policies look at, known only once there is one. */
interface World {
  readonly pods: Informer<Pod>;
  readonly namespaces: Informer<Namespace>;
}

/**
 * Keeps this node's pods behind the NetworkPolicies that select them. Pods and namespaces of the whole cluster are
 * watched from the first policy on: a cluster without any pays for one idle watch. One loop, as for services: whatever
 * changes while the last transaction is under way goes into the next.
 */
export class NetworkPolicies {
  readonly #options: NetworkPoliciesOptions;
  readonly #policies: Informer<NetworkPolicy>;
  readonly #known = new WeakMap<Pod, PolicyPod | 'none'>();
  readonly #reasons = new Set<string>();
  #world: World | undefined;
  #isCheckDue = false;
  #problem: string | undefined;
  #wake: () => void = () => undefined;

  constructor(options: NetworkPoliciesOptions) {
    this.#options = options;
    this.#policies = options.informers.informer(resources.networkpolicies);
  }

  /** Why the policies cannot be brought into force, while that is so. */
  get problem(): string | undefined {
    return this.#problem;
  }

  run(scope: Scope): void {
    const { nodes, slices, checkPeriodMs, clock } = this.#options;
    this.#policies.onChange(({ kind, key }) => {
      this.#world ??= this.#watchPods();
      this.#touch(`policy ${key} ${kind}`);
    });
    slices.onChange(({ object }) => {
      if (serviceKeyOf(object) === DNS_SERVICE) this.#touch('DNS servers changed');
    });
    nodes.onChange(({ object, previous }) => {
      if (podCidrsOf(object).join() !== podCidrsOf(previous).join()) this.#touch('pod CIDR changed');
    });
    scope.run('network policies', (signal) => this.#loop(signal));
    scope.run('check policies', async (signal) => {
      while (await pause(clock, checkPeriodMs, signal)) {
        this.#isCheckDue = true;
        this.#wake();
      }
    });
  }

  #watchPods(): World {
    const { informers } = this.#options;
    const pods = informers.informer(resources.pods, { project: projectPod });
    const namespaces = informers.informer(resources.namespaces);
    pods.onChange((change) => {
      if (this.#concerns(change)) this.#touch(`pod ${change.key} ${change.kind}`);
    });
    namespaces.onChange(({ key, kind, object, previous }) => {
      const [now, before] = [object, previous].map((one) => JSON.stringify(one?.metadata?.labels));
      if (kind !== 'updated' || now !== before) this.#touch(`namespace ${key} ${kind}`);
    });
    return { pods, namespaces };
  }

  /** Most of a pod's changes are news of its status. */
  #concerns({ kind, object, previous }: Change<Pod>): boolean {
    if (kind !== 'updated' || previous === undefined) return this.#podOf(object) !== undefined;
    return JSON.stringify(this.#podOf(object)) !== JSON.stringify(this.#podOf(previous));
  }

  #podOf(pod: Pod): PolicyPod | undefined {
    const known = this.#known.get(pod) ?? policyPod(pod, this.#options.nodeName) ?? 'none';
    this.#known.set(pod, known);
    return known === 'none' ? undefined : known;
  }

  #touch(reason: string): void {
    this.#reasons.add(reason);
    this.#wake();
  }

  async #loop(signal: AbortSignal): Promise<void> {
    const { nodes, services, slices, clock, logger } = this.#options;
    signal.addEventListener('abort', () => this.#wake(), { once: true });
    // Half a list of policies would open what is closed.
    await Promise.all([this.#policies, nodes, services, slices].map((informer) => informer.synced(signal)));
    this.#reasons.add('start');
    let retryMs = RETRY_MS_MIN;
    while (!signal.aborted) {
      if (this.#reasons.size === 0 && !this.#isCheckDue) await this.#changed();
      if (signal.aborted) return;
      if (this.#isCheckDue) await this.#check();
      if (this.#reasons.size === 0) continue;
      const reasons = [...this.#reasons];
      this.#reasons.clear();
      try {
        await this.#apply(reasons, signal);
        retryMs = RETRY_MS_MIN;
        this.#problem = undefined;
      } catch (error) {
        if (signal.aborted) return;
        for (const reason of reasons) this.#reasons.add(reason);
        // A single failure may be that of a change to a table that was flushed.
        if (retryMs > RETRY_MS_MIN) this.#problem = error instanceof Error ? error.message : String(error);
        logger.error({ err: error, retryMs }, 'cannot bring network policies into force');
        await pause(clock, retryMs, signal);
        retryMs = Math.min(retryMs * 2, RETRY_MS_MAX);
      }
    }
  }

  /** Between transactions: one that is under way would look like damage. */
  async #check(): Promise<void> {
    const { tables, logger } = this.#options;
    this.#isCheckDue = false;
    try {
      if (await tables.isIntact()) return;
      logger.warn({}, 'rules of network policies were flushed, restoring them');
    } catch (error) {
      logger.warn({ err: error }, 'cannot check the rules of network policies, restoring them');
    }
    this.#reasons.add('rules were flushed');
  }

  async #changed(): Promise<void> {
    await new Promise<void>((resolve) => {
      this.#wake = resolve;
    });
    this.#wake = () => undefined;
  }

  async #apply(reasons: readonly string[], signal: AbortSignal): Promise<void> {
    const { nodes, services, slices, nodeName, tables, families, logger } = this.#options;
    const world = this.#world;
    if (world !== undefined) await Promise.all([world.pods.synced(signal), world.namespaces.synced(signal)]);
    const policies = this.#policies.list();
    const pods = (world?.pods.list() ?? []).map((pod) => this.#podOf(pod)).filter((pod) => pod !== undefined);
    const dns = dnsServers(services.get(DNS_SERVICE), slices.byIndex(BY_SERVICE, DNS_SERVICE));
    const wanted = planPolicies({
      policies,
      pods: [...pods, ...dns],
      // A namespace without labels is a known one all the same.
      namespaceLabels: (name) => namespaceLabels(world?.namespaces.get(name)),
      podCidrs: podCidrsOf(nodes.get(nodeName)),
      families: families(),
    });
    const commands = await tables.apply(wanted);
    if (commands === 0 || policies.length === 0) return;
    logPlan(logger, {
      controller: 'network-policy',
      key: nodeName,
      inputs: policies.slice(0, LOGGED_MAX).map((policy) => ({
        key: `networkpolicies/${objectKey(policy)}`,
        resourceVersion: policy.metadata?.resourceVersion,
      })),
      why: reasons.slice(0, LOGGED_MAX).join('; '),
      actions: [{ verb: 'apply', key: `${commands} commands` }],
    });
  }
}

const LOGGED_MAX = 20;

function podCidrsOf(node: Node | undefined): readonly string[] {
  const { podCIDRs = [], podCIDR } = node?.spec ?? {};
  return podCIDRs.length > 0 || podCIDR === undefined ? podCIDRs : [podCIDR];
}

function namespaceLabels(namespace: Namespace | undefined): Readonly<Record<string, string>> | undefined {
  return namespace === undefined ? undefined : (namespace.metadata?.labels ?? {});
}

/** The cluster's pods are many; of each only what `policyPod` reads is kept. */
function projectPod({ metadata, spec, status }: Pod): Pod {
  const { name, namespace, uid, resourceVersion, labels } = metadata ?? {};
  const ports = <T extends { readonly name: string; readonly ports?: unknown }>(containers: readonly T[] | undefined) =>
    (containers ?? []).filter((container) => container.ports !== undefined);
  return {
    metadata: {
      ...(name !== undefined && { name }),
      ...(namespace !== undefined && { namespace }),
      ...(uid !== undefined && { uid }),
      ...(resourceVersion !== undefined && { resourceVersion }),
      ...(labels !== undefined && { labels }),
    },
    spec: {
      ...(spec?.nodeName !== undefined && { nodeName: spec.nodeName }),
      ...(spec?.hostNetwork !== undefined && { hostNetwork: spec.hostNetwork }),
      containers: ports(spec?.containers).map((container) => ({ name: container.name, ports: container.ports ?? [] })),
      initContainers: ports(spec?.initContainers).map(({ name: of, restartPolicy, ports: list = [] }) => ({
        name: of,
        ports: list,
        ...(restartPolicy !== undefined && { restartPolicy }),
      })),
    },
    status: {
      ...(status?.phase !== undefined && { phase: status.phase }),
      ...(status?.podIP !== undefined && { podIP: status.podIP }),
      ...(status?.podIPs !== undefined && { podIPs: status.podIPs }),
    },
  };
}
