import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gateNames, gateTable, upstreamGate } from '@wherry/formats';
import { expect, it } from 'vitest';
import { gatesPagePath, renderGatesPage } from '../../scripts/reference/gates-page.ts';
import { root } from './sources.ts';

const gates = gateNames().map((name) => ({ name, ...gateTable[name] }));

function exists(test: string): boolean {
  const [, file = '', words = ''] = /^(\S+\.test\.ts): (.{8,})$/.exec(test) ?? [];
  const path = join(root, 'packages', file);
  return words !== '' && existsSync(path) && readFileSync(path, 'utf8').includes(words);
}

it('each feature that works names a test that exists', () => {
  const wrong = gates.filter(({ state, test }) => state === 'works' && !exists(test));
  expect(wrong.map(({ name, test }) => `${name}: ${test}`)).toEqual([]);
});

it('each absent feature that upstream has on says what its user sees', () => {
  const silent = gates.filter(({ name, state, notice }) => state === 'absent' && upstreamGate(name).default && !notice);
  expect(silent.map(({ name }) => name)).toEqual([]);
});

it('a feature that works and that upstream has off can be switched, and the manual says to what end', () => {
  const fixed = gates.filter(
    ({ name, state, switchedIn, otherwise }) =>
      state === 'works' && (switchedIn ? !otherwise : !upstreamGate(name).default),
  );
  expect(fixed.map(({ name }) => name)).toEqual([]);
});

it(`${gatesPagePath} is current: "npm run reference" rewrites it`, () => {
  expect(readFileSync(join(root, gatesPagePath), 'utf8')).toBe(renderGatesPage());
});
