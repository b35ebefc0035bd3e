import { REDACTED, redactCommand, redactFile } from '@wherry/lab';
import type { Action, Recording } from '../protocol/recording.ts';

/** What the user types for a pipe, a file or a variable of the shell. A later command may give it to a Secret. */
const SHELL_INPUT =
  /(?<=(?:^|[;&|(] *)(?:echo |printf |(?:export )?\w+=(?!\$\())|<<< ?)(?: *(?:"[^"]*"|'[^']*'|[^\s|>;&)"']))+/g;
const HERE_DOCUMENT = /(<<-? ?['"]?(\w+)['"]?.*\n)([\s\S]*?\n)(?=\2$)/gm;

const hideFile = (text: string): string => redactFile(text) ?? '';

const createsSecret = (line: string): boolean => /\bcreate\s.*\bsecret\s/.test(line);

/** A recording for a link: its Secrets have their keys, and a stand-in for each value. */
export function withoutSecrets(recording: Recording): Recording {
  const { scene } = recording;
  const hasSecrets = recording.actions.some(([, action]) => action.kind === 'command' && handlesSecret(action));
  const text = scene.kind === 'experiment' &&
    scene.text !== undefined && { text: hideFile(scene.text), files: mapFiles(scene.files ?? {}, hideFile) };
  const actions = recording.actions.map(([atUs, action]) => [atUs, hideAction(action, hasSecrets)] as const);
  return { ...recording, scene: { ...scene, ...text }, actions };
}

function handlesSecret({ line, files = {} }: Action & { kind: 'command' }): boolean {
  return createsSecret(line) || [line, ...Object.values(files)].some((text) => /\bkind"?: *"?Secret\b/.test(text));
}

function hideAction(action: Action, hidesInput: boolean): Action {
  if (action.kind === 'answer' && action.text !== undefined) {
    return { ...action, text: hideFile(action.text) };
  }
  if (action.kind !== 'command') {
    return action;
  }
  const values = action.line.includes('--from-env-file') ? /(?<==).+/g : /.+/g;
  const hideGiven = createsSecret(action.line) ? (text: string) => text.replace(values, REDACTED) : hideFile;
  const typed = action.line.replace(HERE_DOCUMENT, (_, start, _end, body) => `${start}${hideGiven(body)}`);
  const line = redactCommand(hidesInput ? typed.replace(SHELL_INPUT, REDACTED) : typed);
  return { ...action, line, ...(action.files && { files: mapFiles(action.files, hideGiven) }) };
}

function mapFiles(files: Readonly<Record<string, string>>, hide: (text: string) => string): Record<string, string> {
  return Object.fromEntries(Object.entries(files).map(([name, text]) => [name, hide(text)]));
}
