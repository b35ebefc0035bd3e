import type { Node } from '@wherry/api';
import type { Logger } from '@wherry/daemon';
import type { Extender } from '../extenders/extender.ts';
import { type Attempt, type CheckAt, refused, type SchedulingCycle, type Search } from '../framework/cycle.ts';
import type { ClusterView, Refusal } from '../framework/plugin.ts';
import type { PodInfo } from '../framework/pod-info.ts';

export interface ExtendedSchedulingOptions {
  readonly extenders: readonly Extender[];
  readonly cycle: SchedulingCycle;
  readonly view: ClusterView;
  readonly logger: Logger;
}

/**
 * An attempt in which extenders refuse nodes and add points. The cluster goes on while they think, so what they let
 * pass is looked at again before one is chosen.
 * @throws when an extender that must be heard does not answer
 */
export async function attemptWith(
  { extenders, cycle, view, logger }: ExtendedSchedulingOptions,
  info: PodInfo,
  checkAt: CheckAt,
  signal: AbortSignal,
): Promise<Attempt> {
  const first = cycle.search(info, view, checkAt);
  const foreign = new Map<string, Refusal>();
  let nodes = nodesOf(first, view);
  const ask = async (extender: Extender, question: () => Promise<void>): Promise<void> => {
    try {
      await question();
    } catch (error) {
      if (!extender.isIgnorable)
        throw new Error(`extender ${extender.name} failed: ${String(error)}`, { cause: error });
      logger.warn({ err: error, extender: extender.name, pod: info.key }, 'extender does not answer and is left out');
    }
  };
  for (const extender of extenders) {
    if (nodes.length === 0) break;
    await ask(extender, async () => {
      for (const [name, refusal] of await extender.filter(info.pod, nodes, signal)) foreign.set(name, refusal);
    });
    nodes = nodes.filter(({ metadata }) => !foreign.has(metadata?.name ?? ''));
  }
  const points = new Map<string, number>();
  if (nodes.length > 1) {
    await Promise.all(
      extenders.map((extender) =>
        ask(extender, async () => {
          for (const [name, score] of await extender.prioritize(info.pod, nodes, signal)) {
            points.set(name, (points.get(name) ?? 0) + score);
          }
        }),
      ),
    );
  }
  const names = new Set(nodes.map(({ metadata }) => metadata?.name ?? ''));
  const search = cycle.recheck(info, view, names, checkAt);
  const refusals = new Map([...first.refusals, ...search.refusals]);
  for (const [name, refusal] of foreign) {
    const row = view.table.rowOf(name);
    if (row !== undefined) refusals.set(row, refusal);
  }
  const all: Search = { ...search, refusals };
  return search.rows.length === 0 ? refused(all, view) : cycle.choose(info, view, all, (name) => points.get(name) ?? 0);
}

function nodesOf({ rows }: Search, { table }: ClusterView): readonly Node[] {
  return [...rows].map((row) => table.nodes[row]).filter((node) => node !== undefined);
}
