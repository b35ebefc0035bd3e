// What persistent volumes need on a node: CSI drivers and loop devices.
import type { ChildProcess } from 'node:child_process';
import { join } from 'node:path';
import { spawnChild } from '../../harness/child-process.ts';
import { eventually } from '../../harness/eventually.ts';
import { repository } from '../../harness/repository.ts';
import { succeed } from '../../harness/run.ts';
import { create, type Side, send } from './observe.ts';

/** The spec of each CSIDriver. */
const drivers = {
  'plain.wherry.test': { attachRequired: false },
  'inline.wherry.test': {
    attachRequired: false,
    podInfoOnMount: true,
    fsGroupPolicy: 'File',
    volumeLifecycleModes: ['Persistent', 'Ephemeral'],
  },
};

/** Runs the driver of tests/harness/csi under each name on each node, until the returned function is called. */
export async function startDrivers(sides: readonly Side[]): Promise<() => void> {
  const children: ChildProcess[] = [];
  for (const [name, spec] of Object.entries(drivers)) {
    for (const side of sides) {
      if (side === sides[0]) {
        await create(side, { kind: 'CSIDriver', metadata: { name }, spec });
      }
      const driver = [
        process.execPath,
        join(repository, 'tests/harness/csi/hostpath-driver.ts'),
        side.root,
        name,
        side.node,
      ];
      const child = spawnChild([...side.enter, ...driver], { stdio: ['ignore', 'ignore', 'inherit'] });
      child.unref();
      children.push(child);
    }
  }
  for (const side of sides) {
    const areRegistered = async (): Promise<void> => {
      const text = JSON.stringify(
        await send(side, { method: 'GET', path: `/apis/storage.k8s.io/v1/csinodes/${side.node}` }),
      );
      if (!Object.keys(drivers).every((name) => text.includes(`"name":"${name}"`))) {
        throw new Error(text);
      }
    };
    await eventually(`the CSI drivers of ${side.node} are registered`, areRegistered, { timeoutMs: 120_000 });
  }
  return () => {
    for (const child of children) {
      child.kill('SIGKILL');
    }
  };
}

/** Those of files below `folder`, and those that the official kubelet puts on top of them to hold them open. */
export async function detachLoopDevices(folder: string): Promise<void> {
  const lines = (await succeed('losetup', ['--list', '--noheadings', '--output=NAME,BACK-FILE'])).split('\n');
  const ours = lines.filter((line) => line.includes(` ${folder}/`));
  const holders = lines.filter((line) => /\/volumeDevices\/pods-2-/.test(line));
  for (const line of [...holders, ...ours]) {
    await succeed('losetup', ['--detach', line.split(' ')[0] ?? '']);
  }
}
