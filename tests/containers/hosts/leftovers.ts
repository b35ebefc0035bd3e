import { rmSync } from 'node:fs';
import { endEverythingOf, removeControlGroup, unmountBelow } from '../../harness/leftover-processes.ts';
import { balancerPlace, type HostPlace, places, removeLan } from './lan.ts';

const groupOfAll = '/wherry-hosts';

/** The cgroup that identifies a host's containers, even after their engine has died. */
export const controlGroup = ({ name, parentGroup = groupOfAll }: HostPlace): string => `${parentGroup}/${name}`;

/** Kills every process of a host at once, containers and engine included, like a power cut. */
export const cutPower = (place: HostPlace): Promise<void> =>
  endEverythingOf({ ...place, controlGroup: controlGroup(place) });

/** Removes hosts, network, mounts and files, also those of an earlier run that was killed half-way. */
export async function removeEverything(folder: string): Promise<void> {
  for (const place of [...places, balancerPlace]) {
    await cutPower(place);
  }
  await unmountBelow(folder);
  await removeLan();
  await removeControlGroup(groupOfAll);
  rmSync(folder, { recursive: true, force: true });
}
