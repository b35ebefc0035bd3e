// Takes back the writes of a journal. What others have written since stays, and is named.
import { type ApiObject, ignoreErrors, isBeingDeleted, isInvalid, isNotFound } from '@wherry/api';
import type { ApiClient } from '@wherry/client';
import type { Clock } from '@wherry/daemon';
import { jsonEqual, messageOf, omit, pick } from '@wherry/formats';
import { JsonClient } from './inventory.ts';
import { INTENT_ANNOTATION, type Intent, type Journal, madeIn, noteAsMade, type Outcome } from './journal.ts';
import { isRunManager, Ownership } from './ownership.ts';
import { withoutChanges, writable } from './reverse-patch.ts';

const POLL_MS = 500;
/** A copy of one of these would do its work again, or would lack what the original held. */
const unrepeatableKinds = ['Pod', 'Job', 'PersistentVolumeClaim', 'PersistentVolume', 'Event'];

interface Write extends Intent {
  readonly outcome: Outcome | undefined;
}

export interface Remains {
  /** What stays because it is not the run's alone any more. */
  readonly kept: readonly string[];
  /** What could not be undone in time. Another call may succeed. */
  readonly failed: readonly string[];
}

/** Retries until `msMax` has passed, because one object, such as a webhook, can block the undoing of another. */
export async function undoWrites(client: ApiClient, journal: Journal, clock: Clock, msMax: number): Promise<Remains> {
  const undoer = new Undoer(new JsonClient(client, clock), journal);
  const endMs = clock.monotonicMs() + msMax;
  for (;;) {
    const failed = await undoer.tryAll();
    if (failed.length === 0 || clock.monotonicMs() >= endMs) {
      return { kept: [...undoer.kept.values()], failed };
    }
    await clock.sleep(POLL_MS);
  }
}

class Undoer {
  /** Each value is a sentence that says what was not undone, and why. Its key is usually the object's UID. */
  readonly kept = new Map<string, string>();
  readonly #client: JsonClient;
  readonly #journal: Journal;
  readonly #writes: readonly Write[];
  /** The UIDs that need nothing more. */
  readonly #done: Set<string>;
  #unanswered: readonly Write[];
  #made: ReadonlyMap<string, string> = new Map();

  constructor(client: JsonClient, journal: Journal) {
    const entries = journal.entries();
    const outcomes = new Map(
      entries.flatMap((entry) => (entry.kind === 'outcome' ? [[entry.id, entry] as const] : [])),
    );
    const all = entries.flatMap((entry) =>
      entry.kind === 'intent' ? { ...entry, outcome: outcomes.get(entry.id) } : [],
    );
    this.#client = client;
    this.#journal = journal;
    this.#writes = all.filter(({ outcome }) => outcome?.isRefused !== true);
    this.#done = new Set(entries.flatMap((entry) => (entry.kind === 'settled' ? entry.uid : [])));
    const creations = this.#writes.filter(({ act }) => act === 'create');
    this.#unanswered = creations.filter(({ outcome }) => outcome === undefined);
    for (const { id, path } of creations.filter(({ outcome }) => outcome && outcome.uid === undefined)) {
      this.kept.set(id, `${path} keeps what the run has applied, because another writer created it at the same moment`);
    }
  }

  /** @returns what is still to be done */
  async tryAll(): Promise<readonly string[]> {
    const failed: string[] = [];
    const attempt = async (path: string, work: Promise<string | undefined>) => {
      const problem = await work.catch(messageOf);
      if (problem !== undefined) {
        failed.push(`${path}: ${problem}`);
      }
    };
    await attempt('the objects that the run may have created', this.#findUnanswered());
    this.#made = madeIn(this.#journal.entries());
    // The user's objects come first, because a change may have made one of them depend on one of the run's.
    const ofUser = this.#writes.filter(({ act }) => act !== 'create');
    for (const [uid, writes] of Map.groupBy(ofUser.toReversed(), ({ before }) => before?.metadata?.uid ?? '')) {
      const path = writes[0]?.path ?? '';
      if (!this.#done.has(uid) && !this.#made.has(uid)) {
        await attempt(path, this.#putBack(uid, path, writes.toReversed()));
      }
    }
    const count = this.#made.size;
    for (const [uid, path] of [...this.#made].toReversed()) {
      if (!this.#done.has(uid)) {
        await attempt(path, this.#remove(uid, path, failed.length === 0));
      }
    }
    return failed.length === 0 && this.#made.size > count ? this.tryAll() : failed;
  }

  async #findUnanswered(): Promise<undefined> {
    for (const { id, path } of this.#unanswered) {
      const { items } = await this.#client.inventory();
      const isIt = (found: string) => found === path || (path.endsWith('/') && found.startsWith(path));
      const item = items.find((each) => isIt(each.path) && each.metadata?.annotations?.[INTENT_ANNOTATION] === id);
      if (item !== undefined) {
        noteAsMade(this.#journal, item.path, item);
      }
    }
    this.#unanswered = [];
  }

  /**
   * @param isFinal whether nothing else is open that could release the object
   * @returns what it still waits for
   */
  async #remove(uid: string, path: string, isFinal: boolean): Promise<string | undefined> {
    const current = await this.#client.send('GET', path).catch(ignoreErrors(isNotFound));
    this.kept.delete(uid);
    if (current?.metadata?.uid !== uid) {
      this.#done.add(uid);
      return undefined;
    }
    const { resourceVersion = '', finalizers = [] } = current.metadata;
    if (isBeingDeleted(current)) {
      // No controller answers for a finalizer that an experiment has made up.
      const others = finalizers.filter((finalizer) => !isSetByRun(current, finalizer));
      if (others.length < finalizers.length) {
        const released = { ...current, metadata: { ...current.metadata, finalizers: others } };
        await this.#client.send('PUT', path, released).catch(ignoreErrors(isNotFound));
      }
      return 'it is still being deleted';
    }
    const ownership = new Ownership(await this.#client.inventory(), this.#made);
    const reason = ownership.reasonToKeep(current);
    if (reason !== undefined) {
      this.kept.set(uid, `${path} stays, because ${reason}`);
      if (isFinal) {
        this.#done.add(uid);
      }
      return undefined;
    }
    for (const item of ownership.leftBehindBy(current, false)) {
      noteAsMade(this.#journal, item.path, item);
    }
    const propagationPolicy = hasPods(current) ? 'Foreground' : 'Background';
    const options = { preconditions: { uid, resourceVersion }, propagationPolicy };
    await this.#client.send('DELETE', path, options).catch(ignoreErrors(isNotFound));
    return 'it is still being deleted';
  }

  /**
   * All changes of an object go in one request, or a taint that the run has set and removed would come back for a moment.
   * @param writes oldest first
   */
  async #putBack(uid: string, path: string, writes: readonly Write[]): Promise<string | undefined> {
    const current = await this.#client.send('GET', path).catch(ignoreErrors(isNotFound));
    const deleted = writes.findLast(({ act }) => act === 'delete')?.before;
    const isSame = current?.metadata?.uid === uid;
    const successor = isSame ? undefined : current?.metadata?.uid;
    if (deleted !== undefined && isRepeatable(deleted) && current !== undefined) {
      const isRuns = successor !== undefined && this.#made.has(successor) && !this.kept.has(successor);
      if (isRuns || isBeingDeleted(current)) {
        return 'it is still being deleted';
      }
    }
    if (isSame) {
      await this.#changeBack(path, current, writes);
    } else if (deleted !== undefined && isRepeatable(deleted) && current === undefined) {
      await this.#createAgain(path, this.#withoutChanges(path, deleted, writes));
    } else if (deleted !== undefined && isRepeatable(deleted)) {
      this.kept.set(uid, `${path} is not created again, because another object has its name now`);
    }
    this.#journal.add({ kind: 'settled', uid });
    this.#done.add(uid);
    return undefined;
  }

  async #changeBack(path: string, current: ApiObject, writes: readonly Write[]): Promise<void> {
    const wanted = this.#withoutChanges(path, current, writes);
    if (jsonEqual(wanted, current)) {
      return;
    }
    // `wanted` has the resourceVersion that was read, so the PUT fails with a conflict after a later write.
    await this.#client.send('PUT', path, wanted).catch((error: unknown) => {
      ignoreErrors(isInvalid)(error);
      this.kept.set(current.metadata?.uid ?? '', `${path} keeps the run's changes: ${messageOf(error)}`);
    });
  }

  async #createAgain(path: string, object: ApiObject): Promise<void> {
    const { metadata = {} } = object;
    await this.#client.send('POST', path.slice(0, path.lastIndexOf('/')), {
      ...omit(object as ApiObject & { readonly status?: unknown }, 'status'),
      metadata: pick(metadata, 'name', 'namespace', 'labels', 'annotations', 'finalizers'),
    });
  }

  #withoutChanges(path: string, current: ApiObject, writes: readonly Write[]): ApiObject {
    const changes = writes.flatMap(({ before, outcome }) =>
      before && outcome?.after ? { before, after: outcome.after } : [],
    );
    const { object, kept } = withoutChanges(current, changes);
    const isUnknown = ({ act, before = {}, outcome }: Write) =>
      act === 'change' && outcome?.after === undefined && !jsonEqual(writable(before), writable(current));
    const notes = [
      ...(kept.length > 0 ? [`keeps ${kept.join(', ')} as another writer has set it since`] : []),
      ...(writes.some(isUnknown) ? ['may keep a change of the run, whose result was not recorded'] : []),
    ];
    if (notes.length > 0) {
      this.kept.set(current.metadata?.uid ?? '', `${path} ${notes.join(', and ')}`);
    }
    return object;
  }
}

const isRepeatable = (object: ApiObject): boolean =>
  !unrepeatableKinds.includes(object.kind ?? '') &&
  !object.metadata?.ownerReferences?.length &&
  !isBeingDeleted(object);

/** The run waits for these pods to go. Other objects go at once, which matters for a webhook. */
const hasPods = ({ kind = '' }: ApiObject): boolean =>
  ['Deployment', 'ReplicaSet', 'StatefulSet', 'DaemonSet', 'Job', 'CronJob', 'ReplicationController'].includes(kind);

function isSetByRun({ metadata }: ApiObject, finalizer: string): boolean {
  const key = JSON.stringify(`v:${JSON.stringify(finalizer)}`);
  return (metadata?.managedFields ?? []).some(
    ({ manager, fieldsV1 }) => isRunManager(manager) && JSON.stringify(fieldsV1 ?? {}).includes(key),
  );
}

/** @returns why a run that creates these objects must not begin */
export async function reasonsToRefuse(
  client: ApiClient,
  clock: Clock,
  objects: readonly ApiObject[],
): Promise<readonly string[]> {
  if (objects.length === 0) {
    return [];
  }
  const ownership = new Ownership(await new JsonClient(client, clock).inventory(), new Set());
  return [...new Set(objects.flatMap((object) => ownership.reasonToRefuse(object) ?? []))];
}
