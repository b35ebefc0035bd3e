import { readdirSync, readFileSync, readlinkSync, rmSync, writeFileSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { Cluster } from '../../harness/cluster.ts';
import { eventually } from '../../harness/eventually.ts';

/** `host:port` of the TCP sockets that a process listens on, as the kernel lists them; IPv6 hosts stay hexadecimal. */
function listenedOn(pid: number): string[] {
  const links = readdirSync(`/proc/${pid}/fd`).map((fd) => {
    try {
      return readlinkSync(`/proc/${pid}/fd/${fd}`);
    } catch (error) {
      if (error.code === 'ENOENT') {
        return '';
      }
      throw error;
    }
  });
  const rows = readdirSync('/proc/net')
    .filter((table) => /^tcp6?$/.test(table))
    .flatMap((table) => readFileSync(`/proc/net/${table}`, 'utf8').trim().split('\n').slice(1))
    .map((line) => line.trim().split(/\s+/))
    .filter((fields) => fields[3] === '0A' && links.includes(`socket:[${fields[9]}]`));
  const addresses = rows.map(([, local]) => {
    const [host, port] = local.split(':');
    return `${host.length === 8 ? Buffer.from(host, 'hex').reverse().join('.') : host}:${Number.parseInt(port, 16)}`;
  });
  return [...new Set(addresses)];
}

describe.runIf(process.platform === 'linux')('a cluster without --bind-address', () => {
  const flags = ['--hollow-nodes', '2', '--profile', 'fast'];
  const cluster = new Cluster({ name: 'loopback', nodes: 0, port: 17_618, flags, expectedErrors: ['command failed'] });
  const status = async () => JSON.parse(await cluster.wherryOk(['status', '-o', 'json']));

  beforeAll(() => cluster.up());
  afterAll(async () => {
    await cluster.down();
    rmSync(cluster.home, { recursive: true });
  });

  test('listens nowhere else, and status shows what it listens on', async () => {
    const { daemons } = await status();
    expect(daemons.map(({ kind }) => kind)).toEqual(expect.arrayContaining(['metrics-server', 'hollow-nodes']));
    for (const { pid, addresses } of daemons) {
      expect(listenedOn(pid)).toEqual(expect.arrayContaining(addresses));
      expect(listenedOn(pid).filter((address) => !address.startsWith('127.'))).toEqual([]);
    }
  });

  test('has the endpoint of its API server, and metrics of every node', async () => {
    const path = 'jsonpath={.endpoints[*].addresses[0]}';
    await eventually('both are there', async () => {
      expect(await cluster.wherryOk(['get', 'endpointslice', 'kubernetes', '-o', path])).toBe('127.0.0.1');
      expect(await cluster.wherryOk(['top', 'nodes'])).toMatch(/hollow-node-1 +\d+m.*\nhollow-node-2 +\d+m/);
    });
  });

  test('prints no command for joining, and names the flag', async () => {
    const refused = await cluster.wherry(['token', 'create', '--print-join-command']);
    expect(refused).toMatchObject({ code: 1, stdout: '', stderr: expect.stringContaining('--bind-address 0.0.0.0') });
    expect(await cluster.wherryOk(['get', 'secrets', '-n', 'kube-system', '-o', 'name'])).toBe('');
  });

  test('of an earlier release listens on all addresses only if a host has joined', async () => {
    const forgetAddress = () => {
      const { bindAddress: _, ...config } = JSON.parse(cluster.read('cluster.json'));
      writeFileSync(cluster.path('cluster.json'), JSON.stringify(config));
    };
    const up = async () => {
      await cluster.wherryOk(['up']);
      return (await status()).daemons.find(({ kind }) => kind === 'apiserver').addresses;
    };
    const addresses = [{ type: 'InternalIP', address: '192.0.2.77' }];
    await cluster.apply(
      JSON.stringify({ apiVersion: 'v1', kind: 'Node', metadata: { name: 'far' }, status: { addresses } }),
    );
    await cluster.wherryOk(['down']);
    forgetAddress();
    expect(await cluster.wherry(['up'])).toMatchObject({ code: 0, stderr: expect.stringContaining('once more') });
    expect(await up()).toEqual(['0.0.0.0:17618']);
    forgetAddress();
    expect(await up()).toEqual(['0.0.0.0:17618']);
    await cluster.wherryOk(['delete', 'node', 'far']);
    forgetAddress();
    expect(await up()).toEqual(['127.0.0.1:17618']);
  });

  test('is opened by --bind-address 0.0.0.0, and says so', async () => {
    const { stderr } = await cluster.wherry(['up', '--bind-address', '0.0.0.0']);
    expect(stderr).toMatch(/API server listens on 0\.0\.0\.0:17618[\s\S]*is up/);
    const { pid, addresses } = (await status()).daemons.find(({ kind }) => kind === 'apiserver');
    expect([addresses, listenedOn(pid)]).toEqual([['0.0.0.0:17618'], ['0.0.0.0:17618']]);
    await eventually('metrics', () => cluster.wherryOk(['top', 'nodes']));
  });

  test('is trusted under a name of --tls-san, also after a later up', async () => {
    const underName = () => cluster.wherry(['get', 'namespaces', '--tls-server-name', 'api.example']);
    expect((await underName()).stderr).toContain('not api.example');
    await cluster.wherryOk(['up', '--tls-san', 'api.example']);
    await cluster.wherryOk(['pki', 'renew'], { environment: { WHERRY_CLUSTER: cluster.name } });
    await cluster.wherryOk(['up']);
    expect(await underName()).toMatchObject({ code: 0 });
  });

  test('with a daemon that cannot start, up, status and doctor fail and the other daemons keep running', async () => {
    const file = cluster.path('cluster.json');
    const config = JSON.parse(readFileSync(file, 'utf8'));
    writeFileSync(file, JSON.stringify({ ...config, extraFlags: { scheduler: { config: '/no/such/file' } } }));
    const up = await cluster.wherry(['up']);
    expect(up).toMatchObject({ code: 1, stderr: expect.stringMatching(/not healthy.*\n +scheduler-1: ended: /) });
    expect(up.stderr).not.toContain('is up');
    expect((await cluster.wherry(['status'])).code).toBe(2);
    expect((await status()).healthy).toBe(false);
    const doctor = await cluster.wherry(['doctor', '--name', cluster.name]);
    expect(doctor).toMatchObject({
      code: 2,
      stdout: expect.stringMatching(/✗ daemons +scheduler-1: ended.*\n✓ nodes/),
    });
  });
});
