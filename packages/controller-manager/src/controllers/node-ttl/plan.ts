/** How long a kubelet may cache Secrets and ConfigMaps. It grows with the size of the cluster. */
export const TTL_ANNOTATION = 'node.alpha.kubernetes.io/ttl';

/** The steps overlap, as upstream's do, so that a cluster near a boundary does not flap. */
const STEPS = [
  { nodesMin: 0, nodesMax: 100, seconds: 0 },
  { nodesMin: 90, nodesMax: 500, seconds: 15 },
  { nodesMin: 450, nodesMax: 1_000, seconds: 30 },
  { nodesMin: 900, nodesMax: 2_000, seconds: 60 },
  { nodesMin: 1_800, nodesMax: Number.POSITIVE_INFINITY, seconds: 300 },
] as const;

/** @param step the current step; 0 at first */
export function ttlStep(nodes: number, step: number): number {
  let next = step;
  while (nodes > (STEPS[next]?.nodesMax ?? 0)) {
    next++;
  }
  while (nodes < (STEPS[next]?.nodesMin ?? 0)) {
    next--;
  }
  return next;
}

export function ttlOf(step: number): string {
  return String(STEPS[step]?.seconds ?? 0);
}
