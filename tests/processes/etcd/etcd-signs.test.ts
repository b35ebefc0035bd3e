// The phrases and exit codes are those of etcd 3.5.16, and of kube-apiserver's client, in the same situations.
import { rename, writeFile } from 'node:fs/promises';
import { get } from 'node:https';
import { join } from 'node:path';
import { silentLogger, systemClock, systemRandom } from '@wherry/daemon';
import { createStoreClient, networkConnector } from '@wherry/store/client';
import { expect, onTestFinished, test } from 'vitest';
import { eventually } from '../../harness/eventually.ts';
import { freePorts, StoreProcesses } from '../../harness/store-processes.ts';

async function start(count) {
  const store = await StoreProcesses.make(count, ['--stand-in']);
  onTestFinished(() => store.close());
  store.startAll();
  const client = await store.client();
  await eventually('a write', () => client.put({ key: 'a', value: '1' }));
  const logs = (text) => eventually(text, async () => expect(store.output).toContain(text));
  const page = async (index, path) => (await fetch(store.members[index].metricsUrl + path)).text();
  return { store, client, logs, page };
}

test('a member loses its data and its quorum, and --force-new-cluster repairs that', async () => {
  const { store, client, logs, page } = await start(2);
  const hasMetric = (pattern) =>
    eventually('the metric', async () => expect(await page(0, '/metrics')).toMatch(pattern));
  await hasMetric(/^etcd_network_peer_round_trip_time_seconds_count/m);
  await store.stop(1, 'SIGKILL');
  await logs('lost TCP streaming connection with remote peer');
  await logs('"prober detected unhealthy status","error":"dial tcp');
  await hasMetric(/^etcd_network_peer_sent_failures_total\S+ [1-9]/m);
  await hasMetric(/^etcd_server_has_leader 0/m);
  await page(0, '/health');
  await logs('serving /health false; no leader');

  const data = join(store.folder, 'store-2', 'member');
  await rename(data, `${data}.bak`);
  const listed = store.members.map(({ name, peerUrl }) => `${name}=${peerUrl}`);
  store.start(1, '--initial-cluster-state=existing', `--initial-cluster=${listed},third=https://127.0.0.1:1`);
  expect(await store.ended(1)).toBe(1);
  await logs('member count is unequal');

  await store.stop(0, 'SIGKILL');
  store.start(0, '--force-new-cluster', '--initial-cluster-token=another');
  await eventually('the data is served', async () => expect((await client.range({ key: 'a' })).count).toBe(1));
  store.start(1);
  expect(await store.ended(1)).toBe(0);
  await logs('the member has been permanently removed from the cluster');
});

test('both ends log why a certificate is refused', async () => {
  const { store, logs } = await start(1);
  const warningsWith = (tls) => {
    const lines = [];
    const client = createStoreClient({
      endpoints: [store.members[0].clientUrl],
      connector: networkConnector(tls),
      clock: systemClock,
      random: systemRandom,
      logger: { ...silentLogger, warn: ({ err }, message) => lines.push(`${message} ${err?.message}`) },
      balancing: 'roundRobin',
    });
    onTestFinished(() => client.close());
    return (pattern) => eventually('the warning', async () => expect(lines.join('\n')).toMatch(pattern));
  };
  const stranger = await store.tls('clients/admin');
  const withWrongCa = warningsWith({ ...(await store.tls()), ca: stranger.cert });
  await withWrongCa(
    /addrConn.createTransport failed to connect .*authentication handshake failed: .*unknown authority/,
  );
  await logs('"rejected connection on client endpoint","error":"remote error: tls: bad certificate"');
  await warningsWith(stranger)(/error reading server preface: remote error: tls: unknown certificate authority/);
  await logs('tls: failed to verify certificate: x509: certificate signed by unknown authority');
});

test('a member that has moved fails its probes, and one without a CA refuses everyone', async () => {
  const { store, client, logs } = await start(2);
  const [port] = await freePorts(1);
  const former = store.members[1].peerUrl;
  await store.stop(1, 'SIGKILL');
  store.members[1].peerUrl = `https://127.0.0.1:${port}`;
  store.start(1);
  await eventually('it works', () => client.put({ key: 'a', value: '2' }));
  const { length } = store.output;
  const failedProbe = `"prober detected unhealthy status","error":"dial tcp ${new URL(former).host}`;
  await eventually('the probe', async () => expect(store.output.slice(length)).toContain(failedProbe));

  const junk = join(store.folder, 'junk');
  await writeFile(junk, 'junk');
  await store.stop(0, 'SIGKILL');
  store.start(0, `--peer-trusted-ca-file=${junk}`);
  await logs('on peer endpoint","error":"tls: failed to verify certificate: x509: certificate signed by unknown');
});

test.each([
  [[], 404],
  [['--enable-pprof'], 200],
  [['--log-level=debug'], 200],
])(
  'with %j the client port answers %d for /debug/pprof/, and the metrics port never serves it',
  async (flags, status) => {
    const store = await StoreProcesses.make(1, ['--stand-in', ...flags]);
    onTestFinished(() => store.close());
    store.startAll();
    const [member] = store.members;
    const tls = await store.tls();
    const statusOf = (url) =>
      new Promise((resolve, reject) => {
        get(`${url}/debug/pprof/`, tls, (response) => resolve(response.resume().statusCode)).on('error', reject);
      });
    expect(await eventually('the member answers', () => statusOf(member.clientUrl))).toBe(status);
    expect((await fetch(`${member.metricsUrl}/debug/pprof/`)).status).toBe(404);
  },
);
