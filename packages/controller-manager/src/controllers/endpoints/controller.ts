// Upstream: pkg/controller/endpoint/endpoints_controller.go, syncService.

import type { Stored } from '@wherry/api';
import {
  type Endpoints,
  isNamespaceTerminating,
  isNotFound,
  objectKey,
  type Pod,
  resources,
  type Service,
} from '@wherry/api';
import type { EventRecorder, Informer, Outcome } from '@wherry/client';
import { BY_NAMESPACE } from '../../runtime/caches.ts';
import { type ControllerContext, errorMessage, referenceTo } from '../../runtime/context.ts';
import type { Action } from '../../runtime/controller.ts';
import { Controller } from '../../runtime/controller.ts';
import { affectsEndpoints, isSelecting, selects } from '../endpoint-slice/selection.ts';
import { planEndpoints } from './plan.ts';

const BACKOFF = { baseMs: 1_000, maxMs: 1_000_000 };

export function startEndpoints(context: ControllerContext): void {
  new EndpointsReconciler(context).start();
}

/** Maintains the Endpoints object of each Service, the predecessor of EndpointSlices. */
class EndpointsReconciler {
  readonly #context: ControllerContext;
  readonly #services: Informer<Stored<Service>>;
  readonly #endpoints: Informer<Stored<Endpoints>>;
  readonly #controller: Controller;
  readonly #recorder: EventRecorder;

  constructor(context: ControllerContext) {
    this.#context = context;
    this.#services = context.caches.of(resources.services);
    this.#endpoints = context.caches.of(resources.endpoints);
    this.#controller = new Controller(context, 'endpoints-controller', BACKOFF);
    this.#recorder = context.recorder('endpoint-controller');
  }

  start(): void {
    const { pods } = this.#context.caches;
    this.#controller.watchPrimary(this.#services);
    this.#controller.watch(this.#endpoints, ({ key }) => [this.#services.get(key) === undefined ? undefined : key]);
    this.#controller.watch(pods, ({ object, previous, kind }) => {
      if (kind === 'updated' && !affectsEndpoints(object, previous)) return [];
      return this.#serviceKeys(previous === undefined ? [object] : [object, previous]);
    });
    const caches = [this.#services, pods, this.#endpoints];
    const workers = this.#context.options.concurrent.endpoint;
    this.#controller.run(workers, caches, (key, signal) => this.#reconcile(key, signal));
  }

  #serviceKeys(pods: readonly Stored<Pod>[]): Set<string> {
    const keys = new Set<string>();
    for (const pod of pods) {
      for (const service of this.#services.byIndex(BY_NAMESPACE, pod.metadata.namespace ?? '')) {
        if (selects(service, pod.metadata.labels)) keys.add(objectKey(service));
      }
    }
    return keys;
  }

  async #reconcile(key: string, signal: AbortSignal): Promise<Outcome | undefined> {
    const service = this.#services.get(key);
    if (service === undefined) return this.#remove(key, signal);
    if (!isSelecting(service)) return undefined;
    const existing = this.#endpoints.get(key);
    const pods = this.#context.caches.pods
      .byIndex(BY_NAMESPACE, service.metadata.namespace ?? '')
      .filter((pod) => selects(service, pod.metadata.labels));
    const next = planEndpoints({ service, pods, existing });
    if (next === undefined) return undefined;
    const verb = existing === undefined ? 'create' : 'update';
    try {
      const written = await this.#context.client[verb](resources.endpoints, next, { signal });
      const { resourceVersion } = written.metadata;
      this.#controller.ownWrites.wrote(key, this.#endpoints, resourceVersion);
      const done: readonly Action[] = [{ verb, key: `endpoints/${key}`, resourceVersion }];
      this.#controller.logPlan(key, [service, ...pods], `${pods.length} pods match`, done);
    } catch (error) {
      if (isNamespaceTerminating(error)) return undefined;
      const reason = existing === undefined ? 'FailedToCreateEndpoint' : 'FailedToUpdateEndpoint';
      const message = `Failed to ${verb} endpoint ${key}: ${errorMessage(error)}`;
      this.#recorder.event(referenceTo('v1', 'Endpoints', next), 'Warning', reason, message);
      throw error;
    }
    return undefined;
  }

  /** Endpoints have no owner reference, so this controller deletes them with their Service. */
  async #remove(key: string, signal: AbortSignal): Promise<undefined> {
    const existing = this.#endpoints.get(key);
    if (existing === undefined) return undefined;
    const { name, namespace = '', uid } = existing.metadata;
    try {
      await this.#context.client.delete(resources.endpoints, name, { namespace, signal });
      this.#controller.ownWrites.deleted(key, this.#endpoints, key, uid);
      this.#controller.logPlan(key, [existing], 'the Service was deleted', [
        { verb: 'delete', key: `endpoints/${key}` },
      ]);
    } catch (error) {
      if (!isNotFound(error)) throw error;
    }
    return undefined;
  }
}
