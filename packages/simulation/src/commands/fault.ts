import { formatDuration } from '@wherry/formats';
import { type Context, table } from '@wherry/kubectl';
import { Failure } from '@wherry/kubectl/failure';
import { describeFault, type FaultFlags, parseFaultFlags } from '@wherry/lab';
import { faultOptions } from '@wherry/presets';
import type { Command } from 'commander';
import type { SimulatedCluster } from '../cluster/cluster.ts';

export function faultCommand(parent: Command, { terminal, clock }: Context, cluster: SimulatedCluster): void {
  const { faults } = cluster;
  const group = parent.command('fault');
  const add = group.command('add <kind> <targets...>');
  for (const [flag, help, initial] of faultOptions) add.option(flag, help, initial);
  add.action(async (kind: string, targets: readonly string[], flags: FaultFlags) => {
    const request = parseFaultFlags(kind, targets, flags);
    const { id } = await faults.begin(request);
    terminal.out(`${id}: ${describeFault(request)}; ends in ${formatDuration(request.forMs)} of virtual time`);
  });
  group.command('list').action(() => {
    const rows = [...faults.active].map(([id, { request, endsAtMs }]) => [
      id,
      describeFault(request),
      `${Math.ceil((endsAtMs - clock.now()) / 1000)}s`,
    ]);
    terminal.out(rows.length === 0 ? 'No faults' : table(['ID', 'FAULT', 'ENDS IN'], rows));
  });
  group
    .command('clear [id]')
    .option('--all')
    .action(async (given: string | undefined, { all }: { readonly all?: true }) => {
      if (given === undefined && all === undefined) throw new Failure('Name a fault, or end all with --all');
      if (given !== undefined && !faults.active.has(given)) throw new Failure(`There is no fault "${given}"`);
      for (const id of given === undefined ? [...faults.active.keys()].reverse() : [given]) {
        await faults.end(id);
        terminal.out(`${id} ended`);
      }
      if (faults.active.size === 0) await cluster.untilReady();
    });
}
