import { Command } from 'commander';
import { expect, it } from 'vitest';
import { applyPreferences } from './apply.ts';

const program = new Command();
program.command('get').option('-o, --output <format>').option('-A, --all-namespaces').option('-w, --watch');
program.command('set').command('env').option('--no-overwrite');
const option = (name, value) => ({ name, default: value });
const preferences = {
  defaults: [
    { command: 'get', options: [option('output', 'wide'), option('watch', 'true')] },
    { command: 'set env', options: [option('overwrite', 'false')] },
  ],
  aliases: [
    { name: 'nodes', command: 'get', prependArgs: ['nodes'], appendArgs: ['-A'], options: [option('output', 'name')] },
    { name: 'get', command: 'set env' },
  ],
};
const applied = (line, given = preferences, warn = expect.fail) =>
  applyPreferences(line.split(' '), given, program, warn).join(' ');

it.each([
  ['get pods', 'get --output=wide --watch=true pods'],
  ['get pods -oyaml -Aw', 'get pods -oyaml -Aw'],
  ['get pods --output json --watch=false', 'get pods --output json --watch=false'],
  ['-n web set env -- a', 'set env -n web --overwrite=false -- a'],
  ['nodes one', 'get --output=name nodes one -A'],
  ['-n web nodes -o json', 'get -n web nodes -o json -A'],
  ['unknown', 'unknown'],
])('"%s" becomes "%s"', (line, expected) => {
  expect(applied(line)).toBe(expected);
});

it('refuses a default for a flag that the command lacks, and warns of a command that does not exist', () => {
  const warnings = [];
  const defaults = [{ command: 'nothing' }, { command: 'get', options: [option('colour', 'red')] }];
  expect(() => applied('get', { defaults }, (text) => warnings.push(text))).toThrow(
    'invalid flag colour for command get',
  );
  expect(warnings).toEqual(['Warning: command "nothing" not found to set kuberc override']);
});
