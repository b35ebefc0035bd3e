import type { Stored } from '@wherry/api';
import { type ControllerRevision, controllerOf, isAlreadyExists, isNotFound, objectKey, resources } from '@wherry/api';
import type { Informer } from '@wherry/client';
import { adoptionPatch, type Owner } from '../pods/ownership.ts';
import { canonicalJson } from '../pods/template-hash.ts';
import type { CurrentRevision } from '../revisions/revisions.ts';
import { forEachConcurrently } from '../runtime/batches.ts';
import type { ControllerContext } from '../runtime/context.ts';
import type { Controller } from '../runtime/controller.ts';
import type { SyncContext } from './pod-control.ts';

/** Creates, adopts and deletes the ControllerRevisions of a StatefulSet or DaemonSet. */
export class RevisionControl {
  readonly #context: ControllerContext;
  readonly #controller: Controller;
  readonly #cache: Informer<ControllerRevision>;

  constructor(context: ControllerContext, controller: Controller) {
    this.#context = context;
    this.#controller = controller;
    this.#cache = context.caches.of(resources.controllerrevisions);
  }

  /** @returns false on a hash collision: the owner must increment its collisionCount */
  async ensure(
    sync: SyncContext,
    step: CurrentRevision['step'] & { readonly of: ControllerRevision },
  ): Promise<boolean> {
    const { client } = this.#context;
    const { name = '', namespace = '' } = step.of.metadata ?? {};
    switch (step.kind) {
      case 'none':
        return true;
      case 'renumber': {
        const patch = { revision: step.number };
        const options = { namespace, signal: sync.signal };
        this.#wrote(sync, 'renumber', await client.patch(resources.controllerrevisions, name, patch, options));
        return true;
      }
      case 'create':
        try {
          const created = await client.create(resources.controllerrevisions, step.of, { signal: sync.signal });
          this.#wrote(sync, 'create', created);
          return true;
        } catch (error) {
          if (!isAlreadyExists(error)) throw error;
          const found = await client.get(resources.controllerrevisions, name, { namespace, signal: sync.signal });
          const ours = controllerOf(found.metadata)?.uid === controllerOf(step.of.metadata)?.uid;
          return ours && canonicalJson(found.data) === canonicalJson(step.of.data);
        }
    }
  }

  async adopt(sync: SyncContext, owner: Owner, revision: Stored<ControllerRevision>): Promise<void> {
    const { name, namespace = '', uid } = revision.metadata;
    const options = { namespace, type: 'strategic', signal: sync.signal } as const;
    const patch = adoptionPatch(owner, uid);
    this.#wrote(sync, 'adopt', await this.#context.client.patch(resources.controllerrevisions, name, patch, options));
  }

  async prune(sync: SyncContext, revisions: readonly Stored<ControllerRevision>[]): Promise<void> {
    await forEachConcurrently(revisions, async (revision) => {
      const { name, namespace = '', uid } = revision.metadata;
      try {
        const options = { namespace, preconditions: { uid }, signal: sync.signal };
        await this.#context.client.delete(resources.controllerrevisions, name, options);
        this.#controller.ownWrites.deleted(sync.key, this.#cache, objectKey(revision), uid);
        sync.done.push({ verb: 'delete', key: `controllerrevisions/${objectKey(revision)}` });
      } catch (error) {
        if (!isNotFound(error)) throw error;
      }
    });
  }

  #wrote(sync: SyncContext, verb: string, written: Stored<ControllerRevision>): void {
    const { resourceVersion } = written.metadata;
    this.#controller.ownWrites.wrote(sync.key, this.#cache, resourceVersion);
    sync.done.push({ verb, key: `controllerrevisions/${objectKey(written)}`, resourceVersion });
  }
}
