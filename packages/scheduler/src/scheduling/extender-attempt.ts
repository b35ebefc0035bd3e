import type { Node, Stored } from '@wherry/api';
import type { Logger } from '@wherry/daemon';
import type { Extender } from '../extenders/extender.ts';
import {
  type Attempt,
  type CheckAt,
  type OnPoint,
  refused,
  type SchedulingCycle,
  type Search,
} from '../framework/cycle.ts';
import type { ClusterView, Refusal } from '../framework/plugin.ts';
import type { PodInfo } from '../framework/pod-info.ts';

export interface ExtenderAttemptOptions {
  readonly extenders: readonly Extender[];
  readonly cycle: SchedulingCycle;
  readonly view: ClusterView;
  readonly logger: Logger;
  readonly onPoint?: OnPoint;
}

/**
 * A scheduling attempt in which extenders filter and score nodes. The cluster can change during the calls, so the
 * remaining nodes are filtered again before one is chosen.
 * @throws if the filter of an extender fails that is not ignorable
 */
export async function attemptWithExtenders(
  { extenders, cycle, view, logger, onPoint }: ExtenderAttemptOptions,
  info: PodInfo,
  checkAt: CheckAt,
  signal: AbortSignal,
): Promise<Attempt> {
  const first = cycle.search(info, view, checkAt, onPoint);
  const extenderRefusals = new Map<string, Refusal>();
  let nodes = nodesOf(first, view);
  for (const extender of extenders) {
    if (nodes.length === 0) {
      break;
    }
    try {
      for (const [name, refusal] of await extender.filter(info.pod, nodes, signal)) {
        extenderRefusals.set(name, refusal);
      }
    } catch (error) {
      if (!extender.isIgnorable) {
        throw error;
      }
      const fields = { err: error, extender: extender.name, pod: info.key };
      logger.warn(fields, 'Skipping extender as it returned error and has ignorable flag set');
    }
    nodes = nodes.filter(({ metadata }) => !extenderRefusals.has(metadata.name));
  }
  const scores = new Map<string, number>();
  const addScores = async (extender: Extender): Promise<void> => {
    try {
      for (const [name, score] of await extender.prioritize(info.pod, nodes, signal)) {
        scores.set(name, (scores.get(name) ?? 0) + score);
      }
    } catch (error) {
      signal.throwIfAborted();
      // As upstream, the other scores decide, whether or not the extender is ignorable.
      logger.debug(
        { err: error, extender: extender.name, pod: info.key },
        "Failed to run extender's priority function",
      );
    }
  };
  if (nodes.length > 1) {
    await Promise.all(extenders.map(addScores));
  }
  const names = new Set(nodes.map(({ metadata }) => metadata.name));
  const search = cycle.recheck(info, view, names, checkAt);
  const refusals = new Map([...first.refusals, ...search.refusals]);
  for (const [name, refusal] of extenderRefusals) {
    const row = view.table.rowOf(name);
    if (row !== undefined) {
      refusals.set(row, refusal);
    }
  }
  const all: Search = { ...search, refusals };
  return search.rows.length === 0 ? refused(all, view) : cycle.choose(info, view, all, (name) => scores.get(name) ?? 0);
}

function nodesOf({ rows }: Search, { table }: ClusterView): readonly Stored<Node>[] {
  return [...rows].map((row) => table.nodes[row]).filter((node) => node !== undefined);
}
