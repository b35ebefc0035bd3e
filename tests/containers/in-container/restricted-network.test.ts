// A machine as in a company's network, made of stand-ins: an uplink with a small MTU, a proxy, a mirror, registries with
// plain HTTP, a private CA or a password, and a kernel without nft_compat. The engines are real.
// It changes routes and the engine's settings: `npm run test:full -- containers/in-container/restricted-network` gives it its own namespaces.
import { once } from 'node:events';
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { createServer as createTlsServer } from 'node:https';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { hostImage } from '../../../packages/cli/src/container/host-image.ts';
import { dockerAt } from '../../../packages/cli/src/engine/docker.ts';
import { DEFAULT_DOCKER_HOST } from '../../../packages/cli/src/engine/endpoint.ts';
import { ensureImages } from '../../../packages/images/src/index.ts';
import { Cluster } from '../../harness/cluster.ts';
import { eventually } from '../../harness/eventually.ts';
import { longTimers } from '../../harness/long-timers.ts';
import { succeed } from '../../harness/run.ts';
import { testFolder } from '../../harness/test-folder.ts';
import { account, startRegistry } from '../engines/registry.ts';

const HOST = '10.251.9.1';
const MTU = '1400';
const [proxy, mirror, plain, secure] = [3128, 5000, 5001, 5443].map((port) => `${HOST}:${port}`);
const folder = testFolder('restricted-network');
const environment = { DOCKER_CONFIG: join(folder, 'docker') };
const shell = (script, ...args) => succeed('sh', ['-ec', script, 'sh', ...args], { environment });

/** What the stand-ins were asked for, as "server target". */
const requests = [];
const servers = [];

async function standIn(address, server) {
  server.on('request', ({ url }, response) => {
    requests.push(`${address} ${url}`);
    response.writeHead(url === '/v2/' ? 200 : 404).end();
  });
  server.on('connect', ({ url }, socket) => {
    requests.push(`${address} ${url}`);
    socket.on('error', () => socket.destroy()).end('HTTP/1.1 403 Forbidden\r\n\r\n');
  });
  servers.push(server);
  await once(server.listen(Number(address.split(':')[1]), HOST), 'listening');
}

beforeAll(async () => {
  if (!readFileSync('/proc/1/cmdline', 'utf8').includes('wherry-test-')) {
    throw new Error('not in an OwnMachine');
  }
  await shell(
    `ip link add uplink mtu ${MTU} type veth peer name gateway; ip address add ${HOST}/24 dev uplink
    ip link set gateway up; ip link set uplink up; ip route add default via 10.251.9.2
    mkdir -p /etc/docker; mount -t tmpfs docker /etc/docker; mkdir -p /etc/docker/certs.d/${secure}`,
  );
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(environment.DOCKER_CONFIG, { recursive: true });
  const proxies = { default: { httpProxy: `http://${proxy}`, httpsProxy: `http://${proxy}`, noProxy: HOST } };
  writeFileSync(join(environment.DOCKER_CONFIG, 'config.json'), JSON.stringify({ proxies }));

  const cert = `/etc/docker/certs.d/${secure}/ca.crt`;
  const key = join(folder, 'key');
  const request = `req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -noenc -subj /CN=ca -addext subjectAltName=IP:${HOST}`;
  await shell(`openssl ${request} -out "$1" -keyout "$2"`, cert, key);
  await standIn(secure, createTlsServer({ cert: readFileSync(cert), key: readFileSync(key) }));
  for (const address of [proxy, mirror, plain]) {
    await standIn(address, createServer());
  }

  const settings = { 'registry-mirrors': ['http://127.0.0.1:1', `http://${mirror}`], 'insecure-registries': [plain] };
  writeFileSync('/etc/docker/daemon.json', JSON.stringify(settings));
  await shell('kill -HUP "$(cat /run/docker.pid)"');
  await eventually('the engine has reloaded', async () => expect(await shell('docker info')).toContain(mirror));
});

afterAll(() => {
  for (const server of servers) {
    server.close().closeAllConnections();
  }
  rmSync(folder, { recursive: true, force: true });
});

async function podMtu(cluster) {
  await cluster.wherryOk(['run', 'echo', '--image=wherry/echo:1']);
  await cluster.wherryOk(['wait', '--for=condition=Ready', 'pod/echo', '--timeout=3m']);
  return /mtu (\d+)/.exec(await cluster.wherryOk(['exec', 'echo', '--', 'ip', 'link', 'show', 'eth0']))[1];
}

test("pods on the host get the uplink's MTU", async () => {
  const cluster = new Cluster({ name: 'mtu', nodes: 1, port: 17_650, flags: longTimers });
  onTestFinished(() => cluster.down());
  await cluster.up();
  expect(await podMtu(cluster)).toBe(MTU);
});

describe('a cluster inside a container', () => {
  const cluster = new Cluster({ name: 'restricted', nodes: 1, port: 17_651 });
  const up = (base) =>
    cluster.wherry(['up', '--in-container', '--nodes=1', ...longTimers], {
      environment: { ...environment, WHERRY_BASE_IMAGE: base },
      timeoutMs: 400_000,
    });
  const inside = (script) => succeed('docker', ['exec', 'wherry-restricted', 'sh', '-ec', script]);
  afterAll(() => cluster.down());

  test("pulls a private base image with the user's login", async () => {
    const registry = await startRegistry();
    onTestFinished(() => registry.stop());
    const { name } = await registry.push('base');
    expect((await up(name)).stderr).toContain('no basic auth credentials');
    await shell(
      'printf %s "$3" | docker login --username "$2" --password-stdin "$1"',
      registry.host,
      account.username,
      account.password,
    );
    // The image has nothing to build on.
    expect((await up(name)).stderr).toContain('/bin/sh: no such file');
  });

  test('builds its image through the proxy, and takes the back end of iptables that works', async () => {
    const { signal } = new AbortController();
    const host = await hostImage({ environment: process.env, signal }).source(process.execPath);
    await ensureImages(dockerAt(DEFAULT_DOCKER_HOST), [host]);
    const scripts = {
      // It installs what the base lacks.
      'apt-get': 'echo "$http_proxy" >/build-proxy; cp /lacking /usr/bin/conntrack',
      'apt-cache': '',
      iptables: 'case "$*" in *" -m "*) exit 4 ;; esac; exec iptables-nft "$@"',
    };
    const base = join(folder, 'base');
    mkdirSync(join(base, 'bin'), { recursive: true });
    for (const [name, script] of Object.entries(scripts)) {
      writeFileSync(join(base, 'bin', name), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
    }
    const steps = 'RUN mv /usr/bin/conntrack /lacking && rm /usr/bin/iptables\nCOPY bin /usr/bin';
    writeFileSync(join(base, 'Dockerfile'), `FROM ${host.reference}\n${steps}\n`);
    await shell('docker build -t restricted-base "$1"', base);

    const { code, stderr } = await up('restricted-base');
    expect(code, stderr).toBe(0);
    expect(await inside('cat /build-proxy')).toBe(`http://${proxy}\n`);
    expect(await inside('iptables --version')).toContain('(legacy)');
    const { checks } = JSON.parse(await cluster.wherryOk(['doctor', '--name', cluster.name, '-o', 'json']));
    expect(checks.find(({ name }) => name === 'service')).toMatchObject({ verdict: 'ok' });
  });

  test("gives pods the uplink's MTU", async () => {
    expect(await podMtu(cluster)).toBe(MTU);
  });

  test.each([
    ['proxy', 'registry.invalid/app:1', `${proxy} registry.invalid:443`],
    ['mirror', 'team/app:1', `${mirror} /v2/team/app/manifests/1`],
    ['insecure', `${plain}/app:1`, `${plain} /v2/app/manifests/1`],
    ['ca', `${secure}/app:1`, `${secure} /v2/app/manifests/1`],
  ])("pulls with the user's setting: %s", async (pod, image, request) => {
    await cluster.wherryOk(['run', pod, `--image=${image}`]);
    await eventually(request, () => expect(requests).toContain(request));
  });

  test('leaves out a mirror on loopback', async () => {
    expect(JSON.parse(await inside('docker info -f "{{json .RegistryConfig.Mirrors}}"'))).toEqual([
      `http://${mirror}/`,
    ]);
  });
});
