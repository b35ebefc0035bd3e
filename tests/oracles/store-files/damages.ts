// What is done to the files of a stopped member, on the store and on etcd alike.
import { cpSync, globSync, readFileSync, rmSync, statSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

export interface Files {
  readonly member: string;
  /** The newest segment of the log. */
  readonly log: string;
  /** The store's snapshot, and etcd's database. */
  readonly state: string;
  /** The folder `member` of a running peer. */
  readonly peer: string;
}

/** Values of a write that the snapshot covers, and of the last write. */
export const EARLY = 'an-early-value';
export const LATE = 'the-last-value';

export function filesOf(member: string, peer: string): Files {
  const newest = (pattern: string): string => join(member, globSync(pattern, { cwd: member }).sort().at(-1) ?? '');
  return { member, peer, log: newest('**/*.wal'), state: newest('{*.snap,snap/db}') };
}

function offsetOf(file: string, text: string): number {
  const offset = readFileSync(file).indexOf(text);
  if (offset === -1) {
    throw new Error(`${file} does not hold "${text}"`);
  }
  return offset;
}

/** Changes one bit of each copy of the text. */
function change(file: string, text: string): void {
  const bytes = readFileSync(file);
  for (let at = offsetOf(file, text); at !== -1; at = bytes.indexOf(text)) {
    bytes[at] = (bytes[at] ?? 0) ^ 1;
  }
  writeFileSync(file, bytes);
}

export const damages = {
  'the log is emptied': ({ log }) => truncateSync(log, 0),
  'the log is cut before the snapshot': ({ log }) => truncateSync(log, offsetOf(log, EARLY)),
  'the log is cut in its last write': ({ log }) => truncateSync(log, offsetOf(log, LATE)),
  'the log loses half of its zeros': ({ log }) => truncateSync(log, statSync(log).size >> 1),
  'a bit of the log changes': ({ log }) => change(log, LATE),
  'the log is removed': ({ member }) => {
    for (const name of globSync('**/*.wal', { cwd: member })) {
      rmSync(join(member, name));
    }
  },
  'the state is emptied': ({ state }) => truncateSync(state, 0),
  'the state is removed': ({ state }) => rmSync(state),
  'a bit of the state changes': ({ state }) => change(state, EARLY),
  'all files are removed': ({ member }) => rmSync(member, { recursive: true }),
  "the files are another member's": ({ member, peer }) => {
    rmSync(member, { recursive: true });
    cpSync(peer, member, { recursive: true, filter: (path) => !path.includes('/lock-') });
  },
} as const satisfies Record<string, (files: Files) => void>;
