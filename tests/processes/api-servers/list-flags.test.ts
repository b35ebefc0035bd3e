// "wherry up" joins the repeats of exactly those flags that the daemons and the official programs take several times.
import { join } from 'node:path';
import { extraFlagOptions, joinValues } from '@wherry/presets';
import { expect, test } from 'vitest';
import { officialComponents } from '../../../packages/cli/src/state/official.ts';
import { officialFolder } from '../../harness/official-programs.ts';
import { repository } from '../../harness/repository.ts';
import { run } from '../../harness/run.ts';

const joined = (option, name) => joinValues(option, name, ['a', 'b']);

/** `up` manages the first ones. The last three have one value upstream. */
const notJoined = /^(initial-.*|etcd-servers|bind-address|boot-id-file|cluster-cidr)$/;

test.each(extraFlagOptions)("the list flags of Wherry's $kind", async ({ kind, option }) => {
  const { stdout } = await run(join(repository, 'wherry'), ['daemon', 'exec', kind, '--help']);
  const lists = [...stdout.matchAll(/--([a-z0-9-]+) <list>/g)].map(([, name]) => name);
  expect(lists).toContain('feature-gates');
  expect(lists.filter((name) => !notJoined.test(name) && joined(option, name) === 'b')).toEqual([]);
});

function wantedFor(name, type) {
  // This map is made with NewMapStringStringNoSplit, which its type does not show.
  if (/^(stringArray|namedCertKey|reserved-memory)$/.test(type) || name === 'oidc-required-claim') {
    return 'a\nb';
  }
  return /^(strings|map|colonSeparated|stringToString|\[\]|pattern=)/.test(type) ? 'a,b' : 'b';
}

for (const component of ['apiserver', 'scheduler', 'controller-manager', 'kubelet']) {
  const { program } = officialComponents[component];
  const folder = await officialFolder([program]);
  test.runIf(folder)(`the flags of the official ${program}`, async () => {
    const { stdout } = await run(join(folder, program), ['--help']);
    const flags = [...stdout.matchAll(/^ +(?:-., )?--([a-z0-9-]+) (\S*)/gm)].filter(
      ([, name]) => !notJoined.test(name),
    );
    expect(flags.length).toBeGreaterThan(40);
    expect(
      flags.filter(([, name, type]) => joined(`${program}-arg`, name) !== wantedFor(name, type)).map(([line]) => line),
    ).toEqual([]);
  });
}
