import {
  type Container,
  type EndpointSlice,
  type Namespace,
  type NetworkPolicy,
  type Node,
  objectKey,
  type Pod,
  podCidrsOf,
  resources,
  type Service,
  type Stored,
  serviceKeyOf,
} from '@wherry/api';
import { type Change, type Informer, type InformerFactory, logPlan } from '@wherry/client';
import { type Clock, type Logger, pause, type Scope } from '@wherry/daemon';
import { type IpFamily, messageOf, withoutUndefined } from '@wherry/formats';
import { BY_SERVICE } from '../sync/service-proxy.ts';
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
  /** Watches only this node. */
  readonly nodes: Informer<Node>;
  readonly nodeName: string;
  readonly tables: { apply(wanted: ReadonlyMap<string, TableContent>): Promise<number>; isIntact(): Promise<boolean> };
  /** The node's address families. */
  readonly families: () => ReadonlySet<IpFamily>;
  /** Whether IPVS forwards the traffic of Services. */
  readonly hasIpvs?: boolean;
  /** How often to check that the tables were not flushed. */
  readonly checkPeriodMs: number;
  readonly clock: Clock;
  readonly logger: Logger;
}

/** Informers that are started when the first policy appears. */
interface PeerInformers {
  readonly pods: Informer<Pod>;
  readonly namespaces: Informer<Namespace>;
}

/**
 * Enforces NetworkPolicies for this node's pods. All pods and namespaces are watched only once a policy exists, so a
 * cluster without policies pays for one idle watch. Changes that arrive during a transaction are batched into the next.
 */
export class NetworkPolicies {
  readonly #options: NetworkPoliciesOptions;
  readonly #policies: Informer<Stored<NetworkPolicy>>;
  readonly #known = new WeakMap<Pod, PolicyPod | 'none'>();
  readonly #reasons = new Set<string>();
  #peers: PeerInformers | undefined;
  #isCheckDue = false;
  #problem: string | undefined;
  #wake: () => void = () => undefined;

  constructor(options: NetworkPoliciesOptions) {
    this.#options = options;
    this.#policies = options.informers.informer(resources.networkpolicies);
  }

  /** The error, while the policies cannot be programmed. */
  get problem(): string | undefined {
    return this.#problem;
  }

  run(scope: Scope): void {
    const { nodes, slices, checkPeriodMs, clock } = this.#options;
    this.#policies.onChange(({ kind, key }) => {
      this.#peers ??= this.#watchPods();
      this.#touch(`policy ${key} ${kind}`);
    });
    slices.onChange(({ object }) => {
      if (serviceKeyOf(object) === DNS_SERVICE) {
        this.#touch('DNS servers changed');
      }
    });
    nodes.onChange(({ object, previous }) => {
      if (podCidrsOf(object).join() !== podCidrsOf(previous).join()) {
        this.#touch('pod CIDR changed');
      }
    });
    scope.run('network policies', (signal) => this.#loop(signal));
    scope.run('check policies', async (signal) => {
      while (await pause(clock, checkPeriodMs, signal)) {
        this.#isCheckDue = true;
        this.#wake();
      }
    });
  }

  #watchPods(): PeerInformers {
    const { informers } = this.#options;
    const pods = informers.informer(resources.pods, { project: projectPod });
    const namespaces = informers.informer(resources.namespaces);
    pods.onChange((change) => {
      if (this.#concerns(change)) {
        this.#touch(`pod ${change.key} ${change.kind}`);
      }
    });
    namespaces.onChange(({ key, kind, object, previous }) => {
      const now = JSON.stringify(object.metadata?.labels);
      const before = JSON.stringify(previous?.metadata?.labels);
      if (kind !== 'updated' || now !== before) {
        this.#touch(`namespace ${key} ${kind}`);
      }
    });
    return { pods, namespaces };
  }

  /** Whether the change matters to policies. Most updates of a pod's status do not. */
  #concerns({ kind, object, previous }: Change<Pod>): boolean {
    if (kind !== 'updated' || previous === undefined) {
      return this.#podOf(object) !== undefined;
    }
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
    // A partial list of policies would allow traffic that must be denied.
    await Promise.all([this.#policies, nodes, services, slices].map((informer) => informer.synced(signal)));
    this.#reasons.add('start');
    let retryMs = RETRY_MS_MIN;
    while (!signal.aborted) {
      if (this.#reasons.size === 0 && !this.#isCheckDue) {
        await this.#changed();
      }
      if (signal.aborted) {
        return;
      }
      if (this.#isCheckDue) {
        await this.#check();
      }
      if (this.#reasons.size === 0) {
        continue;
      }
      const reasons = [...this.#reasons];
      this.#reasons.clear();
      try {
        await this.#apply(reasons, signal);
        retryMs = RETRY_MS_MIN;
        this.#problem = undefined;
      } catch (error) {
        if (signal.aborted) {
          return;
        }
        for (const reason of reasons) {
          this.#reasons.add(reason);
        }
        // The first failure is not reported: the table may have been flushed, and the retry rewrites it.
        if (retryMs > RETRY_MS_MIN) {
          this.#problem = messageOf(error);
        }
        logger[this.#problem === undefined ? 'warn' : 'error'](
          { err: error, retryMs },
          'cannot program network policies',
        );
        await pause(clock, retryMs, signal);
        retryMs = Math.min(retryMs * 2, RETRY_MS_MAX);
      }
    }
  }

  /** Runs between transactions, because one in progress would look like a flush. */
  async #check(): Promise<void> {
    const { tables, logger } = this.#options;
    this.#isCheckDue = false;
    try {
      if (await tables.isIntact()) {
        return;
      }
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
    const peers = this.#peers;
    if (peers !== undefined) {
      await Promise.all([peers.pods.synced(signal), peers.namespaces.synced(signal)]);
    }
    const policies = this.#policies.list();
    const pods = (peers?.pods.list() ?? []).map((pod) => this.#podOf(pod)).filter((pod) => pod !== undefined);
    const dns = dnsServers(services.get(DNS_SERVICE), slices.byIndex(BY_SERVICE, DNS_SERVICE));
    const wanted = planPolicies({
      policies,
      pods: [...pods, ...dns],
      // Undefined means an unknown namespace; one without labels gives an empty map.
      namespaceLabels: (name) => namespaceLabels(peers?.namespaces.get(name)),
      podCidrs: podCidrsOf(nodes.get(nodeName)),
      families: families(),
      hasIpvs: this.#options.hasIpvs,
    });
    const commands = await tables.apply(wanted);
    if (commands === 0 || policies.length === 0) {
      return;
    }
    logPlan(logger, {
      controller: 'network-policy',
      key: nodeName,
      inputs: policies.slice(0, LOGGED_MAX).map((policy) => ({
        key: `networkpolicies/${objectKey(policy)}`,
        resourceVersion: policy.metadata.resourceVersion,
      })),
      why: reasons.slice(0, LOGGED_MAX).join('; '),
      actions: [{ verb: 'apply', key: `${commands} commands` }],
    });
  }
}

const LOGGED_MAX = 20;

function namespaceLabels(namespace: Namespace | undefined): Readonly<Record<string, string>> | undefined {
  return namespace === undefined ? undefined : (namespace.metadata?.labels ?? {});
}

/** Keeps only the fields that `policyPod` reads, since the cache holds all pods of the cluster. */
function projectPod({ metadata, spec, status }: Stored<Pod>): Pod {
  const { name, namespace, uid, resourceVersion, labels } = metadata;
  const withPorts = (containers: readonly Container[] = []) =>
    containers.flatMap(({ name, ports, restartPolicy }) =>
      ports === undefined ? [] : [{ name, ports, ...withoutUndefined({ restartPolicy }) }],
    );
  return {
    metadata: withoutUndefined({ name, namespace, uid, resourceVersion, labels }),
    spec: {
      ...withoutUndefined({ nodeName: spec?.nodeName, hostNetwork: spec?.hostNetwork }),
      containers: withPorts(spec?.containers),
      initContainers: withPorts(spec?.initContainers),
    },
    status: withoutUndefined({ phase: status?.phase, podIP: status?.podIP, podIPs: status?.podIPs }),
  };
}
