import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import type { Context } from '../command-line/context.ts';
import { kubeconfigFile } from './kubeconfig.ts';

let home: string;
beforeAll(() => {
  home = mkdtempSync(join(tmpdir(), 'wherry-home-'));
  for (const cluster of ['default', 'other']) {
    mkdirSync(join(home, cluster));
    writeFileSync(join(home, cluster, 'kubeconfig'), '');
  }
});
afterAll(() => rmSync(home, { recursive: true }));

const chosen = (environment: Record<string, string>): string =>
  kubeconfigFile(
    { home, environment: { HOME: home, ...environment }, checkClusterFormat() {} } as unknown as Context,
    {},
  ).slice(home.length);

it('prefers the given kubeconfig, then the named cluster, then the default one', () => {
  expect(chosen({})).toBe('/default/kubeconfig');
  expect(chosen({ WHERRY_CLUSTER: 'other' })).toBe('/other/kubeconfig');
  expect(chosen({ WHERRY_CLUSTER: 'other', KUBECONFIG: join(home, 'default/kubeconfig') })).toBe('/default/kubeconfig');
});

it('never falls back to another cluster than the named one', () => {
  expect(() => chosen({ WHERRY_CLUSTER: 'gone' })).toThrow('WHERRY_CLUSTER names the cluster "gone"');
  expect(() => chosen({ WHERRY_CLUSTER: 'ohter' })).toThrow('does not exist; did you mean "other"?');
});
