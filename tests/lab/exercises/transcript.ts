// The `console` blocks of a chapter: running their commands, and comparing the output of two runs.
import { commandsIn } from '../../../packages/playground/src/course/read-chapter.ts';
import { text as examples } from '../../../packages/playground/src/files/examples.build-time.ts';
import { newRecording } from '../../../packages/playground/src/link/link.ts';
import { Run } from '../../../packages/playground/src/run/run.ts';

const COMMAND_US_MAX = 3_600e6;
const CONSOLE_BLOCK = /^```console\n.*?^```/gms;

/**
 * Runs the commands of a text on the cluster that the playground opens with.
 * @param pauseS how long the reader takes before each command
 * @returns the text, with what each command has printed below it
 */
export async function withOutput(markdown, { seed = 1, pauseS = 2 } = {}) {
  let output = '';
  const write = ({ kind, text }) => {
    output += kind === 'line' ? `$ ${text}\n` : text;
  };
  const run = await Run.start(newRecording('0', { kind: 'application' }, seed), { nextTurn: setImmediate, write });
  const blocks = [];
  for (const block of markdown.match(CONSOLE_BLOCK) ?? []) {
    output = '';
    for (const line of commandsIn(block)) {
      await run.advanceTo(run.nowUs + pauseS * 1e6);
      await run.act({ kind: 'command', line, files: JSON.parse(examples) });
      await run.advanceUntil(run.shell.ended, run.nowUs + COMMAND_US_MAX);
      if (!output.endsWith('\n')) {
        output += '\n';
      }
    }
    blocks.push(`\`\`\`console\n${output.replace(/ +$/gm, '')}\`\`\``);
  }
  return markdown.replace(CONSOLE_BLOCK, () => blocks.shift());
}

/** What depends on the seed, or on how fast the reader types. */
const chance = [
  [/[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}/g, '<uid>'],
  [/\d{4}-\d\d-\d\dT[\d:.]+Z|\b\d\d:\d\d:\d\d(\.\d+)?/g, '<time>'],
  [/\b((echo|big|notes)(-\w{8,10})?)-[b-df-hj-np-tv-z2-9]{5}\b/g, '$1-<suffix>'],
  [/\b10\.(244|9\d|1[01]\d)\.\d+\.\d+/g, '<address>'],
  [/ \(x\d+ over \w+\)/, ''],
  [/\b(\d+m\d+s|\d+s|\d+m(?! \(\d+%))\b/g, '<age>'],
  [/(resourceVersion\W+)\d+/g, '$1<revision>'],
  [/^\w{5}(?=: .*ends in| ended$)|(?<=fault clear )\w{5}(?="$)/g, '<fault>'],
  [/ +/g, ' '],
];

/**
 * Each command with its output, without what is left to chance. The lines of an output are sorted, since random names order most tables.
 * @param more further pairs of a pattern and its replacement
 */
export function comparable(markdown, more = []) {
  const blocks = (markdown.match(CONSOLE_BLOCK) ?? []).map((block) => block.replace(/^```.*\n?/gm, ''));
  const [, ...commands] = blocks.join('').split(/^\$ /m);
  return commands.map((text) => {
    const [command, ...lines] = text.trimEnd().split('\n');
    const masked = lines.map((line) => [...more, ...chance].reduce((rest, [from, to]) => rest.replace(from, to), line));
    return { command, lines: masked.sort() };
  });
}
