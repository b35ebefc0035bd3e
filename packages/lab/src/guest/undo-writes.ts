// Takes back the writes of a journal, the latest first.
import { type ApiObject, ignoreErrors, isAlreadyExists, isNotFound, type Node, resources } from '@wherry/api';
import { type ApiClient, type ApiRequest, readBody, withTimeout } from '@wherry/client';
import type { Clock } from '@wherry/daemon';
import { applyMergePatch, type Json, messageOf, omit, pick } from '@wherry/formats';
import type { Intent, JournalEntry, Outcome } from './journal.ts';
import { reversePatch } from './reverse-patch.ts';

const REQUEST_MS_MAX = 10_000;
const POLL_MS = 500;
/** A copy of one of these would do its work again, or would lack what the original held. */
const unrepeatableKinds = ['Pod', 'Job', 'PersistentVolumeClaim', 'PersistentVolume', 'Event'];

interface Write extends Intent {
  readonly outcome: Outcome | undefined;
}

/** By the UID of their object, the latest first. */
type Changes = ReadonlyMap<string | undefined, readonly Write[]>;

/**
 * It tries again until all is undone, because one object can be in the way of another, as a webhook is. It may be
 * called again with the same entries.
 * @returns what is not undone after `msMax`, and why
 */
export async function undoWrites(
  client: ApiClient,
  entries: readonly JournalEntry[],
  clock: Clock,
  msMax: number,
): Promise<readonly string[]> {
  const outcomes = new Map(entries.flatMap((entry) => (entry.kind === 'outcome' ? [[entry.id, entry] as const] : [])));
  const writes = entries.flatMap((entry) =>
    entry.kind === 'intent' ? { ...entry, outcome: outcomes.get(entry.id) } : [],
  );
  const sent = writes.filter(({ outcome }) => outcome?.isRefused !== true).toReversed();
  const changes = Map.groupBy(
    sent.filter(({ act }) => act === 'change'),
    ({ before }) => before?.metadata?.uid,
  );
  const undoer = new Undoer(client, clock, changes);
  const endMs = clock.monotonicMs() + msMax;
  let open = sent.filter((write) => write.act !== 'change' || changes.get(write.before?.metadata?.uid)?.[0] === write);
  for (;;) {
    const problems = new Map<string, string>();
    const remaining: Write[] = [];
    for (const write of open) {
      // The writes to one object are taken back in their order.
      const problem = problems.get(write.path) ?? (await undoer.undo(write).catch(messageOf));
      if (problem !== undefined) {
        problems.set(write.path, problem);
        remaining.push(write);
      }
    }
    open = remaining;
    if (open.length === 0 || clock.monotonicMs() >= endMs) {
      return [...problems].map(([path, problem]) => `${path}: ${problem}`);
    }
    await clock.sleep(POLL_MS);
  }
}

class Undoer {
  readonly #client: ApiClient;
  readonly #clock: Clock;
  readonly #changes: Changes;
  /** By path, the UIDs of the objects that were made again. */
  readonly #restored = new Map<string, string | undefined>();

  constructor(client: ApiClient, clock: Clock, changes: Changes) {
    this.#changes = changes;
    this.#client = client;
    this.#clock = clock;
  }

  /** @returns what it still waits for */
  async undo(write: Write): Promise<string | undefined> {
    const current = await this.#send('GET', write.path).catch(ignoreErrors(isNotFound));
    switch (write.act) {
      case 'create':
        return this.#remove(write, current);
      case 'change':
        return this.#changeBack(write, current);
      case 'delete':
        return this.#restore(write, current);
    }
  }

  async #remove({ path, outcome }: Write, current: ApiObject | undefined): Promise<string | undefined> {
    const { uid, deletionTimestamp, finalizers = [] } = current?.metadata ?? {};
    if (current === undefined || (outcome?.uid !== undefined && outcome.uid !== uid)) {
      return this.#removeClaims(path, outcome?.claims);
    }
    if (deletionTimestamp === undefined) {
      const options = { preconditions: { uid }, propagationPolicy: hasPods(current) ? 'Foreground' : 'Background' };
      await this.#send('DELETE', path, options).catch(ignoreErrors(isNotFound));
    }
    // No controller answers for a finalizer that an experiment has made up.
    const kept = finalizers.filter((finalizer) => !isSetByRun(current, finalizer));
    if (deletionTimestamp !== undefined && kept.length < finalizers.length) {
      const metadata = { resourceVersion: current.metadata?.resourceVersion, finalizers: kept };
      await this.#send('PATCH', path, { metadata }).catch(ignoreErrors(isNotFound));
    }
    return 'it is still being deleted';
  }

  async #removeClaims(setPath: string, claims: Outcome['claims']): Promise<undefined> {
    const namespace = /\/namespaces\/([^/]+)\//.exec(setPath)?.[1];
    if (claims === undefined || namespace === undefined) {
      return;
    }
    const { items } = await withTimeout(this.#clock, REQUEST_MS_MAX, (signal) =>
      this.#client.list(resources.persistentvolumeclaims, { namespace, signal }),
    );
    for (const { metadata } of items) {
      const { name, uid, creationTimestamp = '' } = metadata;
      if (claims.prefixes.includes(name.replace(/\d+$/, '')) && creationTimestamp >= claims.since) {
        const path = `/api/v1/namespaces/${namespace}/persistentvolumeclaims/${name}`;
        await this.#send('DELETE', path, { preconditions: { uid } }).catch(ignoreErrors(isNotFound));
      }
    }
  }

  /** All changes of an object go in one request, or a taint that the run has set and removed would come back for a moment. */
  async #changeBack({ path, before = {} }: Write, current: ApiObject | undefined): Promise<undefined> {
    const { uid, resourceVersion } = current?.metadata ?? {};
    if (current === undefined || (uid !== before.metadata?.uid && uid !== this.#restored.get(path))) {
      return;
    }
    let wanted = current;
    for (const change of this.#changes.get(before.metadata?.uid) ?? []) {
      const reverse = change.outcome?.patch ?? reversePatch(change.before ?? {}, wanted);
      wanted = applyMergePatch(structuredClone(wanted) as Json, reverse as Json) as ApiObject;
    }
    const patch: ApiObject = reversePatch(withOwners(wanted, this.#changes.get(before.metadata?.uid)?.at(-1)), current);
    if (Object.keys(patch).length > 0) {
      const exact = current.kind === 'Node' ? withPresentTaints(patch, current) : patch;
      await this.#send('PATCH', path, { ...exact, metadata: { ...patch.metadata, resourceVersion } });
    }
  }

  async #restore({ path, before = {} }: Write, current: ApiObject | undefined): Promise<string | undefined> {
    const { kind = '', metadata = {} } = before;
    if (unrepeatableKinds.includes(kind) || metadata.ownerReferences?.length || metadata.deletionTimestamp) {
      return undefined;
    }
    if (current !== undefined) {
      return current.metadata?.deletionTimestamp === undefined ? undefined : 'it is still being deleted';
    }
    const copy = {
      ...omit(before as ApiObject & { readonly status?: unknown }, 'status'),
      metadata: pick(metadata, 'name', 'namespace', 'labels', 'annotations', 'finalizers'),
    };
    const collection = path.slice(0, path.lastIndexOf('/'));
    const created = await this.#send('POST', collection, copy).catch(ignoreErrors(isAlreadyExists));
    this.#restored.set(path, created?.metadata?.uid);
    return undefined;
  }

  #send(method: ApiRequest['method'], path: string, body?: object): Promise<ApiObject> {
    const type = method === 'PATCH' ? 'application/merge-patch+json' : 'application/json';
    const content = body && { body: JSON.stringify(body), headers: { 'content-type': type } };
    return withTimeout(this.#clock, REQUEST_MS_MAX, async (signal) => {
      const response = await this.#client.raw({ method, path, signal, whole: true, ...content });
      return JSON.parse(String(await readBody(response)));
    });
  }
}

/** A controller lets go of a pod whose labels change. Without its owner, that pod would outlive its workload. */
function withOwners(object: ApiObject, firstChange: Write | undefined): ApiObject {
  const ownerReferences = object.metadata?.ownerReferences ?? firstChange?.before?.metadata?.ownerReferences;
  return ownerReferences === undefined ? object : { ...object, metadata: { ...object.metadata, ownerReferences } };
}

/** The run waits for these pods to go. Other objects go at once, which matters for a webhook. */
const hasPods = ({ kind = '' }: ApiObject): boolean =>
  ['Deployment', 'ReplicaSet', 'StatefulSet', 'DaemonSet', 'Job', 'CronJob', 'ReplicationController'].includes(kind);

function isSetByRun({ metadata }: ApiObject, finalizer: string): boolean {
  const key = JSON.stringify(`v:${JSON.stringify(finalizer)}`);
  const isRun = (manager = '') => /^(kubectl|wherry)/.test(manager);
  return (metadata?.managedFields ?? []).some(
    ({ manager, fieldsV1 }) => isRun(manager) && JSON.stringify(fieldsV1 ?? {}).includes(key),
  );
}

/** A patch replaces all taints, and those for the node's conditions are the control plane's to set. */
function withPresentTaints(patch: Node, { spec }: Node): Node {
  if (patch.spec?.taints === undefined) {
    return patch;
  }
  const isAutomatic = ({ key }: { readonly key: string }) => /^node\.kubernetes\.io\/(?!out-of-service)/.test(key);
  const wanted = (patch.spec.taints ?? []).filter((taint) => !isAutomatic(taint));
  const taints = [...wanted, ...(spec?.taints ?? []).filter(isAutomatic)];
  return { ...patch, spec: { ...patch.spec, taints } };
}
