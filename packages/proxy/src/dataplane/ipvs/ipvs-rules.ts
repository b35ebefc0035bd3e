// Upstream: pkg/proxy/ipvs/proxier.go. Where upstream uses iptables and ipset, this uses the table of nftables mode.
import { type Refusal, type RunCommand, refusalOf } from '@wherry/daemon';
import { bitsOf, familyOf, type IpFamily, jsonEqual } from '@wherry/formats';
import type { RuleChange } from '../../plan/difference.ts';
import {
  boundAddresses,
  IPVS_DEVICE,
  type IpvsTable,
  ipvsChanges,
  type PresentServer,
  parseIpvs,
  serverOptions,
  stableAddresses,
  virtualServers,
  type WantedServer,
} from '../../plan/ipvs-table.ts';
import type { ServiceRule } from '../../plan/service-rules.ts';
import type { KernelDataplaneOptions, KernelRules } from '../kernel-dataplane.ts';
import type { NftablesRules } from '../nftables/nftables-rules.ts';

/** Masquerading needs conntrack entries; the other two move flows and affinity away from a removed endpoint. */
const SETTINGS = ['conntrack', 'expire_nodest_conn', 'expire_quiescent_template'];
const ENABLE_SETTINGS = 'cd /proc/sys/net/ipv4/vs && for name; do echo 1 >"$name" || exit; done';
/** Before Linux 5.9, a connection that reuses a client's port would otherwise wait a second. */
const ALLOW_PORT_REUSE =
  'case $(cat /proc/sys/kernel/osrelease) in 4.* | 5.[0-8].*) echo 0 >/proc/sys/net/ipv4/vs/conn_reuse_mode ;; esac';

/** The node then answers and asks by ARP only with the addresses of the interface concerned. */
const ENABLE_STRICT_ARP = 'cd /proc/sys/net/ipv4/conf/all && echo 1 >arp_ignore && echo 2 >arp_announce';

interface IpvsPlan {
  /** Input for `ipvsadm --restore` that turns the kernel's virtual servers into the wanted ones. */
  readonly changes: readonly string[];
  /** Input for `ipvsadm --restore` that deletes the endpoints whose last connection has ended. */
  readonly drained: readonly string[];
  /** Input for `ip -batch` that binds the addresses of Services to the dummy device, and unbinds all others. */
  readonly addresses: readonly string[];
}

/** Tries the scheduler on a virtual server at an address for documentation, as upstream's CanUseIPVSProxier does. */
export async function probeIpvs(run: RunCommand, scheduler: string): Promise<Refusal | undefined> {
  const listed = await run(['ipvsadm', '--list', '--numeric']);
  if (listed.stderr.includes("Can't initialize ipvs")) {
    return { isInstalled: true, reason: 'this kernel has no IPVS, or its module ip_vs is not loaded' };
  }
  if (listed.code !== 0) {
    return refusalOf('ipvsadm', listed);
  }
  const sample = ['--tcp-service', '198.51.100.0:20000'];
  const options = serverOptions({ scheduler, affinitySeconds: 0 });
  const added = await run(['ipvsadm', '-A', ...sample, ...options]);
  await run(['ipvsadm', '-D', ...sample]);
  return added.code === 0 ? undefined : refusalOf(`ipvsadm -s ${scheduler}`, added);
}

/** Without the device ipvsadm is not called, since it would load the kernel's module. */
export async function removeIpvsRules(run: RunCommand): Promise<void> {
  if ((await readBoundAddresses(run)) === undefined) {
    return;
  }
  const { changes } = ipvsChanges(await readServers(run), new Map());
  await restore(run, changes);
  await call(run, ['ip', 'link', 'del', IPVS_DEVICE]);
}

/** Programs Services as IPVS virtual servers. Each change compares all of them with the kernel's. */
export class IpvsRules implements KernelRules {
  readonly mode = 'ipvs';
  readonly #options: KernelDataplaneOptions;
  readonly #nftables: NftablesRules;
  readonly #scheduler: string;
  readonly #hasStrictArp: boolean;
  readonly #rules = new Map<string, ServiceRule>();
  #nodeAddresses: ReadonlySet<string> = new Set();

  constructor(options: KernelDataplaneOptions, nftables: NftablesRules, scheduler: string, hasStrictArp = false) {
    this.#hasStrictArp = hasStrictArp;
    this.#options = options;
    this.#nftables = nftables;
    this.#scheduler = scheduler;
  }

  async resync(rules: readonly ServiceRule[], families: readonly IpFamily[]): Promise<void> {
    const { run } = this.#options;
    // The device stays down, so that `localAddresses` does not list the addresses of Services.
    if ((await readBoundAddresses(run)) === undefined) {
      await call(run, ['ip', 'link', 'add', IPVS_DEVICE, 'type', 'dummy']);
    }
    await call(run, ['sh', '-c', `${ENABLE_SETTINGS} && ${ALLOW_PORT_REUSE}`, 'sh', ...SETTINGS]);
    if (this.#hasStrictArp) {
      await call(run, ['sh', '-c', ENABLE_STRICT_ARP]);
    }
    this.#nodeAddresses = this.#currentAddresses();
    this.#rules.clear();
    for (const rule of rules) {
      this.#rules.set(rule.key, rule);
    }
    await this.#nftables.resync(rules, families, { nodeAddresses: this.#nodeAddresses });
    await this.#write();
  }

  async apply(changes: readonly RuleChange[]): Promise<void> {
    for (const change of changes) {
      if (change.kind === 'remove') {
        this.#rules.delete(change.previous.key);
      } else {
        this.#rules.set(change.rule.key, change.rule);
      }
    }
    // The table comes first, because it must masquerade for an endpoint before IPVS can choose that endpoint.
    await this.#nftables.apply(changes);
    await this.#write();
  }

  async isIntact(): Promise<boolean> {
    const { changes, addresses } = await this.#plan();
    if (changes.length > 0 || addresses.length > 0) {
      return false;
    }
    if (!jsonEqual([...this.#currentAddresses()], [...this.#nodeAddresses])) {
      return false;
    }
    return this.#nftables.isIntact();
  }

  async deleteDrainedEndpoints(): Promise<void> {
    const { run } = this.#options;
    const { drained } = ipvsChanges(await readServers(run), this.#wantedServers());
    await restore(run, drained);
  }

  close(): void {
    this.#nftables.close();
  }

  async cleanUp(): Promise<void> {
    await removeIpvsRules(this.#options.run);
    await this.#nftables.cleanUp();
  }

  #currentAddresses(): ReadonlySet<string> {
    return stableAddresses(this.#options.localAddresses(), this.#options.ranges);
  }

  async #write(): Promise<void> {
    const { run } = this.#options;
    const { changes, drained, addresses } = await this.#plan();
    await restore(run, [...changes, ...drained]);
    if (addresses.length > 0) {
      await call(run, ['ip', '-batch', '-'], addresses);
    }
  }

  #wantedServers(): IpvsTable<WantedServer> {
    return virtualServers(this.#rules.values(), this.#scheduler, this.#nodeAddresses, this.#options.ranges);
  }

  async #plan(): Promise<IpvsPlan> {
    const { run } = this.#options;
    const [servers, bound = new Set<string>()] = await Promise.all([readServers(run), readBoundAddresses(run)]);
    const { changes, drained } = ipvsChanges(servers, this.#wantedServers());
    const wanted = new Set([...this.#rules.values()].flatMap((rule) => boundAddresses(rule, this.#nodeAddresses)));
    return { changes, drained, addresses: addressChanges(bound, wanted) };
  }
}

function addressChanges(bound: ReadonlySet<string>, wanted: ReadonlySet<string>): readonly string[] {
  const onDevice = (ip: string) => `${ip}/${bitsOf(familyOf(ip))} dev ${IPVS_DEVICE}`;
  const commands: string[] = [];
  for (const ip of bound) {
    if (!wanted.has(ip)) {
      commands.push(`addr del ${onDevice(ip)}`);
    }
  }
  for (const ip of wanted) {
    if (!bound.has(ip)) {
      commands.push(`addr add ${onDevice(ip)}`);
    }
  }
  return commands;
}

async function readServers(run: RunCommand): Promise<IpvsTable<PresentServer>> {
  return parseIpvs(await call(run, ['ipvsadm', '--list', '--numeric']));
}

/** The addresses of the dummy device; undefined if there is none. */
async function readBoundAddresses(run: RunCommand): Promise<ReadonlySet<string> | undefined> {
  const { code, stdout } = await run(['ip', '-o', 'addr', 'show', 'dev', IPVS_DEVICE, 'scope', 'global']);
  if (code !== 0) {
    return undefined;
  }
  const matches = [...stdout.matchAll(/ inet6? ([^/]+)/g)];
  return new Set(matches.map(([, ip = '']) => ip));
}

async function restore(run: RunCommand, commands: readonly string[]): Promise<void> {
  if (commands.length > 0) {
    await call(run, ['ipvsadm', '--restore'], commands);
  }
}

/** @throws also for a message on standard error: the exit code of `ipvsadm --restore` is only that of its last line */
async function call(run: RunCommand, argv: readonly string[], lines?: readonly string[]): Promise<string> {
  const result = await run(argv, lines && `${lines.join('\n')}\n`);
  if (result.code !== 0 || result.stderr !== '') {
    throw new Error(refusalOf(argv.slice(0, 2).join(' '), result).reason);
  }
  return result.stdout;
}
