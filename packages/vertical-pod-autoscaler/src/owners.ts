import {
  type ApiObject,
  controllerOf,
  type OwnerReference,
  type Pod,
  type Resource,
  resources,
  statusErrorOf,
} from '@wherry/api';
import { type ApiClient, readBody } from '@wherry/client';
import { messageOf } from '@wherry/formats';
import { targetKey } from './recommendation/target.ts';

type Reference = Pick<OwnerReference, 'kind' | 'name'> & { readonly apiVersion?: string };

/** The fields read from a workload controller or a scale subresource. */
interface Controller extends ApiObject {
  readonly spec?: { readonly replicas?: number };
  readonly status?: { readonly numberReady?: number };
}

const wellKnown: Readonly<Record<string, Resource<Controller>>> = Object.fromEntries(
  [
    resources.deployments,
    resources.replicasets,
    resources.statefulsets,
    resources.daemonsets,
    resources.replicationcontrollers,
    resources.jobs,
    resources.cronjobs,
  ].map((resource) => [resource.kind, resource as Resource<Controller>]),
);

/** A 404 also results if the kind is not served or has no scale subresource. */
const isMissing = (error: unknown): boolean => statusErrorOf(error)?.code === 404;

/** Limits the walk up the owner references, which may contain a cycle. */
const DEPTH_MAX = 10;

/**
 * Resolves the controllers of pods through the API server, because a pod may be admitted before any cache has its
 * ReplicaSet. Results are memoized, so use one instance for one pass or one admission review.
 */
export class Owners {
  readonly #client: ApiClient;
  readonly #signal: AbortSignal;
  readonly #found = new Map<string, Promise<Controller>>();
  readonly #replicas = new Map<string, number>();

  constructor(client: ApiClient, signal: AbortSignal) {
    this.#client = client;
    this.#signal = signal;
  }

  /** The target key that an autoscaler must name for this pod: its topmost well-known or scalable controller. */
  async targetOf({ metadata }: Pod, namespace: string): Promise<string | undefined> {
    const owner = controllerOf(metadata);
    const top = owner && (await this.#topmost(namespace, owner));
    return top && targetKey(top);
  }

  /** The desired replicas of a controller that `targetOf` has visited; undefined for Jobs. */
  replicasOf(uid: string): number | undefined {
    return this.#replicas.get(uid);
  }

  /** Upstream's message if the target is unsupported; otherwise undefined. */
  async validateTarget(namespace: string, target: Reference): Promise<string | undefined> {
    try {
      await this.#get(namespace, target);
    } catch (error) {
      if (!isMissing(error)) {
        throw error;
      }
      const { apiVersion = '', kind, name } = target;
      const reason =
        kind in wellKnown
          ? `${kind} ${namespace}/${name} does not exist`
          : `unhandled targetRef ${apiVersion} / ${kind} / ${name}, last error ${messageOf(error)}`;
      return `Cannot read targetRef. Reason: ${reason}`;
    }
    const top = await this.#topmost(namespace, target);
    if (top !== undefined && targetKey(top) === targetKey(target)) {
      return undefined;
    }
    return `The target ${target.apiVersion}.${targetKey(target)} has a parent controller but it should point to a topmost well-known or scalable controller`;
  }

  async #topmost(namespace: string, from: Reference): Promise<Reference | undefined> {
    let top: Reference | undefined;
    let next: Reference | undefined = from;
    for (let depth = 0; next !== undefined && depth < DEPTH_MAX; depth++) {
      try {
        const controller: Controller = await this.#get(namespace, next);
        top = next;
        next = controllerOf(controller.metadata);
      } catch (error) {
        // The owner is gone or not scalable, so the last controller found is the topmost.
        if (!isMissing(error)) {
          throw error;
        }
        return top;
      }
    }
    return top;
  }

  /** @throws StatusError, also if the kind has no scale subresource */
  #get(namespace: string, reference: Reference): Promise<Controller> {
    const key = `${namespace}/${targetKey(reference)}`;
    const known = this.#found.get(key);
    if (known !== undefined) {
      return known;
    }
    const found = this.#read(namespace, reference).then((controller) => {
      const { metadata, spec, status } = controller;
      const replicas = spec?.replicas ?? status?.numberReady;
      if (metadata?.uid !== undefined && replicas !== undefined) {
        this.#replicas.set(metadata.uid, replicas);
      }
      return controller;
    });
    this.#found.set(key, found);
    return found;
  }

  async #read(namespace: string, { apiVersion = '', kind, name }: Reference): Promise<Controller> {
    const signal = this.#signal;
    const resource = wellKnown[kind];
    if (resource !== undefined) {
      return this.#client.get(resource, name, { namespace, signal });
    }
    const scalable = await this.#resourceOf(apiVersion, kind);
    return this.#client.get(scalable, name, { namespace, subresource: 'scale', signal });
  }

  async #resourceOf(apiVersion: string, kind: string): Promise<Resource<Controller>> {
    const path = apiVersion.includes('/') ? `/apis/${apiVersion}` : `/api/${apiVersion}`;
    const response = await this.#client.raw({
      method: 'GET',
      path,
      headers: { accept: 'application/json' },
      signal: this.#signal,
    });
    const { resources: served } = JSON.parse((await readBody(response)).toString()) as {
      readonly resources: readonly { readonly name: string; readonly kind: string }[];
    };
    const found = served.find((entry) => entry.kind === kind && !entry.name.includes('/'));
    const [version = '', group = ''] = apiVersion.split('/').reverse();
    return { group, version, resource: found?.name ?? kind.toLowerCase(), kind, namespaced: true };
  }
}
