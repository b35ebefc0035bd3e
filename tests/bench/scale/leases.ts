import { type Lease, resources } from '@wherry/api';
import type { ApiClient } from '@wherry/client';

/** All hollow nodes are in one process, so some of their leases stand for all. */
const NODES_SAMPLED = 250;
const LEADERS = ['kube-scheduler', 'kube-controller-manager'];

/** Finds leases that expired or changed hands. */
export class Leases {
  /** The longest time since a renewal that was seen. */
  readonly oldestMs = { node: 0, leader: 0 };
  /** The same for the nodes, in the last sample. */
  oldestNowMs = 0;
  readonly expired = new Set<string>();
  readonly #client: ApiClient;
  readonly #startMs = Date.now();
  readonly #terms = new Set<string>();

  constructor(client: ApiClient) {
    this.#client = client;
  }

  /** How often the scheduler's or the controller-manager's lease was acquired anew. */
  get transitions(): number {
    return Math.max(0, this.#terms.size - LEADERS.length);
  }

  async sample(signal: AbortSignal): Promise<void> {
    // Taken first, so that a slow response does not age the leases.
    const nowMs = Date.now();
    const [nodes, ...leaders] = await Promise.all([
      this.#client.list(resources.leases, { namespace: 'kube-node-lease', limit: NODES_SAMPLED, signal }),
      ...LEADERS.map((name) => this.#client.get(resources.leases, name, { namespace: 'kube-system', signal })),
    ]);
    const note = (kind: 'node' | 'leader', { metadata, spec }: Lease) => {
      const ageMs = nowMs - Date.parse(spec?.renewTime ?? '');
      this.oldestMs[kind] = Math.max(this.oldestMs[kind], ageMs);
      if (ageMs > (spec?.leaseDurationSeconds ?? 0) * 1000) {
        this.expired.add(metadata?.name ?? '');
      }
      if (kind === 'leader') {
        this.#terms.add(`${metadata?.name} ${spec?.holderIdentity} ${spec?.acquireTime}`);
      }
      return ageMs;
    };
    this.oldestNowMs = Math.max(0, ...nodes.items.map((lease) => note('node', lease)));
    for (const lease of leaders) {
      note('leader', lease);
    }
  }

  /** Counts the nodes that were not Ready at some time. It lists all nodes, so call it after the measurement. */
  async nodesNotReady(signal: AbortSignal): Promise<number> {
    const { items } = await this.#client.list(resources.nodes, { signal });
    return items.filter(({ status }) => {
      const ready = status?.conditions?.find(({ type }) => type === 'Ready');
      return ready?.status !== 'True' || Date.parse(ready.lastTransitionTime ?? '') > this.#startMs;
    }).length;
  }
}
