// The lab finds the values of Secrets by their place in a command or a manifest. A shell has further places: the pipes,
// variables and files from which a Secret gets its values. No other text is changed, so the link has the same run.
import { REDACTED, redactCommand, redactFile } from '@wherry/lab';
import { namesFile } from '../files/file-names.ts';
import type { Action, Recording } from '../protocol/recording.ts';

type Command = Extract<Action, { readonly kind: 'command' }>;

/** Commands that are joined by pipes or put in a group, and then the text of their here-document. */
const PIPELINE =
  /((?:<<-? ?['"]?(\w+)['"]?.*(?=\n[\s\S]*?^\t*\2$)|"[^"]*"|'[^']*'|\([^)]*\)|\{ [^}]*\}|\\[\s\S]|>&|\|(?!\|)|[^;&|\n"'])+)(\n[\s\S]*?^(?=\t*\2$)(?=\t*\w))?/gm;
/** What the user types for a pipe, a file or a variable. */
const SHELL_INPUT =
  /(?<=(?:^ *|[;&|({] *|\b(?:do|then|else) +)(?:echo |printf |(?:export )?\w+=(?!"?\$\())|<<<(?: |(?! )))(?: *(?:"[^"]*"|'[^']*'|[^\s|>;&)"']))+/g;
/** A variable that gets a value, or a file that is written. */
const TARGET = /(?<!\S)(\w+)=|(?:>+|\b(?:tee|read)(?: -\w)? ) *([^\s&|;]+)/g;
/** The files that a command on a Secret reads. Its other words are names. */
const FILE_FLAG = /(?:--from-(?:env-)?file|--patch-file|--key|--cert|<)[= ]*\S+/g;
const VARIABLE = /\$\{?(\w+)/g;

/** The names of the variables and files from which Secrets get values. */
type Sources = ReadonlySet<string>;

const hideFile = (text: string): string => redactFile(text) ?? '';

/** A recording for a link: its Secrets have their keys, and a stand-in for each value. */
export function withoutSecrets(recording: Recording): Recording {
  const { scene } = recording;
  const commands = recording.actions.flatMap(([, action]) => (action.kind === 'command' ? [action] : []));
  const sources = sourcesOf(commands);
  let lastLine = '';
  const hideAction = (action: Action): Action => {
    if (action.kind === 'command') {
      lastLine = action.line;
      return hideCommand(action, sources);
    }
    if (action.kind !== 'answer' || action.text === undefined) {
      return action;
    }
    const editsSource = [...sources].some((name) => namesFile(lastLine, name));
    return { ...action, text: editsSource ? hideValues(action.text, lastLine) : hideFile(action.text) };
  };
  const text = scene.kind === 'experiment' &&
    scene.text !== undefined && { text: hideFile(scene.text), files: mapFiles(scene.files ?? {}, hideFile) };
  const actions = recording.actions.map(([atUs, action]) => [atUs, hideAction(action)] as const);
  return { ...recording, scene: { ...scene, ...text }, actions };
}

function sourcesOf(all: readonly Command[]): Sources {
  const sources = new Set<string>();
  let known: number;
  // A source may have got its value from another one.
  do {
    known = sources.size;
    for (const { line, files = {} } of all) {
      for (const [, commands = '', , hereDocument = ''] of line.matchAll(PIPELINE)) {
        const inputs = inputsOf(commands, hereDocument, sources);
        const variables = [...inputs.matchAll(VARIABLE)].map(([, name = '']) => name);
        for (const name of [...variables, ...Object.keys(files).filter((each) => namesFile(inputs, each))]) {
          sources.add(name);
        }
      }
    }
  } while (sources.size > known);
  return sources;
}

/** The parts of a pipeline that say where the values of a Secret come from. */
function inputsOf(commands: string, hereDocument: string, sources: Sources): string {
  const values: string[] = [];
  redactCommand(commands, (value) => values.push(value));
  redactFile(hereDocument, (value) => values.push(value));
  if (makesValue(commands, sources)) {
    const before = commands.replace(/\b(create|patch|get|apply)\s.*/s, '').replace(TARGET, '');
    values.push(before, hereDocument, ...(commands.match(FILE_FLAG) ?? []));
  }
  return values.join(' ');
}

/** Whether what is typed into these commands ends in a Secret. A text in base64 is pasted into one, or from one. */
function makesValue(commands: string, sources: Sources): boolean {
  const targets = [...commands.matchAll(TARGET)].map(([, variable, file]) => variable ?? file ?? '');
  // Where a file goes by these commands is not followed, so it counts as a source if there is any.
  const mayFeedSource = sources.size > 0 && /(?:^|[\s({])(?:cp|mv|source|\.) /.test(commands);
  return (
    mayFeedSource ||
    /\b(create|patch)\s(.*\s)?secrets?[\s/]|\bkind"?: *"?Secret\b|\bbase64\b/s.test(commands) ||
    targets.some((target) => sources.has(target.replace(/^\.\//, '')))
  );
}

function hideCommand(command: Command, sources: Sources): Command {
  const line = command.line.replace(PIPELINE, (_, commands: string, __, hereDocument = '') => {
    const isValue = makesValue(commands, sources);
    const hidden = redactCommand(isValue ? commands.replace(SHELL_INPUT, REDACTED) : commands);
    const text = hereDocument.slice(1);
    return hereDocument === '' ? hidden : `${hidden}\n${isValue ? hideValues(text, commands) : hideFile(text)}`;
  });
  const hide = (text: string, name: string): string => (sources.has(name) ? hideValues(text, line) : hideFile(text));
  return { ...command, line, ...(command.files && { files: mapFiles(command.files, hide) }) };
}

/** A file of variables keeps their names. */
function hideValues(text: string, line: string): string {
  return text.replace(line.includes('--from-env-file') ? /(?<==).+/g : /.+/g, REDACTED);
}

function mapFiles(
  files: Readonly<Record<string, string>>,
  hide: (text: string, name: string) => string,
): Record<string, string> {
  return Object.fromEntries(Object.entries(files).map(([name, text]) => [name, hide(text, name)]));
}
