// On a cluster that outlives a run, each write is noted before it is sent, so that any later process can take it back.
import { type ApiObject, type DeleteOptions, type ManagedFieldsEntry, type Resource, resources } from '@wherry/api';
import {
  ApiClient,
  type ApiRequest,
  type ApiResponse,
  readBody,
  readDocuments,
  type Transport,
  WholeBody,
} from '@wherry/client';
import type { Clock } from '@wherry/daemon';
import { isObject, ownValue } from '@wherry/formats';
import type { Cluster } from '../cluster/cluster.ts';
import { JsonClient } from './inventory.ts';
import { canTakeOver, isRunManager, Ownership, RUN_MANAGER, transientNamespaces } from './ownership.ts';

/** A write that is about to be sent. */
export interface Intent {
  readonly kind: 'intent';
  readonly id: string;
  readonly act: 'create' | 'change' | 'delete';
  /** The object's path, without a subresource. With `generateName` it ends before the name. */
  readonly path: string;
  /** The version on which the write is conditional. Absent for `create`. */
  readonly before?: ApiObject;
}

/** The answer to a write. Without one, the write may or may not have happened. */
export interface Outcome {
  readonly kind: 'outcome';
  readonly id: string;
  readonly isRefused?: true;
  /** The UID of the object that was created. */
  readonly uid?: string;
  readonly path?: string;
  /** What a change has made of the object. */
  readonly after?: ApiObject;
}

/** The run's end is done with this object of the cluster's user, and must not write to it a second time. */
interface Settled {
  readonly kind: 'settled';
  readonly uid: string;
}

export type JournalEntry = Intent | Outcome | Settled;

/** Shared by the run and the processes of its commands. */
export interface Journal {
  /** Differs from all IDs that any process has got. */
  newId(): string;
  /** The entry outlives this process once the call returns. */
  add(entry: JournalEntry): void;
  entries(): readonly JournalEntry[];
}

/** Has the ID of the intent, by which an object is found if the answer to its creation is lost. */
export const INTENT_ANNOTATION = 'wherry.io/lab-write';

const API_PATH =
  /^(\/api\/v1|\/apis\/[^/]+\/[^/]+)(?:\/namespaces\/([^/]+)(?=\/(?!status$|finalize$)))?\/([^/]+)(\/[^/]+)?(\/.*)?$/;
const STORES_NOTHING = /[?&]dryRun=All|^\/apis\/(authentication|authorization)\.k8s\.io\/|\/bindings(\?|$)/;
const STREAM = /^\/(proxy|exec|attach|portforward)/;
const MANAGER_CHARACTERS_MAX = 128;
/** How often a write is sent if others keep writing to its object in between. */
const ATTEMPTS_MAX = 20;
const CREATED = 201;
const FORBIDDEN = 403;
const NOT_FOUND = 404;
const CONFLICT = 409;
const SERVER_ERROR = 500;

const isSuccess = ({ status }: ApiResponse): boolean => status >= 200 && status < 300;
const isRefusal = (response: ApiResponse): boolean => !isSuccess(response) && response.status < SERVER_ERROR;

/** The writes of its commands are not noted here, because other processes send them. */
export function journaledCluster(cluster: Cluster, journal: Journal, clock: Clock): Cluster {
  return { ...cluster, connect: async (options) => withJournal(await cluster.connect(options), journal, clock) };
}

/**
 * A transport that notes its writes in the journal. It refuses to create an object that would take over one of the
 * cluster's user, and to delete one of the run's with which such an object would go.
 */
export function withJournal(inner: Transport, journal: Journal, clock: Clock): Transport {
  const writer = new JournalWriter(inner, journal, clock);
  return { request: (request) => writer.request(request), close: () => inner.close() };
}

/** Maps the UID of each object that the run has made to its path. */
export function madeIn(entries: readonly JournalEntry[]): ReadonlyMap<string, string> {
  const made = new Map<string, string>();
  for (const entry of entries) {
    if (entry.kind === 'outcome' && entry.uid !== undefined) {
      const intent = () => entries.find((each): each is Intent => each.kind === 'intent' && each.id === entry.id);
      made.set(entry.uid, entry.path ?? intent()?.path ?? '');
    }
  }
  return made;
}

/** Records an object that the control plane has made for the run, before the object loses the sign of that origin. */
export function noteAsMade(journal: Journal, path: string, { metadata }: ApiObject): void {
  journal.add({ kind: 'outcome', id: journal.newId(), path, uid: metadata?.uid ?? '' });
}

class JournalWriter {
  readonly #inner: Transport;
  readonly #journal: Journal;
  readonly #client: JsonClient;
  /** Whether the latest inventory lacks objects of the run. */
  #hasCreated = false;

  constructor(inner: Transport, journal: Journal, clock: Clock) {
    this.#inner = inner;
    this.#journal = journal;
    this.#client = new JsonClient(new ApiClient(inner), clock);
  }

  async request(given: ApiRequest): Promise<ApiResponse> {
    const [, root, namespace, plural, name, subresource = ''] = API_PATH.exec(given.path.split('?')[0] ?? '') ?? [];
    if (given.method === 'GET' || root === undefined || STORES_NOTHING.test(given.path) || STREAM.test(subresource)) {
      return this.#inner.request(given);
    }
    const request = given.method === 'DELETE' ? given : withRunManager(given);
    const collection = `${root}${namespace === undefined ? '' : `/namespaces/${namespace}`}/${plural}`;
    const isNoted = !transientNamespaces.includes(namespace ?? '') && ['', '/scale'].includes(subresource);
    if (isNoted && name !== undefined) {
      return this.#write(request, `${collection}${name}`, namespace);
    }
    return isNoted && request.method === 'POST'
      ? this.#create(request, collection, namespace)
      : this.#inner.request(request);
  }

  async #create(request: ApiRequest, collection: string, namespace: string | undefined): Promise<ApiResponse> {
    const body = bodyOf(request);
    if (!isObject(body)) {
      return this.#inner.request(request);
    }
    const builtIn = ownValue<Resource>(resources, collection.slice(collection.lastIndexOf('/') + 1));
    const manifest: ApiObject = { ...(builtIn && { kind: builtIn.kind }), ...body };
    if (canTakeOver(manifest)) {
      const placed = { ...manifest, metadata: { ...manifest.metadata, ...(namespace && { namespace }) } };
      const reason = (await this.#ownership(false)).reasonToRefuse(placed);
      if (reason !== undefined) {
        return refusal(reason);
      }
    }
    const id = this.#journal.newId();
    const pathOf = ({ metadata }: ApiObject) => `${collection}/${encodeURIComponent(metadata?.name ?? '')}`;
    const annotations = { ...manifest.metadata?.annotations, [INTENT_ANNOTATION]: id };
    this.#journal.add({ kind: 'intent', id, act: 'create', path: pathOf(manifest) });
    this.#hasCreated = true;
    const { response, object } = await this.#send(request, {
      ...body,
      metadata: { ...manifest.metadata, annotations },
    });
    const uid = object?.metadata?.uid;
    if (isSuccess(response) && request.method !== 'POST' && response.status !== CREATED) {
      // Another writer has created the object a moment before, so this was a change of theirs.
      this.#journal.add({ kind: 'outcome', id });
    } else if (object !== undefined && uid !== undefined) {
      this.#journal.add({ kind: 'outcome', id, uid, path: pathOf(object) });
    } else if (isRefusal(response)) {
      this.#journal.add({ kind: 'outcome', id, isRefused: true });
    }
    return response;
  }

  /** The write is conditional on the version that was read, so the journal never has another writer's change. */
  async #write(request: ApiRequest, path: string, namespace: string | undefined): Promise<ApiResponse> {
    const { method, headers, signal } = request;
    const get = { method: 'GET', path, headers: { accept: 'application/json' }, whole: true } as const;
    let refused: { readonly response: ApiResponse; readonly version: string | undefined } | undefined;
    for (let attempt = 1; ; attempt++) {
      const { response: found, object: before } = await this.#send({ ...get, ...(signal && { signal }) });
      if (before === undefined) {
        const mayCreate = method === 'PUT' || String(headers?.['content-type']).includes('apply-patch');
        const collection = path.slice(0, path.lastIndexOf('/'));
        return found.status === NOT_FOUND && mayCreate ? this.#create(request, collection, namespace) : found;
      }
      const version = before.metadata?.resourceVersion;
      if (refused !== undefined && (refused.version === version || attempt > ATTEMPTS_MAX)) {
        return refused.response;
      }
      const response = await this.#writeOnce(request, path, before);
      if (response.status !== CONFLICT) {
        return response;
      }
      refused = { response, version };
    }
  }

  async #writeOnce(request: ApiRequest, path: string, before: ApiObject): Promise<ApiResponse> {
    const journal = this.#journal;
    const act = request.method === 'DELETE' ? 'delete' : 'change';
    const body = conditional(request, before);
    let isRuns = journal.entries().some((entry) => entry.kind === 'outcome' && entry.uid === before.metadata?.uid);
    if (isRuns && act === 'delete') {
      const ownership = await this.#ownership(true);
      const reason = ownership.reasonToKeep(before);
      if (reason !== undefined) {
        return refusal(`${before.kind} ${before.metadata?.name} stays, because ${reason}`);
      }
      // The default of a Job and of a ReplicationController is to orphan their pods.
      const policy = (body as DeleteOptions).propagationPolicy ?? 'Orphan';
      for (const item of ownership.leftBehindBy(before, policy === 'Orphan')) {
        noteAsMade(journal, item.path, item);
      }
    } else if (!isRuns && act === 'change' && before.metadata?.ownerReferences !== undefined) {
      // A controller lets go of a pod whose labels change.
      isRuns = (await this.#ownership(true)).isRuns(before);
      if (isRuns) {
        noteAsMade(journal, path, before);
      }
    }
    if (isRuns) {
      return (await this.#send(request, body)).response;
    }

    const id = journal.newId();
    journal.add({ kind: 'intent', id, act, path, before });
    const { response, object } = await this.#send(request, body);
    if (isRefusal(response)) {
      journal.add({ kind: 'outcome', id, isRefused: true });
    } else if (object !== undefined && act === 'change') {
      const after = object.kind === before.kind ? object : scaled(before, object);
      journal.add({ kind: 'outcome', id, ...(after && { after }) });
    }
    return response;
  }

  async #ownership(needsAll: boolean): Promise<Ownership> {
    const isFresh = needsAll && this.#hasCreated;
    this.#hasCreated &&= !isFresh;
    return new Ownership(await this.#client.inventory(isFresh), madeIn(this.#journal.entries()));
  }

  /** @returns a response whose body can still be read, and the object in it if the request succeeded */
  async #send(request: ApiRequest, body?: unknown): Promise<{ response: ApiResponse; object?: ApiObject }> {
    const headers = { 'content-type': 'application/json', ...request.headers };
    const sent = body === undefined ? request : { ...request, headers, body: JSON.stringify(body) };
    const received = await this.#inner.request(sent);
    const bytes = await readBody(received);
    const response = { status: received.status, headers: received.headers, body: new WholeBody(bytes) };
    const text = String(bytes);
    return isSuccess(response) && text.startsWith('{') ? { response, object: JSON.parse(text) } : { response };
  }
}

/** The user's own kubectl has the same field managers as that of a step. */
function withRunManager(request: ApiRequest): ApiRequest {
  const [path, ...rest] = request.path.split('?');
  const query = new URLSearchParams(rest.join('?'));
  query.set('fieldManager', runManager(query.get('fieldManager') ?? RUN_MANAGER));
  return { ...request, path: `${path}?${query}` };
}

const runManager = (given: string): string =>
  isRunManager(given) ? given : `${RUN_MANAGER}-${given}`.slice(0, MANAGER_CHARACTERS_MAX);

/** The first server-side apply after a client-side one names its manager in a JSON patch. */
function withRunManagers(operation: { readonly path?: string; readonly value?: unknown }, before: ApiObject): object {
  if (operation.path !== '/metadata/managedFields' || !Array.isArray(operation.value)) {
    return operation;
  }
  const known = before.metadata?.managedFields?.map(({ manager }) => manager) ?? [];
  const entries: readonly ManagedFieldsEntry[] = operation.value;
  const renamed = entries.map((entry) =>
    known.includes(entry.manager) ? entry : { ...entry, manager: runManager(entry.manager ?? '') },
  );
  return { ...operation, value: renamed };
}

const bodyOf = ({ body }: ApiRequest): unknown => readDocuments(body ?? '')[0];

/** The request's body with a precondition, unless it has one of its own. */
function conditional(request: ApiRequest, before: ApiObject): unknown {
  const { uid, resourceVersion } = before.metadata ?? {};
  const body = bodyOf(request) ?? {};
  if (Array.isArray(body)) {
    return [
      { op: 'replace', path: '/metadata/resourceVersion', value: resourceVersion },
      ...body.map((each) => withRunManagers(each, before)),
    ];
  }
  if (request.method === 'DELETE') {
    return { ...body, preconditions: { uid, resourceVersion, ...(body as DeleteOptions).preconditions } };
  }
  const { metadata } = body as ApiObject;
  return { ...body, metadata: { ...metadata, resourceVersion: metadata?.resourceVersion || resourceVersion } };
}

type Scalable = ApiObject & { readonly spec?: { readonly replicas?: number } };

/** @returns undefined for a custom resource that keeps the number in another field */
function scaled(before: Scalable, scale: Scalable): Scalable | undefined {
  const isKnown = scale.kind === 'Scale' && before.spec?.replicas !== undefined;
  return isKnown ? { ...before, spec: { ...before.spec, replicas: scale.spec?.replicas ?? 0 } } : undefined;
}

function refusal(reason: string): ApiResponse {
  const message = `the lab refuses this on a cluster that it did not make: ${reason}`;
  const status = { kind: 'Status', apiVersion: 'v1', status: 'Failure', reason: 'Forbidden', code: FORBIDDEN, message };
  const body = new WholeBody(Buffer.from(JSON.stringify(status)));
  return { status: FORBIDDEN, headers: { 'content-type': 'application/json' }, body };
}
