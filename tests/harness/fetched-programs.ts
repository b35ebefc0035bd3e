// Programs for suites that run without a network. The runner fetches them first: `fetch` in scripts/runner/suites.ts.
import { join } from 'node:path';
import { fetchFromConda } from './conda-programs.ts';
import { unpackedPackage } from './unpacked-package.ts';

/** @returns the folder of containerd, its shim and ctr */
export const containerd2 = async () => join(await unpackedPackage('containerd', 'testing'), 'usr/bin');

export const registryProgram = async () =>
  join(await unpackedPackage('docker-registry', 'bookworm'), 'usr/bin/docker-registry');

export const tiltFolder = () => fetchFromConda(['tilt=0.36.3']);

/** conda-forge's Podman lacks the name server of its networks, without which a container may fail to stop. */
export const podmanFolders = () =>
  Promise.all([fetchFromConda(['podman=5.8.2']), unpackedPackage('aardvark-dns', 'bookworm')]);
