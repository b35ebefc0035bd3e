// The programs that the terminal and the containers have in common.
import { bracketTest, test } from './condition.ts';
import { NOT_FOUND } from './exit-codes.ts';
import { filePrograms } from './file-programs.ts';
import { filters } from './filters.ts';
import { NotSimulated, type Program, ProgramError, type Programs, runProgram, untilKilled } from './process.ts';
import { deeper } from './shell.ts';
import { date, echo, printf, seq } from './text.ts';

const UNIT_SECONDS: Readonly<Record<string, number>> = { '': 1, s: 1, m: 60, h: 3_600, d: 86_400 };

const sleep: Program = async (args, { system, signal }) => {
  if (args.length === 0) {
    throw new ProgramError('missing operand');
  }
  let seconds = 0;
  for (const time of args) {
    if (/^inf(inity)?$/i.test(time)) {
      return untilKilled(signal);
    }
    const [, number, unit = ''] = /^(\d+\.?\d*|\.\d+)([smhd]?)$/.exec(time) ?? [];
    if (number === undefined) {
      throw new ProgramError(`invalid number '${time}'`);
    }
    seconds += Number(number) * (UNIT_SECONDS[unit] ?? 1);
  }
  await system.clock.sleep(seconds * 1_000, signal);
  return 0;
};

const printenv: Program = (names, { environment, stdout }) => {
  if (names.length === 0) {
    for (const [name, value] of environment) {
      stdout(`${name}=${value}\n`);
    }
  }
  for (const name of names) {
    if (environment.has(name)) {
      stdout(`${environment.get(name)}\n`);
    }
  }
  return names.every((name) => environment.has(name)) ? 0 : 1;
};

const env: Program = (args, parent) => {
  const environment = new Map(parent.environment);
  const words = [...args];
  while (/^\w+=/.test(words[0] ?? '')) {
    const [name = '', ...value] = (words.shift() ?? '').split('=');
    environment.set(name, value.join('='));
  }
  const process = { ...deeper(parent), environment };
  const [name] = words;
  if (name === undefined) {
    return printenv([], process);
  }
  if (name.startsWith('-')) {
    throw new NotSimulated(`the option ${name} of env`);
  }
  const program = process.system.find(name, process);
  if (program === undefined) {
    throw new ProgramError(`can't execute '${name}': No such file or directory`, NOT_FOUND);
  }
  return runProgram(program, words, process);
};

export const commonPrograms: Programs = {
  ...filters,
  ...filePrograms,
  echo,
  printf,
  seq,
  date,
  sleep,
  env,
  printenv,
  test,
  '[': bracketTest(']'),
  '[[': bracketTest(']]'),
  true: () => 0,
  false: () => 1,
  pwd(_, { directory, stdout }) {
    stdout(`${directory}\n`);
    return 0;
  },
};
