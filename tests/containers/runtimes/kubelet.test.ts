// A kubelet in this process, on containerd and with Debian's CNI plugins.
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { silentLogger, systemClock, systemRandom } from '../../../packages/daemon/src/index.ts';
import { runCommand } from '../../../packages/kubelet/src/host/commands.ts';
import { Cni } from '../../../packages/kubelet/src/network/cni.ts';
import { speaksCri } from '../../../packages/kubelet/src/runtime/detect.ts';
import { busybox, DockerNode } from '../../../packages/kubelet/src/testing/docker-node.ts';
import { runtimeCases } from '../../../packages/kubelet/src/testing/runtime-cases.ts';
import { containerOf, isReady, podOf, putPod, statusOf } from '../../../packages/kubelet/src/testing/test-kubelet.ts';
import { startContainerd } from '../../harness/containerd.ts';
import { succeed } from '../../harness/run.ts';

let containerd: Awaited<ReturnType<typeof startContainerd>>;
let node: DockerNode;
const shell = (script) => ({ args: ['sh', '-c', script] });
const httpd = shell('echo "$IP" > /index.html; trap "exit 0" TERM; /busybox httpd -f -p 80 -h / & wait');
const get = async (host) =>
  (await (await fetch(`http://${host}/`, { headers: { connection: 'close' } })).text()).trim();
const events = (api) =>
  api
    .list('events')
    .map(({ reason, message }) => `${reason}: ${message}`)
    .join('\n');
const idOf = (api, name) => containerOf(api, name).containerID.split('://')[1];
const runs = async (api, pod) => {
  putPod(api, pod);
  await expect.poll(() => isReady(api, pod.name)).toBe(true);
};
const deleted = async (api, name) => {
  api.delete('pods', 'default', name, 1);
  await expect.poll(() => podOf(api, name)).toBeUndefined();
};

beforeAll(async () => {
  containerd = await startContainerd('cri');
});
afterEach(() => node?.cleanUp());
afterAll(() => containerd?.stop());

describe('CriRuntime', () => {
  beforeAll(async () => {
    node = await DockerNode.start({ criSocket: containerd.socket, logBytesMax: 1000 });
  });

  it.each(runtimeCases)('$name', ({ run }) => {
    const { args } = shell('trap "exit 0" TERM; sleep 600 & wait');
    const sleep = (ms) => systemClock.sleep(10 * ms);
    return run({
      runtime: node.runtime,
      image: `docker.io/${busybox}`,
      args,
      newUid: () => systemRandom.uuid(),
      sleep,
    });
  });

  it('is told from Docker by its answer', async () => {
    expect(await speaksCri(`unix://${containerd.socket}`)).toBe(true);
    expect(await speaksCri('unix:///var/run/docker.sock')).toBe(false);
  });

  it('serves exec, attach, usage and rotated logs of a container that it runs as asked', async () => {
    const { api } = await node.kubelet();
    const securityContext = {
      runAsUser: 7,
      runAsGroup: 8,
      readOnlyRootFilesystem: true,
      capabilities: { drop: ['ALL'] },
    };
    // Without stdinOnce, containerd detaches stdout as soon as stderr ends, and can drop the last output.
    await runs(api, { name: 'p', container: { args: ['sh'], stdin: true, stdinOnce: true, securityContext } });
    const { runtime } = node;
    const id = idOf(api, 'p');
    const probe = await runtime.exec(id, ['/busybox', 'sh', '-c', 'id; grep CapBnd /proc/1/status; touch /x'], 60_000);
    expect(probe).toEqual({ exitCode: 1, output: expect.stringMatching(/uid=7 gid=8.*\s0{16}\n.*Read-only/s) });
    await expect(runtime.exec(id, ['/busybox', 'sleep', '60'], 1)).rejects.toMatchObject({ failure: 'timeout' });
    expect(runtime.usage(id).memory.usageBytes).toBeGreaterThan(0);
    await expect(runtime.removeImage((await runtime.image(busybox)).id)).rejects.toThrow('uses image');

    const wait = 'until [ "$(stty size 2>&1)" = "24 99" ]; do sleep 0.2; done; exit 5';
    const terminal = await runtime.openExec(id, { command: ['/busybox', 'sh', '-c', wait], tty: true, stdin: true });
    await terminal.resize(99, 24);
    await text(terminal.stdout);
    expect(await terminal.exitCode()).toBe(5);

    const options = { follow: true, timestamps: false, tailLines: undefined, sinceMs: undefined };
    let followed = '';
    const log = (await runtime.logs(id, options, new AbortController().signal)).on('data', (chunk) => {
      followed += chunk;
    });
    const attached = await runtime.attach(id, { tty: false, stdin: true });
    attached.stdin.write('printf "%02000d\\n" 0\n');
    const folder = join(runtime.disk(id).log, '..');
    await expect.poll(() => readdirSync(folder).join()).toMatch(/^0\.log,0\.log\.\d{8}-\d{6}$/);
    attached.stdin.write('echo after; exit\n');
    const all = `${'0'.repeat(2000)}\nafter\n`;
    expect(await text(attached.stdout)).toBe(all);
    await expect.poll(() => log.readableEnded).toBe(true);
    expect(followed).toBe(all);
    await deleted(api, 'p');
    await expect.poll(() => existsSync(join(folder, '..'))).toBe(false);
  });

  it('gives a registry the credentials, and cancels a pull', async () => {
    const cancel = new AbortController();
    const registry = createServer(({ headers }, response) => {
      if (headers.authorization) {
        cancel.abort(new Error(headers.authorization));
      } else {
        response.writeHead(401, { 'www-authenticate': 'Basic realm="r"' }).end();
      }
    }).on('clientError', (_, socket) => socket.end('HTTP/1.1 400 Bad Request\r\n\r\n'));
    await new Promise((resolve) => registry.listen(0, '127.0.0.1', resolve));
    try {
      const auth = { username: 'u', password: 'p', serveraddress: '' };
      const pull = node.runtime.pullImage(`127.0.0.1:${registry.address().port}/a:1`, auth, cancel.signal);
      await expect(pull).rejects.toThrow(`Basic ${btoa('u:p')}`);
    } finally {
      registry.close().closeAllConnections();
    }
  });
});

const web = {
  name: 'web',
  annotations: { 'kubernetes.io/ingress-bandwidth': '10M' },
  container: {
    ...httpd,
    env: [{ name: 'IP', valueFrom: { fieldRef: { fieldPath: 'status.podIP' } } }],
    ports: [{ containerPort: 80, hostPort: 18_765 }],
  },
};
const folder = (...names) => join(containerd.folder, ...names);
const leases = () => readdirSync(folder('cache', 'networks', 'pods')).filter((name) => name.startsWith('10.'));
const networkOf = (first, ipam = {}) =>
  JSON.stringify({
    cniVersion: '1.0.0',
    name: 'pods',
    plugins: [
      { ...first, ipam: { type: 'host-local', routes: [{ dst: '0.0.0.0/0' }], ...ipam } },
      { type: 'portmap', capabilities: { portMappings: true } },
      { type: 'bandwidth', capabilities: { bandwidth: true } },
    ],
  });

describe('CNI', () => {
  const kubelet = (options) => {
    const directories = {
      configDirectory: folder('cni'),
      pluginDirectories: ['/usr/lib/cni'],
      cacheDirectory: folder('cache'),
    };
    return node.kubelet({
      ...options,
      adapters: { cni: new Cni({ ...directories, run: runCommand, logger: silentLogger }) },
    });
  };
  const configure = (plugin) => {
    mkdirSync(folder('cni'), { recursive: true });
    writeFileSync(folder('cni', '10.conflist'), networkOf({ ...plugin, capabilities: { ipRanges: true } }));
  };

  it.each([
    ['docker', { type: 'ptp' }],
    ['containerd', { type: 'bridge', isGateway: true }],
  ])('connects a pod on %s with %j, keeps it over a restart, and runs DEL after a crash', async (runtime, plugin) => {
    node = await DockerNode.start(runtime === 'docker' ? {} : { criSocket: containerd.socket });
    configure(plugin);
    const first = await kubelet();
    const { api, rootDirectory } = first;
    await runs(api, web);
    const ip = statusOf(api, 'web').podIP;
    expect(leases()).toEqual([ip]);
    for (const host of [ip, '127.0.0.1:18765']) {
      await expect.poll(() => get(host)).toBe(ip);
    }
    expect(await succeed('tc', ['qdisc'])).toMatch(/tbf .* rate 10Mbit/);
    const id = idOf(api, 'web');
    expect((await node.runtime.exec(id, ['/busybox', 'cat', '/etc/hosts'], 60_000)).output).toContain(`${ip}\tweb`);

    await first.stop();
    const second = await kubelet({ api, rootDirectory });
    const { uid } = podOf(api, 'web').metadata;
    await expect.poll(() => second.kubelet.directory.runtimePod(uid)?.sandboxes[0]?.ips).toEqual([ip]);
    await runs(api, { name: 'other', container: httpd });
    await deleted(api, 'other');
    expect([leases(), idOf(api, 'web'), await get(ip)]).toEqual([[ip], id, ip]);

    await second.stop();
    const { containers, sandboxes } = await node.runtime.pod({ uid, name: 'web', namespace: 'default' });
    for (const { id } of [...containers, ...sandboxes]) {
      await node.runtime.remove(id);
    }
    await kubelet({ rootDirectory });
    await expect.poll(() => readdirSync(folder('cache'))).toEqual(['networks']);
    expect(leases()).toEqual([]);
    expect(await succeed('iptables', ['-t', 'nat', '-S'])).not.toContain('18765');
  });

  it('reports a failing plugin as containerd does, which may also connect pods itself', async () => {
    node = await DockerNode.start({ criSocket: containerd.socket });
    const broken = { type: 'bridge', mtu: -1, bridge: 'a/b' };
    const failure = async ({ api }) => {
      putPod(api, web);
      await expect.poll(() => events(api)).toContain('FailedCreatePodSandBox');
      return /FailedCreatePodSandBox.*/.exec(events(api))[0].replace(/[0-9a-f]{64}/, 'ID');
    };
    configure(broken);
    const ours = await failure(await kubelet());
    await node.cleanUp();
    expect(readdirSync(folder('cache'))).toEqual(['networks']);

    for (const name of ['bridge', 'ptp', 'host-local', 'portmap', 'bandwidth']) {
      writeFileSync(folder('bin', name), `#!/bin/sh\nexec /usr/lib/cni/${name}\n`, { mode: 0o700 });
    }
    rmSync(folder('cni'), { recursive: true });
    const own = folder('net.d', '10.conflist');
    writeFileSync(own, networkOf(broken, { subnet: '10.251.8.0/24', dataDir: folder('ipam') }));
    const test = await kubelet();
    expect(await failure(test)).toBe(ours);
    expect(ours).toContain('failed to setup network for sandbox "ID": plugin type="bridge" failed (add): ');

    writeFileSync(own, readFileSync(own, 'utf8').replace('"bridge","mtu":-1', '"ptp"'));
    await expect.poll(() => get('127.0.0.1:18765')).toMatch(/^10\.251\.8\./);
    await expect.poll(() => statusOf(test.api, 'web').podIP).toBe(await get('127.0.0.1:18765'));
  });
});
