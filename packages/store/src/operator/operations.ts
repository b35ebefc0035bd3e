/** A store's endpoints, and the paths of the PEM files to connect with. An etcd may need none. */
export interface Connection {
  readonly endpoints: readonly string[];
  readonly ca?: string;
  readonly cert?: string;
  readonly key?: string;
}

/** One member of a cluster restored from a backup. */
export interface RestoredMember {
  readonly name: string;
  readonly dataDir: string;
}

/** An administrative operation. The CLI passes it as JSON and reads a JSON result. */
export type Operation =
  | { readonly kind: 'status' | 'hashKv' | 'defragment'; readonly connection: Connection }
  | { readonly kind: 'readPrefix'; readonly connection: Connection; readonly prefix: string }
  | {
      readonly kind: 'readHistory';
      readonly connection: Connection;
      /** The prefixes, and the keys of the result, are relative to it. */
      readonly root: string;
      readonly prefixes: readonly string[];
      readonly afterRevision: number;
    }
  | {
      readonly kind: 'memberList';
      readonly connection: Connection;
      /** Takes a member's own list, which may be stale but needs no quorum. */
      readonly isSerializable?: boolean;
    }
  | {
      readonly kind: 'memberAdd';
      readonly connection: Connection;
      readonly peerUrls: readonly string[];
      readonly isLearner: boolean;
    }
  | {
      readonly kind: 'memberUpdate';
      readonly connection: Connection;
      readonly member: string;
      readonly peerUrls: readonly string[];
    }
  /** `member`: its name, or its id in hexadecimal. */
  | { readonly kind: 'memberRemove'; readonly connection: Connection; readonly member: string }
  | { readonly kind: 'memberPromote'; readonly connection: Connection; readonly member: string }
  | { readonly kind: 'moveLeader'; readonly connection: Connection; readonly member: string }
  | { readonly kind: 'alarmList' | 'alarmDisarm'; readonly connection: Connection }
  /** Compacts history before `revision`, by default the current one. */
  | { readonly kind: 'compact'; readonly connection: Connection; readonly revision?: number }
  /** Describes a data directory. Its member may be running. */
  | { readonly kind: 'inspect'; readonly dataDir: string; readonly acceptsDataLoss?: boolean }
  /** Writes the directory `draft`, in which the member is the only one of a new cluster. */
  | {
      readonly kind: 'recover';
      readonly dataDir: string;
      readonly bumpRevisions: number;
      readonly draft: string;
      /** Whether to take what is left of a damaged directory. */
      readonly acceptsDataLoss?: boolean;
    }
  | { readonly kind: 'snapshotSave'; readonly connection: Connection; readonly file: string }
  | { readonly kind: 'snapshotStatus'; readonly file: string; readonly skipHashCheck: boolean }
  | {
      readonly kind: 'snapshotRestore';
      readonly file: string;
      readonly skipHashCheck: boolean;
      readonly bumpRevisions: number;
      /** A regular expression. The result lists what its first group matches at the start of current values. */
      readonly valuePattern?: string;
      /** `name=url,…` of all members. `members` lists those to restore on this machine. */
      readonly initialCluster: string;
      readonly initialClusterToken: string;
      readonly members: readonly RestoredMember[];
    };

export type OperationOf<K extends Operation['kind']> = Extract<Operation, { readonly kind: K }>;
