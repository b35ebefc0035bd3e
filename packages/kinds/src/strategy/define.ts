// Builds a Strategy from the few hooks that a kind needs. Upstream's kinds implement every method of
// RESTCreateStrategy and RESTUpdateStrategy, and a second strategy for their status, by hand.

import type { ApiObject } from '@wherry/api';
import { type ErrorList, withDeclaredLast } from '../validation/errors.ts';
import { withOldMetadata } from './old-metadata.ts';
import type { Strategy, StrategyContext, UpdateStrategy } from './strategy.ts';

type Validator<T> = (errors: ErrorList, object: T, context: StrategyContext) => void;
type ChangeValidator<T> = (errors: ErrorList, next: T, old: T, context: StrategyContext) => void;

/**
 * The argument of {@link defineStrategy}: a Strategy in which everything is optional, and validation is split into
 * hooks that append to an error list. The registry never sees it.
 *
 * - `Strategy.validate` runs `validateObject`, then `validateCreate`.
 * - `Strategy.validateUpdate` runs `validateObject` and `validateChange`, as `validationOnUpdate` says.
 * - `Strategy.subresources.status` runs `prepareForStatus`, `validateStatus` and `statusWarnings`.
 */
export interface StrategyOptions<T extends ApiObject>
  extends Omit<Partial<Strategy<T>>, 'validate' | 'validateUpdate' | 'subresources'> {
  /** The rules for any version of the object, on create and on update. */
  readonly validateObject?: Validator<T>;
  /** Further rules for a new object. */
  readonly validateCreate?: Validator<T>;
  /** The rules for an update, such as immutable fields. */
  readonly validateChange?: ChangeValidator<T>;
  /**
   * Follows upstream for each kind, because clients see the order of errors.
   * @default 'object first'
   */
  readonly validationOnUpdate?: 'object first' | 'change first' | 'change only';
  readonly prepareForStatus?: (next: T, old: T, context: StrategyContext) => T;
  readonly validateStatus?: ChangeValidator<T>;
  readonly statusWarnings?: (next: T) => readonly string[];
  /**
   * A status update cannot change labels, annotations, owner references, finalizers or the deletion time.
   * @default false
   */
  readonly statusKeepsMetadata?: boolean;
  /** Subresources other than status. */
  readonly subresources?: Readonly<Record<string, SubresourceOptions<T>>>;
}

export interface SubresourceOptions<T extends ApiObject> extends Omit<UpdateStrategy<T>, 'validateUpdate'> {
  readonly validateChange?: ChangeValidator<T> | undefined;
}

export function defineStrategy<T extends ApiObject>({
  prepareForCreate = identity,
  prepareForUpdate = identity,
  validateObject,
  validateCreate,
  validateChange,
  validationOnUpdate = 'object first',
  prepareForStatus = identity,
  validateStatus,
  statusWarnings,
  statusKeepsMetadata = false,
  subresources = {},
  ...rest
}: StrategyOptions<T>): Strategy<T> {
  const status: SubresourceOptions<T> = {
    prepareForUpdate: statusKeepsMetadata
      ? (next, old, context) => prepareForStatus(withOldMetadata(next, old), old, context)
      : prepareForStatus,
    validateChange: validateStatus,
    ...(statusWarnings && { warnings: statusWarnings }),
  };
  return {
    ...rest,
    prepareForCreate,
    prepareForUpdate,
    validate: (object, context) => {
      const errors: ErrorList = [];
      validateObject?.(errors, object, context);
      validateCreate?.(errors, object, context);
      return withDeclaredLast(errors);
    },
    validateUpdate: (next, old, context) => {
      const errors: ErrorList = [];
      if (validationOnUpdate === 'object first') {
        validateObject?.(errors, next, context);
      }
      validateChange?.(errors, next, old, context);
      if (validationOnUpdate === 'change first') {
        validateObject?.(errors, next, context);
      }
      return withDeclaredLast(errors);
    },
    subresources: Object.fromEntries(
      Object.entries({ status, ...subresources }).map(([name, options]) => [name, defineSubresource(options)]),
    ),
  };
}

/** The strategy for kinds of which the server validates only the metadata. */
export const defaultStrategy: Strategy = defineStrategy<ApiObject>({});

function defineSubresource<T extends ApiObject>({ validateChange, ...rest }: SubresourceOptions<T>): UpdateStrategy<T> {
  return {
    ...rest,
    validateUpdate: (next, old, context) => {
      const errors: ErrorList = [];
      validateChange?.(errors, next, old, context);
      return withDeclaredLast(errors);
    },
  };
}

function identity<T>(object: T): T {
  return object;
}
