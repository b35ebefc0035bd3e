import type { ApiAnswer, ApiRequest } from './api-client.ts';
import type { Resource } from './resources.ts';
import type { Sample } from './samples.ts';
import type { Schemas } from './schema.ts';

/**
 * A request that is retried, because some objects, such as RBAC rules and policies, take effect a moment after they are
 * written.
 */
export interface PatientRequest extends ApiRequest {
  /** Retries until the response has this status, which the official server must reach. The last responses are compared. */
  readonly until?: number;
  /** The official server must answer with this status, or else the request does not test what it was written for. */
  readonly expects?: number;
  /** The path of an object whose resourceVersion the body gets. After a conflict the request is sent again. */
  readonly revisionOf?: string;
}

/** A request, or a function that builds it from the same server's earlier responses. */
export type Step = PatientRequest | ((answers: readonly ApiAnswer[]) => PatientRequest);

/** A sequence of requests that is sent to both servers; each response is compared, with the events of each write. */
export interface Case {
  /** Describes the requests. Accepted differences refer to it. */
  readonly name: string;
  /** Requests that remove the leftovers of an earlier run. Their responses are not compared. */
  readonly before?: readonly ApiRequest[];
  readonly steps: readonly Step[];
  /** Requests that remove what the case has made. Their responses are not compared. */
  readonly after?: readonly ApiRequest[];
  /**
   * The case is drawn at random, so no accepted difference can name it. Only outcomes are compared, and only the
   * first step that differs is reported, since the later ones start from different objects.
   */
  readonly isRandom?: boolean;
  /** Times and IDs in this text are not masked in any response, so that it shows whether a sent one was stored. */
  readonly literals?: string;
  /** Removes what the case is not about from the body of a response, and from the object of an event. */
  readonly view?: (body: unknown) => unknown;
}

/** The inputs from which suites build cases. */
export interface Material {
  readonly schemas: Schemas;
  readonly samples: readonly Sample[];
  readonly resources: ReadonlyMap<string, Resource>;
  /** Those of Wherry's discovery. */
  readonly ownResources: ReadonlyMap<string, Resource>;
}

/** Cases of one suite run at the same time, after those of `prepare` and before those of `cleanUp`. */
export interface Suite {
  prepare?(material: Material): Iterable<Case>;
  cases(material: Material): Iterable<Case>;
  cleanUp?(material: Material): Iterable<Case>;
}

/** Where both servers keep the objects of the tests. */
export const namespace = 'oracle';

export function resourceOf({ resources }: Material, { apiVersion, kind }: Sample): Resource {
  const found = resources.get(`${apiVersion} ${kind}`);
  if (found === undefined) {
    throw new Error(`The official server has no ${apiVersion} ${kind}`);
  }
  return found;
}
