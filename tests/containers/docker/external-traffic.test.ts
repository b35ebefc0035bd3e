import { get } from 'node:http';
import type { Ingress, Service } from '@wherry/api';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { eventually } from '../../harness/eventually.ts';
import { answeringPod, deployEcho, echoPods, everyPodAnswers, fetchInPod, fetchText } from './echo-app.ts';
import { cluster } from './shared-cluster.ts';

const namespace = 'external';

/** Traffic into the cluster, and network isolation, from a user's point of view. */
describe('load balancers, Ingress and NetworkPolicy', () => {
  let pods: readonly string[];

  beforeAll(async () => {
    await deployEcho(cluster, { namespace, replicas: 2 });
    pods = (await echoPods(cluster, namespace)).map(({ metadata }) => metadata?.name ?? '');
  });
  afterAll(() => cluster.kubectlOk(['delete', 'namespace', namespace]));

  it('a LoadBalancer has an address that this host reaches, until it is deleted', async () => {
    const expose = [
      'expose',
      'deployment',
      'echo',
      '-n',
      namespace,
      '--name=balanced',
      '--port=80',
      '--target-port=8080',
    ];
    await cluster.kubectlOk([...expose, '--type=LoadBalancer']);
    const address = await eventually('an address', async () => {
      const service = await cluster.get<Service>(['service', 'balanced', '-n', namespace]);
      const [ingress] = service.status?.loadBalancer?.ingress ?? [];
      expect(ingress?.ip).toBeDefined();
      return ingress?.ip ?? '';
    });
    await everyPodAnswers(() => fetchText(`http://${address}/`), pods);
    await cluster.kubectlOk(['delete', 'service', 'balanced', '-n', namespace]);
    await eventually('nobody answers there', () => expect(fetchText(`http://${address}/`, 1_000)).rejects.toThrow());
  });

  it('an Ingress routes to the Service by host and path', async () => {
    const create = ['create', 'ingress', 'web', '-n', namespace, '--class=wherry', '--rule=web.test/echo*=echo:http'];
    await cluster.kubectlOk(create);
    const address = await eventually('an address', async () => {
      const ingress = await cluster.get<Ingress>(['ingress', 'web', '-n', namespace]);
      expect(ingress.status?.loadBalancer?.ingress?.[0]?.ip).toBeDefined();
      return ingress.status?.loadBalancer?.ingress?.[0]?.ip ?? '';
    });
    const ask = (host: string, path: string) =>
      new Promise<number | undefined>((resolve, reject) => {
        get({ host: address, path, headers: { host }, timeout: 5_000 }, (response) => {
          response.resume();
          resolve(response.statusCode);
        }).once('error', reject);
      });
    expect(await Promise.all([ask('web.test', '/echo/a'), ask('web.test', '/'), ask('other.test', '/echo')])).toEqual([
      200, 404, 404,
    ]);
  });

  it('a NetworkPolicy keeps other pods out and lets the node’s probes in', async () => {
    const [from = '', to = ''] = pods;
    const target = (await echoPods(cluster, namespace)).find(({ metadata }) => metadata?.name === to)?.status?.podIP;
    const ask = () => fetchInPod(cluster, namespace, from, `http://${target}:8080/`);
    const policy = (ingress: readonly object[]) =>
      cluster.apply(
        JSON.stringify({
          apiVersion: 'networking.k8s.io/v1',
          kind: 'NetworkPolicy',
          metadata: { name: 'guard', namespace },
          spec: { podSelector: { matchLabels: { app: 'echo' } }, policyTypes: ['Ingress'], ingress },
        }),
      );
    expect(answeringPod(await ask())).toBe(to);
    await policy([]);
    await eventually('nobody comes in', () => expect(ask()).rejects.toThrow());
    expect(await cluster.kubectlOk(['get', 'endpoints', 'echo', '-n', namespace])).toContain(`${target}:8080`);
    await policy([{ from: [{ podSelector: { matchLabels: { app: 'echo' } } }], ports: [{ port: 'http' }] }]);
    await eventually('those who may come in', async () => expect(answeringPod(await ask())).toBe(to));
  });
});
