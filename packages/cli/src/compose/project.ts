// The containers of one Compose project. Everything goes through the engine's API, so it also works where this host
// cannot reach their addresses.
import type { Context } from '@wherry/clusters/home';
import { getOrInsert } from '@wherry/formats';
import { Failure } from '@wherry/kubectl/failure';
import type { DaemonState } from '@wherry/lab';
import type Docker from 'dockerode';
import { openShell } from '../container/open-shell.ts';
import { ShellPool } from '../container/shell-pool.ts';
import { unlessMissing } from '../engine/docker.ts';
import { type Daemon, daemonsOf, listeners, readReport } from './roles.ts';

export const COMPOSE_LABEL = 'com.docker.compose';
export const IMAGE_LABEL = 'io.wherry.image';
/** Long enough for a container whose CPU is limited, on a busy machine. */
const SCRIPT_MS_MAX = 90_000;
const REPORT_MS_MAX = 20_000;
/** The engine says for a while that a container runs whose processes have ended. */
const STOPPING_MS_MAX = 30_000;
const STOPPING_POLL_MS = 100;

/** A service and its container, as that was when it was read. */
export interface Service {
  readonly name: string;
  /** The first word of its command. */
  readonly role: string;
  readonly daemons: readonly Daemon[];
  readonly state: DaemonState['state'];
  readonly info: Docker.ContainerInspectInfo;
}

const KEEP_FILE = '/opt/wherry/keep.sh';

interface ShellResult {
  readonly code: number;
  /** Standard output and standard error. */
  readonly output: string;
}

/** A container lacks deploy/keep.sh. */
class EarlierRelease extends Failure {}

export class Project {
  readonly docker: Docker;
  readonly name: string;
  readonly #context: Pick<Context, 'clock' | 'random'>;
  /** The keys are the IDs of the containers. */
  readonly #shells = new Map<string, ShellPool>();

  constructor(docker: Docker, name: string, context: Pick<Context, 'clock' | 'random'>) {
    this.#context = context;
    this.docker = docker;
    this.name = name;
  }

  /** Returns the services in the order in which listings show them. */
  async services(): Promise<readonly Service[]> {
    const label = [`${IMAGE_LABEL}=compose`, `${COMPOSE_LABEL}.project=${this.name}`, `${COMPOSE_LABEL}.oneoff=False`];
    const listed = await this.docker.listContainers({ all: true, filters: { label } });
    const found = await Promise.all(listed.map(({ Id }) => this.#read(Id)));
    const rank = ({ daemons }: Service) => Object.keys(listeners).indexOf(daemons[0]?.kind ?? '');
    return found
      .filter((service) => service !== undefined)
      .sort((a, b) => rank(a) - rank(b) || a.name.localeCompare(b.name, 'en', { numeric: true }));
  }

  /**
   * @param name of a daemon, or of a service
   * @returns undefined if its container has been removed
   */
  async serviceOf(name: string): Promise<Service | undefined> {
    return (await this.services()).find((each) => each.name === name || each.daemons.some((one) => one.name === name));
  }

  containerOf({ info }: Service): Docker.Container {
    return this.docker.getContainer(info.Id);
  }

  /** Returns no daemons if no container runs. */
  async daemons(): Promise<readonly DaemonState[]> {
    const services = await this.services();
    if (services.every(({ state }) => state === 'gone')) {
      return [];
    }
    return (await Promise.all(services.map((service) => this.daemonsIn(service)))).flat();
  }

  async daemonsIn(
    service: Service,
    deadlineMs = this.#context.clock.monotonicMs() + STOPPING_MS_MAX,
  ): Promise<readonly DaemonState[]> {
    const { name, role, state, info } = service;
    const isByDocker = role !== 'worker' && !hasHooks(service);
    const daemons = service.daemons.map((daemon) => ({
      ...daemon,
      hasHooks: hasHooks(service),
      restarter: isByDocker ? 'Docker' : `keep.sh in ${name}`,
    }));
    const restarts = isByDocker ? info.RestartCount : 0;
    if (state !== 'running' || daemons.length === 0) {
      const history = { restarts, backingOff: info.State.Restarting };
      return daemons.map((daemon) => ({ ...daemon, state, ...((restarts > 0 || history.backingOff) && history) }));
    }
    try {
      const report = await this.succeed(
        service,
        `report ${daemons.map((daemon) => daemon.name).join(' ')}`,
        REPORT_MS_MAX,
      );
      const found = daemons.map((daemon) => readReport(daemon, report, restarts));
      // Inside a container that Docker has restarted, the new process has the pid of the old one.
      return found.map((daemon) => (isByDocker && daemon.pid ? { ...daemon, pid: info.State.Pid } : daemon));
    } catch (error) {
      if (this.#context.clock.monotonicMs() > deadlineMs || error instanceof EarlierRelease) {
        throw error;
      }
      await this.#context.clock.sleep(STOPPING_POLL_MS);
      return this.daemonsIn((await this.#read(info.Id)) ?? { ...service, state: 'gone' }, deadlineMs);
    }
  }

  /** @throws Failure if the script does not end */
  async run({ name, info }: Service, script: string, timeoutMs = SCRIPT_MS_MAX): Promise<ShellResult> {
    const open = () => new ShellPool(this.#context, name, () => openShell(this.docker.getContainer(info.Id)));
    const whole = `exec 2>&1; set +e; . ${KEEP_FILE}\n${script}`;
    const { code, output: bytes } = await getOrInsert(this.#shells, info.Id, open).attempt(whole, [], timeoutMs);
    const output = String(bytes);
    if (output.startsWith('sh: ') && output.includes(KEEP_FILE)) {
      throw new EarlierRelease(
        'The containers are of an earlier release: run "docker compose build && docker compose up -d --wait"',
      );
    }
    return { code, output };
  }

  /** @throws Failure with the script's output if it fails */
  async succeed(service: Service, script: string, timeoutMs?: number): Promise<string> {
    const { code, output } = await this.run(service, `set -e\n${script}`, timeoutMs);
    if (code !== 0) {
      throw new Failure(`A command in ${service.name} failed with ${code}: ${output.trim()}`);
    }
    return output;
  }

  async #read(id: string): Promise<Service | undefined> {
    const info = await unlessMissing(this.docker.getContainer(id).inspect());
    if (info === undefined) {
      return undefined;
    }
    const name = info.Config.Labels[`${COMPOSE_LABEL}.service`] ?? '';
    const [role = ''] = info.Config.Cmd;
    const { Status: status } = info.State;
    const state = status === 'running' || status === 'paused' ? status : 'gone';
    return { name, role, daemons: daemonsOf(name, role), state, info };
  }
}

export function variableOf({ info }: Service, name: string): string | undefined {
  return info.Config.Env.find((entry) => entry.startsWith(`${name}=`))?.slice(name.length + 1);
}

/** Whether its daemons read the record of faults. */
export const hasHooks = (service: Service): boolean => variableOf(service, 'WHERRY_FAULT_INJECTION') === 'true';

export function ipAddressesOf({ info }: Service): readonly string[] {
  return Object.values(info.NetworkSettings.Networks)
    .flatMap(({ IPAddress, GlobalIPv6Address }) => [IPAddress, GlobalIPv6Address])
    .filter((address) => address !== '');
}
