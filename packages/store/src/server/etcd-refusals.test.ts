// The messages and IDs are those of etcd 3.5.16.
import { expect, test } from 'vitest';
import { bootstrapFromFlags } from '../replica/identity.ts';
import { checkAsEtcd } from './etcd-refusals.ts';

test.each([
  ['listen-client-urls', 'http://localhost:2379', '--advertise-client-urls is required'],
  ['listen-client-urls', 'https://cp:2379', 'expected IP in URL for binding (https://cp:2379)'],
  ['listen-client-urls', '10.9.0.1:2379', 'first path segment in URL cannot contain colon'],
  ['listen-client-urls', 'https://10.9.0.1', 'URL address does not have the form "host:port"'],
  ['advertise-client-urls', 'foo', 'URL scheme must be http, https, unix, or unixs: foo'],
  ['election-timeout', '60000', 'is too long, and should be set less than 50000ms'],
])('a stand-in refuses --%s=%s', (flag, text, message) => {
  expect(() => checkAsEtcd((name) => (name === flag ? text : undefined))).toThrow(message);
});

test("a stand-in's IDs are the first 13 digits of etcd's", () => {
  const initialCluster = [1, 2, 3].map((index) => ({ name: `e${index}`, peerUrl: `https://10.9.0.${index}:2380` }));
  const flags = { name: 'e3', dataDir: '', initialCluster, initialClusterToken: undefined, startsAsEtcd: true };
  expect(bootstrapFromFlags(flags).identity).toEqual({
    memberId: 0xdde39e1b1e4f9,
    clusterId: 0xf6e27a836c751,
  });
});
