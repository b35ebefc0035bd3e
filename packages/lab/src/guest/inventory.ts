// Lists all objects of a cluster, since any of them can have an owner, or be in a namespace about to be deleted.
import { type APIGroupList, type APIResourceList, type ApiList, type ApiObject, statusErrorOf } from '@wherry/api';
import { type ApiClient, type ApiRequest, readBody, withTimeout } from '@wherry/client';
import type { Clock } from '@wherry/daemon';
import type { Inventory, Item } from './ownership.ts';

const REQUEST_MS_MAX = 10_000;
const LIST_MS_MAX = 60_000;
/** Requests that follow each other closely share one inventory. */
const SHARED_MS = 1_000;
const METADATA = 'application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1,application/json';
/** These resources are listed with their specs, which tell who uses a volume. */
const listedWhole = ['pods', 'persistentvolumeclaims', 'persistentvolumes', 'statefulsets.apps'];
/** These answers would not change if the list were repeated. A conversion webhook that is down gives a 500. */
const lastingCodes = [403, 404, 405, 500];

/** Sends JSON, and gives up on a cluster that does not answer. */
export class JsonClient {
  readonly #client: ApiClient;
  readonly #clock: Clock;
  #latest: { readonly inventory: Inventory; readonly atMs: number } | undefined;

  constructor(client: ApiClient, clock: Clock) {
    this.#client = client;
    this.#clock = clock;
  }

  send(method: ApiRequest['method'], path: string, body?: object): Promise<ApiObject> {
    const content = body && { body: JSON.stringify(body), headers: { 'content-type': 'application/json' } };
    return this.#request({ method, path, ...content }, REQUEST_MS_MAX);
  }

  /** @param isFresh whether it must have what was written a moment ago */
  async inventory(isFresh = false): Promise<Inventory> {
    if (isFresh || this.#latest === undefined || this.#clock.monotonicMs() > this.#latest.atMs + SHARED_MS) {
      const inventory = await this.#listAll();
      this.#latest = { inventory, atMs: this.#clock.monotonicMs() };
    }
    return this.#latest.inventory;
  }

  async #listAll(): Promise<Inventory> {
    const { groups } = (await this.send('GET', '/apis')) as APIGroupList;
    const others = groups.map(({ name, versions }) =>
      this.#listGroup(
        `.${name}`,
        versions.map(({ groupVersion }) => `/apis/${groupVersion}`),
      ),
    );
    const parts = await Promise.all([this.#listGroup('', ['/api/v1']), ...others]);
    return { items: parts.flatMap(({ items }) => items), unlisted: parts.flatMap(({ unlisted }) => unlisted) };
  }

  async #listGroup(suffix: string, roots: readonly string[]): Promise<Inventory> {
    const lists: (readonly Item[])[] = [];
    const unlisted: string[] = [];
    const seen = new Set(['events', 'events.events.k8s.io']);
    for (const root of roots) {
      // An aggregated API that is down has no discovery. Kubernetes cannot delete its objects then either.
      const served = await this.send('GET', root).catch(unlessCode([...lastingCodes, 502, 503, 504]));
      for (const { name, kind, verbs } of (served as APIResourceList | undefined)?.resources ?? []) {
        const resource = `${name}${suffix}`;
        if (seen.has(resource) || !verbs.includes('list') || !verbs.includes('delete')) {
          continue;
        }
        seen.add(resource);
        const headers = { accept: listedWhole.includes(resource) ? 'application/json' : METADATA };
        const request = { method: 'GET', path: `${root}/${name}`, headers } as const;
        const list = await this.#request<ApiList<ApiObject>>(request, LIST_MS_MAX).catch(unlessCode(lastingCodes));
        if (list === undefined) {
          unlisted.push(resource);
          continue;
        }
        lists.push(list.items.map((object) => ({ ...object, kind, resource, path: pathOf(root, name, object) })));
      }
    }
    return { items: lists.flat(), unlisted };
  }

  #request<T>(request: ApiRequest, msMax: number): Promise<T> {
    return withTimeout(this.#clock, msMax, async (signal) => {
      const response = await this.#client.raw({ ...request, signal, whole: true });
      return JSON.parse(String(await readBody(response)));
    });
  }
}

function pathOf(root: string, plural: string, { metadata }: ApiObject): string {
  const scope = metadata?.namespace ? `/namespaces/${metadata.namespace}` : '';
  return `${root}${scope}/${plural}/${encodeURIComponent(metadata?.name ?? '')}`;
}

function unlessCode(codes: readonly number[]): (error: unknown) => undefined {
  return (error) => {
    if (!codes.includes(statusErrorOf(error)?.code ?? 0)) {
      throw error;
    }
  };
}
