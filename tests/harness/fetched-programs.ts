// Programs for suites that run without a network. The runner fetches them first: `fetch` in scripts/runner/suites.ts.
import { join } from 'node:path';
import { condaPackageOf } from '../../packages/cli/src/official/outside-programs.ts';
import { fetchFromConda } from './conda-programs.ts';
import { fetchOfficial } from './official-programs.ts';
import { unpackedPackage } from './unpacked-package.ts';

/** @returns the folder of containerd, its shim and ctr */
export const containerd2 = async () => join(await unpackedPackage('containerd', 'testing'), 'usr/bin');

export const registryProgram = async () =>
  join(await unpackedPackage('docker-registry', 'bookworm'), 'usr/bin/docker-registry');

export const tiltFolder = () => fetchFromConda(['tilt=0.36.3']);

/** conda-forge's Podman lacks the name server of its networks, without which a container may fail to stop. */
export const podmanFolders = () =>
  Promise.all([fetchFromConda(['podman=5.8.2']), unpackedPackage('aardvark-dns', 'bookworm')]);

/** @returns the files of the outside programs that a machine of kubeadm has */
export async function machinePrograms(): Promise<readonly string[]> {
  const official = ['kubeadm', 'kubectl'] as const;
  const folder = await fetchOfficial(official);
  const others = (['coredns', 'helm'] as const).map(async (name) =>
    join(await fetchFromConda([condaPackageOf(name) ?? name]), name),
  );
  return [...official.map((name) => join(folder, name)), ...(await Promise.all(others))];
}
