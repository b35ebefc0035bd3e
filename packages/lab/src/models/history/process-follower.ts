import { type ApiObject, type Pod, resourceTable } from '@wherry/api';
import { type ApiRequest, type ApiResponse, type ReflectedCache, WholeBody } from '@wherry/client';
import type { Clock } from '@wherry/daemon';
import type { DaemonProcess } from '../../cluster/internals.ts';
import { CacheFollower } from './cache-follower.ts';
import type { StoreHistory, Write } from './store-history.ts';
import { View } from './view.ts';

/** A write of the store, with the daemon that asked for it. */
export interface Decision<T extends ApiObject = ApiObject> extends Write<T> {
  readonly process: DaemonProcess;
  /** The ServiceAccount of a controller, or else the kind of the daemon. */
  readonly author: string;
  readonly method: ApiRequest['method'];
  /** Counts the requests of the process. */
  readonly sequence: number;
  readonly sentMs: number;
  readonly view: View;
}

/** A request that follows another within this time may belong to the same plan. */
const SAME_PLAN_MS = 500;
/** After a failure, a client may wait for this long before it goes on with its plan. */
const RETRY_AFTER_MS_MAX = 10_000;
/** No rule judges them, and they are most of the requests. */
const UNJUDGED = /\/(leases|events|tokenreviews|subjectaccessreviews|token)(\/|$)/;

/** Follows the caches and the requests of one process, to tell what it wrote and what it could have known then. */
export class ProcessFollower {
  readonly caches: CacheFollower[] = [];
  /** Only the writes that were acknowledged to it. */
  readonly decisions: Decision[] = [];
  readonly #process: DaemonProcess;
  readonly #history: StoreHistory;
  readonly #clock: Clock;
  #sequence = 0;
  #openRequests = 0;
  /** Since this time its requests have followed each other without a pause, so no present plan is older. */
  #busySinceMs = 0;
  #busyUntilMs = 0;

  constructor(process: DaemonProcess, history: StoreHistory, clock: Clock) {
    this.#process = process;
    this.#history = history;
    this.#clock = clock;
  }

  addCache(reflected: ReflectedCache): void {
    this.caches.push(new CacheFollower(reflected, this.#history, this.#clock));
  }

  stop(): void {
    for (const cache of this.caches) cache.stop();
  }

  /** See `InternalsObserver.onRequest`. */
  onRequest(request: ApiRequest): (response?: ApiResponse) => void {
    if (request.path.includes('watch=true')) return () => undefined;
    const sentMs = this.#clock.now();
    if (this.#openRequests === 0 && sentMs > this.#busyUntilMs) this.#busySinceMs = sentMs;
    this.#openRequests++;
    const sequence = this.#sequence++;
    const view = this.#viewAt(this.#busySinceMs - SAME_PLAN_MS);
    return (response) => {
      this.#openRequests--;
      const status = response?.status ?? 500;
      const pauseMs = status === 429 || status >= 500 ? RETRY_AFTER_MS_MAX : SAME_PLAN_MS;
      this.#busyUntilMs = Math.max(this.#busyUntilMs, this.#clock.now() + pauseMs);
      if (response === undefined || status >= 300 || request.method === 'GET' || UNJUDGED.test(request.path)) return;
      const write = causedBy(request, response, this.#history.between(undefined, view.lastRevision));
      if (write === undefined) return;
      const process = this.#process;
      const author = authorOf(process, request);
      this.decisions.push({ ...write, process, author, method: request.method, sequence, sentMs, view });
    };
  }

  /** A kind that it does not cache, it can only have read from the API since then. */
  #viewAt(plannedMs: number): View {
    const firstRevision = (kind: string): number => {
      const cached = this.caches.flatMap((cache) => (cache.kind === kind ? (cache.revisionAt(plannedMs) ?? []) : []));
      return Math.min(this.#history.revisionAt(plannedMs), ...cached);
    };
    return new View(this.#history, firstRevision, this.#history.revision);
  }
}

/** A controller's user agent ends with the name of its ServiceAccount. */
export function authorOf({ kind }: DaemonProcess, { headers }: ApiRequest): string {
  if (kind !== 'controller-manager') return kind;
  return String(headers?.['user-agent']).split(/[/:]/).at(-1) ?? kind;
}

const OBJECT_PATH =
  /^\/(?:api|apis\/[^/]+)\/[^/]+\/(?:namespaces\/([^/]+)\/(?!finalize$|status$))?([^/]+)(?:\/([^/]+))?(?:\/([^/]+))?$/;

/**
 * Which write a successful request has made, if any.
 * @param writes those between the request and its response
 */
function causedBy({ method, path }: ApiRequest, response: ApiResponse, writes: readonly Write[]): Write | undefined {
  const [, namespace, plural = '', name, subresource] = OBJECT_PATH.exec(path.split('?')[0] ?? '') ?? [];
  const body = response.body instanceof WholeBody ? String(response.body.bytes) : '';
  const revision = Number(/"resourceVersion":"(\d+)"/.exec(body)?.[1]);
  if (name === undefined) return writes.find((write) => write.revision === revision && write.before === undefined);
  const key = namespace === undefined ? name : `${namespace}/${name}`;
  const own = writes.filter((write) => write.key === key && isOfResource(write, plural));
  if (method === 'DELETE') return own.find(isDeletion);
  if (subresource === 'binding') return own.find(isBinding);
  // An update that removes the last finalizer removes the object.
  return own.find((write) => write.revision === revision) ?? own.find(({ after }) => after === undefined);
}

function isOfResource({ storeKey, before, after }: Write, plural: string): boolean {
  const { kind } = after ?? before ?? {};
  return (
    storeKey.includes(`/${plural}/`) || resourceTable.some((each) => each.resource === plural && each.kind === kind)
  );
}

/** Whether a write removes an object, marks it as being deleted, or shortens its grace period. */
function isDeletion({ before, after }: Write): boolean {
  if (after === undefined) return true;
  return after.metadata?.deletionTimestamp !== before?.metadata?.deletionTimestamp;
}

export function isBinding({ before, after }: Write<Pod>): boolean {
  return before !== undefined && !before.spec?.nodeName && Boolean(after?.spec?.nodeName);
}
