// The faults that drop a container's packets with nftables.
import { Writable } from 'node:stream';
import { type Context, quoted } from '@wherry/clusters/home';
import { Failure } from '@wherry/kubectl/failure';
import { beginLoss, type Cluster, endLoss } from '@wherry/lab';
import { lossScripts } from '../faults/outside.ts';
import { faultsInForce } from '../state/fault-records.ts';
import type { Project, Service } from './project.ts';

type ClusterPart = Pick<Cluster, 'folder'>;

const UNPLUGGED = { fault: 'unplugged', device: 'eth0' };

/** @returns what nft prints; undefined if the container is stopped */
export async function runNft(project: Project, member: string, script: string): Promise<string | undefined> {
  const service = await project.serviceOf(member);
  if (service === undefined || service.state === 'gone') {
    return undefined;
  }
  if (service.role === 'worker' && service.state === 'running') {
    return project.succeed(service, `nft ${quoted(script)}`);
  }
  // The control plane lacks NET_ADMIN, so a short-lived container in its network namespace sets the rules.
  const HostConfig = { NetworkMode: `container:${service.info.Id}`, CapDrop: ['ALL'], CapAdd: ['NET_ADMIN'] };
  let output = '';
  const collect = new Writable({
    write(bytes, _, done) {
      output += bytes;
      done();
    },
  });
  const options = { Entrypoint: ['nft'], HostConfig };
  const [{ StatusCode: code }, sidecar] = await project.docker.run(service.info.Image, [script], collect, options);
  await sidecar.remove();
  if (code !== 0) {
    throw new Failure(`nft failed in the network of ${service.name}: ${output.trim()}`);
  }
  return output;
}

/** The rules time out with the last fault that disconnects the node, whatever becomes of this process. */
export async function plug(
  { clock }: Context,
  project: Project,
  cluster: ClusterPart,
  node: string,
  isConnected: boolean,
): Promise<void> {
  const nowMs = clock.now();
  const leftMs = faultsInForce(cluster, nowMs)
    .filter(({ steps }) => steps.some(({ step }) => step.act === 'unplug' && step.node === node))
    .map(({ endsAt }) => endsAt - nowMs);
  const begin = isConnected || leftMs.length === 0 ? '' : beginLoss(UNPLUGGED, Math.max(...leftMs));
  await runNft(project, node, `${endLoss(UNPLUGGED)}\n${begin}`);
}

/** Applies the packet loss of the current faults to a container that has started again. */
export async function restoreLosses(
  context: Context,
  project: Project,
  cluster: ClusterPart,
  service: Service,
): Promise<void> {
  for (const script of service.daemons.flatMap(({ name }) => lossScripts(context, cluster.folder, name))) {
    await runNft(project, service.name, script);
  }
  if (service.role === 'worker') {
    await plug(context, project, cluster, service.name, false);
  }
}
