import { execFileSync } from 'node:child_process';
import { SCENARIO } from '../objects.ts';
import type { Play, Scenario } from '../play.ts';
import { held, node, object, pod } from './manifests.ts';

export function certificateRequest(subject: string, ...names: readonly string[]): string {
  const key = 'req -new -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout /dev/null'.split(' ');
  const extensions = names.length === 0 ? [] : ['-addext', `subjectAltName=${names.join(',')}`];
  return execFileSync('openssl', [...key, '-subj', subject, ...extensions], { stdio: 'pipe' }).toString('base64');
}

/** Its id is the end of its name. */
function bootstrapToken(p: Play, id: string, fields = {}, metadata = {}, type = 'bootstrap.kubernetes.io/token') {
  const stringData = {
    'token-id': id,
    'token-secret': '0123456789abcdef',
    'usage-bootstrap-signing': 'true',
    ...fields,
  };
  const own = { namespace: 'kube-system', labels: { [SCENARIO]: p.name }, ...metadata };
  return object('Secret', `bootstrap-token-${id}`, { type, stringData }, own);
}

export const administration: Record<string, Scenario> = {
  'bootstrap-signer': {
    alone: true,
    async play(p) {
      const info = 'kube-public:ConfigMap/cluster-info';
      const data = { kubeconfig: 'clusters: [é]', other: 'kept', 'jws-kubeconfig-stale0': 'x' };
      await p.create(
        bootstrapToken(p, 'plain0'),
        bootstrapToken(p, 'later0', { expiration: '2999-01-01T00:00:00+02:00' }),
        bootstrapToken(p, 'held00', {}, held),
        bootstrapToken(p, 'nosign', { 'usage-bootstrap-signing': undefined }),
        bootstrapToken(p, 'upper0', { 'usage-bootstrap-signing': 'True' }),
        bootstrapToken(p, 'wrong0', { 'token-id': 'other0' }),
        bootstrapToken(p, 'empty0', { 'token-secret': '' }),
        bootstrapToken(p, 'short0', { 'token-secret': 'x' }),
        bootstrapToken(p, 'too-long'),
        bootstrapToken(p, 'opaque', {}, {}, 'Opaque'),
        bootstrapToken(p, 'abroad', {}, { namespace: p.name }),
        object('ConfigMap', 'cluster-info', { data }, { namespace: 'kube-public', labels: { [SCENARIO]: p.name } }),
      );
      await p.settle();
      await p.patch(info, { data: { kubeconfig: 'changed', 'jws-kubeconfig-later0': null } });
      for (const id of ['plain0', 'held00']) {
        await p.delete(`kube-system:Secret/bootstrap-token-${id}`);
      }
      await p.settle();
      await p.patch('kube-system:Secret/bootstrap-token-later0', {
        stringData: { 'token-secret': 'fedcba9876543210' },
      });
      await p.settle();
      await p.patch(info, { data: { kubeconfig: null } });
      await p.delete('kube-system:Secret/bootstrap-token-later0');
      await p.settle();
      await p.delete(info);
    },
  },
  'bootstrap-cleaner': {
    async play(p) {
      const past = { expiration: '2001-01-01T00:00:00Z' };
      const expirations = {
        past00: past.expiration,
        soon00: new Date(Date.now() + 8000).toISOString(),
        future: '2999-01-01T00:00:00Z',
        blank0: '',
        words0: 'tomorrow',
        date00: '2999-01-01',
        nozone: '2999-01-01T00:00:00',
      };
      await p.create(
        ...Object.entries(expirations).map(([id, expiration]) => bootstrapToken(p, id, { expiration })),
        bootstrapToken(p, 'never0'),
        bootstrapToken(p, 'misnamed', past),
        bootstrapToken(p, 'final0', past, held),
        bootstrapToken(p, 'typed0', past, {}, 'Opaque'),
        bootstrapToken(p, 'abroad', past, { namespace: p.name }),
      );
      await p.settle('Secret bootstrap-token-past00', 'Secret bootstrap-token-soon00');
      await p.patch('kube-system:Secret/bootstrap-token-future', { stringData: past });
      await p.settle('Secret bootstrap-token-future');
    },
  },
  'node-ttl': {
    alone: true,
    async play(p) {
      // Upstream's first step is at 101 nodes. It annotates a node only when that node changes.
      const names = Array.from({ length: 101 }, (_, index) => `${p.name}.${index}.silent`);
      await p.create(...names.map((name) => node(name)));
      for (const name of names) {
        await p.patch(`Node/${name}`, { metadata: { labels: { changed: 'true' } } });
      }
      await p.settle();
    },
  },
  'token-secrets': {
    async play(p) {
      const token = (name: string, account: string, annotations = {}, data = {}) =>
        object(
          'Secret',
          name,
          { type: 'kubernetes.io/service-account-token', data },
          { annotations: { 'kubernetes.io/service-account.name': account, ...annotations } },
        );
      await p.create(object('ServiceAccount', 'robot', { secrets: [{ name: 'listed' }, { name: 'other' }] }));
      await p.settle();
      await p.create(
        token('plain', 'robot'),
        token('listed', 'robot'),
        token('filled', 'robot', {}, { token: 'b3du', extra: 'b3du' }),
        token('other-uid', 'robot', { 'kubernetes.io/service-account.uid': 'other' }),
        token('no-account', 'absent'),
      );
      await p.settle('Secret no-account');
      await p.delete('Secret/listed');
      await p.settle();
      await p.delete('ServiceAccount/robot');
      await p.settle('Secret plain');
    },
  },
  certificates: {
    async play(p) {
      const ofNode = '/O=system:nodes/CN=system:node:a';
      const requests = {
        client: ['kube-apiserver-client', certificateRequest('/CN=a'), 'client auth'],
        'client-as-server': ['kube-apiserver-client', certificateRequest('/CN=a'), 'server auth'],
        kubelet: ['kube-apiserver-client-kubelet', certificateRequest(ofNode), 'client auth'],
        'kubelet-of-user': ['kube-apiserver-client-kubelet', certificateRequest('/CN=a'), 'client auth'],
        'kubelet-with-name': ['kube-apiserver-client-kubelet', certificateRequest(ofNode, 'DNS:a'), 'client auth'],
        serving: ['kubelet-serving', certificateRequest(ofNode, 'IP:10.9.9.9'), 'server auth'],
        'serving-no-name': ['kubelet-serving', certificateRequest(ofNode), 'server auth'],
        'unknown-signer': ['other', certificateRequest('/CN=a'), 'client auth'],
      };
      for (const [name, [signer, request, usage]] of Object.entries(requests)) {
        const spec = { signerName: `kubernetes.io/${signer}`, request, usages: ['digital signature', usage] };
        await p.create(object('CertificateSigningRequest', `${p.name}.${name}`, { spec }));
      }
      await p.settle(`CertificateSigningRequest ${p.name}.kubelet:status.certificate=<PEM in base64>`);
      const status = { conditions: [{ type: 'Approved', status: 'True', reason: 'ByHand' }] };
      for (const name of Object.keys(requests).filter((name) => name !== 'kubelet')) {
        await p.patch(`CertificateSigningRequest/${p.name}.${name}/approval`, { status });
      }
      await p.settle();
    },
  },
  'service-cidrs': {
    async play(p) {
      const range = (name: string, cidr: string) =>
        object('ServiceCIDR', `${p.name}.${name}`, { spec: { cidrs: [cidr] } });
      await p.create(range('used', '192.168.7.0/24'), range('free', '192.168.8.0/24'));
      await p.settle(`ServiceCIDR ${p.name}.used:status.conditions.Ready.status=True`);
      await p.create(object('Service', 'a', { spec: { clusterIP: '192.168.7.9', ports: [{ port: 80 }] } }));
      for (const name of ['used', 'free']) {
        await p.delete(`ServiceCIDR/${p.name}.${name}`);
      }
      await p.settle(`ServiceCIDR ${p.name}.free`);
      await p.delete('Service/a');
      await p.settle(`ServiceCIDR ${p.name}.used`);
    },
  },
  'policy-status': {
    async play(p) {
      const policy = (name: string, expression: string) => {
        const rule = { apiGroups: ['apps'], apiVersions: ['v1'], operations: ['CREATE'], resources: ['deployments'] };
        const spec = { matchConstraints: { resourceRules: [rule] }, validations: [{ expression }] };
        return object('ValidatingAdmissionPolicy', `${p.name}.${name}`, { spec });
      };
      await p.create(
        policy('right', 'object.spec.replicas > 1'),
        policy('no-field', 'object.replicas > 1'),
        policy('wrong-type', "object.spec.replicas > '1'"),
      );
      await p.settle(`ValidatingAdmissionPolicy ${p.name}.wrong-type:status.observedGeneration=true`);
    },
  },
  'node-silent': {
    alone: true,
    async play(p) {
      const silent = `${p.name}.silent`;
      const other = `${p.name}.other`;
      await p.create(node(silent), node(other));
      await p.settle();
      await p.create(pod('stranded', 'a', { nodeName: silent }));
      await p.settle(`Node ${silent}:status.conditions.Ready.status=Unknown`, `Node ${silent}:spec.taints.length=2`);
    },
  },
  'node-full-disruption': {
    alone: true,
    async play(p) {
      // A node that never reported starts the disruption: upstream races to taint one that becomes unready.
      const withConditions = (name: string, ...conditions: object[]) => ({ ...node(name), status: { conditions } });
      const excluded = node(`${p.name}.excluded`, {}, { 'node.kubernetes.io/exclude-disruption': '' });
      await p.create(withConditions(`${p.name}.new`), excluded);
      await p.settle();
      const nodeName = `${p.name}.unready`;
      const tolerations = [{ operator: 'Exists', effect: 'NoExecute', tolerationSeconds: 0 }];
      await p.create(withConditions(nodeName, { type: 'Ready', status: 'False' }));
      await p.create(pod('kept', 'a', { nodeName, tolerations }));
      await p.settle();
      await p.settle('Pod kept:status.phase=Running');
      await p.create(node(`${p.name}.ready`));
      await p.settle('Pod kept');
    },
  },
};
