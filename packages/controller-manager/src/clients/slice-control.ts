import { type EndpointSlice, ignoreErrors, isNotFound, resources, type Stored } from '@wherry/api';
import type { Change } from '@wherry/client';
import type { WaitName } from '@wherry/daemon';
import { forEachConcurrently } from '../runtime/batches.ts';
import type { ControllerContext } from '../runtime/context.ts';
import { type Action, actionKey, type Sync } from '../runtime/sync.ts';

/** The changes to a Service's EndpointSlices. */
interface SliceChanges {
  readonly create: readonly EndpointSlice[];
  readonly update: readonly EndpointSlice[];
  readonly delete: readonly EndpointSlice[];
}

/** Further changes during one sync count as another client's. */
const SEEN_MAX = 1_000;

type SliceChange = Change<Stored<EndpointSlice>>;

/**
 * Writes the slices of Services, and queues a Service after a delay when another client has changed one of them.
 * Upstream: EndpointSliceTracker in k8s.io/endpointslice/util.
 */
export class SliceControl {
  readonly #context: ControllerContext;
  readonly #delay: WaitName & { readonly ms: number };
  /** For each Service that is being written, the changes that were seen meanwhile. A watch can be faster than a response. */
  readonly #seen = new Map<string, SliceChange[]>();
  /** For each Service, those of its latest writes that the watch has not shown yet. */
  readonly #unseen = new Map<string, readonly Action[]>();

  /** @param keyOf the key of a slice's Service, if this controller manages the slice */
  constructor(
    context: ControllerContext,
    keyOf: (slice: EndpointSlice | undefined) => string | undefined,
    delay: WaitName & { readonly ms: number },
  ) {
    this.#context = context;
    this.#delay = delay;
    context.controller.watch(
      context.caches.of(resources.endpointslices),
      (change) => [...new Set([change.object, change.previous].map(keyOf))].filter((key) => this.#queues(key, change)),
      () => delay,
    );
  }

  async write(sync: Sync, plan: SliceChanges): Promise<void> {
    const { key } = sync;
    if (this.#delay.ms === 0) {
      return writeSlices(sync, plan);
    }
    const seen: SliceChange[] = [];
    this.#seen.set(key, seen);
    try {
      await writeSlices(sync, plan);
    } finally {
      this.#seen.delete(key);
      this.#expect(key, [...sync.done]);
      for (const change of seen) {
        if (this.#queues(key, change)) {
          this.#context.controller.enqueue(key, change.object, this.#delay);
        }
      }
    }
  }

  /** Whether the change is known not to be one of this controller's writes. */
  #queues(key: string | undefined, change: SliceChange): boolean {
    if (key === undefined) {
      return false;
    }
    const seen = this.#seen.get(key);
    if (seen !== undefined) {
      if (seen.length === SEEN_MAX) {
        return true;
      }
      seen.push(change);
      return false;
    }
    const writes = this.#unseen.get(key) ?? [];
    const ofSlice = writes.filter((write) => write.key === actionKey(resources.endpointslices, change.object));
    const others = writes.filter((write) => !ofSlice.includes(write));
    this.#expect(key, others);
    return !ofSlice.some(({ verb, resourceVersion }) =>
      change.kind === 'deleted' ? verb === 'delete' : resourceVersion === change.object.metadata.resourceVersion,
    );
  }

  #expect(key: string, writes: readonly Action[]): void {
    if (writes.length === 0) {
      this.#unseen.delete(key);
    } else {
      this.#unseen.set(key, writes);
    }
  }
}

/** Creates, updates and then deletes slices, so that new endpoints appear before old ones disappear. */
async function writeSlices(sync: Sync, plan: SliceChanges): Promise<void> {
  const { context, signal } = sync;
  await forEachConcurrently(plan.create, (slice) => sync.create(resources.endpointslices, slice));
  await forEachConcurrently(plan.update, (slice) => sync.update(resources.endpointslices, slice));
  await forEachConcurrently(plan.delete, async (slice) => {
    const { name = '', namespace = '' } = slice.metadata ?? {};
    await context.client.delete(resources.endpointslices, name, { namespace, signal }).catch(ignoreErrors(isNotFound));
    sync.deleted(resources.endpointslices, slice);
  });
}
