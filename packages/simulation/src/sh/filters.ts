// The programs that read files or their standard input.
import { resolvePath } from './files.ts';
import { grep } from './grep.ts';
import { chomp, inputOf, linesOf } from './input.ts';
import { countOf, type Options, readOptions } from './options.ts';
import { NotSimulated, type Process, type Program, type Programs, readAll, readLine, untilKilled } from './process.ts';
import { openForWriting } from './redirect.ts';
import { unescaped } from './text.ts';

/** How often `tail -f` looks at its file. */
const FOLLOW_MS = 1_000;

/** A program that needs all of its input at once. */
const whole =
  (name: string, known: string, convert: (text: string, options: Options) => string): Program =>
  async (args, process) => {
    const options = readOptions(name, args, known);
    const { input, code } = await inputOf(name, options.operands, process);
    process.stdout(convert(await readAll(input), options));
    return code;
  };

const mapLines = (text: string, change: (lines: string[]) => readonly string[]): string =>
  text === '' ? '' : `${change(chomp(text).split('\n')).join('\n')}\n`;

const cat: Program = async (args, process) => {
  const { input, code } = await inputOf('cat', readOptions('cat', args, '').operands, process);
  for (let text = await input.read(); text !== undefined; text = await input.read()) {
    process.stdout(text);
  }
  return code;
};

/** Treats an argument such as `-5` as `-n 5`. */
const withLinesFlag = (args: readonly string[]): readonly string[] =>
  args.map((arg, at) => (args[at - 1] === '-n' ? arg : arg.replace(/^-(?=\d)/, '-n')));

const head: Program = async (args, process) => {
  const options = readOptions('head', withLinesFlag(args), 'n|lines=');
  const { input, code } = await inputOf('head', options.operands, process);
  for (let left = countOf(options.value('n') ?? '10'); left > 0; left--) {
    const line = await readLine(input);
    if (line === undefined) {
      break;
    }
    process.stdout(line);
  }
  return code;
};

const tail: Program = async (args, process) => {
  const options = readOptions('tail', withLinesFlag(args), 'n|lines= f|follow F');
  const lines = options.value('n') ?? '10';
  const count = countOf(lines.replace(/^\+/, ''));
  const { input, code } = await inputOf('tail', options.operands, process);
  const last: string[] = [];
  // `-n +5` prints from the fifth line on.
  const countsFromStart = lines.startsWith('+');
  let lineNumber = 0;
  for await (const line of linesOf(input)) {
    lineNumber++;
    if (countsFromStart) {
      if (lineNumber >= count) {
        process.stdout(line);
      }
      continue;
    }
    last.push(line);
    if (last.length > count) {
      last.shift();
    }
  }
  process.stdout(last.join(''));
  const follows = options.operands.length > 0 && (options.has('F') || (options.has('f') && code === 0));
  return follows ? follow(options.operands, process) : code;
};

async function follow(names: readonly string[], { system, directory, stdout, signal }: Process): Promise<never> {
  const paths = names.map((name) => resolvePath(directory, name)).filter((path) => path !== '/dev/null');
  if (paths.length === 0) {
    return untilKilled(signal);
  }
  const textOf = (path: string): string => (system.files.status(path)?.kind === 'file' ? system.files.read(path) : '');
  const shown = new Map(paths.map((path) => [path, textOf(path).length]));
  for (;;) {
    await system.clock.sleep(FOLLOW_MS, signal);
    for (const [path, length] of shown) {
      const text = textOf(path);
      stdout(text.length < length ? text : text.slice(length));
      shown.set(path, text.length);
    }
  }
}

const wc = whole('wc', 'l|lines w|words c|bytes', (text, options) => {
  const counts = { l: text.split('\n').length - 1, w: text.match(/\S+/g)?.length ?? 0, c: Buffer.byteLength(text) };
  const chosen = Object.entries(counts).filter(([letter]) => options.has(letter));
  const numbers = (chosen.length > 0 ? chosen : Object.entries(counts)).map(([, count]) => String(count));
  const columns = numbers.length === 1 ? numbers : numbers.map((number) => number.padStart(9));
  if (options.operands.length > 1) {
    throw new NotSimulated('wc with several files');
  }
  return `${[...columns, ...options.operands].join(' ')}\n`;
});

const sort = whole('sort', 'r|reverse n|numeric-sort u|unique', (text, options) =>
  mapLines(text, (lines) => {
    const sorted = (options.has('u') ? [...new Set(lines)] : lines).sort();
    if (options.has('n')) {
      sorted.sort((one, other) => (Number.parseFloat(one) || 0) - (Number.parseFloat(other) || 0));
    }
    return options.has('r') ? sorted.reverse() : sorted;
  }),
);

const uniq = whole('uniq', 'c|count', (text, options) =>
  mapLines(text, (lines) => {
    const starts = [...lines.keys()].filter((at) => lines[at] !== lines[at - 1]);
    return starts.map((at, index) => {
      const count = (starts[index + 1] ?? lines.length) - at;
      return `${options.has('c') ? `${String(count).padStart(7)} ` : ''}${lines[at]}`;
    });
  }),
);

const cut = whole('cut', 'd|delimiter= f|fields=', (text, options) => {
  const delimiter = options.value('d') ?? '\t';
  const ranges = (options.value('f') ?? '').split(',').map((range) => {
    const [first = '', last = first] = range.split('-');
    return { first: countOf(first), last: last === '' ? Infinity : countOf(last) };
  });
  const isWanted = (_: string, at: number) => ranges.some(({ first, last }) => at + 1 >= first && at + 1 <= last);
  const cutLine = (line: string) =>
    line.includes(delimiter) ? line.split(delimiter).filter(isWanted).join(delimiter) : line;
  return mapLines(text, (lines) => lines.map(cutLine));
});

const base64 = whole('base64', 'd|D|decode w|wrap=', (text, options) => {
  if (options.has('d')) {
    return Buffer.from(text, 'base64').toString();
  }
  const encoded = Buffer.from(text).toString('base64');
  const width = Math.min(countOf(options.value('w') ?? '76'), encoded.length);
  return width === 0 ? encoded : encoded.replace(new RegExp(`.{1,${width}}`, 'g'), '$&\n');
});

const tr: Program = async (args, { stdin, stdout }) => {
  const options = readOptions('tr', args, 'd|delete');
  if (options.operands.some((set) => /\[:|^.{200}/.test(set))) {
    throw new NotSimulated('tr with a class of characters');
  }
  const range = (_: string, first: string, last: string): string => {
    const from = first.charCodeAt(0);
    return String.fromCharCode(...Array.from({ length: last.charCodeAt(0) - from + 1 }, (_, at) => from + at));
  };
  const [from = '', to = ''] = options.operands.map((set) => unescaped(set).replace(/([ -~])-([ -~])/g, range));
  const translate = (letter: string): string => {
    if (!from.includes(letter)) {
      return letter;
    }
    return options.has('d') ? '' : (to[from.indexOf(letter)] ?? to.slice(-1));
  };
  stdout((await readAll(stdin)).replace(/./gs, translate));
  return 0;
};

const tee: Program = async (args, process) => {
  const options = readOptions('tee', args, 'a|append');
  const outputs = [process.stdout, ...options.operands.map((name) => openForWriting(process, name, options.has('a')))];
  for (let text = await process.stdin?.read(); text !== undefined; text = await process.stdin?.read()) {
    for (const write of outputs) {
      write(text);
    }
  }
  return 0;
};

export const filters: Programs = { cat, head, tail, grep, wc, sort, uniq, cut, tr, tee, base64 };
