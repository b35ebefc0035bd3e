// Upstream: k8s.io/kubectl/pkg/metricsutil/metrics_printer.go.

import { type ApiObject, parseQuantity, type Resource, resources } from '@wherry/api';
import { withoutUndefined } from '@wherry/formats';
import type { Context } from '../../command-line/context.ts';
import { CommandError } from '../../errors/command-error.ts';
import { scopeOf } from '../../objects/manifest-mapping.ts';
import { alignColumns } from '../../printers/columns.ts';
import { type Session, withSession } from '../../session/session.ts';
import type { TopFlags } from './command.ts';

const GROUP = 'metrics.k8s.io';
const NANO = 1_000_000_000n;
const MEBI = 1024n * 1024n;

interface Usage {
  readonly cpu?: string;
  readonly memory?: string;
}
type NodeMetrics = ApiObject & { readonly usage: Usage };
type PodMetrics = ApiObject & { readonly containers: readonly { readonly name: string; readonly usage: Usage }[] };

interface Row {
  readonly cells: readonly string[];
  readonly cpu: bigint;
  readonly memory: bigint;
}

export function topNodes(context: Context, name: string | undefined, flags: TopFlags): Promise<void> {
  return withSession(context, flags, async (session) => {
    const metrics = await fetchMetrics<NodeMetrics>(session, 'nodes', name, flags);
    const nodes = await session.client.list(resources.nodes);
    const rows = metrics.map(({ metadata, usage }): Row => {
      const node = nodes.items.find((candidate) => candidate.metadata?.name === metadata?.name);
      const { cpu: cpuMax, memory: memoryMax } = node?.status?.allocatable ?? {};
      const [cpu, memory] = [amount(usage.cpu), amount(usage.memory)];
      const cells = [milliText(cpu), percent(cpu, cpuMax), mebiText(memory), percent(memory, memoryMax)];
      return { cells: [metadata?.name ?? '', ...cells], cpu, memory };
    });
    print(context, ['NAME', 'CPU(cores)', 'CPU(%)', 'MEMORY(bytes)', 'MEMORY(%)'], rows, flags);
  });
}

export function topPods(context: Context, name: string | undefined, flags: TopFlags): Promise<void> {
  return withSession(context, flags, async (session) => {
    const metrics = await fetchMetrics<PodMetrics>(session, 'pods', name, flags);
    if (metrics.length === 0) {
      context.terminal.err(
        flags.allNamespaces === true ? 'No resources found' : `No resources found in ${session.namespace} namespace.`,
      );
      return;
    }
    const rows = metrics.flatMap(({ metadata, containers }): readonly Row[] => {
      const nameCells = [...(flags.allNamespaces === true ? [metadata?.namespace ?? ''] : []), metadata?.name ?? ''];
      const parts = containers.map(({ name: container, usage }) => ({
        container,
        cpu: amount(usage.cpu),
        memory: amount(usage.memory),
      }));
      if (flags.containers === true) {
        return parts.map(({ container, cpu, memory }) => ({
          cells: [...nameCells, container, milliText(cpu), mebiText(memory)],
          cpu,
          memory,
        }));
      }
      const cpu = parts.reduce((sum, part) => sum + part.cpu, 0n);
      const memory = parts.reduce((sum, part) => sum + part.memory, 0n);
      return [{ cells: [...nameCells, milliText(cpu), mebiText(memory)], cpu, memory }];
    });
    const heading = [
      ...(flags.allNamespaces === true ? ['NAMESPACE'] : []),
      ...(flags.containers === true ? ['POD', 'NAME'] : ['NAME']),
      'CPU(cores)',
      'MEMORY(bytes)',
    ];
    print(context, heading, rows, flags);
  });
}

async function fetchMetrics<T extends ApiObject>(
  session: Session,
  type: string,
  name: string | undefined,
  flags: TopFlags,
): Promise<readonly T[]> {
  const served = (await session.discovery.all()).find(({ group, resource }) => group === GROUP && resource === type);
  if (served === undefined) throw new CommandError('Metrics API not available');
  if (flags.sortBy !== undefined && flags.sortBy !== 'cpu' && flags.sortBy !== 'memory') {
    throw new CommandError('--sort-by accepts only cpu or memory');
  }
  const { version, kind, namespaced } = served;
  const resource: Resource<T> = { group: GROUP, version, resource: type, kind, namespaced };
  const scope = namespaced && flags.allNamespaces !== true ? scopeOf(session.namespace) : {};
  if (name !== undefined) return [await session.client.get(resource, name, scope)];
  const selectors = withoutUndefined({ labelSelector: flags.selector, fieldSelector: flags.fieldSelector });
  return (await session.client.list(resource, { ...scope, ...selectors })).items;
}

function print(context: Context, heading: readonly string[], rows: readonly Row[], flags: TopFlags): void {
  const { sortBy } = flags;
  const ordered =
    sortBy === 'cpu' || sortBy === 'memory' ? rows.toSorted((a, b) => (a[sortBy] < b[sortBy] ? 1 : -1)) : rows;
  const cells = ordered.map((row) => row.cells);
  // kubectl pads the last column too.
  const lines = (flags.headers ? [heading, ...cells] : cells).map((line) => [...line, '']);
  for (const line of alignColumns(lines)) context.terminal.out(line);
}

/** A quantity in billionths; zero if it is missing. */
function amount(text: string | undefined): bigint {
  return text === undefined ? 0n : parseQuantity(text).nano;
}

function milliText(nano: bigint): string {
  const milli = NANO / 1000n;
  return `${(nano + milli - 1n) / milli}m`;
}

function mebiText(nano: bigint): string {
  return `${nano / NANO / MEBI}Mi`;
}

function percent(nano: bigint, total: string | undefined): string {
  const all = amount(total);
  return all === 0n ? '<unknown>' : `${(nano * 100n) / all}%`;
}
