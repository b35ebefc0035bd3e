// The library and its supervisor exchange JSON lines over a socket. When the library's side closes, the cluster is
// removed.

import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** Holds the kubeconfig of a simulated cluster. */
export const simulationFolder = (name: string): string => join(tmpdir(), `wherry-${name}`);

/** The supervisor's file descriptor of that socket. */
export const CHANNEL_FD = 3;

/** An absolute path, or an object with its label for error messages. */
export type ManifestSource = string | { readonly object: unknown; readonly source: string };

export interface StartRequest {
  readonly kind: 'start';
  readonly cwd: string;
  readonly upArgs: readonly string[];
  readonly hasRealNodes: boolean;
  /** Set for a virtual clock. `upArgs` then has only the user's arguments. */
  readonly simulation?: SimulationSettings;
  readonly manifests: readonly ManifestSource[];
  /** Whether a `check` may follow. */
  readonly invariants?: boolean;
  /** The daemons' logs are copied below this folder before the removal, unless `passed` was sent. */
  readonly logsFolder?: string;
}

export interface SimulationSettings {
  readonly seed: number;
  readonly profile: 'upstream' | 'fast';
  readonly counts: Readonly<Record<string, number>>;
}

export type Request =
  | StartRequest
  | { readonly kind: 'apply'; readonly manifests: readonly ManifestSource[] }
  /** This process is killed with its descendants if it outlives the one that sent this. */
  | { readonly kind: 'command'; readonly pid: number }
  | { readonly kind: 'passed' }
  | { readonly kind: 'check' }
  | { readonly kind: 'advance'; readonly duration: string }
  | { readonly kind: 'run'; readonly cwd: string; readonly args: readonly string[] };

export const NOTHING_TO_CHECK = 'check() needs startCluster({ invariants: true }), and can be called once';

/** Requests are numbered from 1. */
export type NumberedRequest = Request & { readonly id: number };

/** The id of the supervisor's last reply, which says whether the cluster was removed. */
export const REMOVAL_ID = 0;

/** The value is the kubeconfig's path for `start`, the time in milliseconds for `advance`, JSON for `check`, and standard output for `run`. */
export type Reply = { readonly id: number } & ({ readonly value: string } | { readonly error: string });

/** @returns undefined for a partial line, which a process leaves when it is killed mid-write */
export function parseLine<T extends NumberedRequest | Reply>(line: string): T | undefined {
  try {
    return JSON.parse(line);
  } catch (error) {
    if (error instanceof SyntaxError) {
      return undefined;
    }
    throw error;
  }
}
