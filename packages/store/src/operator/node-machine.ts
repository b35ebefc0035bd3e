import { existsSync } from 'node:fs';
import { open, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { readText, renameDurably, silentLogger, systemClock, systemRandom, writeAtomically } from '@wherry/daemon';
import { networkConnector, type StoreTls } from '../client/connector.ts';
import { createStoreClient } from '../client/store-client.ts';
import { LogIsMissing, listWithoutSystemFiles, MEMBER, readContents, refusal } from '../directory/contents.ts';
import { lockDirectory } from '../directory/data-lock.ts';
import { guardAgainstEtcd } from '../directory/etcd-guard.ts';
import { GrpcChannel } from '../etcd/client/channel.ts';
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
    // It reads the history that explains a failure, so it must not wait for a member that is frozen or cut off.
    const balancing = 'leaderOnly';
    return createStoreClient({
      endpoints,
      connector,
      balancing,
      clock: systemClock,
      random: systemRandom,
      logger: silentLogger,
    });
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
    const { kind } = await readContents(dataDir).catch((error: unknown) => {
      // A data directory without its log may still have its snapshot.
      if (error instanceof LogIsMissing) {
        return { kind: 'own' };
      }
      throw error;
    });
    if (kind === 'etcd') {
      throw refusal(dataDir, "it has etcd's files. If etcdutl restored them, start its member once");
    }
    return kind === 'empty' ? undefined : openRealDisk(join(dataDir, MEMBER));
  },
  createDataDir,
  removeDataDir,
  lockDataDir: (dataDir) =>
    lockDirectory(dataDir, {
      pid: process.pid,
      platform: process.platform,
      clock: systemClock,
      random: systemRandom,
      logger: silentLogger,
    }),
};

async function readTls({ ca, cert, key }: Connection): Promise<StoreTls> {
  return {
    ...(ca !== undefined && { ca: readText(ca) }),
    ...(cert !== undefined && { cert: readText(cert) }),
    ...(key !== undefined && { key: readText(key) }),
  };
}

async function createDataDir(dataDir: string, fill: (disk: Disk) => Promise<void>): Promise<void> {
  if ((await listWithoutSystemFiles(dataDir)).some((name) => name !== `${MEMBER}.restoring`)) {
    throw new Error(`Cannot restore into ${dataDir}: it is not empty, and nothing in it may be lost`);
  }
  // An existing directory may be a mount point, which no rename can replace.
  const exists = existsSync(dataDir);
  const target = exists ? join(dataDir, MEMBER) : dataDir;
  const draft = `${target}.restoring`;
  await removeDataDir(draft);
  try {
    const disk = await openRealDisk(exists ? draft : join(draft, MEMBER));
    await fill(disk);
    await guardAgainstEtcd(disk);
    await renameDurably(draft, target);
  } catch (error) {
    // On a full disk, what was written would keep it full.
    await removeDataDir(draft);
    throw error;
  }
}

function removeDataDir(dataDir: string): Promise<void> {
  return rm(dataDir, { recursive: true, force: true });
}
