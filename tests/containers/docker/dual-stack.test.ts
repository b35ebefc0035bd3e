import type { NodeList, Pod, Service } from '@wherry/api';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { eventually } from '../../harness/eventually.ts';
import { killContainer, labelled } from './containers.ts';
import { answeringPod, deployEcho, echoPods, everyPodAnswers, fetchInPod, fetchText } from './echo-app.ts';
import { cluster } from './shared-cluster.ts';

const namespace = 'dual-stack';
const url = (address: string, port = 80): string =>
  `http://${address.includes(':') ? `[${address}]` : address}:${port}/`;
const families = (addresses: readonly string[]) => addresses.map((address) => (address.includes(':') ? 6 : 4));
const addressesOf = ({ status }: Pod): readonly string[] => (status?.podIPs ?? []).map(({ ip }) => ip);
const nameOf = ({ metadata }: Pod): string => metadata?.name ?? '';

/** The cluster of this suite has both IP families; its other tests use IPv4. */
describe('dual stack', () => {
  let pods: readonly Pod[];
  const serviceOf = () => cluster.get<Service>(['service', 'both', '-n', namespace]);
  const fetchFrom = (pod: Pod | undefined, target: string) =>
    fetchInPod(cluster, namespace, pod === undefined ? '' : nameOf(pod), target);

  beforeAll(async () => {
    await deployEcho(cluster, { namespace, replicas: 2 });
    pods = await echoPods(cluster, namespace);
    await cluster.apply(
      JSON.stringify({
        apiVersion: 'v1',
        kind: 'Service',
        metadata: { name: 'both', namespace },
        spec: {
          type: 'LoadBalancer',
          ipFamilyPolicy: 'RequireDualStack',
          selector: { app: 'echo' },
          ports: [{ port: 80, targetPort: 'http' }],
        },
      }),
    );
  });
  afterAll(() => cluster.kubectlOk(['delete', 'namespace', namespace]));

  it('kubectl shows both addresses of pods and nodes', async () => {
    const { items: nodes } = await cluster.get<NodeList>(['nodes']);
    for (const { spec, status } of nodes) {
      const internal = (status?.addresses ?? []).filter(({ type }) => type === 'InternalIP');
      expect(families(internal.map(({ address }) => address))).toEqual([4, 6]);
      expect(families(spec?.podCIDRs ?? [])).toEqual([4, 6]);
    }
    for (const pod of pods) {
      expect(families(addressesOf(pod))).toEqual([4, 6]);
      expect(families((pod.status?.hostIPs ?? []).map(({ ip }) => ip))).toEqual([4, 6]);
      const described = await cluster.kubectlOk(['describe', 'pod', '-n', namespace, nameOf(pod)]);
      for (const address of addressesOf(pod)) {
        expect(described).toMatch(new RegExp(`^ +IP: +${address}$`, 'm'));
      }
    }
  });

  it('pods of different nodes reach each other in both families', async () => {
    const [from, to] = pods;
    expect(from?.spec?.nodeName).not.toBe(to?.spec?.nodeName);
    for (const address of to === undefined ? [] : addressesOf(to)) {
      expect(answeringPod(await fetchFrom(from, url(address, 8080)))).toBe(to?.metadata?.name);
    }
  });

  it('a Service answers at both of its addresses, which its name has as A and AAAA', async () => {
    const { spec } = await serviceOf();
    const clusterIps = spec?.clusterIPs ?? [];
    expect(families(clusterIps)).toEqual([4, 6]);
    const script = `const {resolve4,resolve6}=require('dns').promises,n='both.${namespace}.svc.cluster.local';
      Promise.all([resolve4(n),resolve6(n)]).then((all)=>process.stdout.write(JSON.stringify(all.flat())))`;
    const asked = ['exec', '-n', namespace, pods.map(nameOf)[0] ?? '', '--', 'node', '-e', script];
    expect(JSON.parse(await cluster.kubectlOk(asked))).toEqual(clusterIps);
    for (const address of clusterIps) {
      expect(pods.map(nameOf)).toContain(answeringPod(await fetchFrom(pods[0], url(address))));
    }
  });

  it('NodePorts and load balancers answer this host in both families', async () => {
    const service = await eventually('two addresses', async () => {
      const found = await serviceOf();
      expect(found.status?.loadBalancer?.ingress).toHaveLength(2);
      return found;
    });
    const balancers = (service.status?.loadBalancer?.ingress ?? []).map(({ ip }) => ip ?? '');
    expect(families(balancers)).toEqual([4, 6]);
    const { items: nodes } = await cluster.get<NodeList>(['nodes']);
    const nodeAddresses = nodes.flatMap(({ status }) =>
      (status?.addresses ?? []).filter(({ type }) => type === 'InternalIP').map(({ address }) => address),
    );
    const urls = [
      ...balancers.map((address) => url(address)),
      ...nodeAddresses.map((address) => url(address, service.spec?.ports?.[0]?.nodePort)),
    ];
    expect(urls).toHaveLength(2 + 2 * nodes.length);
    for (const target of urls) {
      await everyPodAnswers(() => fetchText(target), pods.map(nameOf));
    }
  });

  it('a NetworkPolicy admits one IPv6 address and no other', async () => {
    const [from, to] = pods;
    if (from === undefined || to === undefined) {
      return expect.unreachable();
    }
    const [own4 = '', own6 = ''] = addressesOf(to);
    const ask = (address: string) => fetchFrom(from, url(address, 8080));
    const admit = (cidr: string) =>
      cluster.apply(
        JSON.stringify({
          apiVersion: 'networking.k8s.io/v1',
          kind: 'NetworkPolicy',
          metadata: { name: 'guard', namespace },
          spec: { podSelector: { matchLabels: { app: 'echo' } }, ingress: [{ from: [{ ipBlock: { cidr } }] }] },
        }),
      );
    await admit('fd00:ffff::/64');
    await eventually('nobody comes in', () => expect(ask(own6)).rejects.toThrow());
    await admit(`${addressesOf(from)[1]}/128`);
    await eventually('who may come in', async () => expect(answeringPod(await ask(own6))).toBe(nameOf(to)));
    await expect(ask(own4)).rejects.toThrow();
    await cluster.kubectlOk(['delete', 'networkpolicy', 'guard', '-n', namespace]);
  });

  it('a pod whose sandbox dies gets two addresses again, and its Service finds it', async () => {
    const [other, lost] = pods;
    if (other === undefined || lost === undefined) {
      return expect.unreachable();
    }
    const sandbox = await labelled({ 'io.kubernetes.pod.uid': lost.metadata?.uid ?? '', 'io.wherry.role': 'sandbox' });
    await killContainer(lost, sandbox.trim());
    const again = await eventually('it has moved', async () => {
      const found = (await echoPods(cluster, namespace)).find((pod) => nameOf(pod) === nameOf(lost));
      if (found === undefined) {
        throw new Error('it is gone');
      }
      expect(families(addressesOf(found))).toEqual([4, 6]);
      expect(addressesOf(found)[1]).not.toBe(addressesOf(lost)[1]);
      return found;
    });
    for (const address of addressesOf(again)) {
      const answer = await eventually('an answer', () => fetchFrom(other, url(address, 8080)));
      expect(answeringPod(answer)).toBe(nameOf(lost));
    }
    const { status } = await serviceOf();
    for (const { ip = '' } of status?.loadBalancer?.ingress ?? []) {
      await everyPodAnswers(() => fetchText(url(ip)), pods.map(nameOf));
    }
  });
});
