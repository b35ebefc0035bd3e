import type { ApiObject } from '@wherry/api';
import type { Findings } from '../validation/errors.ts';
import type { Strategy, StrategyContext, UpdateStrategy } from './strategy.ts';

type Check<T> = (findings: Findings, object: T, context: StrategyContext) => void;
type UpdateCheck<T> = (findings: Findings, next: T, old: T, context: StrategyContext) => void;

/** A strategy as its kind describes it: only what differs from doing nothing. */
export interface Rules<T extends ApiObject>
  extends Omit<
    Partial<Strategy<T>>,
    'validate' | 'validateUpdate' | 'subresources' | 'prepareForCreate' | 'prepareForUpdate'
  > {
  readonly prepareForCreate?: (object: T, context: StrategyContext) => T;
  readonly prepareForUpdate?: (next: T, old: T, context: StrategyContext) => T;
  /** Holds for the object at any time: checked on create, and on update as `checksOnUpdate` says. */
  readonly check?: Check<T>;
  /** Holds when the object is created, beside `check`. */
  readonly checkCreate?: Check<T>;
  /** What an update may not change. */
  readonly checkUpdate?: UpdateCheck<T>;
  /** Which of the two rules speaks first when an object is updated: clients see the order. @default 'whole first' */
  readonly checksOnUpdate?: 'whole first' | 'changes first' | 'changes only';
  readonly checkStatus?: UpdateCheck<T>;
  readonly statusWarnings?: (next: T) => readonly string[];
  readonly prepareForStatus?: (next: T, old: T, context: StrategyContext) => T;
  /** A write of the status leaves labels, annotations, owners and finalizers alone. @default false */
  readonly statusKeepsMetadata?: boolean;
  /** Subresources other than status. */
  readonly subresources?: Readonly<Record<string, UpdateRules<T>>>;
}

export interface UpdateRules<T extends ApiObject> {
  readonly prepare: (next: T, old: T, context: StrategyContext) => T;
  readonly check?: UpdateCheck<T>;
  readonly warnings?: (next: T) => readonly string[];
}

/** The strategy of a kind that follows `rules`. */
export function strategyOf<T extends ApiObject>(rules: Rules<T>): Strategy<T> {
  const {
    check,
    checkCreate,
    checkUpdate,
    checksOnUpdate = 'whole first',
    checkStatus,
    statusWarnings,
    prepareForStatus = same,
    statusKeepsMetadata = false,
    subresources,
    prepareForCreate = same,
    prepareForUpdate = same,
    ...rest
  } = rules;
  return {
    ...rest,
    prepareForCreate,
    prepareForUpdate,
    validate: (object, context) => {
      const findings: Findings = [];
      check?.(findings, object, context);
      checkCreate?.(findings, object, context);
      return findings;
    },
    validateUpdate: (next, old, context) => {
      const findings: Findings = [];
      if (checksOnUpdate === 'whole first') check?.(findings, next, context);
      checkUpdate?.(findings, next, old, context);
      if (checksOnUpdate === 'changes first') check?.(findings, next, context);
      return findings;
    },
    subresources: {
      status: updateStrategyOf({
        prepare: statusKeepsMetadata
          ? (next, old, context) => prepareForStatus(withMetadataOf(next, old), old, context)
          : prepareForStatus,
        ...(checkStatus && { check: checkStatus }),
        ...(statusWarnings && { warnings: statusWarnings }),
      }),
      ...mapValues(subresources ?? {}, updateStrategyOf),
    },
  };
}

/** For kinds of which only the metadata means anything to the server. */
export const defaultStrategy: Strategy = strategyOf<ApiObject>({});

function updateStrategyOf<T extends ApiObject>(rules: UpdateRules<T>): UpdateStrategy<T> {
  return {
    ...(rules.warnings && { warnings: rules.warnings }),
    prepareForUpdate: rules.prepare,
    validateUpdate: (next, old, context) => {
      const findings: Findings = [];
      rules.check?.(findings, next, old, context);
      return findings;
    },
  };
}

function withMetadataOf<T extends ApiObject>(next: T, old: T): T {
  const { annotations: _a, finalizers: _f, labels: _l, ownerReferences: _o, ...own } = next.metadata ?? {};
  const { annotations, finalizers, labels, ownerReferences } = old.metadata ?? {};
  const kept = Object.entries({ annotations, finalizers, labels, ownerReferences }).filter(([, value]) => value);
  return { ...next, metadata: { ...own, ...Object.fromEntries(kept) } };
}

function mapValues<A, B>(record: Readonly<Record<string, A>>, map: (value: A) => B): Record<string, B> {
  return Object.fromEntries(Object.entries(record).map(([key, value]) => [key, map(value)]));
}

function same<T>(object: T): T {
  return object;
}
