import type { StoreClient } from '../client/types.ts';
import type { GrpcChannel } from '../etcd/client/channel.ts';
import type { Disk, DiskFile } from '../wal/disk.ts';
import type { Connection } from './operations.ts';

/** The connections and files of the operations. Implemented by `node-machine.ts` and by the simulation. */
export interface OperatorMachine {
  /** One channel for each endpoint. */
  connect(connection: Connection): Promise<readonly Channel[]>;
  /** Opens a client for watches, which a channel does not have. */
  client(connection: Connection): Promise<StoreClient>;
  openFile(path: string): Promise<ReadableFile>;
  /** The file gets its name only if `fill` succeeds. */
  createFile(path: string, fill: (append: (bytes: Buffer) => Promise<void>) => Promise<void>): Promise<void>;
  /** Undefined if there is no such directory. */
  openDataDir(dataDir: string): Promise<Disk | undefined>;
  /**
   * The directory gets its name only if `fill` succeeds.
   * @throws Error if it exists and is not empty
   */
  createDataDir(dataDir: string, fill: (disk: Disk) => Promise<void>): Promise<void>;
  removeDataDir(dataDir: string): Promise<void>;
  /**
   * Keeps members from using the directory until the result is called.
   * @throws Error if one uses it
   */
  lockDataDir(dataDir: string): Promise<() => Promise<void>>;
}

export type ReadableFile = Pick<DiskFile, 'read' | 'size' | 'close'>;

/** gRPC calls to one member. */
export interface Channel extends Pick<GrpcChannel, 'url' | 'unary' | 'stream' | 'failUnlessConnected' | 'close'> {
  /** Like `AbortSignal.timeout`. */
  timeout(ms: number): AbortSignal;
}
