import { parseFlags } from '@wherry/daemon';
import { testAuthority } from '@wherry/daemon/testing';
import { expect, it } from 'vitest';
import { readFiles } from './files.ts';
import { flags } from './flags.ts';

const [clients, proxies] = await Promise.all([testAuthority('ca'), testAuthority('ca')]);
const contents = { clients: clients.cert, proxies: proxies.cert, both: `${proxies.cert}\n${clients.cert}` };

function read(authority, ...args) {
  const optional = Object.entries(flags).map(([name, flag]) => [name, { ...flag, optional: true }]);
  const values = parseFlags(Object.fromEntries(optional), [
    '--client-ca-file=clients',
    '--service-account-key-file=sa.pub',
    `--requestheader-client-ca-file=${authority}`,
    ...args,
  ]);
  return readFiles(values, { readFile: async (path) => Buffer.from(contents[path] ?? '') }, {});
}

it.each([
  ['proxies', [], ['front-proxy-client']],
  ['proxies', ['--requestheader-allowed-names='], []],
  ['both', ['--requestheader-allowed-names=proxy'], ['proxy']],
])('the front proxy’s CA may be "%s" with %j', async (authority, args, allowedNames) => {
  expect((await read(authority, ...args)).frontProxy).toMatchObject({ allowedNames });
});

const overlap = '--requestheader-client-ca-file and --client-ca-file contain overlapping certificates';
it.each([
  ['clients', [], overlap],
  ['both', [], overlap],
  ['both', ['--requestheader-allowed-names='], overlap],
  ['proxies', ['--requestheader-allowed-names= '], 'empty value in "requestheader-allowed-names"'],
  ['proxies', ['--requestheader-group-headers=a, '], 'empty value in "requestheader-group-headers"'],
  ['proxies', ['--requestheader-uid-headers=X-Uid'], 'without specifying the standard X-Remote-Uid header'],
])('the front proxy’s CA may not be "%s" with %j', async (authority, args, message) => {
  await expect(read(authority, ...args)).rejects.toThrow(message);
});
