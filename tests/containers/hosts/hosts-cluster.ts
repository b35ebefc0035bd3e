import { cpSync, mkdirSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { getCondition, resources } from '@wherry/api';
import { expect } from 'vitest';
import { ensureBusybox } from '../../harness/debian.ts';
import { eventually } from '../../harness/eventually.ts';
import { KubectlUser } from '../../harness/kubectl-user.ts';
import { repository } from '../../harness/repository.ts';
import { type Finished, succeed } from '../../harness/run.ts';
import { startHaproxy } from './haproxy.ts';
import { type DaemonKind, Host } from './host.ts';
import { balancerPlace, buildLan, places } from './lan.ts';
import { cutPower, removeEverything } from './leftovers.ts';

/** Holds all files of the suite. The name is fixed, so that the leftovers of a killed run can be found. */
const folder = join(tmpdir(), 'wherry-hosts');

const everywhere: readonly DaemonKind[] = ['store', 'kubelet', 'proxy'];
const controlPlane: readonly DaemonKind[] = ['apiserver', 'scheduler', 'controller-manager', 'dns'];

type Flags = Partial<Record<DaemonKind, readonly string[]>>;

/** These hosts have no systemd, which would restart a leader that loses its Lease while the store has no leader. */
const RESTARTS = '--mitigation=restart-in-place';

/** As `wherry up --profile fast` has them: a silent node is NotReady after 4 s, and its pods move 2 s later. */
const fast: Flags = {
  apiserver: ['--default-not-ready-toleration-seconds=2', '--default-unreachable-toleration-seconds=2'],
  // Node certificates are backdated by five minutes and renewed after 70 to 90 % of their lifetime: with this duration,
  // 4 s to 91 s after they are issued.
  'controller-manager': [
    '--node-monitor-period=500ms',
    '--node-monitor-grace-period=4s',
    '--cluster-signing-duration=135s',
    RESTARTS,
  ],
  scheduler: [RESTARTS],
  // The three hosts are one machine.
  kubelet: ['--node-status-update-frequency=1s', '--node-lease-duration-seconds=4', '--capacity-divisor=3'],
};

/** Upstream's timings, which a busy machine does not trip. */
export const defaultTimings: Flags = {
  'controller-manager': [RESTARTS],
  scheduler: [RESTARTS],
  kubelet: ['--capacity-divisor=3'],
};

/** What a further host of the control plane is given, below /etc/wherry. */
const controlPlaneFiles = [
  ...['kubeconfigs', 'pki/sa.key', 'pki/sa.pub', 'pki/front-proxy-ca.crt'],
  ...['ca', 'apiserver', 'apiserver-etcd-client', 'apiserver-kubelet-client', 'front-proxy-client'].flatMap((name) => [
    `pki/${name}.crt`,
    `pki/${name}.key`,
  ]),
];

interface Options {
  /**
   * More flags for each kind of daemon.
   * @default those for short timings
   */
  readonly flags?: Flags;
  /** Every host has the whole control plane, and HAProxy stands before the API servers. */
  readonly isBalanced?: boolean;
}

interface StoreStatus {
  readonly members: readonly {
    readonly member: string;
    readonly leader: boolean;
    readonly revision: number;
    readonly error?: string;
  }[];
}

/**
 * The cluster of docs/operate/three-hosts.md: three stores and nodes, and the rest of the control plane on the first host. The
 * last host joins by token; the others are given certificates.
 */
export class HostsCluster extends KubectlUser {
  override readonly home = folder;
  readonly hosts: readonly Host[] = [];
  readonly #flags: Flags;
  readonly #isBalanced: boolean;

  constructor({ flags = fast, isBalanced = false }: Options = {}) {
    super();
    this.#flags = flags;
    this.#isBalanced = isBalanced;
  }

  get balancer(): Host {
    return new Host(balancerPlace, folder);
  }

  override get kubeconfig(): string {
    return join(this.first.etc, 'kubeconfig');
  }

  get first(): Host {
    return this.host(0);
  }

  host(index: number): Host {
    const host = this.hosts[index];
    if (host === undefined) {
      throw new Error(`There is no host ${index}`);
    }
    return host;
  }

  /** @param tarball the package that the hosts install; by default they run the checkout */
  async build(tarball?: string): Promise<void> {
    await ensureBusybox();
    // Sets up missing prerequisites (Docker, cgroups). The engine that this starts is not used.
    await this.#wherry(['engine', 'start', '--yes'], repository);
    await removeEverything(folder);
    mkdirSync(folder, { recursive: true });
    await buildLan();
    (this.hosts as Host[]).push(...places.map((place) => new Host(place, folder)));
    if (tarball !== undefined) {
      for (const host of this.hosts) {
        await host.installPackage(tarball);
      }
    }
    await this.#makeCredentials();
    for (const host of this.hosts) {
      await host.install(this.daemonsOf(host), places);
      await host.startEngine();
      await host.makeSamples();
    }
  }

  /** Starts the daemons one by one, as an operator would. */
  async start(): Promise<void> {
    for (const host of this.hosts) {
      await host.start('store');
    }
    for (const host of this.hosts) {
      await host.listens(2379);
    }
    const servers = this.hosts.filter((host) => this.daemonsOf(host).includes('apiserver'));
    for (const host of servers) {
      await this.startDaemon(host, 'apiserver');
    }
    for (const host of servers) {
      await host.listens(6443);
    }
    if (this.#isBalanced) {
      await startHaproxy(this.balancer, join(this.first.etc, 'pki/ca.crt'));
    }
    await eventually('the API server is ready', () => this.kubectlOk(['get', '--raw', '/readyz']));
    await this.wherry(['addons', 'apply']);
    for (const host of servers) {
      for (const daemon of controlPlane.slice(1)) {
        await this.startDaemon(host, daemon);
      }
    }
    for (const host of this.hosts) {
      if (host !== this.joining) {
        await this.startNode(host);
      }
    }
    await this.join(this.joining);
  }

  /** The host that joins with only a bootstrap token. */
  get joining(): Host {
    return this.host(places.length - 1);
  }

  /** The daemons that systemd would run there. */
  daemonsOf(host: Host): readonly DaemonKind[] {
    return [
      ...(host === this.joining ? (['store'] as const) : everywhere),
      ...(host === this.first || this.#isBalanced ? controlPlane : []),
    ];
  }

  startDaemon(host: Host, daemon: DaemonKind): Promise<void> {
    return host.start(daemon, this.#flags[daemon]);
  }

  /** Runs an operator's commands for a join: on the first host, then on the joining one. */
  async join(host: Host): Promise<void> {
    const command = await this.wherry(['token', 'create', '--print-join-command']);
    const { code, stderr } = await this.tryToJoin(host, host.place.name, joinArguments(command));
    if (code !== 0) {
      throw new Error(`${host.place.name} did not join: ${stderr}`);
    }
  }

  /** Runs `wherry join` with these arguments on a host. */
  tryToJoin(host: Host, node: string, args: readonly string[]): Promise<Finished> {
    const flags = (this.#flags.kubelet ?? []).flatMap((flag) => ['--kubelet-arg', flag.replace(/^--/, '')]);
    // Otherwise the proxy reads its certificate again only after five minutes, which these do not last.
    flags.push('--proxy-arg', 'mitigation=quick-reconnect');
    const { address, ipv6 } = host.place;
    return host.wherry(['join', ...args, '--node-name', node, '--node-ip', `${address},${ipv6}`, ...flags]);
  }

  /** `wherry` as the cluster's administrator. */
  wherry(args: readonly string[]): Promise<string> {
    return this.#wherry([...args, '--kubeconfig', this.kubeconfig]);
  }

  /** `wherry store …` against all members, as an operator on the first host. */
  store(args: readonly string[]): Promise<string> {
    const pki = (file: string) => join(this.first.etc, 'pki', file);
    const endpoints = this.hosts.map(({ place }) => `https://${place.address}:2379`).join(',');
    const connection = ['--endpoints', endpoints, '--cacert', pki('etcd/ca.crt')];
    const identity = ['--cert', pki('apiserver-etcd-client.crt'), '--key', pki('apiserver-etcd-client.key')];
    return this.#wherry(['store', ...args, ...connection, ...identity]);
  }

  /** The status of each node's Ready condition, by name. */
  async readiness(): Promise<Record<string, string>> {
    const { items } = await this.withClient((client) => client.list(resources.nodes));
    return Object.fromEntries(
      items.map(({ metadata, status }) => [metadata.name, getCondition(status?.conditions, 'Ready')?.status ?? 'none']),
    );
  }

  allReady(): Promise<void> {
    return eventually('all nodes are Ready', async () =>
      expect(await this.readiness()).toEqual({ 'host-1': 'True', 'host-2': 'True', 'host-3': 'True' }),
    );
  }

  async storeStatus(): Promise<StoreStatus> {
    return JSON.parse(await this.store(['status', '-o', 'json'])) as StoreStatus;
  }

  async startNode(host: Host): Promise<void> {
    for (const daemon of ['kubelet', 'proxy'] as const) {
      await this.startDaemon(host, daemon);
    }
  }

  async cutPower(host: Host): Promise<void> {
    await cutPower(host.place);
  }

  logTails(lines = 5): string {
    return this.hosts.map((host) => host.logTails(lines)).join('\n');
  }

  async remove(): Promise<void> {
    await removeEverything(folder);
    await this.#wherry(['engine', 'stop'], repository);
  }

  /** Creates the credentials on the first host, which keeps the CAs. The other hosts get only their own. */
  async #makeCredentials(): Promise<void> {
    const { etc, place } = this.first;
    const addresses = (this.#isBalanced ? [balancerPlace, ...places] : [place]).map(({ address }) => address);
    const server = `https://${addresses[0]}:6443`;
    const pki = (...args: string[]) => this.#wherry(['pki', ...args, '--out', etc]);
    await pki('init', ...addresses.flatMap((address) => ['--apiserver-address', address]));
    for (const daemon of ['scheduler', 'controller-manager', 'dns']) {
      await pki('kubeconfig', daemon, '--server', server, '--file', join(etc, 'kubeconfigs', `${daemon}.conf`));
    }
    for (const { name, address, ipv6 } of places) {
      await pki('store', name, '--address', address);
      if (name !== this.joining.place.name) {
        await pki('node', name, '--address', address, '--address', ipv6, '--server', server);
      }
    }
    for (const host of this.hosts.slice(1)) {
      const node = host === this.joining ? [] : [`nodes/${host.place.name}`];
      const more = this.#isBalanced ? controlPlaneFiles : [];
      for (const path of [...node, ...more, `pki/etcd/${host.place.name}`, 'pki/etcd/ca.crt']) {
        mkdirSync(dirname(join(host.etc, path)), { recursive: true });
        cpSync(join(etc, path), join(host.etc, path), { recursive: true });
      }
    }
  }

  #wherry(args: readonly string[], root = this.first.root): Promise<string> {
    const environment = { WHERRY_HOME: join(folder, 'home') };
    return succeed('sh', [join(root, 'wherry'), ...args], { environment, timeoutMs: 300_000 });
  }
}

/** The arguments of `wherry join` in a printed command. */
export function joinArguments(command: string): readonly string[] {
  return command.trim().split(/\s+/).slice(2);
}
