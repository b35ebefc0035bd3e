// `status`, `daemon`, `up` and `down` for a simulated cluster.
import { type Context, collectArray, table } from '@wherry/kubectl';
import { Exit, Failure } from '@wherry/kubectl/failure';
import {
  changeBugs,
  changeExtraFlags,
  type ExtraFlagChanges,
  type ExtraFlags,
  extraFlagOptions,
} from '@wherry/presets';
import { Command, Option } from 'commander';
import type { SimulatedCluster } from '../cluster/cluster.ts';
import { unreadiness } from '../cluster/readiness.ts';
import type { ClusterSettings } from '../daemons/settings.ts';
import type { SimulatedProcess } from '../process/process.ts';

const NOT_HEALTHY = 2;

export function statusCommand(parent: Command, { terminal }: Context, cluster: SimulatedCluster): void {
  parent
    .command('status')
    .addOption(new Option('-o, --output <format>').choices(['json']))
    .action(async ({ output }: { readonly output?: 'json' }) => {
      const daemons = [];
      for (const member of await cluster.members())
        daemons.push({ ...member, healthy: (await unreadiness(cluster.process(member.name))) === undefined });
      const healthy = daemons.every((daemon) => daemon.healthy);
      if (output === 'json') return terminal.out(JSON.stringify({ healthy, daemons }, undefined, 2));
      const rows = daemons.map(({ name, kind, state, healthy, leader, addresses }) => [
        name,
        kind,
        '-',
        healthy ? 'healthy' : state === 'gone' ? 'gone' : 'unhealthy',
        leader ? 'yes' : '',
        addresses.join(','),
      ]);
      terminal.out(table(['NAME', 'KIND', 'PID', 'STATUS', 'LEADER', 'ADDRESSES'], rows));
      if (!healthy) throw new Exit(NOT_HEALTHY);
    });
}

export function daemonCommand(parent: Command, { terminal }: Context, cluster: SimulatedCluster): void {
  const group = parent.command('daemon');
  const running = (name: string): SimulatedProcess => {
    const found = cluster.process(name);
    if (found.state !== 'gone') return found;
    throw new Failure(`${found.name} does not run: start it with "wherry daemon start ${found.name}"`);
  };
  group.command('list').action(() => {
    const rows = [...cluster.processes.values()].map(({ name, spec, state }) => [name, spec.kind, state]);
    terminal.out(table(['NAME', 'KIND', 'STATE'], rows));
  });
  group
    .command('logs <daemon>')
    .option('--tail <lines>')
    .action((name: string, { tail }: { readonly tail?: string }) => {
      if (tail !== undefined && !/^\d+$/.test(tail)) throw new Failure(`--tail is "${tail}", must be a whole number`);
      const { log } = cluster.process(name);
      for (const line of log.lines(tail === undefined ? 0 : log.count - Number(tail))) terminal.out(line);
    });
  group
    .command('kill <daemon>')
    .option('--lose-data')
    .action((name: string, { loseData }: { readonly loseData?: true }) => {
      const process = running(name);
      if (loseData && process.spec.kind !== 'store')
        throw new Failure(`${process.name} has no data to lose: only store members have data`);
      process.kill();
      if (loseData) cluster.store.loseData(process.name);
      terminal.out(`${process.name} killed${loseData ? '; its data is lost' : ''}`);
    });
  for (const verb of ['pause', 'resume'] as const) {
    group.command(`${verb} <daemon>`).action((name: string) => {
      running(name)[verb]();
      terminal.out(`${running(name).name} ${verb}d`);
    });
  }
  group.command('start <daemon>').action(async (name: string) => {
    const process = cluster.process(name);
    const wasGone = process.state === 'gone';
    process.start();
    if (wasGone) await cluster.untilReady([process]);
    terminal.out(`${process.name} ${wasGone ? 'started' : 'runs already'}`);
  });
}

/** The flags of `wherry up` that a simulated cluster has. */
type UpFlags = ExtraFlagChanges & { readonly bug?: readonly string[] };

function upOptions(command: Command): Command {
  for (const { option } of extraFlagOptions) command.option(`--${option} <flag=value>`, '', collectArray);
  return command.option('--bug <name>', '', collectArray);
}

function changeSettings<T extends Pick<ClusterSettings, 'args' | 'bugs'>>(settings: T, flags: UpFlags): T {
  const recorded: ExtraFlags = mapValues(settings.args, (args) =>
    Object.fromEntries(args.map((arg) => (/^--([^=]*)=?(.*)$/s.exec(arg) ?? []).slice(1))),
  );
  const changed = changeExtraFlags(recorded, flags, (path) => path) ?? {};
  const args = mapValues(changed, (values) => Object.entries(values).map(([name, value]) => `--${name}=${value}`));
  return { ...settings, args, bugs: changeBugs(settings.bugs, flags.bug) };
}

const mapValues = <A, B>(record: Readonly<Record<string, A>>, change: (value: A) => B): Record<string, B> =>
  Object.fromEntries(Object.entries(record).map(([key, value]) => [key, change(value)]));

/** @throws Failure for flags of `wherry up` that a simulated cluster does not have */
export function parseUpArgs(args: readonly string[]): Pick<ClusterSettings, 'args' | 'bugs'> {
  const refuse = (text: string): never => {
    throw new Failure(`A simulated cluster takes only --bug and the daemons' --…-arg of "wherry up": ${text.trim()}`);
  };
  const parsed = upOptions(new Command()).configureOutput({ writeErr: refuse }).parse(args, { from: 'user' });
  return changeSettings({ args: {}, bugs: [] }, parsed.opts());
}

export function upCommand(parent: Command, _context: Context, cluster: SimulatedCluster): void {
  upOptions(parent.command('up')).action((flags: UpFlags) =>
    cluster.reconfigure(changeSettings(cluster.settings, flags)),
  );
}

export function downCommand(parent: Command, _context: Context, cluster: SimulatedCluster): void {
  parent.command('down').action(() => cluster.down());
}
