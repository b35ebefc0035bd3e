import type { ApiAnswer, ApiRequest } from './api-client.ts';
import type { Resource } from './resources.ts';
import type { Sample } from './samples.ts';
import type { Schemas } from './schema.ts';

/**
 * A request that is retried, because some objects, such as RBAC rules and policies, take effect a moment after they are
 * written.
 */
export interface PatientRequest extends ApiRequest {
  /** Retries for a few seconds until the response has this status. The last responses are compared. */
  readonly until?: number;
}

/** A request, or a function that builds it from the same server's earlier responses. */
export type Step = PatientRequest | ((answers: readonly ApiAnswer[]) => ApiRequest);

/** A sequence of requests that is sent to both servers; each response is compared. */
export interface Case {
  /** Unique, and describes the requests. */
  readonly name: string;
  /** Requests that remove the leftovers of an earlier run. Their responses are not compared. */
  readonly before?: readonly ApiRequest[];
  readonly steps: readonly Step[];
}

/** The inputs from which suites build cases. */
export interface Material {
  readonly schemas: Schemas;
  readonly samples: readonly Sample[];
  readonly resources: ReadonlyMap<string, Resource>;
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
  if (found === undefined) throw new Error(`The official server has no ${apiVersion} ${kind}`);
  return found;
}
