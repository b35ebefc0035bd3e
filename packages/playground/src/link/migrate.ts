// Turns the links of earlier releases into today's. Up to 0.7.0, a user's own file was mitigated unless it named a mode.
import type { Recording } from '../protocol/recording.ts';

/** @param recording as a link holds it. Today's links all have `mode.failures`. */
export function migrateRecording(recording: Recording): Recording {
  const { mode, scene } = recording;
  const hasOwnFile = 'text' in scene;
  // A link of 0.2 has no mode, and was always mitigated. But the steps of what is built in need the mode of its file.
  if (mode === undefined) {
    const isBuiltIn = scene.kind !== 'application' && !hasOwnFile;
    return { ...recording, mode: isBuiltIn ? {} : { failures: 'mitigated' } };
  }
  if (hasOwnFile && mode.failures === undefined) {
    return { ...recording, mode: { ...mode, defaultFailures: 'mitigated' } };
  }
  return recording;
}
