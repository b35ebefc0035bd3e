import { execFileSync } from 'node:child_process';
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Command } from 'commander';
import { afterAll, describe, expect, it } from 'vitest';
import { completionScript } from './completion.ts';

const folder = mkdtempSync(join(tmpdir(), 'wherry-completion-'));
afterAll(() => rmSync(folder, { recursive: true }));
// Names of objects come from a cluster. This program names what it was asked for, or a role with a command in its name.
const FAKE = `#!/bin/sh
[ "$2" != roles ] || { echo '$(>ran)'; exit; }
printf '%s' "$*" | sed 's/ -o .*//; s/ /_/g'`;
writeFileSync(join(folder, 'wherry'), FAKE, { mode: 0o755 });
const options = {
  cwd: folder,
  env: { HOME: folder, PATH: `${folder}:${process.env.PATH}` },
  encoding: 'utf8',
} as const;

function program(): Command {
  const root = new Command('wherry');
  root
    .command('get')
    .argument('[type]')
    .option('-n, --namespace <name>')
    .option('-w, --watch')
    .option('--kubeconfig <file>');
  root.command('logs').argument('[target]');
  root.command('rollout').command('status').argument('[type]');
  return root;
}

/** The completions that each shell offers at the end of a line. */
const shells = {
  bash(line: string): string {
    const words = line.split(' ');
    const script = `${completionScript(program(), 'bash')}
COMP_WORDS=(${words.map((word) => `'${word}'`).join(' ')}); COMP_CWORD=${words.length - 1}
__wherry_complete; printf '%s\\n' "\${COMPREPLY[@]}"`;
    return execFileSync('bash', ['-c', script], options);
  },
  fish(line: string): string {
    const script = `${completionScript(program(), 'fish')}\ncomplete -C '${line}'`;
    return execFileSync('fish', ['--no-config', '-c', script], options);
  },
};

describe.each(['bash', 'fish'] as const)('completion in %s', (shell) => {
  it.each([
    ['wherry ', ['get', 'logs', 'rollout']],
    ['wherry ro', ['rollout']],
    ['wherry rollout ', ['status']],
    ['wherry get --w', ['--watch']],
    ['wherry get -n ', ['get_namespaces']],
    ['wherry get --kubeconfig k -n ', ['get_namespaces_--kubeconfig_k']],
    ['wherry get -w -n x ', ['api-resources_-n_x']],
    ['wherry rollout status deploy ', ['get_deploy']],
    ['wherry logs ', ['get_pods']],
    ['wherry logs web ', ['']],
  ])('%j', (line, replies) => expect(shells[shell](line).trim().split('\n')).toEqual(replies));

  it('takes the name of an object as text', () => {
    expect(shells[shell]('wherry get roles ')).toBe(shell === 'bash' ? '\\$\\(\\>ran\\)\n' : '$(>ran)\n');
    expect(readdirSync(folder)).not.toContain('ran');
  });
});

it("gives zsh bash's script, and refuses other shells", () => {
  expect(completionScript(program(), 'zsh')).toContain('bashcompinit');
  expect(() => completionScript(program(), 'csh')).toThrow('Unsupported shell type "csh".');
});
