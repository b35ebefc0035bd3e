import { existsSync } from 'node:fs';
import { readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { type Context, jsonNamesIn, signalProcess, stateOf } from '@wherry/clusters/home';
import { writeAtomically } from '@wherry/daemon';
import { Failure } from '@wherry/kubectl/failure';
import { kubeconfigFile } from '@wherry/kubectl/lazy';
import { type Cluster, type DaemonState, type Member, planOnHost } from '@wherry/lab';
import { apiCluster } from '../connection/api-cluster.ts';
import { asUserError } from '../context/user-error.ts';
import { isLeader } from '../daemons/health.ts';
import { killProcess } from '../daemons/stop.ts';
import { withFaults } from '../faults/fault-lifecycle.ts';
import { leaderProbes } from '../faults/leader-probes.ts';
import { outsideFolder } from '../faults/outside.ts';
import { runProgram } from '../host/run-program.ts';
import { spawnDetached } from '../host/spawn-detached.ts';
import { runNft } from '../nodes/nft.ts';
import { type HostDaemon, hostDaemons } from './host-daemons.ts';

/** This machine as a standalone host (docs/operate/three-hosts.md). Its daemons are named by their kind. */
export function standaloneHost(caller: Context): Cluster {
  if (caller.platform !== 'linux') {
    throw new Failure(`--host needs Linux, and this is ${caller.platform}`);
  }
  const folder = outsideFolder(caller, 'host');
  const kubeconfig = kubeconfigFile(caller, {});
  const signal = async (kind: string, signal: NodeJS.Signals) => {
    for (const daemon of ofKind(kind)) {
      signalProcess(daemon.process, signal);
    }
  };
  const daemons = async () => [...hostDaemons().map(stateOfDaemon), ...killedDaemons(folder)];
  const members = async () => Promise.all((await daemons()).map(toMember));
  return withFaults(caller, (context) => ({
    ...apiCluster(context, { name: 'this host', folder, flag: '--host', kubeconfig }),
    daemons,
    members,
    status: () =>
      Promise.reject(
        new Failure('The health of these daemons is not known here: "systemctl status wherry@*" shows it'),
      ),
    kill: (kind) => kill(context, folder, kind),
    start: (kind) => start(context, folder, kind),
    pause: (kind) => signal(kind, 'SIGSTOP'),
    resume: (kind) => signal(kind, 'SIGCONT'),
    async nft(_host, script) {
      await runNft(context, script);
    },
    async planFault(request, id) {
      const found = await members();
      const steps = asUserError(() => planOnHost(request, found, id));
      const isAmbiguous = steps.some((step) => 'member' in step && ofKind(step.member).length > 1);
      if (isAmbiguous) {
        throw new Failure(`"${request.targets[0]}" is ambiguous: several of one kind run on this host`);
      }
      return { steps };
    },
  }));
}

const ofKind = (kind: string): readonly HostDaemon[] => hostDaemons().filter((daemon) => daemon.kind === kind);
const killedFile = (folder: string, kind: string): string => join(folder, `${kind}.json`);

function stateOfDaemon({ kind, process }: HostDaemon): DaemonState {
  return { name: kind, kind, addresses: [], state: stateOf(process), pid: process.pid };
}

/** Returns the killed daemons that `start` can bring back. */
function killedDaemons(folder: string): readonly DaemonState[] {
  const kinds = jsonNamesIn(folder).filter((kind) => ofKind(kind).length === 0);
  return kinds.map((kind) => ({ name: kind, kind, addresses: [], state: 'gone' }));
}

async function toMember(daemon: DaemonState): Promise<Member> {
  const probe = leaderProbes[daemon.kind];
  return { ...daemon, leader: daemon.state === 'running' && probe !== undefined && (await isLeader(probe)) };
}

async function kill(context: Context, folder: string, kind: string): Promise<void> {
  const [daemon] = ofKind(kind);
  if (daemon === undefined) {
    return;
  }
  await writeAtomically(killedFile(folder, kind), JSON.stringify(daemon), 0o600);
  await killProcess(context, daemon.process);
  // Otherwise systemd would restart the daemon after two seconds.
  if (daemon.unit !== undefined) {
    await runProgram('systemctl', ['stop', daemon.unit], context);
  }
}

async function start(context: Context, folder: string, kind: string): Promise<boolean> {
  const file = killedFile(folder, kind);
  if (!existsSync(file)) {
    return false;
  }
  const daemon: HostDaemon = JSON.parse(await readFile(file, 'utf8'));
  if (daemon.unit !== undefined) {
    await runProgram('systemctl', ['start', daemon.unit], context);
  } else if (ofKind(kind).length === 0) {
    const path = daemon.log ?? join(folder, `${kind}.log`);
    await spawnDetached(daemon.command, { cwd: daemon.folder, env: daemon.environment }, { path, flags: 'a' });
  }
  await rm(file, { force: true });
  return true;
}
