// Turns the links of earlier releases into today's.
import type { Recording } from '../protocol/recording.ts';

/** A link of 0.2 has no mode. */
export interface StoredRecording extends Omit<Recording, 'mode'> {
  readonly mode?: Recording['mode'];
}

export function migrateRecording(stored: StoredRecording): Recording {
  return { ...stored, mode: modeOf(stored) };
}

/** Up to 0.8, files and commands could have former names. Renaming them needs the lab's code, so a run does that. */
export function mayHaveFormerNames({ version, scene, actions }: Recording): boolean {
  return /^0\.[0-8]\./.test(version) && (actions.length > 0 || 'text' in scene || 'files' in scene);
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
