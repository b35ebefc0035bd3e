// The commands of `wherry` that change a project that the lab has made.

import { type ClusterLayout, type Context, endRunsOn, quoted, withLockInTurn } from '@wherry/clusters/home';
import { omit } from '@wherry/formats';
import { Progress } from '@wherry/kubectl';
import { Failure } from '@wherry/kubectl/failure';
import { changeExtraFlags, extraFlagOptions } from '@wherry/presets';
import { asUserError } from '../../context/user-error.ts';
import { authorityFile } from '../../pki/published-authority.ts';
import type { RotatedCluster } from '../../pki/rotate.ts';
import type { UpFlags } from '../../state/config.ts';
import { projectOf } from './made-cluster.ts';
import { namesOf } from './plan.ts';
import { readRecord, writeRecord } from './record.ts';
import { down, remove, stopDaemon, up } from './up.ts';

/** If the daemons do not work with the new flags, they get their previous ones. */
export async function runUp(context: Context, layout: ClusterLayout, flags: UpFlags): Promise<void> {
  // The folder of the official programs may come from the environment, and such a project takes nothing from it.
  const [other] = Object.keys(omit(flags, 'yes', 'officialDir', ...extraFlagOptions.map(({ key }) => key)));
  if (other !== undefined) {
    const option = other.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);
    throw new Failure(
      `Cannot use --${option}: a Compose project of the lab takes only flags for daemons, such as --etcd-arg`,
    );
  }
  const progress = new Progress(context.terminal, context.clock);
  await withLockInTurn(context, layout, async () => {
    const before = readRecord(layout);
    const extraFlags = asUserError(() => changeExtraFlags(before.extraFlags, flags, (path) => path));
    await writeRecord(layout, { ...before, extraFlags });
    try {
      await up(context, layout, progress);
    } catch (error) {
      if (JSON.stringify(extraFlags) !== JSON.stringify(before.extraFlags)) {
        progress.note('restoring the previous flags of the daemons');
        // It is not known which daemons have the new flags, so all are restarted.
        await writeRecord(layout, { ...before, started: {} });
        await up({ ...context, signal: new AbortController().signal }, layout, progress);
      }
      throw error;
    }
  });
  context.terminal.err(`Cluster "${layout.name}" is up`);
}

export async function runDown(context: Context, layout: ClusterLayout, deletes: boolean): Promise<void> {
  if (!deletes) {
    await endRunsOn(context, layout);
  }
  await withLockInTurn(context, layout, () => (deletes ? remove : down)(context, layout));
  context.terminal.err(`Cluster "${layout.name}" is ${deletes ? 'deleted' : 'down'}`);
}

export function rotatedCluster(context: Context, layout: ClusterLayout): RotatedCluster {
  const record = readRecord(layout);
  const project = projectOf(context, layout, record);
  return {
    config: record,
    async restart(progress) {
      // The controller managers stop first, so they can still release their Lease, and will not mark restarting nodes
      // as dead.
      await Promise.all(namesOf(record, 'controller-manager').map((name) => stopDaemon(project, name)));
      await up(context, layout, progress);
    },
    async authorityOf(pod) {
      const file = authorityFile('/var/lib/wherry/kubelet', pod);
      const worker = await project.serviceOf(pod.spec?.nodeName ?? '');
      if (file === undefined || worker?.state !== 'running') {
        return undefined;
      }
      const { code, output } = await project.run(worker, `cat ${quoted(file)}`);
      return code === 0 ? output : undefined;
    },
  };
}
