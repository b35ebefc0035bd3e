// Only the package `wherry` is published. The others are private, so any of their exports may go.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { root } from './sources.ts';

it('the published package declares every name that users import', () => {
  const declarations = readFileSync(join(root, 'packages/cli/src/library/types.ts'), 'utf8');
  const names = [...declarations.matchAll(/^export (?:type|interface|declare function) (\w+)/gm)].map(
    ([, name]) => name,
  );
  const published =
    'CheckedCluster CheckResult Cluster ClusterOptions Duration Fault FaultKind FaultOptions Manifest Signal startCluster';
  expect(names).toEqual(expect.arrayContaining(published.split(' ')));
});
