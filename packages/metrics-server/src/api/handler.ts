// Builds the responses to authorized requests from the caches. Upstream: kubernetes-sigs/metrics-server, pkg/api.
import {
  badRequest,
  type FieldRequirement,
  fieldsMatch,
  labelsMatch,
  methodNotSupported,
  type Node,
  notFound,
  type ObjectMeta,
  objectKey,
  type Pod,
  parseFieldSelector,
  parseLabelSelector,
  SelectorError,
  type Stored,
} from '@wherry/api';
import type { Informer } from '@wherry/client';
import type { Readings } from '../usage/readings.ts';
import {
  documents,
  GROUP,
  type Kind,
  listOf,
  type Metrics,
  nodeMetrics,
  podMetrics,
  tableOf,
  VERSION,
} from './resources.ts';

export interface Sources {
  readonly nodes: Informer<Stored<Node>>;
  readonly pods: Informer<Stored<Pod>>;
  readonly readings: Readings;
}

/** The resource that a request path names. */
export interface Target {
  readonly kind: Kind;
  readonly resource: 'nodes' | 'pods';
  readonly namespace: string;
  readonly name: string;
}

const root = `/apis/${GROUP}/${VERSION}/`;

/** @returns undefined when the path names no resource of this API */
export function targetOf(path: string): Target | undefined {
  if (!path.startsWith(root)) {
    return undefined;
  }
  const parts = path.slice(root.length).split('/').map(decodeURIComponent);
  const namespace = parts[0] === 'namespaces' ? (parts[1] ?? '') : '';
  const [resource, name = '', ...rest] = namespace === '' ? parts : parts.slice(2);
  if (rest.length > 0) {
    return undefined;
  }
  if (resource === 'nodes' && namespace === '') {
    return { kind: 'NodeMetrics', resource, namespace, name };
  }
  const isPod = resource === 'pods' && (name === '' || namespace !== '');
  return isPod ? { kind: 'PodMetrics', resource, namespace, name } : undefined;
}

export function verbOf({ name }: Target): 'get' | 'list' {
  return name === '' ? 'list' : 'get';
}

type Selects = (metadata: ObjectMeta) => boolean;

function metricsOf(sources: Sources, { resource, namespace, name }: Target, selects: Selects): readonly Metrics[] {
  const { nodes, pods, readings } = sources;
  if (resource === 'nodes') {
    const chosen = name === '' ? nodes.list() : [nodes.get(name)].filter((node) => node !== undefined);
    return chosen.flatMap(({ metadata }) => {
      if (!selects(metadata)) {
        return [];
      }
      const usage = readings.node(metadata.name);
      return usage === undefined ? [] : [nodeMetrics(metadata, usage)];
    });
  }
  const chosen =
    name === ''
      ? namespace === ''
        ? pods.list()
        : pods.byIndex('namespace', namespace)
      : [pods.get(`${namespace}/${name}`)].filter((pod) => pod !== undefined);
  return chosen.flatMap(({ metadata, spec }) => {
    if (!selects(metadata)) {
      return [];
    }
    const usage = readings.pod(spec?.nodeName ?? '', `${metadata.namespace}/${metadata.name}`);
    return usage === undefined ? [] : [podMetrics(metadata, usage)];
  });
}

function selectionOf(query: URLSearchParams): Selects {
  try {
    const labels = parseLabelSelector(query.get('labelSelector') ?? '');
    const fields: readonly FieldRequirement[] = parseFieldSelector(query.get('fieldSelector') ?? '');
    return (metadata) => {
      const { name = '', namespace = '' } = metadata;
      const fieldOf = (field: string) =>
        field === 'metadata.name' ? name : field === 'metadata.namespace' ? namespace : '';
      return labelsMatch(labels, metadata.labels) && fieldsMatch(fields, fieldOf);
    };
  } catch (error) {
    if (error instanceof SelectorError) {
      throw badRequest(error.message, { cause: error });
    }
    throw error;
  }
}

/**
 * The object, list or table for a request.
 * @throws StatusError
 */
export function answer(sources: Sources, target: Target, query: URLSearchParams, accept: string): object {
  const { kind, resource, namespace, name } = target;
  const watch = query.get('watch');
  if (watch !== null && watch !== '0' && watch !== 'false') {
    throw methodNotSupported({ group: GROUP, resource }, 'watch');
  }
  const found = metricsOf(sources, target, name === '' ? selectionOf(query) : () => true);
  const wantsTable = /\bas=Table\b/.test(accept);
  if (name !== '') {
    const [item] = found;
    const objectName = namespace === '' ? name : `${namespace}/${name}`;
    if (item === undefined) {
      throw notFound({ group: GROUP, resource: kind.toLowerCase() }, objectName);
    }
    return wantsTable ? tableOf([item]) : item;
  }
  const items = found.toSorted((left, right) => (objectKey(left) < objectKey(right) ? -1 : 1));
  return wantsTable ? tableOf(items) : listOf(kind, items);
}

export function documentAt(path: string): object | undefined {
  return documents[path.length > 1 && path.endsWith('/') ? path.slice(0, -1) : path];
}
