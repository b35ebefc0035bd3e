import { readFileSync } from 'node:fs';
import { failureFlags, isMitigated, mitigationNames, mitigationsOf, parseFlags } from '@wherry/daemon';
import { describe, expect, test } from 'vitest';
import { changeFailures, failureFlagsFor, mitigations } from './mitigations.ts';

test('the table, the daemons and the manual know the same mitigations', () => {
  const page = readFileSync(new URL('../../../docs/learn/lab/mitigations.md', import.meta.url), 'utf8');
  const documented = [...page.matchAll(/^### `(.+)`$/gm)].map(([, name]) => name);
  expect(mitigations.map(({ name }) => name)).toEqual(mitigationNames);
  expect(documented).toEqual(mitigationNames);
});

describe('changeFailures', () => {
  const one = { failures: 'upstream', mitigations: ['startup-gate'] };

  test.each([
    ['a new cluster fails as upstream', {}, {}, { failures: 'upstream' }],
    ['a mitigation needs no other option', {}, { mitigation: ['startup-gate'] }, one],
    ['omitted options keep what is recorded', one, {}, one],
    ['a mitigation is added once', one, { mitigation: ['startup-gate'] }, one],
    ['a hyphen switches it off', one, { mitigation: ['startup-gate-'] }, { failures: 'upstream' }],
    ['a mitigated cluster records no single mitigation', one, { failures: 'mitigated' }, { failures: 'mitigated' }],
  ])('%s', (_what, recorded, changes, expected) => {
    expect(changeFailures(recorded, changes)).toEqual(expected);
  });

  test('refuses an unknown name, and one mitigation in a cluster that has them all', () => {
    expect(() => changeFailures(one, { mitigation: ['magic'] })).toThrow('There is no mitigation "magic"');
    expect(() => changeFailures({ failures: 'mitigated' }, { mitigation: ['startup-gate-'] })).toThrow(
      'needs --failures upstream',
    );
  });
});

test('a daemon has the mitigations that its flags name, and none without flags', () => {
  const namesOn = (kind, settings) => {
    const host = { mitigations: mitigationsOf(parseFlags(failureFlags, failureFlagsFor(kind, settings))) };
    return mitigationNames.filter((name) => isMitigated(host, name));
  };
  const settings = { failures: 'upstream', mitigations: ['startup-gate', 'early-election'] };
  expect(namesOn('apiserver', settings)).toEqual(['startup-gate']);
  expect(namesOn('proxy', settings)).toEqual([]);
  expect(failureFlagsFor('apiserver', {})).toEqual([]);
  expect(namesOn('apiserver', {})).toEqual([]);
  expect(namesOn('apiserver', { failures: 'mitigated' })).toEqual(mitigationNames);
});
