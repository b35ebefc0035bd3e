import { setTimeout as sleep } from 'node:timers/promises';
import { DEADLINE_MS } from '../../harness/deadline.ts';
import type { ApiAnswer, ApiClient, ApiRequest } from './api-client.ts';
import type { PatientRequest } from './cases.ts';
import type { ObjectWatches, WatchEvent } from './object-watches.ts';
import type { Sample } from './samples.ts';

export interface Exchange {
  readonly answer: ApiAnswer;
  readonly events: readonly WatchEvent[];
}

/** An API server writes objects of these resources itself, at moments of its own choice. */
const unwatched = new Set(['apiservices', 'customresourcedefinitions', 'flowschemas', 'prioritylevelconfigurations']);

/** A collection, its resource, and a name. `namespaces/x/status` and `namespaces/x/finalize` are of a Namespace. */
const objectPath =
  /^(\/(?:api|apis\/[^/]+)\/[^/]+\/(?:namespaces\/[^/]+\/(?!status$|finalize$))?(?!watch\/)([^/]+))(?:\/([^/]+))?/;

/** The requests of one case to one server. */
export class Conversation {
  readonly #server: ApiClient;
  readonly #watches: ObjectWatches;
  /** The names of the objects that the case has written, by collection. */
  readonly #written = new Map<string, Set<string>>();

  constructor(server: ApiClient, watches: ObjectWatches) {
    this.#server = server;
    this.#watches = watches;
  }

  /** Sends a request. The events are those of the object that it writes, or of the case's objects in its collection. */
  async exchange(request: PatientRequest): Promise<Exchange> {
    const [path = '', query] = request.path.split('?');
    const [, collection, resource = '', named] = objectPath.exec(path) ?? [];
    if (collection === undefined || unwatched.has(resource) || !this.#mayCauseEvents(request, collection, query)) {
      return { answer: await this.#answerOf(request), events: [] };
    }
    await this.#watches.open(collection);
    const answer = await this.#answerOf(request);
    const written = this.#written.get(collection) ?? new Set();
    this.#written.set(collection, written);
    const name = named === undefined ? createdName(request, answer) : decodeURIComponent(named);
    if (name !== undefined) {
      written.add(name);
    }
    const ofCollection = request.method === 'DELETE' ? [...written] : [];
    return { answer, events: await this.#watches.take(collection, name === undefined ? ofCollection : [name]) };
  }

  /** A dry run must cause none. That is checked where the case has written, and not for the many cases of one dry run. */
  #mayCauseEvents({ method }: ApiRequest, collection: string, query = ''): boolean {
    if (!['POST', 'PUT', 'PATCH', 'DELETE'].includes(method)) {
      return false;
    }
    return this.#written.has(collection) || !new URLSearchParams(query).has('dryRun', 'All');
  }

  async #answerOf(request: PatientRequest): Promise<ApiAnswer> {
    const endMs = Date.now() + DEADLINE_MS;
    for (;;) {
      const answer = await this.#server.send(await this.#withRevision(request));
      if (request.revisionOf !== undefined && answer.status === 409 && Date.now() < endMs) {
        continue;
      }
      if (request.until === undefined || answer.status === request.until || Date.now() > endMs) {
        return answer;
      }
      await sleep(100);
    }
  }

  async #withRevision(request: PatientRequest): Promise<PatientRequest> {
    if (request.revisionOf === undefined) {
      return request;
    }
    const current = await this.#server.send({ method: 'GET', path: request.revisionOf });
    const { resourceVersion } = JSON.parse(String(current.body)).metadata;
    const body = request.body as Sample;
    return { ...request, body: { ...body, metadata: { ...body.metadata, resourceVersion } } };
  }
}

/** The name in the answer to a POST, or in its body if it was refused. */
function createdName({ method, body }: ApiRequest, answer: ApiAnswer): string | undefined {
  if (method !== 'POST') {
    return undefined;
  }
  const isCreated = answer.status === 201 && answer.headers['content-type'] === 'application/json';
  const object = isCreated ? JSON.parse(String(answer.body)) : body;
  return object?.metadata?.name;
}
