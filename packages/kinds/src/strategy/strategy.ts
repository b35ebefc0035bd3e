// The contract between the API server's generic verbs and a kind.
//
// The problem. Kinds differ in what is valid, what may change and how they are printed. They must not differ in how a
// conflict, a dry run or a deletion works, because every client and controller relies on that.
//
// The idea. The verbs own everything that kinds share, and ask a `Strategy` for the rest. A built-in kind is one such
// object, and so is a custom resource, whose strategy is made from its schema.
//
// The invariant. A strategy is pure: time, randomness and the user arrive as values, and no method changes its
// arguments. An update calls it again after each conflict, a dry run calls it without writing, and `old` is the object
// that the watch cache shares among all requests. A strategy with a side effect would act twice, or for a write that
// never happens. Allocating a Service's address has such an effect, so the verbs do that, and undo it after a failure.
//
// Upstream: k8s.io/apiserver/pkg/registry/rest, RESTCreateStrategy, RESTUpdateStrategy, RESTGracefulDeleteStrategy.

import type { ApiObject, FieldError, TableRowCondition } from '@wherry/api';
import type { CheckSignature, Gated, IpFamily } from '@wherry/formats';

/**
 * Built-in kinds do not implement it by hand but call `defineStrategy`, which fills in the defaults.
 *
 * Before it calls `prepareForCreate` or `prepareForUpdate`, the registry has:
 * - on create: decoded and defaulted the body, run mutating admission, set the name (from `generateName`), namespace,
 *   uid, creationTimestamp and generation, and dropped `status` according to `acceptsStatus`;
 * - on update: decoded and defaulted the body, and copied immutable metadata from the old object, and `status`
 *   according to `acceptsStatus`;
 * - on an update of the status subresource: copied all but `metadata` and `status` from the old object;
 * - always: dropped the fields whose feature gate is off.
 *
 * After `prepareForUpdate` it increments `metadata.generation` if anything outside metadata and status has changed,
 * and skips the write if nothing has. It also validates ObjectMeta, so `validate` covers only the rest of the object.
 */
export interface Strategy<T extends ApiObject = ApiObject> {
  /**
   * One message per violation. `isPrefix`: the name is a `generateName`.
   * @default a DNS-1123 subdomain
   */
  readonly validateName?: (name: string, isPrefix: boolean) => readonly string[];
  /**
   * Accepts finalizers without a domain, as upstream does for some kinds.
   * @default false
   */
  readonly allowUnqualifiedFinalizers?: boolean;
  /**
   * Whether `metadata.generation` counts changes: from 1 on create, or with 'changes only' from 0.
   * @default false
   */
  readonly generation?: boolean | 'changes only';
  /** Upstream counts the generation of this kind before it drops the fields of disabled features. */
  readonly countsDisabledFields?: boolean;
  /**
   * The field that upstream compares with `reflect.DeepEqual` to count generations. An empty list or map in it is
   * stored as none, so it is a change each time that it is sent.
   */
  readonly countsEmptyIn?: string;
  /**
   * When a write to the main resource may set `status` although there is a status subresource.
   * @default 'never'
   */
  readonly acceptsStatus?: 'never' | 'on create';
  /**
   * A PUT of a missing object creates it.
   * @default false
   */
  readonly allowCreateOnUpdate?: boolean;
  /**
   * A PUT without a resourceVersion is accepted.
   * @default true
   */
  readonly allowUnconditionalUpdate?: boolean;
  /**
   * The propagation policy of a DELETE that specifies none. With 'always background', one that it specifies is ignored.
   * @default 'background'
   */
  readonly defaultDeletion?: 'orphan' | 'background' | 'always background';

  prepareForCreate(object: T, context: StrategyContext): T;
  validate(object: T, context: StrategyContext): readonly FieldError[];
  prepareForUpdate(next: T, old: T, context: StrategyContext): T;
  validateUpdate(next: T, old: T, context: StrategyContext): readonly FieldError[];
  /** The keys are the names of subresources: 'status', 'ephemeralcontainers', 'resize', 'approval', 'finalize'. */
  readonly subresources?: Readonly<Record<string, UpdateStrategy<T>>>;

  /** The Warning headers for a create (`old` is undefined) or an update. */
  warnings?(object: T, old: T | undefined): readonly string[];
  /** The selectable fields besides metadata.name and metadata.namespace. A missing value is ''. */
  readonly fieldSelectors?: Readonly<Record<string, (object: T) => string>>;

  /**
   * The Table's columns, including the name.
   * @default Name and "Created At"
   */
  readonly columns?: readonly Column<T>[];
  rowConditions?(object: T): readonly TableRowCondition[];

  /**
   * Returns the grace period in seconds, where 0 deletes at once. Only kinds with graceful deletion (pods) have it.
   * @param requested the `gracePeriodSeconds` of the DELETE
   */
  gracefulDeletion?(object: T, requested: number | bigint | undefined): number | bigint;
  /** Returns the object as the first DELETE leaves it, for kinds that need cleanup before they are removed (CRDs). */
  markForDeletion?(object: T, now: string): T;
  /** The reason to forbid a DELETE of this name, if there is one. */
  whyUndeletable?(name: string): string | undefined;
}

/** The strategy of a subresource that can be updated. */
export interface UpdateStrategy<T extends ApiObject = ApiObject> {
  prepareForUpdate(next: T, old: T, context: StrategyContext): T;
  validateUpdate(next: T, old: T, context: StrategyContext): readonly FieldError[];
  warnings?(next: T): readonly string[];
}

export interface StrategyContext extends Gated {
  /** The wall clock, in milliseconds. */
  readonly nowMs: number;
  /** The same instant as a metav1.Time: RFC 3339, whole seconds, UTC. */
  readonly now: string;
  /** A fresh UUID. */
  readonly uuid: string;
  readonly user: StrategyUser;
  /** The IP families of the cluster's Service ranges, the default first. */
  readonly serviceFamilies: readonly IpFamily[];
  readonly checkSignature: CheckSignature;
}

export interface StrategyUser {
  readonly name: string;
  readonly uid: string;
  readonly groups: readonly string[];
  readonly extra: Readonly<Record<string, readonly string[]>>;
}

export type CellValue = string | number | bigint | boolean | null;

export interface Column<T extends ApiObject = ApiObject> {
  /** The column's name as upstream prints it: "Ready", "Nominated Node". */
  readonly name: string;
  readonly type: 'string' | 'integer' | 'number' | 'boolean' | 'date';
  /** 'name' for the name column. */
  readonly format?: string;
  readonly description: string;
  /**
   * 0 is always shown, 1 only with `-o wide`.
   * @default 0
   */
  readonly priority?: number;
  /** `nowMs` is the wall clock, for ages such as "5m". `listed` has all objects of the table, if it answers a list. */
  cell(object: T, nowMs: number, listed?: readonly T[]): CellValue;
}
