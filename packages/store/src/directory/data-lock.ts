// Node.js has no flock. So a process first adds a claim of its own to the directory, and then looks for the claims of
// other living processes. Of two that do so at once, at least one sees the other.
//
// On Linux a claim is a listening Unix socket: a process in any namespace can connect to it, and the kernel closes it
// when its process ends. Elsewhere, and on a file system without sockets, it is a symlink that identifies the process.
// Neither needs a block of a full disk.
import { once } from 'node:events';
import { lstat, readdir, readlink, rm, stat, symlink } from 'node:fs/promises';
import { connect, createServer } from 'node:net';
import { dirname, join } from 'node:path';
import { type Clock, type Logger, makeFolders, type Random, readProcess, shortSocketPath } from '@wherry/daemon';
import { hasCode } from '@wherry/formats';
import { lockName, MEMBER } from './contents.ts';
import { removeFormerLock } from './migrate.ts';

const ATTEMPTS_MAX = 8;
const RETRY_MS_MAX = 50;
const WAIT_MS = 500;
const NO_SOCKETS = ['EPERM', 'EACCES', 'ENOTSUP', 'ENOSYS', 'EINVAL', 'EIO'];

export interface LockParts {
  readonly pid: number;
  readonly platform: NodeJS.Platform;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
}

type Release = () => Promise<void>;

/**
 * Locks a data directory against the other processes of this machine, and creates it if needed.
 * @throws Error naming the holder, by the pid that it has in its own container
 */
export async function lockDirectory(dataDir: string, parts: LockParts): Promise<Release> {
  const { pid, clock, random } = parts;
  const folder = join(dataDir, MEMBER);
  const formerHolder = await removeFormerLock(dataDir, pid, parts.platform);
  if (formerHolder !== undefined) {
    throw inUse(dataDir, formerHolder);
  }
  await makeFolders(folder, 0o700);
  for (let attempt = 1; ; attempt++) {
    const own = `lock-${pid}-${random.integer(2 ** 48).toString(16)}`;
    await using claimed = new AsyncDisposableStack();
    claimed.defer(await claim(join(folder, own), parts));
    const { living, dead } = await readClaims(folder, parts);
    const holder = living.find((name) => name !== own);
    // A socket looks dead until it listens, so an earlier holder may have removed this one.
    if (holder === undefined && (await readdir(folder)).includes(own)) {
      for (const name of dead) {
        if (name !== own) {
          await rm(join(folder, name), { force: true });
        }
      }
      const held = claimed.move();
      return () => held.disposeAsync();
    }
    await claimed.disposeAsync();
    if (attempt === ATTEMPTS_MAX) {
      throw inUse(dataDir, lockName.exec(holder ?? '')?.[1]);
    }
    // The other process may have withdrawn its claim too.
    await clock.sleep(random.integer(RETRY_MS_MAX));
  }
}

/** Locks a data directory once its holder has ended. Upstream: etcd, server/storage/backend.go, OpenBackend. */
export async function waitForDirectory(dataDir: string, parts: LockParts): Promise<Release> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await lockDirectory(dataDir, parts);
    } catch (error) {
      if (!(error instanceof DirectoryInUse)) {
        throw error;
      }
      if (attempt === 1) {
        parts.logger.info({ reason: error.message }, 'db file is flocked by another process, or taking too long');
      }
    }
    await parts.clock.sleep(WAIT_MS);
  }
}

class DirectoryInUse extends Error {}

function inUse(dataDir: string, pid: string | undefined): Error {
  return new DirectoryInUse(
    `Cannot use ${dataDir}: ${pid === undefined ? 'another process' : `process ${pid}`} is using it`,
  );
}

async function claim(path: string, { pid, platform, logger }: LockParts): Promise<Release> {
  if (platform === 'linux') {
    try {
      return await listenAt(path, logger);
    } catch (error) {
      if (!hasCode(error, ...NO_SOCKETS)) {
        throw error;
      }
      logger.warn({ err: error, path }, 'cannot lock with a socket, so processes in other containers are not excluded');
    }
  }
  await rm(path, { force: true });
  await symlink(await linkTarget(path, readProcess(pid, platform)?.startTime ?? ''), path);
  return () => rm(path, { force: true });
}

/** The start time tells a process from a later one with its pid, and the inode tells the directory from a copy. */
async function linkTarget(path: string, startTime: string): Promise<string> {
  return `${(await stat(dirname(path))).ino} ${startTime}`;
}

async function listenAt(path: string, logger: Logger): Promise<Release> {
  await using opened = new AsyncDisposableStack();
  const address = opened.use(shortSocketPath(path));
  const server = createServer((socket) => socket.destroy()).unref();
  // Connecting takes write permission, and the next process may be another user's.
  await once(server.listen({ path: address.path, writableAll: true }), 'listening');
  server.on('error', (error) => logger.warn({ err: error, path }, 'cannot accept a connection to the lock'));
  // Closing the server removes its file.
  opened.use(server);
  const held = opened.move();
  return () => held.disposeAsync();
}

async function readClaims(folder: string, parts: LockParts): Promise<Record<'living' | 'dead', readonly string[]>> {
  const living: string[] = [];
  const dead: string[] = [];
  for (const name of await readdir(folder)) {
    const pid = lockName.exec(name)?.[1];
    if (pid === undefined) {
      continue;
    }
    if (await isLiving(join(folder, name), Number(pid), parts)) {
      living.push(name);
    } else {
      dead.push(name);
    }
  }
  return { living, dead };
}

async function isLiving(path: string, pid: number, { platform }: LockParts): Promise<boolean> {
  try {
    const found = await lstat(path);
    if (found.isSocket()) {
      return platform === 'linux' && (await isListening(path));
    }
    const running = found.isSymbolicLink() ? readProcess(pid, platform) : undefined;
    return running !== undefined && (await readlink(path)) === (await linkTarget(path, running.startTime));
  } catch (error) {
    if (hasCode(error, 'ENOENT')) {
      return false;
    }
    throw error;
  }
}

async function isListening(path: string): Promise<boolean> {
  using address = shortSocketPath(path);
  const socket = connect({ path: address.path });
  try {
    await once(socket, 'connect');
    return true;
  } catch (error) {
    if (hasCode(error, 'ECONNREFUSED')) {
      return false;
    }
    // The backlog of a paused process is full, or the socket is just being closed.
    if (hasCode(error, 'EAGAIN', 'ECONNRESET')) {
      return true;
    }
    throw error;
  } finally {
    socket.destroy();
  }
}
