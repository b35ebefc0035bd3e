// Upstream: pkg/scheduler/framework/plugins/noderesources/resource_allocation.go and balanced_allocation.go.
import type { NodeTable } from '../framework/node-table.ts';
import { SCORE_MAX, type ScorePlugin } from '../framework/plugin.ts';
import type { PodInfo } from '../framework/pod-info.ts';
import type { PluginArguments, ResourceWeight, ScoringStrategy, UtilizationPoint } from './arguments.ts';

const CPU_AND_MEMORY: readonly ResourceWeight[] = [{ name: 'cpu' }, { name: 'memory' }];
/** The maximum score in a RequestedToCapacityRatio shape. */
const SHAPE_SCORE_MAX = 10;

/** One resource of all nodes. `used` includes the incoming pod. */
interface Column {
  readonly weight: number;
  /** What the incoming pod requests. */
  readonly own: number;
  total(row: number): number;
  used(row: number): number;
}

/** Scores one resource of a node, 0…100. */
type ResourceScorer = (used: number, total: number) => number;

/** Scores by LeastAllocated (the default), MostAllocated or RequestedToCapacityRatio. */
export function resourceScore(strategy: ScoringStrategy = {}): ScorePlugin {
  const { resources = CPU_AND_MEMORY } = strategy;
  const isShape = strategy.type === 'RequestedToCapacityRatio';
  const scoreResource = resourceScorer(strategy);
  return {
    name: 'NodeResourcesFit',
    prepare(pod, { table }) {
      // Containers without requests count with upstream's default requests, so that they are spread too.
      const columns = columnsOf(pod, table, resources, true);
      return {
        score(row) {
          let sum = 0;
          let weights = 0;
          for (const { weight, total, used } of columns) {
            const all = total(row);
            if (all === 0) {
              continue;
            }
            const score = scoreResource(used(row), all);
            // RequestedToCapacityRatio omits resources that score 0, as upstream.
            if (isShape && score === 0) {
              continue;
            }
            sum += score * weight;
            weights += weight;
          }
          if (weights === 0) {
            return 0;
          }
          return isShape ? Math.round(sum / weights) : Math.floor(sum / weights);
        },
      };
    },
  };
}

function resourceScorer({ type = 'LeastAllocated', requestedToCapacityRatio }: ScoringStrategy): ResourceScorer {
  switch (type) {
    case 'MostAllocated':
      return (used, total) => Math.floor((Math.min(used, total) * SCORE_MAX) / total);
    case 'RequestedToCapacityRatio': {
      const shape = (requestedToCapacityRatio?.shape ?? []).map(({ utilization, score }) => ({
        utilization,
        score: score * (SCORE_MAX / SHAPE_SCORE_MAX),
      }));
      return (used, total) => interpolate(shape, used > total ? 100 : Math.floor((used * 100) / total));
    }
    case 'LeastAllocated':
      return (used, total) => (used > total ? 0 : Math.floor(((total - used) * SCORE_MAX) / total));
  }
}

/** Interpolates the shape linearly; it is constant before the first point and after the last. */
function interpolate(shape: readonly UtilizationPoint[], utilization: number): number {
  const next = shape.findIndex((point) => utilization <= point.utilization);
  const right = shape[next];
  if (right === undefined) {
    return shape.at(-1)?.score ?? 0;
  }
  const left = shape[next - 1];
  if (left === undefined) {
    return right.score;
  }
  const rise = (right.score - left.score) * (utilization - left.utilization);
  return left.score + Math.trunc(rise / (right.utilization - left.utilization));
}

/**
 * Prefers nodes whose resources the pod would make more evenly utilized. The score is between 50 and 100, and 75 where
 * the pod changes nothing. Skipped for pods that request none of the resources.
 */
export function balancedAllocation({
  resources = CPU_AND_MEMORY,
}: PluginArguments['NodeResourcesBalancedAllocation'] = {}): ScorePlugin {
  return {
    name: 'NodeResourcesBalancedAllocation',
    prepare(pod, { table }) {
      if (resources.every(({ name }) => requestOf(pod, name) === 0)) {
        return undefined;
      }
      const columns = columnsOf(pod, table, resources, false);
      const shares = new Float64Array(columns.length);
      const balance = (row: number, hasPod: boolean): number => {
        let count = 0;
        for (const { total, used, own } of columns) {
          const all = total(row);
          if (all > 0) {
            shares[count++] = Math.min(1, (used(row) - (hasPod ? 0 : own)) / all);
          }
        }
        return Math.floor((1 - deviation(shares, count)) * SCORE_MAX);
      };
      const half = SCORE_MAX / 2;
      return { score: (row) => half + Math.trunc((half + balance(row, true) - balance(row, false)) / 2) };
    },
  };
}

/** Standard deviation of the first `count`; with one resource there is nothing to balance. */
function deviation(shares: Float64Array, count: number): number {
  if (count < 2) {
    return 0;
  }
  if (count === 2) {
    return Math.abs(((shares[0] ?? 0) - (shares[1] ?? 0)) / 2);
  }
  const some = shares.subarray(0, count);
  const mean = some.reduce((sum, share) => sum + share, 0) / count;
  return Math.sqrt(some.reduce((sum, share) => sum + (share - mean) ** 2, 0) / count);
}

function columnsOf(
  pod: PodInfo,
  table: NodeTable,
  resources: readonly ResourceWeight[],
  useDefaultRequests: boolean,
): readonly Column[] {
  const { allocatable, requested } = table;
  return resources.flatMap(({ name, weight: given }): Column[] => {
    // A missing or zero weight counts as 1.
    const weight = given || 1;
    const column = (totals: Float64Array, used: Float64Array, own: number): Column => ({
      weight,
      own,
      total: (row) => totals[row] ?? 0,
      used: (row) => (used[row] ?? 0) + own,
    });
    switch (name) {
      case 'cpu':
        return [
          useDefaultRequests
            ? column(allocatable.cpu, table.nonZeroCpu, pod.nonZeroCpu)
            : column(allocatable.cpu, requested.cpu, pod.cpu),
        ];
      case 'memory':
        return [
          useDefaultRequests
            ? column(allocatable.memory, table.nonZeroMemory, pod.nonZeroMemory)
            : column(allocatable.memory, requested.memory, pod.memory),
        ];
      case 'ephemeral-storage':
        return [column(allocatable.ephemeralStorage, requested.ephemeralStorage, pod.ephemeralStorage)];
      default: {
        const own = requestOf(pod, name);
        // Skip an extended resource that the pod does not request.
        if (own === 0) {
          return [];
        }
        return [
          {
            weight,
            own,
            total: (row) => table.extendedAllocatable[row]?.get(name) ?? 0,
            used: (row) => (table.extendedRequested[row]?.get(name) ?? 0) + own,
          },
        ];
      }
    }
  });
}

function requestOf(pod: PodInfo, name: string): number {
  switch (name) {
    case 'cpu':
      return pod.cpu;
    case 'memory':
      return pod.memory;
    case 'ephemeral-storage':
      return pod.ephemeralStorage;
    default:
      return pod.extended.find(([extended]) => extended === name)?.[1] ?? 0;
  }
}
