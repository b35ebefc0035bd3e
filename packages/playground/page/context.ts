import { createContext } from 'preact';
import { useContext } from 'preact/hooks';
import type { Action, Scene } from '../src/protocol/recording.ts';
import type { RunStatus } from '../src/protocol/status.ts';
import type { Session } from './session.ts';

/** What every part of the playground needs. */
export interface Playground {
  readonly status: RunStatus;
  readonly start: Session['start'];
  readonly toast: Session['toast'];
  readonly course: Session['course'];
  /** Replaces the cluster with a new one, and resolves to whether it has. */
  readonly open: (scene: Scene) => Promise<boolean>;
  /**
   * Performs a button's action. It shows the error if that fails, and does nothing while the same action is under way.
   */
  readonly act: (action: Action) => Promise<void>;
  readonly pause: () => void;
  readonly play: () => void;
  /** Shows the terminal, and puts a line at its prompt. */
  readonly type: (line: string) => void;
  /** Chooses the pane in a narrow window, which has room for only one of the two. */
  readonly showPane: (pane: 'Map' | 'Panel') => void;
  /** Shows the report of the last experiment. */
  readonly openReport: () => void;
}

export const PlaygroundContext = createContext<Playground | undefined>(undefined);
export const usePlayground = (): Playground => useContext(PlaygroundContext) as Playground;

/** Which parts of the page are shown. It does not change with the cluster's time. */
export interface Layout {
  readonly session: Session;
  readonly showTab: (name: string) => void;
  /** The file in the editor. */
  readonly file: string;
  readonly edit: (file: string) => void;
  readonly addFiles: (files: readonly File[]) => Promise<void>;
  /** Runs a line in the terminal. */
  readonly enter: (line: string) => void;
  /** The ID of the message that is open. */
  readonly message: number | undefined;
  readonly openMessage: (id: number | undefined) => void;
}

export const LayoutContext = createContext<Layout | undefined>(undefined);
export const useLayout = (): Layout => useContext(LayoutContext) as Layout;
