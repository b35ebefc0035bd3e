// The commands of `wherry node` for machines, but `shell` and `install`.

import { type Context, withLockInTurn } from '@wherry/clusters/home';
import { Progress } from '@wherry/kubectl';
import { Failure } from '@wherry/kubectl/failure';
import { connectEngine } from '../engine/docker.ts';
import { parseOfficial } from '../official/outside-programs.ts';
import type { OfficialFlags } from '../state/official.ts';
import { ensureBalancer, ensureMachineNetwork } from './containers.ts';
import { machineEngine } from './engine.ts';
import type { MachineCluster } from './machine-cluster.ts';
import { ensureMachineImage } from './machine-image.ts';
import { waitForBoot } from './wait.ts';

/** Waits for the boot only: a control plane cannot become healthy before a quorum of them runs. */
export async function startMachine(cluster: MachineCluster, node: string): Promise<void> {
  const machine = cluster.machine(node);
  await withLockInTurn(cluster.context, cluster.layout, async () => {
    if ((await machine.state()) === 'missing') {
      throw new Failure(`The container of ${node} is gone: ${cluster.quote('up')} creates it again`);
    }
    await ensureMachineNetwork(cluster);
    await ensureBalancer(cluster);
    await machine.start();
  });
  await waitForBoot(cluster, machine);
}

export interface ImageFlags extends OfficialFlags {
  readonly tag: string;
  readonly yes?: boolean;
}

/** Builds the machines' image, and gives it the name that deploy/kubeadm/compose.yaml uses. */
export async function buildImage(context: Context, flags: ImageFlags): Promise<void> {
  const progress = new Progress(context.terminal, context.clock);
  const official = parseOfficial(flags.official);
  const engine = await machineEngine(context, undefined, flags.yes, progress);
  const image = await ensureMachineImage(context, engine, { ...flags, official }, progress);
  await connectEngine(engine)
    .getImage(image)
    .tag({ repo: flags.tag })
    .catch((cause: unknown) => {
      throw new Failure(`Cannot name the image "${flags.tag}"`, { cause });
    });
  context.terminal.out(flags.tag);
}
