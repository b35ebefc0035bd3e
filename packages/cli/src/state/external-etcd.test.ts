import { expect, test } from 'vitest';
import { type ClusterConfig, defaultPorts } from './config.ts';
import { chooseEtcd, type EtcdFlags } from './external-etcd.ts';

const ownStore: ClusterConfig = {
  name: 'lab',
  stores: 1,
  apiservers: 1,
  schedulers: 1,
  controllerManagers: 1,
  nodes: 0,
  runtime: 'docker',
  profile: 'upstream',
  ports: defaultPorts,
};
const etcd = { servers: ['https://a:2379'], prefix: '/lab' };
const inEtcd: ClusterConfig = { ...ownStore, etcd };
const running = new Set(['store-1']);
const here = import.meta.filename;

test.each<{ flags: EtcdFlags & { stores?: number }; recorded: ClusterConfig | undefined; refused: RegExp }>([
  { flags: { etcdPrefix: '/lab' }, recorded: undefined, refused: /add --etcd-servers/ },
  { flags: { etcdServers: 'a:2379' }, recorded: undefined, refused: /^Cannot use "a:2379" of --etcd-servers/ },
  { flags: { etcdServers: 'https://a', stores: 3 }, recorded: undefined, refused: /leave out --stores/ },
  {
    flags: { etcdServers: 'https://a' },
    recorded: ownStore,
    refused: /^Cannot move cluster "lab" .*docs\/operate\/etcd.md/,
  },
  { flags: { stores: 1 }, recorded: inEtcd, refused: /leave out --stores/ },
  { flags: { etcdCafile: '/no/ca' }, recorded: inEtcd, refused: /--etcd-cafile \/no\/ca: there is no such file/ },
  { flags: { etcdCertfile: here }, recorded: inEtcd, refused: /--etcd-keyfile without the other/ },
])('refuses $flags', ({ flags, recorded, refused }) => {
  expect(() => chooseEtcd(flags, recorded, running)).toThrow(refused);
});

test('keeps recorded values and applies the flags', () => {
  expect(chooseEtcd({}, undefined, running)).toBeUndefined();
  expect(chooseEtcd({ stores: 1 }, ownStore, running)).toBeUndefined();
  expect(chooseEtcd({}, inEtcd, running)).toEqual(etcd);
  const moved = chooseEtcd({ etcdServers: 'https://b:2379, https://c:2379', etcdCafile: here }, inEtcd, running);
  expect(moved).toEqual({ servers: ['https://b:2379', 'https://c:2379'], prefix: '/lab', cafile: here });
  // Allowed once the store is stopped: its backup may have been restored into the etcd.
  expect(chooseEtcd({ etcdServers: 'https://a:2379' }, ownStore, new Set())).toEqual({ servers: ['https://a:2379'] });
});
