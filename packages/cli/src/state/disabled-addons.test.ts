import { expect, test } from 'vitest';
import { changeDisabled } from './disabled-addons.ts';

test.each([
  [undefined, undefined, []],
  [['dns'], undefined, ['dns']],
  [['dns'], ['metrics-server, ingress', 'ingress'], ['dns', 'ingress', 'metrics-server']],
  [[], ['traefik,coredns,local-storage'], ['dns', 'ingress', 'local-path']],
  [['dns', 'ingress'], ['coredns-,local-path-'], ['ingress']],
])('%j and --disable %j give %j', (recorded, changes, disabled) => {
  expect(changeDisabled(recorded, changes)).toEqual(disabled);
});

test.each(['servicelb', 'scheduler', '', 'dns--', 'constructor'])('refuses %j', (name) => {
  expect(() => changeDisabled([], [`dns,${name}`])).toThrow(`Cannot use --disable "${name}": the add-ons are dns,`);
});
