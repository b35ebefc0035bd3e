import { type ApiObject, type Pod, resourceTable } from '@wherry/api';
import { type ApiRequest, type ApiResponse, type ReflectedCache, WholeBody } from '@wherry/client';
import type { Clock } from '@wherry/daemon';
import type { DaemonProcess } from '../../cluster/internals.ts';
import { Activity } from './activity.ts';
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
  /** The earliest time at which it can have been decided. */
  readonly plannedMs: number;
  readonly view: View;
  /** What a controller could see at times when it had nothing left to do, before and after this write. */
  readonly idleViews: readonly View[];
}

/** These controllers carry out their plans with their own clients, so others' requests do not hold them up. */
const SELF_CONTAINED = [
  'replicaset-controller',
  'deployment-controller',
  'statefulset-controller',
  'daemon-set-controller',
  'job-controller',
  'cronjob-controller',
  'node-controller',
];
/** At most this many idle views are kept for each controller. Without the later ones, the rules allow more. */
const IDLE_VIEWS_MAX = 2_000;
/** No rule judges them, and they are most of the requests. */
const UNJUDGED = /\/(leases|events|tokenreviews|subjectaccessreviews|token)(\/|$)/;

/** Follows the caches and the requests of one process, to tell what it wrote and what it could have known then. */
export class ProcessFollower {
  readonly caches: CacheFollower[] = [];
  /** The decisions include only the writes that were acknowledged to the process. */
  readonly decisions: Decision[] = [];
  readonly #process: DaemonProcess;
  readonly #history: StoreHistory;
  readonly #clock: Clock;
  #sequence = 0;
  readonly #activity = new Activity();
  readonly #controllers = new Map(
    SELF_CONTAINED.map((author) => [author, { activity: new Activity(), idleViews: [] as View[] }]),
  );

  constructor(process: DaemonProcess, history: StoreHistory, clock: Clock) {
    this.#process = process;
    this.#history = history;
    this.#clock = clock;
  }

  addCache(reflected: ReflectedCache): void {
    this.caches.push(new CacheFollower(reflected, this.#history, this.#clock));
  }

  stop(): void {
    for (const cache of this.caches) {
      cache.stop();
    }
  }

  /** See `InternalsObserver.onRequest`. */
  onRequest(request: ApiRequest): (response?: ApiResponse) => void {
    if (request.path.includes('watch=true')) {
      return () => undefined;
    }
    const sentMs = this.#clock.now();
    const process = this.#process;
    const author = authorOf(process, request);
    // A leader that renews its Lease is not paused.
    if (process.kind === 'controller-manager' && request.path.includes('/leases/')) {
      this.#noteIdleControllers(sentMs);
    }

    const { activity = this.#activity, idleViews = [] } = this.#controllers.get(author) ?? {};
    const plannedMs = activity.oldestPlanMs(sentMs);
    const view = this.#viewAt(plannedMs);
    const sequence = this.#sequence++;
    const waiting = this.#waitingFor(request, author);
    for (const each of waiting) {
      each.requestBegan(sentMs);
    }

    return (response) => {
      const status = response?.status ?? 500;
      for (const each of waiting) {
        each.requestEnded(status, this.#clock.now());
      }
      if (response === undefined || status >= 300 || request.method === 'GET' || UNJUDGED.test(request.path)) {
        return;
      }
      const write = causedBy(request, response, this.#history.between(undefined, view.lastRevision));
      if (write === undefined) {
        return;
      }
      const { method } = request;
      this.decisions.push({ ...write, process, author, method, sequence, sentMs, plannedMs, view, idleViews });
    };
  }

  /** Any controller may be waiting for its account or its token, which the manager requests. */
  #waitingFor({ path }: ApiRequest, author: string): readonly Activity[] {
    const isForAccount = path.includes('/kube-system/serviceaccounts');
    const controllers = [...this.#controllers].filter(([name]) => isForAccount || name === author);
    return [this.#activity, ...controllers.map(([, { activity }]) => activity)];
  }

  #noteIdleControllers(nowMs: number): void {
    for (const { activity, idleViews } of this.#controllers.values()) {
      if (activity.isIdle(nowMs) && idleViews.length < IDLE_VIEWS_MAX) {
        idleViews.push(this.#viewAt(activity.oldestPlanMs(nowMs)));
      }
    }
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
  if (kind !== 'controller-manager') {
    return kind;
  }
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
  if (name === undefined) {
    return writes.find((write) => write.revision === revision && write.before === undefined);
  }
  const key = namespace === undefined ? name : `${namespace}/${name}`;
  const own = writes.filter((write) => write.key === key && isOfResource(write, plural));
  if (method === 'DELETE') {
    // Meanwhile another client may have deleted another object of this name.
    const deletions = own.filter(isDeletion);
    return deletions.find(({ before }) => body.includes(`"${before?.metadata?.uid}"`)) ?? deletions[0];
  }
  if (subresource === 'binding') {
    return own.find(isBinding);
  }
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
  if (after === undefined) {
    return true;
  }
  return after.metadata?.deletionTimestamp !== before?.metadata?.deletionTimestamp;
}

export function isBinding({ before, after }: Write<Pod>): boolean {
  return before !== undefined && !before.spec?.nodeName && Boolean(after?.spec?.nodeName);
}
