import type { ProgramKind } from '../../../../packages/cli/src/state/daemon-spec.ts';
import type { Answer, Mock } from '../mock.ts';
import type { Probe, Side } from '../subject.ts';
import type { File } from './file.ts';

/** Where a daemon runs: its files, its ports, and a mock for every server that it calls. */
export interface Place {
  readonly side: Side;
  readonly folder: string;
  readonly mock: Mock;
  readonly ports: readonly number[];
}

/** What the runs in one place share. */
export interface Surroundings {
  /** Besides the flags that name the files. */
  readonly flags: readonly string[];
  /** Whether the daemon has started. It is asked until it says so, or the daemon exits. */
  hasStarted(): boolean | Promise<boolean>;
  /** Creates the objects that the probe needs, once. */
  prepare?(): Promise<void>;
  /**
   * What the daemon serves, and which credentials it sends.
   * @param signal aborts when the daemon exits
   */
  probe(signal: AbortSignal): Promise<Probe>;
}

/** One daemon with flags that do not exclude each other. */
export interface Setup {
  readonly name: string;
  readonly daemon: ProgramKind;
  readonly files: readonly File[];
  /** Files that are never damaged, by name. Every setup also has `trusted.crt`. */
  readonly intact?: Readonly<Record<string, string>>;
  readonly answer?: Answer;
  /** Cases in which Wherry differs on purpose, each with the reason. */
  readonly accepted?: Readonly<Record<string, string>>;
  open(place: Place, parts: AsyncDisposableStack): Promise<Surroundings> | Surroundings;
}
