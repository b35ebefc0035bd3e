import { describe, expect, test } from 'vitest';
import { configuredNodeIp, withAdvertiseAddress, withDevice, withNodeIp } from './address-settings.ts';
import { kubeadmConfig } from './kubeadm-config.ts';

const ADDRESS = '192.0.2.7';

test.each([
  ['', 'ARGS=--node-ip=192.0.2.7\n'],
  ['ARGS=\n', 'ARGS=--node-ip=192.0.2.7\n'],
  ['ARGS=-v=4\r\nA=b\r\n', 'ARGS=--node-ip=192.0.2.7 -v=4\r\nA=b\r\n'],
  ['ARGS="-v=4"', 'ARGS="--node-ip=192.0.2.7 -v=4"'],
  ["ARGS='-v=4\n --node-ip 10.0.0.1'\n", "ARGS='-v=4\n --node-ip=192.0.2.7'\n"],
  ['ARGS=-v=4 \\\n --node-ip=10.0.0.1\n', 'ARGS=-v=4 \\\n --node-ip=192.0.2.7\n'],
  ['#ARGS=--node-ip=192.0.2.7', '#ARGS=--node-ip=192.0.2.7\nARGS=--node-ip=192.0.2.7\n'],
  ['ARGS=--node-ip=192.0.2.7\nARGS=-v=4\n', 'ARGS=--node-ip=192.0.2.7\nARGS=--node-ip=192.0.2.7 -v=4\n'],
  ['ARGS=--node-ip=192.0.2.7,fd00::1\n', 'ARGS=--node-ip=192.0.2.7,fd00::1\n'],
])('withNodeIp keeps the rest of %j', (before, after) => {
  const named = (text) => text.replaceAll('ARGS', 'KUBELET_EXTRA_ARGS');
  expect(withNodeIp(named(before), ADDRESS)).toBe(named(after));
  expect(configuredNodeIp(named(after))).toContain(ADDRESS);
});

test('withDevice replaces only the device', () => {
  expect(withDevice('DEVICE=eth0\nPOD_RANGE=10.0.0.0/16', 'eth1')).toBe('POD_RANGE=10.0.0.0/16\nDEVICE=eth1\n');
});

describe('withAdvertiseAddress', () => {
  const cluster = '# mine\nkind: ClusterConfiguration\n';
  const init = `${cluster}---\napiVersion: kubeadm.k8s.io/v1beta4\nkind: InitConfiguration\n`;
  const endpoint = `${init}localAPIEndpoint:\n`;

  test("fills in the installer's own file", () => {
    const text = kubeadmConfig({ kubernetes: 'v1.35.0', coredns: 'v1.12.1', etcd: '3.6.5-0' }, false);
    expect(withAdvertiseAddress(text, ADDRESS)).toBe(text.replace('Address: ""', `Address: ${ADDRESS}`));
  });

  test.each([
    ['no such document, as in 0.4.0', cluster, `${endpoint}  advertiseAddress: 192.0.2.7\n`],
    ['no endpoint', `${init}dryRun: true\n`, `${endpoint}  advertiseAddress: 192.0.2.7\ndryRun: true\n`],
    ['only a port', `${endpoint}    bindPort: 1\n`, `${endpoint}    advertiseAddress: 192.0.2.7\n    bindPort: 1\n`],
    ['another', `${endpoint} advertiseAddress: "1.2.3.4" # why\n`, `${endpoint} advertiseAddress: 192.0.2.7 # why\n`],
  ])('changes a file with %s', (_, before, after) => {
    expect(withAdvertiseAddress(before, ADDRESS)).toBe(after);
    expect(withAdvertiseAddress(after, ADDRESS)).toBe(after);
  });

  test.each([`${init}localAPIEndpoint: { bindPort: 1 }\n`, 'kind: [\n'])('says what to set in %j', (text) => {
    expect(() => withAdvertiseAddress(text, ADDRESS)).toThrow(/set localAPIEndpoint.advertiseAddress .* to 192.0.2.7/);
  });
});
