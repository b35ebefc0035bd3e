import { type Pod, resources } from '@wherry/api';
import { type ClusterLayout, type Context, clusterLayout, withLockInTurn } from '@wherry/clusters/home';
import { Progress } from '@wherry/kubectl';
import { Failure } from '@wherry/kubectl/failure';
import { advanceRotation, authorities, beginRotation, type RotationPhase, rotationPhases } from '@wherry/pki';
import { hollowNodeNames } from '@wherry/presets';
import { observeDaemons } from '../daemons/records.ts';
import { stopDaemons } from '../daemons/stop.ts';
import { shareKubeconfig } from '../lifecycle/sudo-user.ts';
import { up } from '../lifecycle/up/up.ts';
import { withAdminClient } from '../lifecycle/wait.ts';
import { type ClusterConfig, nodeNames } from '../state/config.ts';
import { requireConfig } from '../state/stored-config.ts';
import { waitForPublishedAuthority } from './published-authority.ts';

export interface RotateOptions {
  readonly name: string;
  /** The phase after which to stop. */
  readonly until?: RotationPhase;
  readonly force?: boolean;
}

const goals: Readonly<Record<RotationPhase, string>> = {
  trust: 'all daemons trust the old and the new CAs',
  reissue: 'all daemons have certificates from the new CAs',
  drop: 'the old CAs are no longer trusted',
};

/** The daemons that get the certificates of each phase. */
export interface RotatedCluster {
  readonly config: Pick<ClusterConfig, 'etcd' | 'nodes' | 'hollowNodes'>;
  /** Writes the files of the phase, and restarts the daemons whose files have changed. */
  restart(progress: Progress): Promise<void>;
  /** Undefined if the volumes of pods are files of this host. */
  readonly authorityOf?: (pod: Pod) => Promise<string | undefined>;
}

/**
 * `wherry pki rotate-ca`. It repeats the current phase, because an earlier run may have been interrupted.
 * @param given by default the processes of `wherry up`
 */
export async function rotateAuthorities(
  context: Context,
  options: RotateOptions,
  given?: RotatedCluster,
): Promise<void> {
  const { terminal, clock } = context;
  const layout = clusterLayout(context.home, options.name);
  await withLockInTurn(context, layout, async () => {
    const cluster = given ?? ofProcesses(context, layout);
    const { config } = cluster;
    // An external etcd may trust `etcd/ca`, and wherry cannot restart it, so that CA is kept.
    const rotated = authorities.filter(({ name }) => config.etcd === undefined || name !== 'etcd/ca');
    let phase: RotationPhase | undefined = await beginRotation(layout.pki, rotated, clock.now());
    for (; phase !== undefined; phase = await advanceRotation(layout.pki)) {
      terminal.err(`Phase "${phase}", until ${goals[phase]}`);
      await applyPhase(context, layout, cluster, phase).catch((cause: unknown) => {
        throw new Failure(`Cannot finish phase "${phase}" (run the same command to resume)`, { cause });
      });
      if (options.until !== undefined && rotationPhases.indexOf(phase) >= rotationPhases.indexOf(options.until)) {
        terminal.out(`Stopped after "${phase}": ${goals[phase]}. Run it without --until to continue`);
        return;
      }
      if (phase !== 'drop' && options.force !== true) {
        await rejectJoinedNodes(context, layout, config);
      }
    }
    terminal.out(`The authorities are replaced. Copies of ${layout.kubeconfig} have to be made again`);
  });
}

function ofProcesses(context: Context, layout: ClusterLayout): RotatedCluster {
  return {
    config: requireConfig(layout),
    async restart(progress) {
      // Stop controller-managers first: they can still release their Lease, and will not mark restarting nodes as dead.
      const managers = observeDaemons(layout).filter(({ record }) => record.spec.kind === 'controller-manager');
      await stopDaemons(context, layout, managers);
      await up(context, layout, {}, progress);
      await shareKubeconfig(context, layout);
    },
  };
}

async function applyPhase(
  context: Context,
  layout: ClusterLayout,
  cluster: RotatedCluster,
  phase: RotationPhase,
): Promise<void> {
  const progress = new Progress(context.terminal, context.clock);
  await cluster.restart(progress);
  // Pods must trust the new CA before the API server presents a certificate from it. Dropping the old one can lag.
  await progress.step(
    'publishing kube-root-ca.crt',
    () => waitForPublishedAuthority(context, layout, phase === 'trust', cluster.authorityOf),
    () => 'kube-root-ca.crt is published',
  );
}

/** The certificates of joined nodes are on other hosts, and cannot be reissued from here. */
async function rejectJoinedNodes(
  { signal }: Context,
  layout: ClusterLayout,
  config: RotatedCluster['config'],
): Promise<void> {
  const { items } = await withAdminClient(layout, (client) => client.list(resources.nodes, { signal }));
  const own = new Set([...nodeNames(config), ...hollowNodeNames(config)]);
  const joined = items.map(({ metadata }) => metadata.name).filter((name) => !own.has(name));
  if (joined.length === 0) {
    return;
  }
  throw new Failure(
    `Cannot continue without locking out nodes that have joined (${joined.join(', ')}): use --force, and let them join again afterwards`,
  );
}
