import assert from 'node:assert/strict';
import type { GuestCluster } from './guest-cluster.ts';
import type { Report } from './report.ts';
import { down, up } from './tour.ts';

/** `wherry up` in IPVS mode, over VXLAN. */
export async function ipvsCluster(cluster: GuestCluster, report: Report): Promise<void> {
  const inNode = (command: string) =>
    cluster.sh(`nsenter -n -t "$(docker inspect -f '{{.State.Pid}}' wherry-default-node-1)" ${command}`);
  const flags = '--proxy-mode ipvs --ipvs-scheduler lc --pod-network vxlan';
  if (!(await report.step('the cluster starts', () => up(cluster, flags)))) {
    return;
  }
  await report.step('IPVS leads the NodePort to the pods of both nodes', async () => {
    await cluster.applyEcho();
    assert.match(await inNode('ipvsadm --save --numeric'), /^-A -t \S+:30080 -s lc/m);
  });
  await report.step('doctor finds nothing wrong', async () => {
    assert.match(await cluster.sh('wherry doctor'), /proxy mode ipvs.*✓ network .*by VXLAN.*✓ service/s);
  });
  await report.step('another mode takes over, and leaves nothing of IPVS', async () => {
    await cluster.sh('wherry up --proxy-mode nftables --timeout 20m');
    await cluster.echoAnswers(await cluster.readyPods('echo', 2));
    assert.equal(await inNode('ipvsadm --save'), '');
  });
  await report.step('"down --delete" leaves nothing behind', () => down(cluster));
}
