import { StringDecoder } from 'node:string_decoder';
import { textLine } from '@wherry/daemon';
import { escapeControls } from '@wherry/kubectl/lazy';

/**
 * Makes a daemon's log, which quotes what users have sent, safe for a terminal. A line of JSON keeps its value.
 * @param isText whether lines get the form of upstream's program. The start of a line is then held back until its end comes
 * @returns a function that takes the log piece by piece
 */
export function logConverter(isText: boolean): (bytes: Buffer) => string {
  const decoder = new StringDecoder('utf8');
  let rest = '';
  return (bytes) => {
    const text = decoder.write(bytes);
    if (!isText) return escapeControls(text);
    const lines = (rest + text).split('\n');
    rest = lines.pop() ?? '';
    // The log does not have the pid.
    return escapeControls(lines.map((line) => `${textLine(line, 0)}\n`).join(''));
  };
}
