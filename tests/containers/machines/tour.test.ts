import { expect, onTestFinished, test } from 'vitest';
import { eventually } from '../../harness/eventually.ts';
import { FIRST, SLOW, TestMachines } from './test-machines.ts';

test('kubeadm installs a machine, on which the scheduler is taken away and put back', async () => {
  const cluster = new TestMachines('machines-tour');
  onTestFinished(() => cluster.remove());
  expect(await cluster.create('--nodes 0')).toMatch(/control-plane-1 +Ready +\S+ +v1\.35\.0 +containerd:/);

  const logs = () => cluster.wherry(`logs -n kube-system kube-apiserver-${FIRST}`);
  expect(await eventually('the mirror pod has logs', logs, SLOW)).toMatch(/^I\d{4} /m);
  const everyLog = await cluster.on(FIRST, 'journalctl -u kubelet; cat /var/log/pods/*/*/*.log');
  expect(everyLog).toContain('Started kubelet.service');
  expect(everyLog).not.toContain('has no effect');

  await cluster.on(FIRST, 'mv /etc/kubernetes/manifests/kube-scheduler.yaml /root');
  await eventually('the scheduler ends', () => cluster.on(FIRST, '! pgrep kube-scheduler'), SLOW);
  await cluster.wherry('run waits --image wherry/echo:1');
  expect(await cluster.wherry('get pod waits')).toContain('Pending');
  await cluster.on(FIRST, 'mv kube-scheduler.yaml /etc/kubernetes/manifests');
  await cluster.wherry('wait pod/waits --for condition=Ready --timeout 5m');

  await cluster.wherry('down --delete');
  expect(await cluster.onEngine()).toBe('');
});
