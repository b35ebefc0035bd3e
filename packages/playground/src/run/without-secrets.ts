import { SecretValues, splitArguments } from '@wherry/lab';
import type { Action, Recording } from '../protocol/recording.ts';

/** A recording for a link: its Secrets have their keys, and a stand-in for each value. */
export function withoutSecrets(recording: Recording): Recording {
  const secrets = new SecretValues();
  const hideFile = (text: string) => secrets.hideInFile(text) ?? '';
  const hideAction = (action: Action): Action => {
    if (action.kind === 'answer' && action.text !== undefined) {
      return { ...action, text: hideFile(action.text) };
    }
    if (action.kind !== 'command') {
      return action;
    }
    const words = splitArguments(action.line);
    const fillsSecret = words.includes('create') && words.includes('secret');
    const hideGiven = (text: string) => secrets.hideInSource(text, action.line.includes('--from-env-file'));
    const files = Object.entries(action.files ?? {}).map(([name, text]) => [
      name,
      fillsSecret ? hideGiven(text) : hideFile(text),
    ]);
    const line = secrets.hideInDescription(action.line);
    return { ...action, line, ...(action.files && { files: Object.fromEntries(files) }) };
  };
  const { scene } = recording;
  const hideFiles = (files = {}) =>
    Object.fromEntries(Object.entries<string>(files).map(([name, each]) => [name, hideFile(each)]));
  const text = scene.kind === 'experiment' &&
    scene.text !== undefined && { text: hideFile(scene.text), files: hideFiles(scene.files) };
  const actions = recording.actions.map(([atUs, action]) => [atUs, hideAction(action)] as const);
  // A value may have been typed before the command that put it into a Secret.
  const hidden = secrets.hide({ ...recording, scene: { ...scene, ...text }, actions });
  // The teacher has published a course's files, and the student's progress is kept under their digest.
  return scene.kind === 'course' ? { ...hidden, scene } : hidden;
}
