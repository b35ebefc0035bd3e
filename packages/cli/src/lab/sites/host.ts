import { existsSync } from 'node:fs';
import { readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { writeAtomically } from '@wherry/daemon';
import { Failure } from '@wherry/kubectl/failure';
import { type Member, planOnHost } from '@wherry/lab';
import type { Context } from '../../context/context.ts';
import { asUserError } from '../../context/user-error.ts';
import { isLeader } from '../../daemons/health.ts';
import { killProcess } from '../../daemons/stop.ts';
import { signalProcess, stateOf } from '../../host/process-identity.ts';
import { runProgram } from '../../host/run-program.ts';
import { spawnDetached } from '../../host/spawn-detached.ts';
import { runNft } from '../../nodes/nft.ts';
import { type FaultSite, outsideFolder } from '../../operations/fault-site.ts';
import { type HostDaemon, hostDaemons } from './host-daemons.ts';
import { leaderProbes } from './leader-probes.ts';

/** This machine as a standalone host (docs/operate/three-hosts.md). Its daemons are named by their kind. */
export function hostSite(context: Context): FaultSite {
  if (context.platform !== 'linux') throw new Failure(`--host needs Linux, and this is ${context.platform}`);
  const folder = outsideFolder(context, 'host');
  const signal = async (kind: string, signal: NodeJS.Signals) => {
    for (const daemon of ofKind(kind)) signalProcess(daemon.process, signal);
  };
  return {
    name: 'this host',
    folder,
    flag: '--host',
    parts: {
      kill: (kind) => kill(context, folder, kind),
      start: (kind) => start(context, folder, kind),
      pause: (kind) => signal(kind, 'SIGSTOP'),
      resume: (kind) => signal(kind, 'SIGCONT'),
      async nft(_host, script) {
        await runNft(context, script);
      },
    },
    async plan(request, id) {
      const members = await Promise.all(hostDaemons().map(toMember));
      const steps = asUserError(() => planOnHost(request, members, id));
      const isAmbiguous = steps.some((step) => 'member' in step && ofKind(step.member).length > 1);
      if (isAmbiguous) throw new Failure(`"${request.targets[0]}" is ambiguous: several of one kind run on this host`);
      return { steps };
    },
  };
}

const ofKind = (kind: string): readonly HostDaemon[] => hostDaemons().filter((daemon) => daemon.kind === kind);
const killedFile = (folder: string, kind: string): string => join(folder, `${kind}.json`);

async function toMember({ kind, process }: HostDaemon): Promise<Member> {
  const probe = leaderProbes[kind];
  const state = stateOf(process);
  const leader = state === 'running' && probe !== undefined && (await isLeader(probe));
  return { name: kind, kind, addresses: [], state, leader };
}

async function kill(context: Context, folder: string, kind: string): Promise<void> {
  const [daemon] = ofKind(kind);
  if (daemon === undefined) return;
  await writeAtomically(killedFile(folder, kind), JSON.stringify(daemon), 0o600);
  await killProcess(context, daemon.process);
  // Otherwise systemd would restart it after two seconds.
  if (daemon.unit !== undefined) await runProgram('systemctl', ['stop', daemon.unit], context);
}

async function start(context: Context, folder: string, kind: string): Promise<void> {
  const file = killedFile(folder, kind);
  if (!existsSync(file)) return;
  const daemon: HostDaemon = JSON.parse(await readFile(file, 'utf8'));
  if (daemon.unit !== undefined) await runProgram('systemctl', ['start', daemon.unit], context);
  else if (ofKind(kind).length === 0) {
    const path = daemon.log ?? join(folder, `${kind}.log`);
    await spawnDetached(daemon.command, { cwd: daemon.folder, env: daemon.environment }, { path, flags: 'a' });
  }
  await rm(file, { force: true });
}
