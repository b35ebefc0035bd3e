// The folders of `up --mount` for a cluster inside a container. A Unix socket does not prove that the engine has this
// computer's files: it may lead to a virtual machine, or out of a dev container, where the same path is another folder.

import { mkdirSync, readdirSync, readFileSync, realpathSync, rmdirSync, statSync } from 'node:fs';
import { join, posix } from 'node:path';
import { type Context, unlessCode } from '@wherry/clusters/home';
import { randomSuffix } from '@wherry/daemon';
import { createRequest } from '@wherry/images';
import { Failure } from '@wherry/kubectl/failure';
import type Docker from 'dockerode';
import { hasStatus } from '../engine/docker.ts';
import type { Mount } from '../state/config.ts';

/** At its own path, a folder such as /tmp or /opt would collide with one that the container needs. */
const inContainer = (folder: string): string => posix.join('/computer', folder);

/** The value of `--mount` for the `up` in the container, where / stands for the container's own files. */
export const innerMount = ({ folder, path }: Mount): string =>
  folder === '/' ? '/' : `${inContainer(folder)}:${path}`;

/** Unlike an entry of `Binds`, this one makes no missing folder. */
export const bindOf = (folder: string): Docker.MountSettings => ({
  Type: 'bind',
  Source: realpathSync(folder),
  Target: inContainer(folder),
});

/** The status with which an engine refuses a source that it lacks. */
const BAD_REQUEST = 400;
/** The exit code of a test that does not hold. */
const DIFFERS = 1;
const NAMES_MAX = 100;
const BOOT_ID = '/proc/sys/kernel/random/boot_id';

/**
 * Looks at the folder from a container.
 * @throws Failure if the engine lacks it, or has another one at its path
 */
export async function assertEngineHas(context: Context, docker: Docker, image: string, folder: string): Promise<void> {
  const holds = (script: string, args: readonly string[]) => holdsInFolder(docker, image, folder, script, args);
  const { dev, ino } = statSync(folder, { bigint: true });
  // The root of every ext4 has the same inode, so only the same kernel's numbers count.
  const bootId = unlessCode(['ENOENT'], () => readFileSync(BOOT_ID, 'utf8').trim()) ?? '';
  if (await holds(`[ "$(cat ${BOOT_ID}) $(stat -c %d:%i .)" = "$1" ]`, [`${bootId} ${dev}:${ino}`])) {
    return;
  }
  // A virtual machine shares a folder under other numbers. It must show a new entry, or if none can be made, the old ones.
  const name = `.wherry-${randomSuffix(context.random)}`;
  const isMarked = unlessCode(['EACCES', 'EPERM', 'EROFS'], () => {
    mkdirSync(join(folder, name));
    return true;
  });
  try {
    const names = isMarked ? [name] : readdirSync(folder).slice(0, NAMES_MAX);
    if (!(await holds('for name; do [ -e "$name" ] || [ -L "$name" ] || exit 1; done', names))) {
      throw lacks(folder);
    }
  } finally {
    if (isMarked) {
      rmdirSync(join(folder, name));
    }
  }
}

const lacks = (folder: string, cause?: unknown): Failure =>
  new Failure(
    `Cannot use --mount: the engine does not have this computer's folder ${folder}. Share it with the engine's virtual machine, or choose one that is shared, such as a folder in your home`,
    { cause },
  );

async function holdsInFolder(
  docker: Docker,
  image: string,
  folder: string,
  script: string,
  args: readonly string[],
): Promise<boolean> {
  const request = createRequest({
    Image: image,
    Entrypoint: ['sh', '-c', script, 'sh', ...args],
    WorkingDir: inContainer(folder),
    HostConfig: {
      NetworkMode: 'none',
      // The cluster's container has the same settings, so that neither SELinux nor a user namespace hides the folder.
      UsernsMode: 'host',
      SecurityOpt: ['label=disable'],
      Mounts: [{ ...bindOf(folder), ReadOnly: true }],
    },
  });
  const container = await docker.createContainer(request).catch((cause: unknown) => {
    throw hasStatus(cause, BAD_REQUEST) ? lacks(folder, cause) : cause;
  });
  try {
    await container.start().catch((cause: unknown) => {
      throw new Failure(`Cannot use --mount: the engine cannot mount ${folder}`, { cause });
    });
    const { StatusCode } = await container.wait();
    if (StatusCode > DIFFERS) {
      throw new Failure(`Cannot use --mount: a look at ${folder} from a container ended with code ${StatusCode}`);
    }
    return StatusCode === 0;
  } finally {
    await container.remove({ force: true, v: true });
  }
}
