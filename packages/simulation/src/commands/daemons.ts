// `status`, `daemon`, `up` and `down` for a simulated cluster.

import { failureModes, textLine } from '@wherry/daemon';
import { Exit, Failure } from '@wherry/kubectl/failure';
import { type Context, collect, collectArray, table } from '@wherry/kubectl/portable';
import {
  changeBugs,
  changeFailures,
  describeFailures,
  type ExtraFlagChanges,
  extraFlagOptions,
  type FailureChanges,
  faultLine,
  heldMessage,
  NOT_HEALTHY_CODE,
  noDataMessage,
  notRunningMessage,
  replacedValues,
  restartColumns,
  restartRows,
  startMessage,
  statusColumns,
  statusRow,
} from '@wherry/presets';
import { Command, Option } from 'commander';
import { unreadiness } from '../cluster/readiness.ts';
import { type ClusterSettings, changeArgs } from '../daemons/settings.ts';
import type { SimulatedProcess } from '../process/process.ts';
import type { ClusterAccess } from './cluster-access.ts';

interface LogFlags {
  readonly follow?: true;
  readonly tail?: string;
  readonly text?: true;
}

/** How often `daemon logs --follow` looks for new lines. */
const FOLLOW_MS = 200;

export function statusCommand(parent: Command, { terminal, clock }: Context, { cluster }: ClusterAccess): void {
  parent
    .command('status')
    .description('Show every daemon and whether it is healthy; the exit code is 2 if one is not')
    .addOption(new Option('-o, --output <format>', 'output format').choices(['json']))
    .action(async ({ output }: { readonly output?: 'json' }) => {
      const daemons = [];
      for (const member of await cluster.members()) {
        const problem = await unreadiness(cluster.process(member.name));
        daemons.push({ ...member, healthy: problem === undefined });
      }
      const healthy = daemons.every((daemon) => daemon.healthy);
      const { failures = 'upstream', mitigations } = cluster.settings;
      const faults = cluster.faults.statuses();
      if (output === 'json')
        return terminal.out(JSON.stringify({ healthy, daemons, failures, mitigations, faults }, undefined, 2));
      const rows = daemons.map((daemon) => statusRow(daemon, { isGone: daemon.state === 'gone' }));
      terminal.out(table([...statusColumns], rows));
      const exited = restartRows(daemons, clock.now());
      if (exited.length > 0) terminal.out(`\n${table([...restartColumns], exited)}`);
      terminal.out(`\n${describeFailures(cluster.settings)}`);
      if (faults.length > 0) terminal.out(`\n${faults.map(faultLine).join('\n')}`);
      if (!healthy) throw new Exit(NOT_HEALTHY_CODE);
    });
}

export function daemonCommand(parent: Command, { terminal, clock, signal }: Context, { cluster }: ClusterAccess): void {
  const group = parent.command('daemon').description('List, kill, pause and start daemons, and show their logs');
  const running = (name: string): SimulatedProcess => {
    const found = cluster.process(name);
    if (found.state !== 'gone') return found;
    throw new Failure(notRunningMessage(found.name));
  };
  group
    .command('list')
    .description('list daemons')
    .action(() => {
      const rows = [...cluster.processes.values()].map(({ name, spec, state }) => [name, spec.kind, state]);
      terminal.out(table(['NAME', 'KIND', 'STATE'], rows));
    });
  group
    .command('logs <daemon>')
    .description("print a daemon's log, one JSON object per line")
    .option('-f, --follow', 'keep printing new lines')
    .option('--tail <lines>', 'start with the last <lines> lines')
    .option('--text', "print the lines in the form of upstream's program: klog's, or etcd's for the store")
    .action(async (name: string, { follow, tail, text }: LogFlags) => {
      if (tail !== undefined && !/^\d+$/.test(tail)) throw new Failure(`--tail is "${tail}", must be a whole number`);
      const { log } = cluster.process(name);
      let from = tail === undefined ? 0 : log.count - Number(tail);
      for (;;) {
        for (const line of log.lines(from)) terminal.out(text ? textLine(line, 0) : line);
        if (!follow) return;
        from = log.count;
        await clock.sleep(FOLLOW_MS, signal);
      }
    });
  group
    .command('kill <daemon>')
    .description('kill a daemon, as SIGKILL does; it is not restarted automatically')
    .option('--lose-data', 'for a store member: also lose its disk')
    .action((name: string, { loseData }: { readonly loseData?: true }) => {
      const process = cluster.process(name).restarts.backingOff ? cluster.process(name) : running(name);
      if (loseData && process.spec.kind !== 'store') throw new Failure(noDataMessage(process.name));
      process.kill();
      if (loseData) cluster.store.loseData(process.name);
      terminal.out(`${process.name} killed${loseData ? '; its data is lost' : ''}`);
    });
  group
    .command('pause <daemon>')
    .description('freeze a daemon; its connections stay open')
    .action((name: string) => {
      const process = running(name);
      process.pause();
      terminal.out(`${process.name} paused`);
    });
  group
    .command('resume <daemon>')
    .description('resume a paused daemon')
    .action((name: string) => {
      const process = running(name);
      const hold = process.faults?.hold();
      if (hold !== undefined) throw new Failure(heldMessage(hold));
      process.resume();
      terminal.out(`${process.name} resumed`);
    });
  group
    .command('start <daemon>')
    .description('start a stopped daemon with its previous flags')
    .action(async (name: string) => {
      const process = cluster.process(name);
      const wasGone = process.state === 'gone';
      const hold = process.faults?.hold();
      if (hold?.state === process.state) throw new Failure(heldMessage(hold));
      process.start();
      if (wasGone && !cluster.faults.hinders(process)) await cluster.untilReady([process]);
      if (wasGone) for (const fault of cluster.faults.statuses()) terminal.err(`Warning: ${faultLine(fault)}`);
      terminal.out(startMessage(process.name, wasGone));
    });
}

/** The flags of `wherry up` that a simulated cluster has. */
type UpFlags = ExtraFlagChanges & FailureChanges & { readonly bug?: readonly string[] };

function upOptions(command: Command): Command {
  for (const { option } of extraFlagOptions)
    command.option(`--${option} <flag=value>`, 'a flag for that daemon; may be repeated', collectArray);
  return command
    .addOption(
      new Option('--failures <mode>', 'fail as Kubernetes does, or with every mitigation').choices(failureModes),
    )
    .option('--mitigation <names>', 'switch on mitigations, as in a,b; "name-" switches one off', collect)
    .option('--bug <names>', 'switch on deliberate bugs in the daemons, as in a,b', collect);
}

type UpSettings = Pick<ClusterSettings, 'args' | 'bugs' | 'failures' | 'mitigations'>;

function changeSettings<T extends UpSettings>(settings: T, flags: UpFlags): T {
  const args = changeArgs(settings.args, flags);
  const { failures, mitigations } = changeFailures(settings, flags);
  return { ...settings, args, failures, mitigations, bugs: changeBugs(settings.bugs, flags.bug) };
}

/** @throws Failure for flags of `wherry up` that a simulated cluster does not have */
export function parseUpArgs(args: readonly string[]): UpSettings {
  const refuse = (text: string): never => {
    throw new Failure(
      `A simulated cluster takes only --failures, --mitigation, --bug and the daemons' --…-arg of "wherry up": ${text.trim()}`,
    );
  };
  const parsed = upOptions(new Command()).configureOutput({ writeErr: refuse }).parse(args, { from: 'user' });
  return changeSettings({ args: {}, bugs: [] }, parsed.opts());
}

export function upCommand(parent: Command, { terminal }: Context, { cluster }: ClusterAccess): void {
  upOptions(parent.command('up'))
    .description('Start the daemons that do not run, and restart those whose flags change')
    .action((flags: UpFlags) => {
      for (const fault of cluster.faults.statuses()) terminal.err(`Warning: ${faultLine(fault)}`);
      for (const warning of replacedValues(flags)) terminal.err(`Warning: ${warning}`);
      return cluster.reconfigure(changeSettings(cluster.settings, flags));
    });
}

export function downCommand(parent: Command, _context: Context, { cluster }: ClusterAccess): void {
  parent
    .command('down')
    .description('Stop all daemons, and keep their data')
    .action(() => cluster.down());
}
