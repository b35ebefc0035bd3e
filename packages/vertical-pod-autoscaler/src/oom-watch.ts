import type { Stored } from '@wherry/api';
import { type Pod, quantityValue } from '@wherry/api';
import type { Change, Informer } from '@wherry/client';

/** An OOM kill of a container. */
export interface Oom {
  readonly podUid: string;
  readonly container: string;
  readonly atMs: number;
  readonly requestedBytes: number;
}

/** Most kills that are buffered; the oldest are dropped. */
const WAITING_MAX = 5000;

/** Buffers the OOM kills seen in pod updates until `take` is called. */
export class OomWatch {
  #seen: Oom[] = [];

  constructor(pods: Informer<Stored<Pod>>) {
    pods.onChange((change) => {
      this.#seen.push(...newOoms(change));
      if (this.#seen.length > WAITING_MAX) {
        this.#seen = this.#seen.slice(-WAITING_MAX);
      }
    });
  }

  take(): readonly Oom[] {
    const taken = this.#seen;
    this.#seen = [];
    return taken;
  }
}

function newOoms({ object, previous }: Change<Stored<Pod>>): readonly Oom[] {
  const before = new Map(previous?.status?.containerStatuses?.map(({ name, restartCount }) => [name, restartCount]));
  return (object.status?.containerStatuses ?? []).flatMap(({ name, restartCount, lastState }) => {
    const { reason, finishedAt = '' } = lastState?.terminated ?? {};
    if (reason !== 'OOMKilled' || restartCount <= (before.get(name) ?? restartCount)) {
      return [];
    }
    const memory =
      previous?.spec?.containers.find((container) => container.name === name)?.resources?.requests?.['memory'] ?? '0';
    const podUid = object.metadata.uid;
    return [{ podUid, container: name, atMs: Date.parse(finishedAt), requestedBytes: quantityValue(memory) }];
  });
}
