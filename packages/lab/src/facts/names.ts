// The names of facts. They name roles and not instances, so that they do not depend on who happened to lead.

export const WRITE_HUNG = 'a write hung';
export const WATCH_ENDED = 'a watch ended';
export const WATCH_EXPIRED = 'a watch got 410';
export const CLIENT_TIMED_OUT = 'a client timed out';
export const CLIENT_LISTED_AGAIN = 'a client listed again';
export const REVISION_WENT_BACK = 'the resourceVersion went back';

/** `write` and `read` are requests of the background load, and `client` is one of a `clients` step. */
export type Sender = 'write' | 'read' | 'client';

export const gotStatus = (sender: Sender, status: number): string => `a ${sender} got ${status}`;
export const exited = (kind: string): string => `${kind} exited`;
export const restarted = (kind: string): string => `${kind} was restarted`;
export const ranOutOfMemory = (kind: string): string => `${kind} ran out of memory`;
export const listedAgain = (kind: string): string => `${kind} listed again`;

const daemonKinds =
  'store|apiserver|scheduler|controller-manager|kubelet|proxy|hollow-nodes|dns|ingress|metrics-server|local-path|balancer';

export type FactSource = 'requests' | 'exits';

/** The part of a record that shows a fact about a daemon. The lab's own clients see all others. */
export function sourceOf(fact: string): FactSource | undefined {
  const [kind = ''] = fact.split(' ');
  if (!daemonKinds.split('|').includes(kind)) {
    return undefined;
  }
  return fact === listedAgain(kind) ? 'requests' : 'exits';
}

/** Every name that the condition `fact` takes. */
export const FACT_PATTERN = `^(${[
  WRITE_HUNG,
  WATCH_ENDED,
  WATCH_EXPIRED,
  REVISION_WENT_BACK,
  CLIENT_TIMED_OUT,
  CLIENT_LISTED_AGAIN,
  'a (write|read|client) got [45]\\d\\d',
  `(${daemonKinds}) (exited|was restarted|ran out of memory)`,
  '(scheduler|controller-manager|kubelet) listed again',
].join('|')})$`;
