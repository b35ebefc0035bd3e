// On a cluster that outlives a run, each write is noted before it is sent, so that any later process can take it back.
import type { ApiObject, StatefulSet } from '@wherry/api';
import { type ApiRequest, type ApiResponse, readBody, readDocuments, type Transport } from '@wherry/client';
import { withoutUndefined } from '@wherry/formats';
import type { Cluster } from '../cluster/cluster.ts';
import { NAMESPACE } from '../run/invariant-checker.ts';
import { reversePatch } from './reverse-patch.ts';

/** A write that is about to be sent. */
export interface Intent {
  readonly kind: 'intent';
  readonly id: string;
  readonly act: 'create' | 'change' | 'delete';
  /** Of the object, without a subresource. */
  readonly path: string;
  /** Absent for `create`. */
  readonly before?: ApiObject;
}

/** The answer to a write. Without one, the write may or may not have happened. */
export interface Outcome {
  readonly kind: 'outcome';
  readonly id: string;
  readonly isRefused?: true;
  /** Of the object that was created. */
  readonly uid?: string;
  /** The merge patch that takes a change back. */
  readonly patch?: object;
  /** For a StatefulSet, whose claims outlive it: how their names begin, and when it was created. */
  readonly claims?: { readonly prefixes: readonly string[]; readonly since: string };
}

export type JournalEntry = Intent | Outcome;

/** Shared by the run and the processes of its commands. */
export interface Journal {
  /** Differs from all IDs that any process has got. */
  newId(): string;
  /** The entry outlives this process once the call returns. */
  add(entry: JournalEntry): void;
  entries(): readonly JournalEntry[];
}

const API_PATH =
  /^(\/api\/v1|\/apis\/[^/]+\/[^/]+)(\/namespaces\/[^/]+(?=\/(?!status$|finalize$)))?(\/[^/]+)(\/[^/]+)?(\/.*)?$/;
const STORES_NOTHING = /[?&]dryRun=All|^\/apis\/(authentication|authorization)\.k8s\.io\/|\/bindings(\?|$)/;
const NOT_FOUND = 404;
const SERVER_ERROR = 500;

const isSuccess = ({ status }: ApiResponse): boolean => status >= 200 && status < 300;

/** The writes of its commands are not noted here, because other processes send them. */
export function journaledCluster(cluster: Cluster, journal: Journal): Cluster {
  return { ...cluster, connect: async (options) => withJournal(await cluster.connect(options), journal) };
}

/** A transport that notes its writes in the journal. One whose object cannot be read first is not sent. */
export function withJournal(inner: Transport, journal: Journal): Transport {
  const request = async (sent: ApiRequest): Promise<ApiResponse> => {
    const target = targetOf(sent);
    if (target === undefined) {
      return inner.request(sent);
    }
    const { collection, name } = target;
    if (name === undefined) {
      return createUnnamed(inner, journal, sent, collection);
    }
    const path = `${collection}${name}`;
    const read = () => readObject(inner, path, sent.signal);
    const found = await read();
    if (!isSuccess(found.response) && found.response.status !== NOT_FOUND) {
      return found.response;
    }
    const before = found.object;
    const act = actOf(sent, before);
    if (act === undefined || isCreatedIn(journal, before)) {
      return inner.request(sent);
    }

    const id = journal.newId();
    journal.add({ kind: 'intent', id, act, path, ...(before && { before }) });
    const { response, object } = await buffered(await inner.request(sent));
    if (!isSuccess(response) && response.status < SERVER_ERROR) {
      journal.add({ kind: 'outcome', id, isRefused: true });
    } else if (object !== undefined && act === 'create') {
      journal.add(creationOf(id, object));
    } else if (object !== undefined && before !== undefined && act === 'change') {
      // The answer of `scale` is another kind, and that to a client which wants a table has no object.
      const after = object.kind === before.kind ? object : (await read()).object;
      journal.add({ kind: 'outcome', id, ...(after && { patch: reversePatch(before, after) }) });
    }
    return response;
  };
  return { request, close: () => inner.close() };
}

/** @returns undefined for a request that leaves nothing to take back */
function targetOf({ method, path, body }: ApiRequest): { collection: string; name: string | undefined } | undefined {
  if (method === 'GET' || STORES_NOTHING.test(path)) {
    return undefined;
  }
  const [, root, namespace = '', resource, name, subresource] = API_PATH.exec(path.split('?')[0] ?? '') ?? [];
  // The background load goes with its namespace, and the Lease of a node with that node.
  const isTransient = [NAMESPACE, 'kube-node-lease'].some((each) => namespace === `/namespaces/${each}`);
  if (root === undefined || isTransient || (subresource !== undefined && subresource !== '/scale')) {
    return undefined;
  }
  const collection = `${root}${namespace}${resource}`;
  if (name !== undefined) {
    return { collection, name };
  }
  if (method !== 'POST') {
    return undefined;
  }
  const [object] = readDocuments(body ?? '') as readonly (ApiObject | undefined)[];
  const given = object?.metadata?.name;
  return { collection, name: given ? `/${encodeURIComponent(given)}` : undefined };
}

/** @returns undefined if the API server will refuse the request */
function actOf({ method }: ApiRequest, before: ApiObject | undefined): Intent['act'] | undefined {
  if (before === undefined) {
    return method === 'DELETE' ? undefined : 'create';
  }
  if (method === 'POST') {
    return undefined;
  }
  return method === 'DELETE' ? 'delete' : 'change';
}

function isCreatedIn(journal: Journal, object: ApiObject | undefined): boolean {
  const uid = object?.metadata?.uid;
  return uid !== undefined && journal.entries().some((entry) => entry.kind === 'outcome' && entry.uid === uid);
}

/** With `generateName`, only the answer tells which object it is. */
async function createUnnamed(
  inner: Transport,
  journal: Journal,
  request: ApiRequest,
  collection: string,
): Promise<ApiResponse> {
  const { response, object } = await buffered(await inner.request(request));
  const name = object?.metadata?.name;
  if (object !== undefined && name !== undefined) {
    const id = journal.newId();
    journal.add({ kind: 'intent', id, act: 'create', path: `${collection}/${encodeURIComponent(name)}` });
    journal.add(creationOf(id, object));
  }
  return response;
}

function creationOf(id: string, object: ApiObject): Outcome {
  const { name, uid, creationTimestamp: since = '' } = object.metadata ?? {};
  const templates = object.kind === 'StatefulSet' ? (object as StatefulSet).spec?.volumeClaimTemplates : undefined;
  const claims = templates && { prefixes: templates.map(({ metadata }) => `${metadata?.name}-${name}-`), since };
  return { kind: 'outcome', id, ...withoutUndefined({ uid, claims }) };
}

interface Answer {
  /** Its body can still be read. */
  readonly response: ApiResponse;
  /** Absent unless the request succeeded, and was answered with JSON. */
  readonly object?: ApiObject;
}

async function readObject(transport: Transport, path: string, signal: AbortSignal | undefined): Promise<Answer> {
  const headers = { accept: 'application/json' };
  return buffered(await transport.request({ method: 'GET', path, headers, whole: true, ...(signal && { signal }) }));
}

async function buffered(received: ApiResponse): Promise<Answer> {
  const bytes = await readBody(received);
  async function* body(): AsyncGenerator<Uint8Array> {
    yield bytes;
  }
  const response = { status: received.status, headers: received.headers, body: body() };
  const text = String(bytes);
  return isSuccess(response) && text.startsWith('{') ? { response, object: JSON.parse(text) } : { response };
}
