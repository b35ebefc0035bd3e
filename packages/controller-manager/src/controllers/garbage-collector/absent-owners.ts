// Upstream: pkg/controller/garbagecollector/uid_cache.go.
import type { ObjectIdentity } from './graph.ts';

/** Entries need no expiry, because a uid is never reused. */
const ABSENT_MAX = 5_000;

/** Caches owners known to be absent, so that their dependents share one GET. When full, it evicts the oldest entry. */
export class AbsentOwners {
  readonly #known = new Set<string>();

  add(identity: ObjectIdentity): void {
    if (this.#known.size >= ABSENT_MAX) {
      const [oldest] = this.#known;
      if (oldest !== undefined) {
        this.#known.delete(oldest);
      }
    }
    this.#known.add(keyOf(identity));
  }

  has(identity: ObjectIdentity): boolean {
    return this.#known.has(keyOf(identity));
  }
}

function keyOf({ apiVersion, kind, namespace, name, uid }: ObjectIdentity): string {
  return `${apiVersion}/${kind}/${namespace}/${name}/${uid}`;
}
