// Gives the clicks, commands and files of an earlier release's link today's names of faults and keys.
import { migrateExperiment, migrateFaultCommands, migrateFaultName } from '@wherry/lab';
import type { Action, Recording, Scene } from '../protocol/recording.ts';

export function migrateNames(recording: Recording): Recording {
  const actions = recording.actions.map(([atUs, action]) => [atUs, migrateAction(action)] as const);
  return { ...recording, scene: migrateScene(recording.scene), actions };
}

function migrateScene(scene: Scene): Scene {
  if (scene.kind === 'experiment' && scene.text !== undefined) {
    return withFiles({ ...scene, text: migrateFile(scene.text) });
  }
  return scene.kind === 'course' ? withFiles(scene) : scene;
}

function migrateAction(action: Action): Action {
  if (action.kind === 'command') {
    return withFiles({ ...action, line: migrateFaultCommands(action.line) });
  }
  if (action.kind === 'console' && action.path === 'fault' && 'kind' in action.body) {
    return { ...action, body: { ...action.body, kind: migrateFaultName(String(action.body.kind)) } };
  }
  return action;
}

function withFiles<T extends { readonly files?: Readonly<Record<string, string>> }>(holder: T): T {
  if (holder.files === undefined) {
    return holder;
  }
  const files = Object.entries(holder.files).map(([path, text]) => [path, migrateFile(text)]);
  return { ...holder, files: Object.fromEntries(files) };
}

const migrateFile = (text: string): string => migrateExperiment(migrateFaultCommands(text));
