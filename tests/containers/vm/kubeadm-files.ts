// What the parts "kubeadm" and "machine" need on the disk, since guests can download nothing.
import { copyFileSync, mkdirSync, utimesSync } from 'node:fs';
import { basename, join } from 'node:path';
import { condaPackages } from '../../../packages/cli/src/machines/installer/outside-programs.ts';
import { fetchFromConda } from '../../harness/conda-programs.ts';
import { debianMirror } from '../../harness/debian.ts';
import { pathOf, succeed } from '../../harness/run.ts';

const OFFICIAL_DIR = '/opt/official';
/** A mirror without files, so that nothing is asked of the makers' servers. */
const EMPTY_MIRROR = 'file:///nonexistent';
const IMAGE_TAG = 'wherry-test/vm-machine';
const slow = { timeoutMs: 1_800_000 };

/** Stands before a command in the guest that looks for outside programs. */
export const PROGRAM_VARIABLES = `WHERRY_OFFICIAL_DIR=${OFFICIAL_DIR} WHERRY_RELEASE_MIRROR=${EMPTY_MIRROR}`;

/** Adds the outside programs, and an archive of the machines' image, which guest/prepare.sh loads. */
export async function addKubeadmFiles(tree: string): Promise<void> {
  await copyPrograms(join(tree, OFFICIAL_DIR));
  await saveMachineImage(tree);
}

async function copyPrograms(folder: string): Promise<void> {
  const names = ['kubeadm', 'kubectl', 'coredns'] as const;
  const fetched = await fetchFromConda(names.flatMap((name) => condaPackages[name] ?? []));
  // The image gets a crictl that is on the host's PATH, so the guest must find it too.
  const files = [...names.map((name) => join(fetched, name)), await pathOf('crictl')];
  mkdirSync(folder);
  for (const file of files.filter((each) => each !== undefined)) {
    const copy = join(folder, basename(file));
    copyFileSync(file, copy);
    // The image's name depends on this time, of which mkfs.ext4 keeps whole seconds only.
    utimesSync(copy, 1, 1);
  }
}

/** The host's engine builds it from the guest's own files, so it has the name that `up` looks for in the guest. */
async function saveMachineImage(tree: string): Promise<void> {
  const environment = {
    WHERRY_OFFICIAL_DIR: join(tree, OFFICIAL_DIR),
    WHERRY_RELEASE_MIRROR: EMPTY_MIRROR,
    WHERRY_DEBIAN_MIRROR: debianMirror(),
    WHERRY_BASE_IMAGE: undefined,
    XDG_CACHE_HOME: join(tree, 'tmp'),
  };
  await succeed(join(tree, 'usr/local/bin/wherry'), ['node', 'image', '--tag', IMAGE_TAG], { ...slow, environment });
  const tags: string[] = JSON.parse(await succeed('docker', ['inspect', '--format={{json .RepoTags}}', IMAGE_TAG]));
  try {
    await succeed('docker', ['save', '--output', join(tree, 'tmp/machine.tar'), ...tags], slow);
  } finally {
    await succeed('docker', ['rmi', ...tags], slow);
  }
}
