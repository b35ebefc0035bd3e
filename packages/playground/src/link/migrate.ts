// Turns the links of earlier releases into today's.
import type { Action, Recording } from '../protocol/recording.ts';

/** Up to 0.7.0, the console's buttons sent these kinds. */
const formerFaultNames: ReadonlyMap<unknown, string> = new Map([
  ['cut', 'partition'],
  ['unplug', 'disconnect-node'],
]);

/** A link of 0.2 has no mode. */
export interface StoredRecording extends Omit<Recording, 'mode'> {
  readonly mode?: Recording['mode'];
}

export function migrateRecording(stored: StoredRecording): Recording {
  const actions = stored.actions.map(([atUs, action]) => [atUs, migrateAction(action)] as const);
  return { ...stored, mode: modeOf(stored), actions };
}

/** Up to 0.7.0, a user's own file was mitigated unless it named a mode. Today's links all have `mode.failures`. */
function modeOf({ mode, scene }: StoredRecording): Recording['mode'] {
  const hasOwnFile = 'text' in scene;
  // A link of 0.2 was always mitigated. But the steps of what is built in need the mode of its file.
  if (mode === undefined) {
    const isBuiltIn = scene.kind !== 'application' && !hasOwnFile;
    return isBuiltIn ? {} : { failures: 'mitigated' };
  }
  return hasOwnFile && mode.failures === undefined ? { ...mode, defaultFailures: 'mitigated' } : mode;
}

function migrateAction(action: Action): Action {
  if (action.kind !== 'console' || action.path !== 'fault' || !('kind' in action.body)) {
    return action;
  }
  const kind = formerFaultNames.get(action.body.kind);
  return kind === undefined ? action : { ...action, body: { ...action.body, kind } };
}
