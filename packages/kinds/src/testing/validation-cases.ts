// Helpers for table tests of strategies: they run one as the registry does and return its errors as strings.
import { type ApiObject, applyDefaults, fieldErrorText, parseGroupVersion } from '@wherry/api';
import type { Strategy, StrategyContext } from '../strategy/strategy.ts';

export const testContext: StrategyContext = {
  nowMs: Date.parse('2026-01-02T03:04:05Z'),
  now: '2026-01-02T03:04:05Z',
  uuid: '6b1ecf2e-95a4-4a4f-9d3c-2d2c2a7a8f01',
  user: { name: 'alice', uid: 'u-1', groups: ['dev', 'system:authenticated'], extra: { scope: ['a'] } },
  serviceFamilies: ['IPv4'],
  checkSignature: () => true,
};

/** The object as the registry passes it to a strategy: defaulted, with a uid and a creation timestamp. */
export function received<T extends ApiObject>(object: T): T {
  const { group, version } = parseGroupVersion(object.apiVersion ?? '') ?? { group: '', version: 'v1' };
  const copy = structuredClone(object);
  const metadata = { uid: 'uid-1', creationTimestamp: testContext.now, ...copy.metadata };
  return applyDefaults(group, version, object.kind ?? '', { ...copy, metadata }) as T;
}

/** The errors of a create, after `prepareForCreate`. */
export function createErrors<T extends ApiObject>(
  strategy: Strategy<T>,
  object: T,
  context = testContext,
): readonly string[] {
  const prepared = strategy.prepareForCreate(received(object), context);
  return strategy.validate(prepared, context).map(fieldErrorText);
}

export function created<T extends ApiObject>(strategy: Strategy<T>, object: T): T {
  return strategy.prepareForCreate(received(object), testContext);
}

/** The errors of an update from `old` to `next`, after `prepareForUpdate`. */
export function updateErrors<T extends ApiObject>(
  strategy: Strategy<T>,
  old: T,
  next: T,
  context = testContext,
): readonly string[] {
  const prepared = strategy.prepareForUpdate(received(next), old, context);
  return strategy.validateUpdate(prepared, old, context).map(fieldErrorText);
}

export function subresourceErrors<T extends ApiObject>(
  strategy: Strategy<T>,
  subresource: string,
  old: T,
  next: T,
): readonly string[] {
  const rules = strategy.subresources?.[subresource];
  if (rules === undefined) {
    throw new Error(`The strategy has no subresource ${subresource}`);
  }
  return rules.validateUpdate(rules.prepareForUpdate(next, old, testContext), old, testContext).map(fieldErrorText);
}

/** The cells of an object's Table row, by column name. */
export function row<T extends ApiObject>(strategy: Strategy<T>, object: T): Readonly<Record<string, unknown>> {
  const columns = strategy.columns ?? [];
  return Object.fromEntries(columns.map((column) => [column.name, column.cell(object, testContext.nowMs, [object])]));
}
