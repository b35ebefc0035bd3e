// etcd's page "Transport security model", on the store with --stand-in and on etcd 3.5.
import { once } from 'node:events';
import { join } from 'node:path';
import { connect } from 'node:tls';
import { describe, expect, it, onTestFinished } from 'vitest';
import { Etcdctl } from '../../harness/etcdctl.ts';
import { eventually } from '../../harness/eventually.ts';
import { StoreProcesses } from '../../harness/store-processes.ts';
import { unpackedPackage } from '../../harness/unpacked-package.ts';

const programs = {
  'the store': (count, flags) => StoreProcesses.make(count, ['--stand-in', ...flags]),
  etcd: async (count, flags) =>
    StoreProcesses.make(count, flags, [join(await unpackedPackage('etcd-server', 'trixie'), 'usr/bin/etcd')]),
};

const without = (...names) => names.flatMap((name) => [`--${name}=`, `--peer-${name}=`]);
const withoutCertificates = without('cert-file', 'key-file', 'trusted-ca-file');

describe.each(Object.entries(programs))('%s', (_, make) => {
  async function start(count, flags, scheme = 'https') {
    const store = await make(count, flags);
    onTestFinished(() => store.close());
    store.members = store.members.map((member) => ({
      ...member,
      clientUrl: member.clientUrl.replace('https', scheme),
      peerUrl: member.peerUrl.replace('https', scheme),
    }));
    store.startAll();
    await store.leader();
    return store;
  }

  it.each([
    ['at http:// URLs, although it has certificates', 'http', ['--client-cert-auth']],
    ['at http:// URLs without certificates', 'http', withoutCertificates],
    ['with --auto-tls', 'https', [...withoutCertificates, '--auto-tls', '--peer-auto-tls']],
    ['without a CA for clients', 'https', ['--trusted-ca-file=', '--client-cert-auth=false']],
  ])('replicates the write of a client without a certificate %s', async (_, scheme, flags) => {
    const { members } = await start(2, flags, scheme);
    const [first, second] = await Promise.all(members.map(({ clientUrl }) => Etcdctl.plain(clientUrl)));
    const trusting = scheme === 'https' ? ['--insecure-skip-tls-verify', '--insecure-transport=false'] : [];
    await eventually('a write', () => first.lines('put', 'a', '1', ...trusting));
    expect(await second.lines('get', 'a', ...trusting)).toEqual(['a', '1']);
  });

  it('needs certificates whenever it has a CA, and keeps to the given version and cipher suites', async () => {
    const suites = ['ECDSA', 'RSA'].map((key) => `TLS_ECDHE_${key}_WITH_AES_128_GCM_SHA256`);
    const unsafe = ['--client-cert-auth=false', '--auto-tls', '--peer-auto-tls'];
    const store = await start(2, [...unsafe, '--tls-max-version=TLS1.2', `--cipher-suites=${suites}`]);
    const [{ clientUrl }] = store.members;
    const ctl = await Etcdctl.of(store, 0);
    await eventually('a write', () => ctl.lines('put', 'a', '1'));
    const stranger = await Etcdctl.plain(clientUrl);
    await stranger.failure('get', 'a', `--cacert=${ctl.environment.ETCDCTL_CACERT}`, '--command-timeout=1s');

    const target = { host: '127.0.0.1', port: Number(new URL(clientUrl).port), ...(await store.tls()) };
    const handshake = async (options) => {
      const socket = connect({ ...target, ...options });
      onTestFinished(() => void socket.destroy());
      await once(socket, 'secureConnect');
      return socket.getCipher().standardName;
    };
    expect(suites).toContain(await handshake({}));
    await expect(handshake({ minVersion: 'TLSv1.3' })).rejects.toThrow('alert protocol version');
    await expect(handshake({ ciphers: 'AES256' })).rejects.toThrow('alert handshake failure');
  });
});
