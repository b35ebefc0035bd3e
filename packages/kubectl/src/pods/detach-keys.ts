// The keys that end an `attach` and leave the container running.
// Upstream: github.com/moby/term, ToBytes and NewEscapeProxy.
import { CommandError } from '../errors/command-error.ts';

export const DEFAULT_DETACH_KEYS = 'ctrl-p,ctrl-q';

/** The key that, with Control, gives the byte at its index. */
const CONTROL_KEYS = '@abcdefghijklmnopqrstuvwxyz[\\]^_';
const DELETE = 127;

/** @throws CommandError for a key that is neither one character, nor `ctrl-` with one, nor `DEL` */
export function parseDetachKeys(text: string): readonly number[] {
  return text.split(',').map((key) => {
    const control = /^ctrl-.$/.test(key) ? CONTROL_KEYS.indexOf(key.slice(-1)) : -1;
    if (control >= 0) {
      return control;
    }
    if (key === 'DEL') {
      return DELETE;
    }
    if (Buffer.byteLength(key) === 1) {
      return key.charCodeAt(0);
    }
    throw new CommandError(`could not bind detach keys: Unknown character: '${key}'`);
  });
}

/**
 * Passes the input on until the keys are typed. Keys that may be the beginning of the sequence are held back until the
 * next one tells.
 */
export async function* untilDetached(
  input: AsyncIterable<Uint8Array>,
  keys: readonly number[],
  onDetach: () => void,
): AsyncIterable<Buffer> {
  let matched = 0;
  for await (const chunk of input) {
    const passed: number[] = [];
    for (const byte of chunk) {
      if (byte !== keys[matched]) {
        passed.push(...keys.slice(0, matched), byte);
        matched = 0;
        continue;
      }
      matched++;
      if (matched === keys.length) {
        break;
      }
    }
    if (passed.length > 0) {
      yield Buffer.from(passed);
    }
    if (matched === keys.length) {
      return onDetach();
    }
  }
}
