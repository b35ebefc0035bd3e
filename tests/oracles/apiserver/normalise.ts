import { load } from 'js-yaml';
import type { ApiAnswer, ApiRequest } from './api-client.ts';
import type { Case } from './cases.ts';
import type { Exchange } from './conversation.ts';
import { withoutStructures, withoutTypeNames } from './go-values.ts';
import { protobufTree } from './protobuf-tree.ts';

/** A response without the values that always differ between servers. */
export interface PlainAnswer {
  readonly status: number;
  readonly headers: Readonly<Record<string, unknown>>;
  /** Parsed JSON, or the text. */
  readonly body: unknown;
  /** What a watch saw of the request. */
  readonly events: readonly { readonly type: string; readonly object: unknown }[];
}

const comparedHeaders = ['content-type', 'warning', 'retry-after', 'allow', 'cache-control', 'location'];
const uuid = /\b[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}\b/g;
const instant = /\b\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?Z/g;
/** Allocated by the server unless the request names one. Upstream's dry runs also allocate ports beyond the range. */
const clusterAddress = /\b(?:10\.(?:9[6-9]|1[01]\d)\.\d{1,3}\.\d{1,3}|fd00:10:96::[\da-f:]*[\da-f])\b/g;
const nodePort = /\b3[0-2]\d{3}\b/g;

/** Upstream returns these lists in varying order. The `resourceRules` of an admission policy keep theirs. */
const unordered = new Set(['status.resourceRules', 'status.nonResourceRules', 'metadata.managedFields']);

export interface Circumstances {
  /** The request was built from the server's earlier responses, so the client chose none of its values. */
  readonly isOwn?: boolean;
  /** Further values that the client chose. */
  readonly literals?: Case['literals'];
  readonly view?: Case['view'];
  /** The server's own. */
  readonly port: string;
}

export function normalise(
  request: ApiRequest,
  { answer, events }: Exchange,
  circumstances: Circumstances,
): PlainAnswer {
  const { isOwn = false, literals = '', view = (body) => body, port } = circumstances;
  const headers: Record<string, unknown> = { 'audit-id': answer.headers['audit-id'] !== undefined };
  for (const name of comparedHeaders) {
    if (answer.headers[name] !== undefined) {
      headers[name] = answer.headers[name];
    }
  }
  const asked = isOwn ? literals : `${textOf(request.body)}${literals}`;
  return {
    status: answer.status,
    headers,
    body: view(plain(bodyOf(request, answer, port), '', asked)),
    events: events.map(({ type, object }) => ({ type, object: view(plain(object, '', asked)) })),
  };
}

function bodyOf(request: ApiRequest, { body, headers, status }: ApiAnswer, port: string): unknown {
  if (request.isText && status < 300) {
    return body.toString().split('\n');
  }
  const type = String(headers['content-type']);
  if (type.includes('protobuf')) {
    return protobufTree(body);
  }
  const text = body
    .toString()
    .replaceAll('/official/', '/registry/')
    .replace(new RegExp(`\\b(\\d{1,3}\\.){3}\\d{1,3}:${port}\\b`, 'g'), '<own address>');
  return parsed(text, type, isWatch(request));
}

function textOf(body: ApiRequest['body']): string {
  return typeof body === 'object' ? JSON.stringify(body) : (body ?? '');
}

const isWatch = ({ path }: ApiRequest): boolean => /[?&]watch=(1|true)\b|\/watch\//.test(path);

function parsed(text: string, type: string, mayBeEvents: boolean): unknown {
  try {
    if (type.includes('yaml')) {
      return load(text, { maxDepth: 2_000 });
    }
    const isEvents = mayBeEvents && (text === '' || text.startsWith('{"type":"'));
    return isEvents ? text.split('\n').filter(Boolean).map(parseJson) : parseJson(text);
  } catch {
    return text;
  }
}

const parseJson = (text: string): unknown => JSON.parse(text);

function plain(value: unknown, name: string, asked: string, parent = ''): unknown {
  if (name === 'resourceVersion' && typeof value === 'string' && /^[1-9]\d*$/.test(value)) {
    return '<revision>';
  }
  // Each cluster has its own key for tokens, and a recording is of another cluster.
  if (parent === 'keys' && (name === 'kid' || name === 'n')) {
    return `<${String(value).length} characters>`;
  }
  if (name === 'goVersion') {
    return '<runtime>';
  }
  if (typeof value === 'string') {
    return plainText(value, asked);
  }
  if (typeof value === 'number') {
    return asked.includes(String(value)) ? value : portless(value);
  }
  if (Array.isArray(value)) {
    const items = value
      .filter((item) => isTelling(item) && !isServersStatusWrite(item))
      .map((item) => plain(comparedPart(item, name), name, asked));
    // Entries of the same second are sorted by name, so their order depends on timing.
    return unordered.has(`${parent}.${name}`) ? items.sort((a, b) => (sortKey(a) < sortKey(b) ? -1 : 1)) : items;
  }
  if (typeof value !== 'object' || value === null) {
    return value;
  }
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, plain(item, key, asked, name)]));
}

const portless = (value: number): unknown => (value >= 30_000 && value < 32_800 ? '<node port>' : value);

/** Bookmarks arrive at arbitrary times; only the one that ends the initial events is compared. */
function isTelling(item: unknown): boolean {
  const { type, object } = (item ?? {}) as { type?: string; object?: { metadata?: { annotations?: object } } };
  return type !== 'BOOKMARK' || object?.metadata?.annotations !== undefined;
}

export const serverManagers = ['kube-apiserver', 'api-priority-and-fairness-config-consumer-v1'];

/** An entry of managedFields that the official server adds a moment after a write. Wherry's own writes have none. */
function isServersStatusWrite(item): boolean {
  return item?.subresource === 'status' && serverManagers.includes(item.manager);
}

/** Leaves out the description of a column, and the zero values with which Go fills the object of a bookmark. */
function comparedPart(item, listName: string): unknown {
  if (listName === 'columnDefinitions') {
    return { ...item, description: '<description>' };
  }
  if (item?.type !== 'BOOKMARK') {
    return item;
  }
  const { apiVersion, kind, metadata } = item.object;
  return { ...item, object: { apiVersion, kind, metadata } };
}

function sortKey(item: unknown): string {
  const { manager, operation, subresource = '' } = item as Readonly<Record<string, string>>;
  return manager === undefined ? JSON.stringify(item) : `${manager} ${operation} ${subresource}`;
}

/** Masks IDs and times that the client did not send. */
function plainText(text: string, asked: string): string {
  return withoutTypeNames(withoutStructures(text))
    .replace(/^(.*-)[bcdfghjklmnpqrstvwxz2456789]{5}$/, (name, prefix: string) =>
      asked.includes(`"generateName":"${prefix}"`) ? `${prefix}<random>` : name,
    )
    .replace(/^\d+s$/, '<age>')
    .replace(/(?<=^too old resource version: \d+ )\(\d+\)$/, '(<revision>)')
    .replace(/(?<=Too large resource version: \d+, current: )[1-9]\d*$/, '<revision>')
    .replace(/^kube-api-access-[a-z0-9]{5}$/, 'kube-api-access-<random>')
    .replace(/\beyJ[\w.-]+/g, '<token>')
    .replace(/^X509SHA256=[0-9a-f]{64}$/, 'X509SHA256=<fingerprint>')
    .replace(clusterAddress, (address) => (asked.includes(address) ? address : '<cluster address>'))
    .replace(nodePort, (port) => (asked.includes(port) ? port : '<node port>'))
    .replace(uuid, (id) => (asked.includes(id) ? id : '<uid>'))
    .replace(instant, (time) => (asked.includes(time) ? time : '<time>'));
}
