// Upstream: k8s.io/kubectl/pkg/metricsutil/metrics_printer.go.
import { type ApiObject, parseQuantity, type Resource, resources } from '@wherry/api';
import { byBytes, withoutUndefined } from '@wherry/formats';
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
    const nodes = await session.client.list(resources.nodes, withoutUndefined({ labelSelector: flags.selector }));
    const rows = metrics.map(({ metadata, usage }): Row => {
      const node = nodes.items.find((candidate) => candidate.metadata?.name === metadata?.name);
      const { cpu: cpuMax, memory: memoryMax } =
        node?.status?.[flags.showCapacity === true ? 'capacity' : 'allocatable'] ?? {};
      const cpu = amount(usage.cpu);
      const memory = amount(usage.memory);
      const cells = [milliText(cpu), percent(cpu, cpuMax), mebiText(memory), percent(memory, memoryMax)];
      return { cells: [metadata?.name ?? '', ...cells], cpu, memory };
    });
    const unmeasured = nodes.items
      .filter(({ metadata }) => name === undefined && !metrics.some((one) => one.metadata?.name === metadata.name))
      .map(({ metadata }) => ({ cpu: 0n, memory: 0n, cells: [metadata.name, ...Array(4).fill('<unknown>')] }));
    print(
      context,
      ['NAME', 'CPU(cores)', 'CPU(%)', 'MEMORY(bytes)', 'MEMORY(%)'],
      [...sorted(rows, flags), ...unmeasured],
      flags,
    );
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
    const row = (names: readonly string[], { cpu, memory }: Omit<Row, 'cells'>): Row => ({
      cells: [...names, milliText(cpu), mebiText(memory)],
      cpu,
      memory,
    });
    const pods = metrics.map(({ metadata, containers }) => {
      const names = [...(flags.allNamespaces === true ? [metadata?.namespace ?? ''] : []), metadata?.name ?? ''];
      const parts = containers
        .toSorted((a, b) => byBytes(a.name, b.name))
        .map(({ name: container, usage }) =>
          row([...names, container], { cpu: amount(usage.cpu), memory: amount(usage.memory) }),
        );
      return { ...row(names, total(parts)), parts };
    });
    const rows = sorted(pods, flags).flatMap((pod) => (flags.containers === true ? sorted(pod.parts, flags) : [pod]));
    const heading = [
      ...(flags.allNamespaces === true ? ['NAMESPACE'] : []),
      ...(flags.containers === true ? ['POD', 'NAME'] : ['NAME']),
      'CPU(cores)',
      'MEMORY(bytes)',
    ];
    const blanks = heading.slice(2).map(() => '');
    const sum = [{ cpu: 0n, memory: 0n, cells: [...blanks, '________', '________'] }, row(blanks, total(pods))];
    print(context, heading, [...rows, ...(flags.sum === true ? sum : [])], flags);
  });
}

async function fetchMetrics<T extends ApiObject>(
  session: Session,
  type: string,
  name: string | undefined,
  flags: TopFlags,
): Promise<readonly T[]> {
  const served = (await session.discovery.all()).find(({ group, resource }) => group === GROUP && resource === type);
  if (served === undefined) {
    throw new CommandError('Metrics API not available');
  }
  if (flags.sortBy !== undefined && flags.sortBy !== 'cpu' && flags.sortBy !== 'memory') {
    throw new CommandError('--sort-by accepts only cpu or memory');
  }
  const { version, kind, namespaced } = served;
  const resource: Resource<T> = { group: GROUP, version, resource: type, kind, namespaced };
  const scope = namespaced && flags.allNamespaces !== true ? scopeOf(session.namespace) : {};
  if (name !== undefined) {
    return [await session.client.get(resource, name, scope)];
  }
  const selectors = withoutUndefined({ labelSelector: flags.selector, fieldSelector: flags.fieldSelector });
  return (await session.client.list(resource, { ...scope, ...selectors })).items;
}

function total(rows: readonly Row[]): Omit<Row, 'cells'> {
  const sum = { cpu: 0n, memory: 0n };
  for (const { cpu, memory } of rows) {
    sum.cpu += cpu;
    sum.memory += memory;
  }
  return sum;
}

function sorted<T extends Row>(rows: readonly T[], { sortBy }: TopFlags): readonly T[] {
  return sortBy === 'cpu' || sortBy === 'memory' ? rows.toSorted((a, b) => Number(b[sortBy] - a[sortBy])) : rows;
}

function print(context: Context, heading: readonly string[], rows: readonly Row[], flags: TopFlags): void {
  const cells = rows.map((row) => row.cells);
  // kubectl pads the last column too.
  const lines = (flags.headers ? [heading, ...cells] : cells).map((line) => [...line, '']);
  for (const line of alignColumns(lines)) {
    context.terminal.out(line);
  }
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
