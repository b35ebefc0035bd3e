import { mkdir, open, readdir, readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { renameDurably, silentLogger, systemClock, systemRandom, writeAtomically } from '@wherry/daemon';
import { hasCode } from '@wherry/formats';
import { networkConnector, type StoreTls } from '../client/connector.ts';
import { createStoreClient } from '../client/store-client.ts';
import { GrpcChannel } from '../etcd/client/channel.ts';
import { lockDirectory } from '../wal/data-lock.ts';
import type { Disk } from '../wal/disk.ts';
import { openRealDisk } from '../wal/real-disk.ts';
import type { OperatorMachine } from './machine.ts';
import type { Connection } from './operations.ts';

/** Real files, and gRPC over TLS. */
export const nodeMachine: OperatorMachine = {
  async connect(connection) {
    const tls = await readTls(connection);
    const timeout = (ms: number): AbortSignal => AbortSignal.timeout(ms);
    return connection.endpoints.map((url) => Object.assign(new GrpcChannel(url, { tls }), { timeout }));
  },
  async client(connection) {
    const { endpoints } = connection;
    const connector = networkConnector(await readTls(connection));
    return createStoreClient({ endpoints, connector, clock: systemClock, random: systemRandom, logger: silentLogger });
  },
  async openFile(path) {
    const handle = await open(path, 'r');
    return {
      async read(position, sizeBytes) {
        const { buffer, bytesRead } = await handle.read(Buffer.alloc(sizeBytes), { position });
        return buffer.subarray(0, bytesRead);
      },
      size: async () => (await handle.stat()).size,
      close: () => handle.close(),
    };
  },
  createFile: (path, fill) => writeAtomically(path, (draft) => fill((bytes) => draft.writeFile(bytes))),
  async openDataDir(dataDir) {
    const folder = join(dataDir, 'member');
    return (await listDirectory(folder)).length === 0 ? undefined : openRealDisk(folder);
  },
  createDataDir,
  removeDataDir,
  lockDataDir: (dataDir) => lockDirectory(dataDir, process.pid),
};

async function readTls(paths: Connection): Promise<StoreTls> {
  const [ca = '', cert = '', key = ''] = await Promise.all(
    [paths.ca, paths.cert, paths.key].map((path) => readFile(path, 'utf8')),
  );
  return { ca, cert, key };
}

async function createDataDir(dataDir: string, fill: (disk: Disk) => Promise<void>): Promise<void> {
  if ((await listDirectory(dataDir)).length > 0) {
    throw new Error(`Cannot restore into ${dataDir}: it is not empty, and nothing in it may be lost`);
  }
  const draft = `${dataDir}.restoring`;
  await removeDataDir(draft);
  try {
    await mkdir(draft, { recursive: true, mode: 0o700 });
    await fill(await openRealDisk(join(draft, 'member')));
    await renameDurably(draft, dataDir);
  } catch (error) {
    // On a full disk, what was written would keep it full.
    await removeDataDir(draft);
    throw error;
  }
}

function removeDataDir(dataDir: string): Promise<void> {
  return rm(dataDir, { recursive: true, force: true });
}

async function listDirectory(path: string): Promise<readonly string[]> {
  try {
    return await readdir(path);
  } catch (error) {
    if (hasCode(error, 'ENOENT')) return [];
    throw error;
  }
}
