// The commands `store`, `pki` and `up` in the steps of an experiment. A person who types one is told what to type on a
// machine instead. A step has nobody to do that, so it does the same with etcdctl, kubeadm and the static pods' manifests.

import type { Context } from '@wherry/clusters/home';
import { collect, storeCommands } from '@wherry/kubectl';
import { describeError } from '@wherry/kubectl/failure';
import type { Cluster } from '@wherry/lab';
import { type ExtraFlagChanges, extraFlagOptions } from '@wherry/presets';
import { Command, CommanderError, Option } from 'commander';
import { expirationTable } from '../pki/renew.ts';
import { validityOption } from '../pki/validity-option.ts';
import { certificatesOf, renewOn } from './certificates.ts';
import type { Host } from './installation.ts';
import type { FlagChanges } from './manifests.ts';
import type { Roster } from './roster.ts';
import { membersOfStore } from './store.ts';
import { machinesStoreAccess } from './store-access.ts';

export const stepCommands: readonly string[] = ['store', 'pki', 'up'];

export async function runStepCommand(
  caller: Context,
  roster: Roster,
  flags: FlagChanges,
  words: readonly string[],
): ReturnType<Cluster['command']> {
  let output = '';
  const print = (line: string): void => {
    output += `${line}\n`;
  };
  const context = { ...caller, terminal: { ...caller.terminal, out: print, err: print } };
  const program = new Command('wherry').exitOverride().configureOutput({ writeOut: print, writeErr: print });
  storeCommands(program, {
    clusterOption: () => new Option('--name <cluster>'),
    open: () => machinesStoreAccess(context, roster),
  });
  definePki(program, context, roster);
  const up = program.command('up').action((changes: ExtraFlagChanges) => flags.apply(context, changes));
  for (const { option } of extraFlagOptions) {
    up.option(`--${option} <flag>`, '', (value: string, earlier?: readonly string[]) => collect(value, earlier ?? []));
  }
  try {
    await program.parseAsync(words, { from: 'user' });
    return { code: 0, output };
  } catch (error) {
    context.signal.throwIfAborted();
    // commander has printed its own.
    return { code: 1, output: error instanceof CommanderError ? output : `${output}wherry: ${describeError(error)}\n` };
  }
}

function definePki(program: Command, { terminal, clock }: Context, roster: Roster): void {
  const controlPlanes = async (): Promise<readonly Host[]> =>
    (await membersOfStore(roster)).map(({ machine }) => roster.host(machine));
  const group = program.command('pki');
  group.command('expiration').action(async () => {
    for (const host of await controlPlanes()) {
      terminal.out(`On ${host.name}:\n${expirationTable(await certificatesOf(host), clock.now())}`);
    }
  });
  group
    .command('renew [certificates...]')
    .addOption(validityOption())
    .action(async (names: readonly string[], { validity }: { readonly validity: number }) => {
      for (const host of await controlPlanes()) {
        await renewOn(host, names, validity);
        terminal.out(`${names.join(', ') || 'all certificates'}: renewed on ${host.name}`);
      }
    });
}
