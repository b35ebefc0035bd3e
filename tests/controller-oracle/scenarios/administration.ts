import { execFileSync } from 'node:child_process';
import type { Scenario } from '../play.ts';
import { node, object, pod } from './manifests.ts';

function certificateRequest(subject: string, ...names: readonly string[]): string {
  const key = 'req -new -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout /dev/null'.split(' ');
  const extensions = names.length === 0 ? [] : ['-addext', `subjectAltName=${names.join(',')}`];
  return execFileSync('openssl', [...key, '-subj', subject, ...extensions], { stdio: 'pipe' }).toString('base64');
}

export const administration: Record<string, Scenario> = {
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
      for (const name of ['used', 'free']) await p.delete(`ServiceCIDR/${p.name}.${name}`);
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
      const [silent, other] = [`${p.name}.silent`, `${p.name}.other`];
      await p.create(node(silent), node(other));
      await p.settle();
      await p.create(pod('stranded', 'a', { nodeName: silent }));
      await p.settle(`Node ${silent}:status.conditions.Ready.status=Unknown`, `Node ${silent}:spec.taints.length=2`);
    },
  },
};
