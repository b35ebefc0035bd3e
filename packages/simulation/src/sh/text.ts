// The programs that print what their arguments say.
import { ownValue } from '@wherry/formats';
import { FIELDS_MAX } from './expand.ts';
import { readOptions } from './options.ts';
import { limited, NotSimulated, type Program, ProgramError } from './process.ts';

const escapes: Readonly<Record<string, string>> = { n: '\n', t: '\t', r: '\r', e: '\x1b', '\\': '\\' };

export const unescaped = (text: string): string =>
  text.replace(
    /\\(0?[0-7]{3}|[ntre\\])/g,
    (_, code: string) => escapes[code] ?? String.fromCharCode(parseInt(code, 8)),
  );

export const echo: Program = (args, { stdout }) => {
  const count = args.findIndex((arg) => !/^-[neE]+$/.test(arg));
  const flags = (count === -1 ? args : args.slice(0, count)).join('');
  const text = count === -1 ? '' : args.slice(count).join(' ');
  stdout((flags.includes('e') ? unescaped(text) : text) + (flags.includes('n') ? '' : '\n'));
  return 0;
};

export const dashEcho: Program = (args, { stdout }) => {
  stdout(args[0] === '-n' ? unescaped(args.slice(1).join(' ')) : `${unescaped(args.join(' '))}\n`);
  return 0;
};

export const printf: Program = ([format = '', ...args], { stdout }) => {
  const convert = (all: string, flag: string, width: string, letter: string): string => {
    if (letter === '%') {
      return '%';
    }
    if (!'sdib'.includes(letter)) {
      throw new NotSimulated(`the format ${all} of printf`);
    }
    const arg = args.shift() ?? '';
    if ('di'.includes(letter) && !/^-?\d*$/.test(arg)) {
      throw new ProgramError(`invalid number '${arg}'`);
    }
    const text = formatArgument(letter, arg);
    return flag === '-' ? text.padEnd(Number(width)) : text.padStart(Number(width), flag || ' ');
  };
  // The format is used again while it takes arguments.
  let countBefore: number;
  do {
    countBefore = args.length;
    stdout(limited(unescaped(format).replace(/%([-0]?)(\d{0,3})(.)/gs, convert)));
  } while (args.length > 0 && args.length < countBefore);
  return 0;
};

function formatArgument(letter: string, arg: string): string {
  if (letter === 's') {
    return arg;
  }
  if (letter === 'b') {
    return unescaped(arg);
  }
  return String(Number(arg));
}

export const seq: Program = (args, { stdout }) => {
  if (args.length === 0 || args.length > 3 || !args.every((arg) => /^-?\d+$/.test(arg))) {
    throw new NotSimulated('seq with other than one to three whole numbers');
  }
  const numbers = args.map(Number);
  const first = numbers.length > 1 ? (numbers[0] ?? 1) : 1;
  const step = numbers.length > 2 ? (numbers[1] ?? 1) : 1;
  const length = Math.floor(((numbers.at(-1) ?? 0) - first) / step) + 1;
  if (!(length <= FIELDS_MAX)) {
    throw new NotSimulated(`seq with more than ${FIELDS_MAX} numbers`);
  }
  stdout(Array.from({ length }, (_, index) => `${first + index * step}\n`).join(''));
  return 0;
};

/** `strftime` in UTC and the POSIX locale. */
export function formatTime(format: string, atMs: number): string {
  const time = new Date(atMs);
  const [, Y = '', m = '', d = '', H = '', M = '', S = ''] =
    /(\d+)-(\d+)-(\d+)T(\d+):(\d+):(\d+)/.exec(time.toISOString()) ?? [];
  const [a = '', , b = ''] = time.toUTCString().split(/,? /);
  const fields = {
    Y,
    m,
    d,
    H,
    M,
    S,
    a,
    b,
    y: Y.slice(2),
    e: d.replace(/^0/, ' '),
    s: String(Math.floor(atMs / 1000)),
    F: `${Y}-${m}-${d}`,
    T: `${H}:${M}:${S}`,
    Z: 'UTC',
    z: '+0000',
    '%': '%',
  };
  return format.replace(/%(.)/g, (all, letter: string) => {
    const text = ownValue<string>(fields, letter);
    if (text === undefined) {
      throw new NotSimulated(`the format ${all} of date`);
    }
    return text;
  });
}

export const date: Program = (args, { system, stdout }) => {
  const [format = '+%a %b %e %T %Z %Y'] = readOptions('date', args, 'u|utc').operands;
  if (!format.startsWith('+')) {
    throw new NotSimulated('setting the date');
  }
  stdout(`${formatTime(format.slice(1), system.clock.now())}\n`);
  return 0;
};
