// Discovery documents, objects and tables of metrics.k8s.io/v1beta1.

import { formatQuantity, type ObjectMeta, parseQuantity, type Table, type TableColumnDefinition } from '@wherry/api';
import { formatDuration, rfc3339, withoutUndefined } from '@wherry/formats';
import type { MeasuredUsage, PodUsage, Usage } from '../usage/usage.ts';

export const GROUP = 'metrics.k8s.io';
export const VERSION = 'v1beta1';
const groupVersion = `${GROUP}/${VERSION}`;

export type Kind = 'NodeMetrics' | 'PodMetrics';

export interface Metrics {
  readonly kind: Kind;
  readonly apiVersion: string;
  readonly metadata: ObjectMeta;
  readonly timestamp: string;
  readonly window: string;
  readonly usage?: UsageText;
  readonly containers?: readonly { readonly name: string; readonly usage: UsageText }[];
}
interface UsageText {
  readonly cpu: string;
  readonly memory: string;
}

const verbs = ['get', 'list'];
const version = { groupVersion, version: VERSION };

const group = { name: GROUP, versions: [version], preferredVersion: version };

/** Discovery documents, by path. */
export const documents: Readonly<Record<string, object>> = {
  '/apis': { kind: 'APIGroupList', apiVersion: 'v1', groups: [group] },
  [`/apis/${GROUP}`]: { kind: 'APIGroup', apiVersion: 'v1', ...group },
  [`/apis/${groupVersion}`]: {
    kind: 'APIResourceList',
    apiVersion: 'v1',
    groupVersion,
    resources: [
      { name: 'nodes', singularName: '', namespaced: false, kind: 'NodeMetrics', verbs },
      { name: 'pods', singularName: '', namespaced: true, kind: 'PodMetrics', verbs },
    ],
  },
};

function usageText({ cpuNanoCores, memoryBytes }: Usage): UsageText {
  return { cpu: `${cpuNanoCores}n`, memory: `${Math.floor(memoryBytes / 1024)}Ki` };
}

function common(kind: Kind, metadata: ObjectMeta, { atMs, windowMs }: { atMs: number; windowMs: number }) {
  const { name, namespace, labels } = metadata;
  const timestamp = rfc3339(atMs);
  return {
    kind,
    apiVersion: groupVersion,
    metadata: withoutUndefined({ name, namespace, creationTimestamp: timestamp, labels }),
    timestamp,
    window: formatDuration(windowMs),
  };
}

export function nodeMetrics(metadata: ObjectMeta, measured: MeasuredUsage): Metrics {
  return { ...common('NodeMetrics', metadata, measured), usage: usageText(measured) };
}

export function podMetrics(metadata: ObjectMeta, measured: PodUsage): Metrics {
  const containers = measured.containers.map(({ name, ...usage }) => ({ name, usage: usageText(usage) }));
  return { ...common('PodMetrics', metadata, measured), containers };
}

export function listOf(kind: Kind, items: readonly Metrics[]): object {
  return { kind: `${kind}List`, apiVersion: groupVersion, metadata: {}, items };
}

const column = (name: string, format: string, description = ''): TableColumnDefinition => ({
  name,
  type: 'string',
  format,
  description,
  priority: 0,
});
const columnDefinitions = [
  column('Name', 'name', 'Name of the resource'),
  column('cpu', 'quantity'),
  column('memory', 'quantity'),
  column('Window', 'duration'),
];

function total(all: readonly UsageText[], resource: keyof UsageText): string {
  const amounts = all.map((usage) => parseQuantity(usage[resource]));
  const nano = amounts.reduce((sum, item) => sum + item.nano, 0n);
  return formatQuantity({ nano, format: amounts[0]?.format ?? 'decimalSI' });
}

export function tableOf(items: readonly Metrics[]): Table {
  return {
    kind: 'Table',
    apiVersion: 'meta.k8s.io/v1',
    metadata: {},
    columnDefinitions,
    rows: items.map(({ metadata, usage, containers = [], window }) => {
      const all = usage === undefined ? containers.map((item) => item.usage) : [usage];
      const object = { kind: 'PartialObjectMetadata', apiVersion: 'meta.k8s.io/v1', metadata };
      return { cells: [metadata.name, total(all, 'cpu'), total(all, 'memory'), window], object };
    }),
  };
}
