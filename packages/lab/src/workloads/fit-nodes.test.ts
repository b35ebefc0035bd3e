import { expect, test } from 'vitest';
import { Assumptions } from './assumptions.ts';
import { fitToNodes } from './fit-nodes.ts';

const HOST = 'kubernetes.io/hostname';
const ZONE = 'topology.kubernetes.io/zone';
const workers = [2, 3].map((number) => ({
  metadata: { labels: { [HOST]: `node-${number}`, [ZONE]: `zone-${number}`, 'kubernetes.io/os': 'linux' } },
}));

function fitted(spec) {
  const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'a' }, spec: { containers: [{}], ...spec } };
  fitToNodes([pod], workers, new Assumptions());
  return JSON.parse(JSON.stringify(pod.spec));
}

test.each([
  [{ pool: 'db' }, []],
  [{ [HOST]: 'node-3' }, [[HOST, 'node-3']]],
  [{ [HOST]: 'ip-10-0-0-1' }, [[HOST, 'node-2']]],
  [{ 'failure-domain.beta.kubernetes.io/zone': 'eu-1a' }, [[ZONE, 'zone-2']]],
  [{ 'kubernetes.io/os': 'windows' }, [['kubernetes.io/os', 'windows']]],
])('the selector %j becomes %j, and keeps to the workers', (nodeSelector, expected) => {
  const [term] = fitted({ nodeSelector }).affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution
    .nodeSelectorTerms;
  const found = term.matchExpressions.map(({ key, values }) => [key, ...values]);
  expect(found).toEqual([...expected, [HOST, 'node-2', 'node-3']]);
});

test('what would keep a pod off every node of the lab is taken out', () => {
  const spec = fitted({
    topologySpreadConstraints: [{ topologyKey: 'rack' }, { topologyKey: HOST }],
    securityContext: {
      runAsUser: 1,
      sysctls: [{ name: 'net.core.somaxconn' }],
      appArmorProfile: { type: 'RuntimeDefault' },
    },
  });
  expect([spec.topologySpreadConstraints, spec.securityContext]).toEqual([[{ topologyKey: HOST }], { runAsUser: 1 }]);
});
