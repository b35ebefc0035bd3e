import type { ApiObject } from '@wherry/api';
import type { ServedKind } from '../../resources/served-kind.ts';
import { type Asked, isOwnShape, shownIn, type Telling } from './admission-request.ts';

/** An object in the versions in which it is asked for: converted once, written once, however many look at it. */
export class Shown {
  readonly #asked: Asked;
  readonly #object: ApiObject | undefined;
  readonly #objects = new Map<ServedKind, Promise<ApiObject | null>>();
  readonly #texts = new Map<ServedKind, Promise<string>>();

  /** @param object as plugins see it */
  constructor(asked: Asked, object: ApiObject | undefined) {
    this.#asked = asked;
    this.#object = object;
  }

  /** Of an excerpt its own, which are none. */
  get labels(): Readonly<Record<string, string>> | undefined {
    if (this.#object?.metadata === undefined) return undefined;
    return this.#asked.excerpt === undefined ? (this.#object.metadata.labels ?? {}) : {};
  }

  /** Null where there is none. @throws StatusError when it cannot be converted */
  object(telling: Telling): Promise<ApiObject | null> {
    return once(this.#objects, telling, async () =>
      this.#object === undefined ? null : await shownIn(telling, this.#asked, this.#object),
    );
  }

  /** As JSON. @throws StatusError when it cannot be converted */
  text(telling: Telling): Promise<string> {
    return once(this.#texts, telling, async () => JSON.stringify(await this.object(telling)));
  }
}

function once<T>(known: Map<ServedKind, Promise<T>>, { served }: Telling, make: () => Promise<T>): Promise<T> {
  let made = known.get(served);
  if (made === undefined) {
    made = make();
    known.set(served, made);
  }
  return made;
}

/** What was there before. Evictions and the like come with the pod, which is no earlier state of them. */
export function shownOld(asked: Asked): Shown {
  const isEarlier = asked.excerpt !== undefined || isOwnShape(asked.asPut);
  return new Shown(asked, isEarlier ? asked.attributes.old : undefined);
}
