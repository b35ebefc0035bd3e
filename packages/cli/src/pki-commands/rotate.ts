import { resources } from '@wherry/api';
import { Progress } from '@wherry/kubectl';
import { Failure } from '@wherry/kubectl/failure';
import { advanceRotation, authorities, beginRotation, type RotationPhase, rotationPhases } from '@wherry/pki';
import { shareKubeconfig } from '../cluster/calling-user.ts';
import { type ClusterConfig, nodeNames } from '../cluster/config.ts';
import { hollowNodeNames } from '../cluster/hollow-nodes.ts';
import { type ClusterLayout, clusterLayout } from '../cluster/layout.ts';
import { withLock } from '../cluster/lock.ts';
import { requireConfig } from '../cluster/stored-config.ts';
import { up } from '../cluster/up.ts';
import { adminClient } from '../cluster/wait.ts';
import type { Context } from '../context.ts';
import { observeDaemons } from '../daemons/records.ts';
import { stopDaemons } from '../daemons/stop.ts';
import { waitForPublishedAuthority } from './published-authority.ts';

export interface RotateOptions {
  readonly name: string;
  /** The phase after which to stop. */
  readonly until?: RotationPhase;
  readonly force?: boolean;
}

const aims: Readonly<Record<RotationPhase, string>> = {
  trust: 'everybody trusts the old authorities and the new ones',
  reissue: 'everybody has certificates of the new authorities',
  drop: 'nobody trusts the old authorities',
};

/** `wherry pki rotate-ca`. The phase that it finds is carried out again: it may have been interrupted. */
export async function rotateAuthorities(context: Context, options: RotateOptions): Promise<void> {
  const { terminal, clock } = context;
  const layout = clusterLayout(context.home, options.name);
  await withLock(layout, context.pid, async () => {
    const config = requireConfig(layout);
    // An etcd that is not ours to restart may have been given this authority.
    const ours = authorities.filter(({ name }) => config.etcd === undefined || name !== 'etcd/ca');
    let phase: RotationPhase | undefined = await beginRotation(layout.pki, ours, clock.now());
    for (; phase !== undefined; phase = await advanceRotation(layout.pki)) {
      terminal.err(`Phase "${phase}", until ${aims[phase]}`);
      await carryOut(context, layout, phase).catch((cause: unknown) => {
        throw new Failure(`Cannot finish phase "${phase}" (the same command goes on from there)`, { cause });
      });
      if (options.until !== undefined && rotationPhases.indexOf(phase) >= rotationPhases.indexOf(options.until)) {
        terminal.out(`Stopped after "${phase}": ${aims[phase]}. Without --until it goes on`);
        return;
      }
      if (phase !== 'drop' && options.force !== true) await refuseJoinedNodes(context, layout, config);
    }
    terminal.out(`The authorities are replaced. Copies of ${layout.kubeconfig} have to be made again`);
  });
}

/** `up` writes the phase's files, and restarts whoever reads one that changed. */
async function carryOut(context: Context, layout: ClusterLayout, phase: RotationPhase): Promise<void> {
  const progress = new Progress(context.terminal, context.clock);
  // While the API answers it can hand its lease back; and nobody takes nodes for dead that cannot report meanwhile.
  const managers = observeDaemons(layout).filter(({ record }) => record.spec.kind === 'controller-manager');
  await stopDaemons(context, layout, managers);
  await up(context, layout, {}, progress);
  await shareKubeconfig(context, layout);
  // Pods must know the new authority before the API server shows a certificate of it; they may forget the old one later.
  await progress.step(
    'publishing kube-root-ca.crt',
    () => waitForPublishedAuthority(context, layout, phase === 'trust'),
    () => 'kube-root-ca.crt is published',
  );
}

/** Their files are on other hosts. */
async function refuseJoinedNodes({ signal }: Context, layout: ClusterLayout, config: ClusterConfig): Promise<void> {
  const client = adminClient(layout);
  const { items } = await client.list(resources.nodes, { signal }).finally(() => client.close());
  const own = new Set([...nodeNames(config), ...hollowNodeNames(config)]);
  const joined = items.map(({ metadata }) => metadata?.name ?? '').filter((name) => !own.has(name));
  if (joined.length === 0) return;
  throw new Failure(
    `Cannot go on without locking out nodes that have joined (${joined.join(', ')}): use --force, and let them join again afterwards`,
  );
}
