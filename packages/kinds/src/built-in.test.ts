import { resourceTable } from '@wherry/api';
import { describe, expect, it } from 'vitest';
import { strategyFor } from './built-in.ts';
import { defaultStrategy } from './strategy/define.ts';

/** Kinds that have no rules of their own upstream either. */
const plain = new Set([
  'bindings',
  'localsubjectaccessreviews',
  'selfsubjectaccessreviews',
  'selfsubjectreviews',
  'selfsubjectrulesreviews',
  'subjectaccessreviews',
  'tokenreviews',
]);

describe.each(
  resourceTable.map((resource) => [`${resource.group}/${resource.version}/${resource.resource}`, resource]),
)('%s', (_name, resource) => {
  const strategy = strategyFor(resource);

  it('has a strategy of its own unless it needs none', () => {
    expect(strategy === defaultStrategy).toBe(plain.has(resource.resource));
  });

  it('has rules for its subresources', () => {
    const hasStatus = resource.subresources.some(({ name }) => name === 'status');
    if (hasStatus) {
      expect(strategy.subresources).toHaveProperty('status');
    }
  });

  it('has distinct column names and a name column', () => {
    const columns = strategy.columns ?? [];
    const names = columns.map(({ name }) => name);
    expect(new Set(names).size).toBe(names.length);
    if (columns.length > 0) {
      expect(columns.some(({ format }) => format === 'name')).toBe(true);
    }
  });
});
