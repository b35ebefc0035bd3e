// The daemons of a cluster of `wherry up` as members of a `Cluster`.

import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { findDaemon as findByName } from '@wherry/clusters';
import {
  type ClusterLayout,
  type Context,
  SAMPLE_TIMEOUT_MS,
  signalProcess,
  unlessDamaged,
  withLock,
  withLockInTurn,
} from '@wherry/clusters/home';
import { withoutUndefined } from '@wherry/formats';
import type { Cluster, DaemonState, Member } from '@wherry/lab';
import { daemonStatuses, restartsOf } from '../daemons/health.ts';
import type { ObservedDaemon } from '../daemons/records.ts';
import { groupOf } from '../daemons/start.ts';
import { killDaemon, killOnRequest } from '../daemons/stop.ts';
import { memoryBytesOf } from '../host/process-memory.ts';
import { restartDaemon } from '../lifecycle/restart-daemon.ts';
import { plugNode } from '../nodes/node-link.ts';
import { allDaemons } from '../operations/all-daemons.ts';
import { readHostInfo } from '../specs/host-info.ts';
import { knownSpecs } from '../specs/joined-node.ts';
import { storeName } from '../specs/server-specs.ts';
import type { DaemonSpec } from '../state/daemon-spec.ts';
import { finishDataSwitch } from '../state/data-switch.ts';
import { readConfig, requireConfig, writeConfig } from '../state/stored-config.ts';
import { setAsideData } from '../store/membership.ts';
import { killNode, startNode } from './nodes.ts';

export function daemonStates(context: Context, layout: ClusterLayout): readonly DaemonState[] {
  return allDaemons(context, layout).map((daemon) => stateOfDaemon(context, layout, daemon));
}

export async function members(context: Context, layout: ClusterLayout): Promise<readonly Member[]> {
  const daemons = allDaemons(context, layout);
  const statuses = await daemonStatuses(daemons, SAMPLE_TIMEOUT_MS);
  return daemons.map((daemon, index) => ({
    ...stateOfDaemon(context, layout, daemon),
    leader: statuses[index]?.leader === true,
  }));
}

function stateOfDaemon(context: Context, layout: ClusterLayout, daemon: ObservedDaemon): DaemonState {
  const { record, state } = daemon;
  const { name, kind, node, addresses } = record.spec;
  const { restarts, backingOff } = restartsOf(daemon);
  const pid = state === 'gone' ? undefined : record.process.pid;
  const optional = {
    node,
    pid,
    startedAt: record.startedAt || undefined,
    memoryBytes: pid && memoryBytesOf(pid),
    restarts,
    backingOff,
    hasHooks: readsFaults(record.spec),
    isHollow: (kind === 'kubelet' && record.spec.namespace === undefined) || undefined,
    group: groupOf(context, record.spec),
    hollowNodes: kind === 'hollow-nodes' ? unlessDamaged(() => readConfig(layout))?.hollowNodes : undefined,
  };
  return { name, kind, state, addresses, ...withoutUndefined(optional) };
}

export function readsFaults({ flags }: DaemonSpec): boolean {
  return flags.some((flag) => flag.startsWith('--fault-records='));
}

type Operation = 'kill' | 'start' | 'pause' | 'resume' | 'killNode' | 'startNode' | 'plug' | 'loseData' | 'readdress';

export function daemonOperations(context: Context, layout: ClusterLayout): Pick<Cluster, Operation> {
  const find = (member: string) => allDaemons(context, layout).find(({ record }) => record.spec.name === member);
  const specOf = (member: string) => findByName(knownSpecs(layout, readHostInfo(context)), member, layout);
  const signal = async (member: string, name: NodeJS.Signals): Promise<void> => {
    const daemon = find(member);
    if (daemon !== undefined) {
      signalProcess(daemon.record.process, name);
    }
  };
  return {
    async kill(member, command) {
      const daemon = find(member);
      if (daemon !== undefined) {
        await (command === undefined ? killDaemon(context, daemon) : killOnRequest(context, layout, daemon, command));
      }
    },
    start(member, command) {
      const start = async (): Promise<boolean> => {
        await finishDataSwitch(layout);
        const spec = specOf(member);
        // A process that has lost its record still holds the ports.
        const earlier = find(spec.name);
        if (earlier?.recordProblem !== undefined && earlier.state !== 'gone') {
          await killDaemon(context, earlier);
        }
        return restartDaemon(context, layout, spec);
      };
      // The end of a fault must not wait here, since the holder of the lock may be a `down` that ends the fault itself.
      return command === undefined ? withLock(layout, context.pid, start) : withLockInTurn(context, layout, start);
    },
    pause: (member) => signal(member, 'SIGSTOP'),
    resume: (member) => signal(member, 'SIGCONT'),
    killNode: (node) => killNode(context, layout, node),
    startNode: (node) => startNode(context, layout, node),
    plug: (node, isConnected) => plugNode(context, layout.name, node, isConnected),
    loseData: (member) => setAsideData(context, layout.name, member),
    readdress: (member) => withLock(layout, context.pid, () => readdress(layout, member)),
  };
}

async function readdress(layout: ClusterLayout, member: string): Promise<void> {
  const config = requireConfig(layout);
  const peer = await freePort();
  const stores = config.ports.stores.map((ports, index) => (storeName(index) === member ? { ...ports, peer } : ports));
  await writeConfig(layout, { ...config, ports: { ...config.ports, stores } });
}

async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  server.close();
  await once(server, 'close');
  return port;
}
