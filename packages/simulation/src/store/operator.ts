import { silentLogger } from '@wherry/daemon';
import { createStoreClient } from '@wherry/store/client';
import { type OperatorMachine, SimulatedDisk } from '@wherry/store/member';
import type { World } from '../process/world.ts';
import { SimulatedChannel } from './channel.ts';
import { simulatedConnector } from './connector.ts';

/** The machine on which `wherry store` runs. Its files are in memory. */
export class SimulatedOperator implements OperatorMachine {
  /** The keys are the paths of the backups. */
  readonly files = new Map<string, Buffer>();
  /** The data directories that operations have made and no member has yet, by path. */
  readonly drafts = new Map<string, SimulatedDisk>();
  readonly #world: World;
  readonly openDataDir: OperatorMachine['openDataDir'];

  constructor(world: World, openDataDir: OperatorMachine['openDataDir']) {
    this.#world = world;
    this.openDataDir = openDataDir;
  }

  connect: OperatorMachine['connect'] = async ({ endpoints }) => {
    const { network, clock } = this.#world;
    return endpoints.map((url) => new SimulatedChannel(network, { life: clock, machine: 'outside' }, url));
  };

  client: OperatorMachine['client'] = async ({ endpoints }) => {
    const { clock, random } = this.#world;
    const connector = simulatedConnector({ life: clock, machine: 'outside', world: this.#world });
    return createStoreClient({ endpoints, connector, balancing: 'leaderOnly', clock, random, logger: silentLogger });
  };

  openFile: OperatorMachine['openFile'] = async (path) => {
    const bytes = this.files.get(path);
    if (bytes === undefined) {
      throw new Error(`Cannot read ${path}: a simulated cluster has only the backups that it saved`);
    }
    return {
      read: async (position, sizeBytes) => bytes.subarray(position, position + sizeBytes),
      size: async () => bytes.length,
      close: async () => undefined,
    };
  };

  createFile: OperatorMachine['createFile'] = async (path, fill) => {
    const parts: Buffer[] = [];
    await fill(async (bytes) => {
      parts.push(bytes);
    });
    this.files.set(path, Buffer.concat(parts));
  };

  createDataDir: OperatorMachine['createDataDir'] = async (dataDir, fill) => {
    const disk = new SimulatedDisk({ random: () => this.#world.random.next() });
    await fill(disk);
    this.drafts.set(dataDir, disk);
  };

  async removeDataDir(dataDir: string): Promise<void> {
    this.drafts.delete(dataDir);
  }

  /** Nothing to lock: operations on disks take no virtual time. */
  async lockDataDir(): Promise<() => Promise<void>> {
    return async () => undefined;
  }
}
