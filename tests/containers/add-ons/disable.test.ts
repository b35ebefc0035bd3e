import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { Cluster } from '../../harness/cluster.ts';
import { condaPrograms } from '../../harness/conda-programs.ts';
import { eventually } from '../../harness/eventually.ts';
import { longTimers } from '../../harness/long-timers.ts';
import { run, succeed } from '../../harness/run.ts';
import { deployEcho } from '../docker/echo-app.ts';
import { coredns, list, traefik, traefikService } from './replacements.ts';

const PUBLISHED = 18_781;
const ALL = ['dns', 'ingress', 'local-path', 'metrics-server'];
const programs = await condaPrograms(['coredns=1.8.4', 'traefik=3.7.1']);
const mounts = programs === undefined ? [] : [`--mount=${programs}`];
const flags = [...mounts, `--publish=${PUBLISHED}:80`, ...longTimers];
const cluster = new Cluster({ name: 'add-ons', nodes: 2, port: 18_780, flags });

const curl = (path = '/', host = 'web.test') => [
  '-sf',
  '-m',
  '5',
  '-H',
  `Host: ${host}`,
  `http://127.0.0.1:${PUBLISHED}${path}`,
];
const served = () =>
  eventually('the Ingress is served', async () => expect(await succeed('curl', curl())).toContain('echo-'));
const isTraefik = async () => (await run('curl', curl('/ping', 'traefik'))).stdout === 'OK';
const daemonKinds = async () => (await cluster.daemons()).map(({ kind }) => kind).filter((kind) => ALL.includes(kind));

/** Of the objects that others' manifests have too, those that exist. */
async function contested(): Promise<string[]> {
  const kinds = 'services,endpointslices,apiservices,ingressclasses,storageclasses,clusterroles,clusterrolebindings';
  const names = await cluster.kubectlOk(['get', kinds, '-n', 'kube-system', '-o', 'name']);
  return names.split('\n').filter((name) => /\/kube-dns|metrics-server|metrics\.k8s|\/standard|\/wherry$/.test(name));
}

describe.skipIf(programs === undefined)('up --disable', { timeout: 600_000 }, () => {
  let original: string[];
  beforeAll(async () => {
    await cluster.up();
    await deployEcho(cluster, { namespace: 'shop', replicas: 1 });
    await cluster.kubectlOk(['create', 'ingress', 'web', '-n', 'shop', '--rule', 'web.test/*=echo:80']);
    await served();
    original = await contested();
  }, 600_000);
  afterAll(() => cluster.down(), 300_000);

  it('removes the daemons and objects, also of a daemon that was killed, and says so', async () => {
    await cluster.wherryOk(['daemon', 'kill', 'dns']);
    await cluster.wherryOk(['up', '--disable', 'traefik,metrics-server', '--disable', 'local-path,dns']);
    expect(await daemonKinds()).toEqual([]);
    expect(await contested()).toEqual([]);
    expect(await cluster.wherryOk(['status'])).toContain(`Disabled add-ons: ${ALL.join(', ')}`);
    const { checks } = JSON.parse(await cluster.wherryOk(['doctor', '--name', cluster.name, '-o', 'json']));
    expect(checks).toContainEqual({ name: 'add-ons', verdict: 'skip', finding: `disabled: ${ALL.join(', ')}` });
    expect(checks).toContainEqual(expect.objectContaining({ name: 'service', verdict: 'ok' }));
  });

  it('leads the published port to Traefik behind a Service of type LoadBalancer', async () => {
    await cluster.apply(list(...traefik(programs), traefikService));
    await served();
    expect(await isTraefik()).toBe(true);
  });

  it('and to its hostPort when that Service is gone', async () => {
    await cluster.kubectlOk(['delete', '-f', '-'], { input: list(traefikService) });
    await eventually('nothing answers', async () => expect((await run('curl', curl())).code).not.toBe(0));
    await cluster.apply(list(...traefik(programs, 80)));
    await served();
    expect(await isTraefik()).toBe(true);
  });

  it('lets pods resolve names with CoreDNS, whose objects a later up leaves alone', async () => {
    const metricsApi = {
      apiVersion: 'apiregistration.k8s.io/v1',
      kind: 'APIService',
      metadata: { name: 'v1beta1.metrics.k8s.io' },
      spec: { group: 'metrics.k8s.io', version: 'v1beta1', groupPriorityMinimum: 100, versionPriority: 100 },
    };
    const input = list(...coredns(programs), metricsApi);
    await cluster.kubectlOk(['create', '-f', '-'], { input });
    await cluster.wherryOk(['up']);
    expect(await daemonKinds()).toEqual([]);
    const { spec } = await cluster.get(['service', 'echo', '-n', 'shop']);
    const lookUp = "dns.promises.resolve4('echo.shop.svc.cluster.local').then(([address]) => console.log(address))";
    await eventually('the name resolves', async () => {
      const address = await cluster.kubectlOk(['exec', '-n', 'shop', 'deployment/echo', '--', 'node', '-e', lookUp]);
      expect(address.trim()).toBe(spec.clusterIP);
    });
    await cluster.kubectlOk(['delete', '-f', '-'], { input });
  });

  it('enables them again', async () => {
    await cluster.wherryOk(['up', '--disable', ALL.map((name) => `${name}-`).join()]);
    expect((await daemonKinds()).sort()).toEqual(ALL);
    await eventually('the objects are back', async () => expect(await contested()).toEqual(original));
    await served();
    expect(await isTraefik()).toBe(false);
  });
});
