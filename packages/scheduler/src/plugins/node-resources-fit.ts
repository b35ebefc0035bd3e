// Upstream: pkg/scheduler/framework/plugins/noderesources/fit.go.
import { resourceAmount } from '@wherry/api';
import type { NodeTable } from '../framework/node-table.ts';
import type { ClusterEvent, FilterPlugin, Refusal, Shortage } from '../framework/plugin.ts';
import type { PodInfo } from '../framework/pod-info.ts';
import type { PluginArguments } from './arguments.ts';

const NAME = 'NodeResourcesFit';

/**
 * Interns the refusal for each combination of insufficient resources: a large cluster yields thousands of equal ones.
 */
class Insufficiency {
  readonly resolvable: Refusal;
  /** The refusal of a node that would be too small even if it were empty. */
  readonly unresolvable: Refusal;
  readonly #children = new Map<string, Insufficiency>();

  constructor(reasons: readonly string[]) {
    this.resolvable = { plugin: NAME, reasons, resolvable: true };
    this.unresolvable = { plugin: NAME, reasons, resolvable: false };
  }

  and(resource: string): Insufficiency {
    let insufficiency = this.#children.get(resource);
    if (insufficiency === undefined) {
      insufficiency = new Insufficiency([
        ...this.resolvable.reasons,
        resource === 'pods' ? 'Too many pods' : `Insufficient ${resource}`,
      ]);
      this.#children.set(resource, insufficiency);
    }
    return insufficiency;
  }
}

const SUFFICIENT = new Insufficiency([]);

type Extended = PodInfo['extended'];

/** Checks that the node has enough allocatable resources for the pod's requests, and a free pod slot. */
export function nodeResourcesFit(args: PluginArguments['NodeResourcesFit'] = {}): FilterPlugin {
  const ignored = new Set(args.ignoredResources);
  const ignoredGroups = new Set(args.ignoredResourceGroups);
  const counts = ([name]: Extended[number]): boolean =>
    isNative(name) || (!ignored.has(name) && !ignoredGroups.has(name.slice(0, name.indexOf('/'))));
  const ignoresNothing = ignored.size + ignoredGroups.size === 0;
  return {
    name: NAME,
    prepare(pod, { table }) {
      const { cpu, memory, ephemeralStorage } = pod;
      const extended = ignoresNothing ? pod.extended : pod.extended.filter(counts);
      // Users choose the names of extended resources, so those refusals are interned only for this attempt.
      const sufficient = extended.length === 0 ? SUFFICIENT : new Insufficiency([]);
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
          let insufficiency = sufficient;
          let resolvable = true;
          eachShortage(pod, extended, table, row, (name, needed, _used, total) => {
            insufficiency = insufficiency.and(name);
            if (name !== 'pods' && needed > total) {
              resolvable = false;
            }
          });
          return resolvable ? insufficiency.resolvable : insufficiency.unresolvable;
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

/** Resources of Kubernetes itself, such as huge pages, cannot be ignored. */
function isNative(name: string): boolean {
  return !name.includes('/') || name.includes('kubernetes.io/');
}

type Visit = (...shortage: Shortage) => void;

/** Calls `visit` for each insufficient resource. */
function eachShortage(pod: PodInfo, extended: Extended, table: NodeTable, row: number, visit: Visit): void {
  const { allocatable, requested } = table;
  const compare = (name: string, needed: number, used: number, total: number): void => {
    if (needed > 0 && needed > total - used) {
      visit(name, needed, used, total);
    }
  };
  compare('pods', 1, at(requested.pods, row), at(allocatable.pods, row));
  compare('cpu', pod.cpu, at(requested.cpu, row), at(allocatable.cpu, row));
  compare('memory', pod.memory, at(requested.memory, row), at(allocatable.memory, row));
  const storage = [at(requested.ephemeralStorage, row), at(allocatable.ephemeralStorage, row)] as const;
  compare('ephemeral-storage', pod.ephemeralStorage, ...storage);
  for (const [name, needed] of extended) {
    compare(name, needed, table.extendedRequested[row]?.get(name) ?? 0, table.extendedAllocatable[row]?.get(name) ?? 0);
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
    case 'node-removed':
    case 'volume-detached':
    case 'pod-placed':
    case 'claim-changed':
    case 'storage-changed':
    case 'devices-changed':
      return false;
  }
}

/** Whether the pod would fit if the node were empty. */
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
