import { type Context, waitLimitMs } from '@wherry/clusters/home';
import { Failure } from '@wherry/kubectl/failure';
import type { Cluster, DaemonState, Member } from '@wherry/lab';
import type { Host, Installation } from './installation.ts';
import { BALANCER, memberState, membersOf, type ProgramMember } from './members.ts';
import type { MachineStatus } from './observe.ts';
import { isHealthy, leads } from './probes.ts';
import { Sampler } from './sampler.ts';

const LEADER_SECONDS = 2;
const POLL_MS = 250;
/** A little more than the longest back-off of a container. */
const HEALTHY_MS_MAX = 360_000;
/** Short, because a daemon may be unable to get healthy until the user has started the next one. */
const HINDERED_MS_MAX = 10_000;

/** The members of an installation, and how they are. */
export class Roster {
  readonly #installation: Installation;
  readonly #samplers: readonly Sampler[];
  readonly #terminal: Context['terminal'];
  /** The machines of which the user has been warned. */
  readonly #silent = new Set<string>();

  constructor(installation: Installation, { clock, terminal }: Context) {
    this.#terminal = terminal;
    this.#installation = installation;
    this.#samplers = installation.hosts.map((host) => new Sampler(host, clock));
  }

  /** @throws Failure if there is no such machine */
  host(name: string): Host {
    const found = this.#installation.hosts.find((host) => host.name === name);
    if (found === undefined) {
      throw new Failure(`There is no machine "${name}"`);
    }
    return found;
  }

  async machines(): Promise<readonly MachineStatus[]> {
    const machines = await Promise.all(this.#samplers.map((sampler) => sampler.status()));
    for (const { name, problem, programs } of machines) {
      if (programs.length === 0 && !this.#silent.has(name)) {
        this.#silent.add(name);
        this.#terminal.err(`Warning: what runs on ${name} is not known: ${problem}`);
      }
    }
    return machines;
  }

  async programs(): Promise<readonly ProgramMember[]> {
    const { hollowNodes } = this.#installation;
    return membersOf(await this.machines()).map((member) =>
      member.kind === 'hollow-nodes' && hollowNodes !== undefined ? { ...member, hollowNodes } : member,
    );
  }

  /** @throws Failure if there is no such daemon */
  async program(name: string): Promise<ProgramMember> {
    const found = await this.programIfAny(name);
    if (found === undefined) {
      throw new Failure(`There is no daemon "${name}" on these machines`);
    }
    return found;
  }

  /** A DNS server is known only while its pod exists, and its machine is on. */
  async programIfAny(name: string): Promise<ProgramMember | undefined> {
    return (await this.programs()).find((member) => member.name === name || member.localName === name);
  }

  async daemons(): Promise<readonly DaemonState[]> {
    return [...(await this.programs()), ...(await this.balancers())];
  }

  /** @param seconds how long each program may take to say that it leads */
  async members(seconds = LEADER_SECONDS): Promise<readonly Member[]> {
    const machines = await this.machines();
    const withRole = async (member: ProgramMember): Promise<Member> => {
      const isSilent = machines.some(({ name, problem }) => name === member.machine && problem !== undefined);
      return { ...member, leader: !isSilent && (await leads(this.host(member.machine), member, seconds)) };
    };
    return [...(await Promise.all((await this.programs()).map(withRole))), ...(await this.balancers())];
  }

  async balancers(): Promise<readonly Member[]> {
    const { balancer } = this.#installation;
    if (balancer === undefined) {
      return [];
    }
    const state = memberState(await balancer.state());
    return [{ name: BALANCER, kind: BALANCER, addresses: [`${balancer.address}:6443`], state, leader: false }];
  }

  /** Changes a machine, after which no earlier sample of it holds. */
  async change<T>(name: string, work: (host: Host) => Promise<T>): Promise<T> {
    try {
      return await work(this.host(name));
    } finally {
      this.#samplers.find(({ host }) => host.name === name)?.forget();
    }
  }

  async isStarting(name: string): Promise<boolean> {
    const member = (await this.programs()).find((each) => each.name === name);
    if (member?.state !== 'running') {
      return member?.backingOff === true;
    }
    return !(await isHealthy(this.host(member.machine), member));
  }

  /** A program that has no process is not given up, since a kubelet or systemd may start it. */
  async untilHealthy(context: Context, ...[names, isWhole]: Parameters<Cluster['untilHealthy']>): Promise<string[]> {
    const { clock, signal } = context;
    const endMs = clock.monotonicMs() + (isWhole ? waitLimitMs(context, HEALTHY_MS_MAX) : HINDERED_MS_MAX);
    for (;;) {
      const problems: string[] = [];
      for (const member of (await this.programs()).filter(({ name }) => names.includes(name))) {
        if (!(await isHealthy(this.host(member.machine), member))) {
          problems.push(
            `${member.name} ${member.state === 'running' ? 'runs, but is not healthy' : 'does not run yet'}`,
          );
        }
      }
      if (problems.length === 0 || (!isWhole && clock.monotonicMs() > endMs)) {
        return problems;
      }
      if (clock.monotonicMs() > endMs) {
        throw new Failure(problems.join('; '));
      }
      await clock.sleep(POLL_MS, signal);
    }
  }
}
