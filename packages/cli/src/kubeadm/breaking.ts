// The methods of a `Cluster` that break and repair machines and their programs.

import { type Context, quoted } from '@wherry/clusters/home';
import { Failure } from '@wherry/kubectl/failure';
import {
  beginLoss,
  type Cluster,
  cutsClients,
  electedKinds,
  endLoss,
  type FaultStep,
  listLoss,
  lostPackets,
  type PacketLoss,
  planOnMachines,
  stepsOf,
} from '@wherry/lab';
import { asUserError } from '../context/user-error.ts';
import { lossScripts } from '../faults/outside.ts';
import { faultsInForce } from '../state/fault-records.ts';
import type { Host, Installation } from './installation.ts';
import type { MachineLogs } from './machine-logs.ts';
import { BALANCER, type ProgramMember } from './members.ts';
import { isUnit } from './observe.ts';
import { beginScript, endScript, halting, killing, type Outage, pausing } from './outages.ts';
import type { Roster } from './roster.ts';

const POLL_MS = 200;
/** How long `start` waits for a process. A kubelet backs off for up to five minutes, and acts up to half as much later. */
const START_MS_MAX = 480_000;
/** How long a program may take to say that it leads when a fault chooses a leader. A sample waits less. */
const LEADER_SECONDS = 5;
/** On a host, what a command such as `daemon kill` has done ends after this long, since no fault says when. */
const COMMAND_MS_MAX = 3_600_000;

const POD_RANGES = `cat /etc/cni/net.d/10-containerd-net.conflist | sed -n 's/.*"subnet": *"\\([0-9./]*\\)".*/\\1/p'`;
/**
 * Prints the cgroup of a process's pod, relative to /sys/fs/cgroup. A machine with cgroup v1 has the hierarchy of v2 in
 * a folder there, if at all.
 */
const POD_CGROUP = String.raw`
[ -e /sys/fs/cgroup/cgroup.controllers ] || root=unified/
sed -n "s|^0::/\(.*pod.*\)/[^/]*\$|$root\1|p" /proc/$1/cgroup`;
const DEVICE = `ip -o address show to "$1" | awk '{ print $2; exit }'`;

export interface Parts {
  readonly installation: Installation;
  readonly roster: Roster;
  readonly logs: MachineLogs;
  /** The folder that holds the records of faults. */
  readonly folder: string;
}

export class Breaking {
  readonly #context: Context;
  readonly #parts: Parts;

  constructor(context: Context, parts: Parts) {
    this.#context = context;
    this.#parts = parts;
  }

  async planFault(...[request, id]: Parameters<Cluster['planFault']>): ReturnType<Cluster['planFault']> {
    const { roster, installation } = this.#parts;
    const members = await roster.members(LEADER_SECONDS);
    const running = (await roster.machines()).filter(({ state }) => state === 'running');
    const withRanges = async ({ name, address, problem }: (typeof running)[number]) => {
      const needsRanges = request.targets.length > 1 && problem === undefined;
      const ranges = needsRanges ? await roster.host(name).shells.text(POD_RANGES) : '';
      return [name, [address, ...(ranges.match(/\S+/g) ?? [])]] as const;
    };
    const addresses = new Map(await Promise.all(running.map(withRanges)));
    const [from = '', to = ''] = request.targets;
    const isOfClients = request.targets.length > 1 && asUserError(() => cutsClients(members, from, to));
    const cgroups = isOfClients ? await this.#clientCgroups() : new Map<string, string>();
    const network = { addresses, cgroups, endpoint: installation.endpoint, spared: this.#sshPorts() };
    return { steps: asUserError(() => planOnMachines(request, members, network, id)), members };
  }

  async kill(name: string): Promise<void> {
    if (name === BALANCER) {
      return this.#parts.installation.balancer?.kill();
    }
    const member = await this.#parts.roster.program(name);
    await this.#begin(member.machine, killing(member), this.#msLeft('kill', name));
    await this.#parts.logs.keepUp([member], 0);
  }

  async start(name: string, command?: string): Promise<boolean> {
    const { roster, installation } = this.#parts;
    if (name === BALANCER) {
      const isGone = (await installation.balancer?.state()) === 'stopped';
      await (isGone ? installation.balancer?.start() : undefined);
      return isGone;
    }
    const member = await roster.programIfAny(name);
    if (member === undefined || member.state === 'paused' || this.#msLeft('kill', member.name) !== undefined) {
      return false;
    }
    const isOn = await this.#end(member.machine, killing(member));
    if (!isOn && command !== undefined) {
      throw new Failure(`Cannot start ${name}: its machine ${member.machine} is off`);
    }
    if (isOn && member.state === 'gone') {
      await this.#untilRunning(member);
    }
    return isOn && member.state === 'gone';
  }

  async pause(name: string): Promise<void> {
    if (name === BALANCER) {
      return this.#parts.installation.balancer?.pause();
    }
    const member = await this.#parts.roster.program(name);
    await this.#begin(member.machine, pausing(member), this.#msLeft('pause', name));
  }

  async resume(name: string): Promise<void> {
    if (name === BALANCER) {
      return this.#parts.installation.balancer?.resume();
    }
    const member = await this.#parts.roster.programIfAny(name);
    if (member !== undefined) {
      await this.#end(member.machine, pausing(member));
    }
  }

  async killNode(node: string): Promise<undefined> {
    const { roster, logs } = this.#parts;
    const own = (await roster.programs()).filter(({ machine }) => machine === node);
    await logs.keepUp(own, 0);
    await roster.change(node, async (host) => {
      if (host.power !== undefined) {
        return host.power.off();
      }
      const forMs = this.#msLeft('killNode', node) ?? COMMAND_MS_MAX;
      await host.shells.run(beginScript(await this.#halting(host, forMs), forMs));
    });
  }

  async startNode(node: string): Promise<void> {
    await this.#parts.roster.change(node, async (host) => {
      if (host.power === undefined) {
        await host.shells.run(endScript(await this.#halting(host, 0)));
        return;
      }
      await host.power.on();
      // A boot has emptied the kernel's tables.
      for (const script of lossScripts(this.#context, this.#parts.folder, node)) {
        await this.nft(node, script);
      }
      if (this.#msLeft('unplug', node) !== undefined) {
        await this.plug(node, false);
      }
    });
  }

  async plug(node: string, isConnected: boolean): Promise<void> {
    const host = this.#parts.roster.host(node);
    if (await isOff(host)) {
      return;
    }
    const loss = await this.#unplugging(host, 'unplug');
    const begin = isConnected ? [] : [beginLoss(loss, this.#msLeft('unplug', node) ?? 0)];
    await this.nft(node, [endLoss(loss), ...begin].join('\n'));
  }

  async nft(node: string, script: string): Promise<void> {
    const host = this.#parts.roster.host(node);
    if (!(await isOff(host))) {
      await host.shells.run(nftCommand(script));
    }
  }

  /** The count is gone if the machine is off, or has booted since. */
  async countLoss(node: string, loss: PacketLoss): Promise<number | undefined> {
    const host = this.#parts.roster.host(node);
    const listing = (await isOff(host)) ? '' : await host.shells.text('nft "$1" || true', [listLoss(loss)]);
    return lostPackets(listing, loss);
  }

  /** @param name of its table */
  async #unplugging({ shells, address }: Host, name: string): Promise<PacketLoss> {
    return { fault: name, device: (await shells.text(DEVICE, [address])).trim(), spared: this.#sshPorts() };
  }

  /** Returns the SSH ports of all hosts, since one host may be the jump host of another. */
  #sshPorts(): readonly number[] {
    return [...new Set(this.#parts.installation.hosts.flatMap(({ sshPort }) => sshPort ?? []))];
  }

  async #halting(host: Host, forMs: number): Promise<Outage> {
    const loss = await this.#unplugging(host, 'halt');
    const begin = `${nftCommand(`${endLoss(loss)}\n${beginLoss(loss, forMs)}`)}\n${halting.begin}`;
    return { ...halting, begin, end: `${nftCommand(endLoss(loss))}\n${halting.end}` };
  }

  #begin(machine: string, outage: Outage, forMs: number | undefined): Promise<unknown> {
    return this.#parts.roster.change(machine, ({ shells, sshPort }) =>
      shells.run(beginScript(outage, sshPort === undefined ? forMs : (forMs ?? COMMAND_MS_MAX))),
    );
  }

  /** @returns false if the machine is off. Its boot ends the outage then */
  #end(machine: string, outage: Outage): Promise<boolean> {
    return this.#parts.roster.change(machine, async (host) => {
      if (await isOff(host)) {
        return false;
      }
      await host.shells.run(endScript(outage));
      return true;
    });
  }

  /** Returns the time until the end of the last fault in force that has such a step, or undefined if none has. */
  #msLeft(act: FaultStep['act'], target: string): number | undefined {
    const nowMs = this.#context.clock.now();
    const isIt = (step: FaultStep) =>
      step.act === act && ('node' in step ? step.node : 'member' in step && step.member) === target;
    const ends = faultsInForce(this.#parts, nowMs)
      .filter((fault) => stepsOf([fault]).some(isIt))
      .map(({ endsAt }) => endsAt);
    return ends.length === 0 ? undefined : Math.max(...ends) - nowMs;
  }

  async #canStartPods(machine: string): Promise<boolean> {
    const own = (await this.#parts.roster.programs()).filter((each) => each.machine === machine);
    return own.every(({ kind, state }) => state === 'running' || (kind !== 'kubelet' && kind !== 'containerd'));
  }

  /** The cgroups of the pods of the schedulers and controller-managers that run, by their members' names. */
  async #clientCgroups(): Promise<ReadonlyMap<string, string>> {
    const { roster } = this.#parts;
    const clients = (await roster.programs()).filter(
      ({ kind, pid }) => pid !== undefined && electedKinds.includes(kind),
    );
    const withCgroup = async ({ name, machine, pid }: ProgramMember) =>
      [name, (await roster.host(machine).shells.text(POD_CGROUP, [String(pid)])).trim()] as const;
    return new Map((await Promise.all(clients.map(withCgroup))).filter(([, cgroup]) => cgroup !== ''));
  }

  /**
   * Waits until the daemon has a process again, so that a fault ends at the same point as on any other cluster. Only a
   * kubelet starts a pod.
   */
  async #untilRunning(member: ProgramMember): Promise<void> {
    const { clock, signal } = this.#context;
    for (const endMs = clock.monotonicMs() + START_MS_MAX; clock.monotonicMs() < endMs;) {
      const isHopeless = !isUnit(member.program) && !(await this.#canStartPods(member.machine));
      if (isHopeless || (await this.#parts.roster.programIfAny(member.name))?.state !== 'gone') {
        return;
      }
      await clock.sleep(POLL_MS, signal);
    }
  }
}

async function isOff(host: Host): Promise<boolean> {
  const state = await host.state();
  return state === 'stopped' || state === 'missing';
}

const nftCommand = (script: string): string => `nft ${quoted(script)}`;
