import { createContext } from 'preact';
import { useContext } from 'preact/hooks';
import type { Action, Scene } from '../src/protocol/recording.ts';
import type { RunStatus } from '../src/protocol/status.ts';

/** What every part of the playground needs. */
export interface Playground {
  readonly status: RunStatus;
  /** Replaces the cluster with a new one. */
  readonly open: (scene: Scene) => void;
  /** Shows the error if it fails. */
  readonly act: (action: Action) => Promise<void>;
  /** Virtual seconds for each real one: 0 pauses, and Infinity is as fast as it goes. */
  readonly setSpeed: (speed: number) => void;
  /** Shows the terminal, and puts a line at its prompt. */
  readonly type: (line: string) => void;
  /** Shows the report of the last experiment. */
  readonly openReport: () => void;
}

export const PlaygroundContext = createContext<Playground | undefined>(undefined);
export const usePlayground = (): Playground => useContext(PlaygroundContext) as Playground;
