// The TLS of Wherry's servers and clients, beside that of the official kube-scheduler, which has Go's defaults.
import { once } from 'node:events';
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { renegotiation } from '@wherry/daemon/testing';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { killChild, spawnChild } from '../../harness/child-process.ts';
import { Cluster } from '../../harness/cluster.ts';
import { daemonFile } from '../../harness/daemon-file.ts';
import { eventually } from '../../harness/eventually.ts';
import { officialFolder } from '../../harness/official-programs.ts';
import { freePorts } from '../../harness/store-processes.ts';
import { parseClientHello, serverProfile } from '../../harness/tls-profile.ts';

const programs = await officialFolder();
const official = [join(programs ?? '', 'kube-scheduler')];
const ours = [process.execPath, await daemonFile('scheduler'), '--stand-in'];
const cluster = new Cluster({
  name: 'tls-defaults',
  nodes: 1,
  port: 17_851,
  flags: ['--bind-address=127.0.0.1', '--runtime', 'hollow'],
});
const folder = join(cluster.home, 'files');
const pairFlags = (path) => [`--tls-cert-file=${path}.crt`, `--tls-private-key-file=${path}.key`];

beforeAll(async () => {
  await cluster.up();
  mkdirSync(folder, { recursive: true });
});
afterAll(async () => {
  await cluster.down();
  rmSync(cluster.home, { recursive: true, force: true });
});

/** Starts a scheduler whose API server only reads the first record of each connection. */
async function startScheduler(program, flags) {
  const hello = Promise.withResolvers();
  const api = createServer((socket) => {
    let bytes = Buffer.alloc(0);
    socket.on('error', () => socket.destroy());
    socket.on('data', (chunk) => {
      bytes = Buffer.concat([bytes, chunk]);
      if (bytes.length >= 5 && bytes.length >= 5 + bytes.readUInt16BE(3)) {
        hello.resolve(parseClientHello(bytes));
        socket.destroy();
      }
    });
  });
  await once(api.listen(0, '127.0.0.1'), 'listening');
  const [port] = await freePorts(1);
  const kubeconfig = join(folder, `kubeconfig-${port}`);
  const server = `server: https://127.0.0.1:${api.address().port}`;
  writeFileSync(kubeconfig, cluster.read('kubeconfig').replace(/server: .*/, server));
  const listener = ['--bind-address=127.0.0.1', `--secure-port=${port}`];
  const child = spawnChild([...program, `--kubeconfig=${kubeconfig}`, ...listener, ...flags]);
  child.stdout.resume();
  child.stderr.resume();
  onTestFinished(async () => {
    await killChild(child);
    api.close();
  });
  await eventually('the scheduler listens', () => renegotiation(port));
  return { port, hello: hello.promise };
}

test.runIf(programs)('every server of a cluster accepts what Go accepts, in its order', async () => {
  const judge = await startScheduler(official, pairFlags(cluster.path('pki/scheduler')));
  const profile = await serverProfile(judge.port);
  // To a client that offers only RSA it shows a second certificate, which it has made for its own loopback client.
  const ofEcdsa = (names) => names.filter((name) => name.includes('ECDSA'));
  const wanted = { ...profile, suitesOfTls12: ofEcdsa(profile.suitesOfTls12), signatures: ofEcdsa(profile.signatures) };
  expect(wanted.suitesOfTls12).toContain('ECDHE-ECDSA-AES128-GCM-SHA256');
  const { ports } = JSON.parse(cluster.read('cluster.json'));
  const { apiserver, schedulers, controllerManagers, metricsServer, hollowNodes } = ports;
  for (const port of [apiserver, ...schedulers, ...controllerManagers, metricsServer, hollowNodes]) {
    expect({ port, ...(await serverProfile(port)) }).toEqual({ port, ...wanted });
  }
});

const named = [
  'TLS_RSA_WITH_AES_128_CBC_SHA',
  'TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305',
  'TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384',
  'TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256',
];
test.runIf(programs).each([[[]], [[`--tls-cipher-suites=${named}`]]])('with an RSA key and %j', async (flags) => {
  const judge = await startScheduler(official, [`--cert-dir=${folder}`, ...flags]);
  const { port } = await startScheduler(ours, [...pairFlags(join(folder, 'kube-scheduler')), ...flags]);
  const wanted = await serverProfile(judge.port);
  expect(wanted.suitesOfTls12).toContain('ECDHE-RSA-AES128-GCM-SHA256');
  expect(await serverProfile(port)).toEqual(wanted);
  expect(await renegotiation(port)).not.toBe('renegotiated');
});

/** OpenSSL lists the suites of TLS 1.3 first, and Go last. Neither version's choice depends on that. */
const byVersion = ({ suites, ...rest }) => ({
  ...rest,
  ...Object.groupBy(suites, (id) => (id >> 8 === 0x13 ? 'tls13' : 'tls12')),
});

test.runIf(programs)('a client offers what Go offers, in its order', async () => {
  const wanted = await (await startScheduler(official, [])).hello;
  const offered = await (await startScheduler(ours, [])).hello;
  expect(byVersion(offered)).toEqual(byVersion(wanted));
});
