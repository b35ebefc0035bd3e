// Turns the links of earlier releases into today's.
import type { Recording } from '../protocol/recording.ts';

/** A link of 0.2 has no mode. */
export interface StoredRecording extends Omit<Recording, 'mode'> {
  readonly mode?: Recording['mode'];
}

export async function migrateRecording(stored: StoredRecording): Promise<Recording> {
  const recording = { ...stored, mode: modeOf(stored) };
  // Most links only name a lesson, and need not wait for the lab's code.
  const hasOwnInput = stored.actions.length > 0 || 'text' in stored.scene || 'files' in stored.scene;
  return hasOwnInput ? (await import('./migrate-names.ts')).migrateNames(recording) : recording;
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
