import { mkdirSync, readdirSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { officialComponents } from '../../packages/cli/src/state/official.ts';
import { cachedFolder } from '../../tests/harness/cached-folder.ts';
import { fetchFromConda } from '../../tests/harness/conda-programs.ts';
import { succeed } from '../../tests/harness/run.ts';
import { unpackedPackage } from '../../tests/harness/unpacked-package.ts';

/**
 * The folder of the official programs: `$WHERRY_OFFICIAL_DIR`, or else conda-forge's Kubernetes with Debian 13's etcd.
 * @throws Error if its etcd is older than 3.5
 */
export async function officialFolder(): Promise<string> {
  const folder = process.env['WHERRY_OFFICIAL_DIR'] ?? (await fetchPrograms());
  const etcd = join(folder, 'etcd');
  const [, major, minor] = /^etcd Version: (\d+)\.(\d+)/m.exec(await succeed(etcd, ['--version'])) ?? [];
  // On an older one, kube-apiserver serves no consistent list from its cache, and so fails differently.
  if (Number(major) > 3 || (Number(major) === 3 && Number(minor) >= 5)) return folder;
  throw new Error(`Cannot measure with ${etcd}: its version is ${major}.${minor}, and must be at least 3.5`);
}

function fetchPrograms(): Promise<string> {
  return cachedFolder('measured-programs', async (tree) => {
    const kubernetes = await fetchFromConda([officialComponents.apiserver.conda]);
    const node = await fetchFromConda([officialComponents.kubelet.conda]);
    const server = join(await unpackedPackage('etcd-server', 'trixie'), 'usr/bin');
    const client = join(await unpackedPackage('etcd-client', 'trixie'), 'usr/bin');
    mkdirSync(tree);
    symlinkSync(join(node, 'kubelet'), join(tree, 'kubelet'));
    for (const folder of [kubernetes, server, client]) {
      const programs = readdirSync(folder).filter((name) => /^(kube-|etcd)/.test(name));
      for (const name of programs) symlinkSync(join(folder, name), join(tree, name));
    }
  });
}
