// Upstream: k8s.io/apiserver/pkg/util/flowcontrol/request/mutating_work_estimator.go and watch_tracker.go.
import type { RequestInfo } from '../../request/request-info.ts';
import type { Level } from './levels.ts';
import { LEVEL_FRACTION_MAX } from './list-seats.ts';

/** Sending an event to this many watchers is estimated to take one seat for `EVENT_MS`. */
const WATCHERS_PER_SEAT = 10;
const EVENT_MS = 5;
const SEATS_MAX = 10;

export interface WorkEstimate {
  readonly seats: number;
  /** How long the request keeps its seats after its response. */
  readonly lingerMs: number;
}

const oneSeat: WorkEstimate = { seats: 1, lingerMs: 0 };

interface Watching {
  readonly scope: Readonly<Record<'namespace' | 'name' | 'nodeName', string | undefined>>;
}

/** @param watchers returns all those of the resource */
export type EstimateWrite = (info: RequestInfo, watchers: () => Iterable<Watching>, level: Level) => WorkEstimate;

/** Upstream's way: a write pays for the watchers that it may notify. */
export const seatsForWatchers: EstimateWrite = (info, watchers, level) => {
  if (info.resource === 'serviceaccounts' && info.subresource === 'token') {
    return oneSeat;
  }
  let count = 0;
  for (const { scope } of watchers()) {
    // The request does not tell a pod's node. Only one kubelet gets the event, so none is counted.
    const isOfOneNode = info.resource === 'pods' && Boolean(scope.nodeName);
    const isInScope = (scope.namespace ?? info.namespace) === info.namespace && (scope.name ?? info.name) === info.name;
    if (isInScope && !isOfOneNode) {
      count += 1;
    }
  }
  if (count < WATCHERS_PER_SEAT) {
    return oneSeat;
  }
  const wanted = Math.ceil(count / WATCHERS_PER_SEAT);
  const seats = Math.min(wanted, SEATS_MAX, seatsMaxOf(level));
  return { seats, lingerMs: (wanted * EVENT_MS) / seats };
};

/** The mitigation `free-watchers`. */
export const freeWatchers: EstimateWrite = () => oneSeat;

/** In a level with queues, one flow must not take all seats with the first request of each of its queues. */
function seatsMaxOf({ configuration, seats: { nominal } }: Level): number {
  const handSize = configuration.spec?.limited?.limitResponse?.queuing?.handSize;
  if (handSize === undefined) {
    return SEATS_MAX;
  }
  return Math.max(1, Math.min(Math.ceil(nominal * LEVEL_FRACTION_MAX), Math.floor(nominal / handSize)));
}
