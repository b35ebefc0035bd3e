import { resourceAmount } from '@wherry/api';
import type { NodeTable } from '../framework/node-table.ts';
import type { ClusterEvent, FilterPlugin, Refusal, Shortage } from '../framework/plugin.ts';
import type { PodInfo } from '../framework/pod-info.ts';
import type { PluginArguments } from './arguments.ts';

const NAME = 'NodeResourcesFit';

/** Refusals for lack of some resources, made once: a large cluster has thousands of the same for each pod. */
class Lack {
  readonly passing: Refusal;
  /** The node would be too small even if it were empty. */
  readonly lasting: Refusal;
  readonly #further = new Map<string, Lack>();

  constructor(reasons: readonly string[]) {
    this.passing = { plugin: NAME, reasons, resolvable: true };
    this.lasting = { plugin: NAME, reasons, resolvable: false };
  }

  and(resource: string): Lack {
    let lack = this.#further.get(resource);
    if (lack === undefined) {
      lack = new Lack([...this.passing.reasons, resource === 'pods' ? 'Too many pods' : `Insufficient ${resource}`]);
      this.#further.set(resource, lack);
    }
    return lack;
  }
}

const NO_LACK = new Lack([]);

type Extended = PodInfo['extended'];

/** The node has room for what the pod requests, and for one pod more. */
export function nodeResourcesFit(args: PluginArguments['NodeResourcesFit'] = {}): FilterPlugin {
  const ignored = new Set(args.ignoredResources);
  const ignoredGroups = new Set(args.ignoredResourceGroups);
  const counts = ([name]: Extended[number]): boolean =>
    !ignored.has(name) && !ignoredGroups.has(name.slice(0, Math.max(0, name.indexOf('/'))));
  const ignoresNothing = ignored.size + ignoredGroups.size === 0;
  return {
    name: NAME,
    prepare(pod, { table }) {
      const { cpu, memory, ephemeralStorage } = pod;
      const extended = ignoresNothing ? pod.extended : pod.extended.filter(counts);
      // Those of resources that pods name as they like are not kept for ever.
      const noLack = extended.length === 0 ? NO_LACK : new Lack([]);
      return {
        kind: 'check',
        check(row) {
          const { allocatable, requested } = table;
          const podsFit = at(requested.pods, row) + 1 <= at(allocatable.pods, row);
          if (
            podsFit &&
            (cpu === 0 || cpu <= at(allocatable.cpu, row) - at(requested.cpu, row)) &&
            (memory === 0 || memory <= at(allocatable.memory, row) - at(requested.memory, row)) &&
            (ephemeralStorage === 0 ||
              ephemeralStorage <= at(allocatable.ephemeralStorage, row) - at(requested.ephemeralStorage, row)) &&
            (extended.length === 0 || extended.every(([name, amount]) => amount <= freeExtended(table, row, name)))
          ) {
            return undefined;
          }
          let lack = noLack;
          let resolvable = true;
          eachShortage(pod, extended, table, row, (name, needed, _used, total) => {
            lack = lack.and(name);
            if (name !== 'pods' && needed > total) resolvable = false;
          });
          return resolvable ? lack.passing : lack.lasting;
        },
        explain(row) {
          const short: Shortage[] = [];
          eachShortage(pod, extended, table, row, (...shortage) => short.push(shortage));
          return short;
        },
      };
    },
    mayHelp: helpsToFit,
  };
}

type Visit = (...shortage: Shortage) => void;

/** Tells of each resource that the node has too little of. */
function eachShortage(pod: PodInfo, extended: Extended, table: NodeTable, row: number, visit: Visit): void {
  const { allocatable, requested } = table;
  const look = (name: string, needed: number, used: number, total: number): void => {
    if (needed > 0 && needed > total - used) visit(name, needed, used, total);
  };
  look('pods', 1, at(requested.pods, row), at(allocatable.pods, row));
  look('cpu', pod.cpu, at(requested.cpu, row), at(allocatable.cpu, row));
  look('memory', pod.memory, at(requested.memory, row), at(allocatable.memory, row));
  const storage = [at(requested.ephemeralStorage, row), at(allocatable.ephemeralStorage, row)] as const;
  look('ephemeral-storage', pod.ephemeralStorage, ...storage);
  for (const [name, needed] of extended) {
    look(name, needed, table.extendedRequested[row]?.get(name) ?? 0, table.extendedAllocatable[row]?.get(name) ?? 0);
  }
}

function helpsToFit(event: ClusterEvent, pod: PodInfo): boolean {
  switch (event.kind) {
    case 'pod-left':
      return true;
    case 'pod-changed':
      return event.pod.cpu < event.previous.cpu || event.pod.memory < event.previous.memory;
    case 'node-added':
      return couldHold(event.node.status?.allocatable, pod);
    case 'node-changed': {
      const now = event.node.status?.allocatable;
      return JSON.stringify(now) !== JSON.stringify(event.previous.status?.allocatable) && couldHold(now, pod);
    }
    default:
      return false;
  }
}

/** Whether the node would hold the pod if it were empty. */
function couldHold(allocatable: Readonly<Record<string, string>> | undefined, pod: PodInfo): boolean {
  const has = (name: string, amount: number): boolean =>
    amount === 0 || amount <= resourceAmount(name, allocatable?.[name] ?? '0');
  return (
    has('cpu', pod.cpu) &&
    has('memory', pod.memory) &&
    has('ephemeral-storage', pod.ephemeralStorage) &&
    pod.extended.every(([name, amount]) => has(name, amount))
  );
}

function freeExtended(table: NodeTable, row: number, name: string): number {
  return (table.extendedAllocatable[row]?.get(name) ?? 0) - (table.extendedRequested[row]?.get(name) ?? 0);
}

function at(column: Float64Array, row: number): number {
  return column[row] ?? 0;
}
