import type { Terminal } from '../terminal/terminal.ts';

/** The store that a command's flags select: one of real processes, or a simulated one. */
export interface StoreAccess {
  readonly terminal: Terminal;
  /**
   * Runs an operation in the store's own program, which alone knows the store's protocols and file formats.
   * @param request see packages/store/src/operator/operations.ts
   * @throws Failure with the program's error message
   */
  operate<T extends object>(request: StoreRequest): Promise<T>;
  /** `operate` for a request to the running store. */
  operateOnStore<T extends object>(request: StoreRequest): Promise<T>;
  /** A file's path as the store's program needs it. */
  pathOf(file: string): string;
  /** The command line of `wherry <words>` for this cluster. */
  commandFor(words: string): string;
  /** Returns no slots if wherry does not manage the members. */
  slots(): readonly Slot[];
  /** Keeps other commands from changing the cluster meanwhile. */
  withLock(work: () => Promise<void>): Promise<void>;
  /** Records which slots are members now. */
  recordMembers(isMember: (slot: Slot) => boolean): Promise<void>;
  /**
   * Readies a slot for the member that the store has added: the process and the data of a former member make way.
   * @param memberId that of the new member, whose own data stays
   * @returns where the former data is kept, if it is
   */
  clearSlot(name: string, memberId: string): Promise<string | undefined>;
  /**
   * Keeps the keys that a backup's Secrets are encrypted with.
   * @returns a line about them
   */
  saveKeys(keysFile: string | undefined): Promise<string | undefined>;
  printEnvironment(): void;
  recover(flags: RecoverFlags): Promise<void>;
  restore(file: string, flags: RestoreFlags): Promise<void>;
}

/** What the commands of `wherry store` ask of a cluster. */
export interface StoreOperations {
  /** @param etcdctl the words of etcdctl that send the same request */
  request(etcdctl: string, send: (access: StoreAccess) => Promise<void>): Promise<void>;
  printEnvironment(): Promise<void>;
  save(file: string, keysFile: string | undefined): Promise<void>;
  restore(file: string, flags: RestoreFlags): Promise<void>;
  recover(flags: RecoverFlags): Promise<void>;
}

export type StoreRequest = { readonly kind: string } & Readonly<Record<string, unknown>>;

/** A member that a cluster has ports for. */
export interface Slot {
  readonly name: string;
  readonly peerUrl: string;
  /** Whether the cluster counts it as a member, so that `up` starts it. */
  readonly isMember: boolean;
}

export interface StoreFlags {
  readonly name: string;
  readonly endpoints?: string;
  readonly cacert?: string;
  readonly cert?: string;
  readonly key?: string;
}

export interface RecoverFlags extends StoreFlags {
  readonly dataDir?: string;
  readonly bumpRevision?: number;
  readonly acceptDataLoss?: true;
  readonly yes?: true;
}

export interface RestoreFlags {
  readonly name: string;
  readonly dataDir?: string;
  readonly member?: string;
  readonly initialCluster?: string;
  readonly initialClusterToken: string;
  readonly bumpRevision?: number;
  readonly skipHashCheck?: true;
  readonly keysFile?: string;
  readonly skipKeyCheck?: true;
  readonly restart?: true;
}
