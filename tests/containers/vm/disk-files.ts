// What the parts with kubeadm or Compose need on the disk, since guests can download nothing.
import { copyFileSync, mkdirSync, utimesSync } from 'node:fs';
import { basename, join } from 'node:path';
import { debianMirror } from '../../harness/debian.ts';
import { machinePrograms } from '../../harness/fetched-programs.ts';
import { repository } from '../../harness/repository.ts';
import { pathOf, run, succeed } from '../../harness/run.ts';
import { ensureBaseImages } from '../compose/images.ts';
import { debianTree } from './debian-tree.ts';

const OFFICIAL_DIR = '/opt/official';
/** A mirror without files, so that nothing is asked of the makers' servers. */
const EMPTY_MIRROR = 'file:///nonexistent';
export const MACHINE_IMAGE = 'wherry-test/vm-machine';
export const COMPOSE_IMAGE = 'wherry-test/vm-compose';
/** Where the guest has docker-compose.yml, which is not in the package. */
export const COMPOSE_FILE = '/opt/docker-compose.yml';
const slow = { timeoutMs: 1_800_000 };

/** Stands before a command in the guest that looks for outside programs. */
export const PROGRAM_VARIABLES = `WHERRY_OFFICIAL_DIR=${OFFICIAL_DIR} WHERRY_RELEASE_MIRROR=${EMPTY_MIRROR}`;

/** Adds the outside programs, and an archive of the machines' image, which guest/prepare.sh loads. */
export async function addKubeadmFiles(tree: string): Promise<void> {
  await copyPrograms(join(tree, OFFICIAL_DIR));
  await saveMachineImage(tree);
}

/** Adds docker-compose.yml, and an archive of its image. As a user's, that is a minimal Debian 13 with its Docker. */
export async function addComposeFiles(tree: string): Promise<void> {
  copyFileSync(join(repository, 'docker-compose.yml'), join(tree, COMPOSE_FILE));
  const debian = await debianTree('trixie', ['apt']);
  const base = `wherry-test/${basename(debian)}`;
  if ((await run('docker', ['image', 'inspect', base])).code !== 0) {
    await succeed('bash', ['-o', 'pipefail', '-c', 'tar -cC "$0" . | docker import - "$1"', debian, base], slow);
  }
  const { build } = await ensureBaseImages(join(tree, 'tmp'));
  const images = [`--build-arg=BASE_IMAGE=${base}`, `--build-arg=BUILD_IMAGE=${build}`, `--tag=${COMPOSE_IMAGE}`];
  await succeed('docker', ['build', '--file=deploy/Dockerfile', ...images, '.'], { ...slow, cwd: repository });
  await moveImage(COMPOSE_IMAGE, join(tree, 'tmp/compose.tar'));
}

async function copyPrograms(folder: string): Promise<void> {
  // The image gets a crictl that is on the host's PATH, so the guest must find it too.
  const files = [...(await machinePrograms()), await pathOf('crictl')];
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
  await succeed(join(tree, 'usr/local/bin/wherry'), ['node', 'image', '--tag', MACHINE_IMAGE], {
    ...slow,
    environment,
  });
  await moveImage(MACHINE_IMAGE, join(tree, 'tmp/machine.tar'));
}

/** Saves an image under all its names, and removes it from the host's engine. */
async function moveImage(image: string, archive: string): Promise<void> {
  const tags: string[] = JSON.parse(await succeed('docker', ['inspect', '--format={{json .RepoTags}}', image]));
  try {
    await succeed('docker', ['save', '--output', archive, ...tags], slow);
  } finally {
    await succeed('docker', ['rmi', ...tags], slow);
  }
}
