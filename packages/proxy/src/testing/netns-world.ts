import { type ChildProcess, execFileSync, spawn, spawnSync } from 'node:child_process';
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface, type Interface } from 'node:readline';
import { IP_FAMILIES, type IpFamily } from '@wherry/formats';
import type { RuleChange } from '../plan/difference.ts';
import type { ServiceRule } from '../plan/service-rules.ts';

/** `node` is the node's address on the link to `outside`; `gateway` is its address towards the pods. */
export const ADDRESSES = {
  IPv4: {
    node: '172.31.250.2',
    outside: '172.31.250.3',
    gateway: '10.244.1.1',
    pod1: '10.244.1.11',
    pod2: '10.244.1.12',
    pod3: '10.244.1.13',
  },
  IPv6: {
    node: 'fd00:31:250::2',
    outside: 'fd00:31:250::3',
    gateway: 'fd00:10:244:1::1',
    pod1: 'fd00:10:244:1::11',
    pod2: 'fd00:10:244:1::12',
    pod3: 'fd00:10:244:1::13',
  },
} as const satisfies Record<IpFamily, object>;
export const PODS = ['pod1', 'pod2', 'pod3'] as const;
export type Pod = (typeof PODS)[number];
export type Place = Pod | 'node' | 'outside';

/** IPv6 addresses skip duplicate address detection, which takes a second. */
const OPTIONS = { IPv4: { prefix: 32, link: 24, flags: [] }, IPv6: { prefix: 128, link: 64, flags: ['nodad'] } };

/** Replies to TCP connections and UDP datagrams with `name client-address`. UDP is also served on a second port. */
const podServer = (name: string): string => `
const name = '${name}';
require('net').createServer((s) => { s.on('error', () => 0); s.write(name + ' ' + s.remoteAddress.replace('::ffff:', '') + '\\n'); s.on('data', (d) => s.write(name + ' ' + d)); s.on('end', () => s.end()); }).listen(8080, '::', () => process.stdout.write('up'));
for (const type of ['udp4', 'udp6']) for (const [port, who] of [[8080, name], [8081, name + ':8081']]) { const u = require('dgram').createSocket({ type, ipv6Only: type === 'udp6' }).on('message', (m, r) => u.send(who + ' ' + r.address, r.port, r.address)); u.bind(port); }`;

interface Prober {
  readonly child: ChildProcess;
  readonly lines: AsyncIterator<string>;
}

const UNDER_PARENT = ['setpriv', '--pdeathsig', 'KILL', '--'];

/** A node with three pods, wired as the kubelet does it, and an outside host, each in its own network namespace. */
export class NetnsWorld {
  readonly #id: string;
  readonly #children: ChildProcess[] = [];
  /** Reused, because starting Node takes longer than most probes. */
  readonly #idleProbers = new Map<Place, Prober[]>();
  #runner:
    | { readonly child: ChildProcess; readonly lines: AsyncIterator<string>; readonly reader: Interface }
    | undefined;

  /** @param id starts with this process's pid */
  constructor(id: string) {
    this.#id = id;
  }

  /** @throws where network namespaces cannot be made: these tests need root and Linux */
  async build(): Promise<void> {
    removeLeftovers();
    const node = this.namespace('node');
    const outside = this.namespace('outside');
    for (const place of ['node', 'outside', 'pod1', 'pod2', 'pod3'] as const) {
      ip('netns', 'add', this.namespace(place));
      ip('-n', this.namespace(place), 'link', 'set', 'lo', 'up');
      this.configure(place, 'net.ipv6.conf.all.accept_dad=0', 'net.ipv6.conf.default.accept_dad=0');
    }
    this.configure(
      'node',
      'net.ipv6.conf.all.forwarding=1',
      'net.ipv4.ip_forward=1',
      'net.ipv4.conf.all.rp_filter=0',
      'net.ipv4.conf.all.send_redirects=0',
      'net.ipv4.conf.default.send_redirects=0',
    );
    ip('-n', node, 'link', 'add', 'eth0', 'type', 'veth', 'peer', 'name', 'eth0', 'netns', outside);
    for (const namespace of [node, outside]) {
      ip('-n', namespace, 'link', 'set', 'eth0', 'up');
    }
    for (const family of IP_FAMILIES) {
      const { link, flags } = OPTIONS[family];
      const ends = ADDRESSES[family];
      ip('-n', node, 'addr', 'add', `${ends.node}/${link}`, 'dev', 'eth0', ...flags);
      ip('-n', outside, 'addr', 'add', `${ends.outside}/${link}`, 'dev', 'eth0', ...flags);
      ip('-n', node, 'route', 'add', 'default', 'via', ends.outside);
      ip('-n', outside, 'route', 'add', 'default', 'via', ends.node);
    }
    for (const pod of PODS) {
      this.#wirePod(node, pod);
    }
    await Promise.all(PODS.map((pod) => this.#startServer(pod)));
  }

  /**
   * Starts a data plane on the node and kills the previous one, whose rules stay.
   * @param mode a value of `--proxy-mode`, or a variant that netns-runner.mjs knows
   * @param path its PATH
   */
  startRunner(mode: string, serviceCidrs: readonly string[] = ['10.96.0.0/12'], path?: string): void {
    this.#runner?.child.kill('SIGKILL');
    const argv = [join(import.meta.dirname, 'netns-runner.mjs'), mode, ...serviceCidrs];
    const child = this.#spawn('node', argv, path === undefined ? [] : ['env', `PATH=${path}`]);
    if (child.stdout === null) {
      throw new Error('The runner has no output');
    }
    const reader = createInterface({ input: child.stdout });
    this.#runner = { child, reader, lines: reader[Symbol.asyncIterator]() };
  }

  namespace(place: Place): string {
    return `wp${this.#id}-${place}`;
  }

  async call(call: 'resync', rules: readonly ServiceRule[]): Promise<number>;
  async call(call: 'apply', changes: readonly RuleChange[]): Promise<number>;
  async call(call: 'cleanUp'): Promise<number>;
  /**
   * Calls the data plane.
   * @returns how long it took, in milliseconds
   */
  async call(call: string, argument?: unknown): Promise<number> {
    return (await this.#call(call, argument)).ms;
  }

  async ask(question: 'mode' | 'isIntact'): Promise<unknown> {
    return (await this.#call(question)).value;
  }

  /**
   * Runs a program to its end.
   * @returns its output
   */
  run(place: Place, ...argv: string[]): string {
    return execFileSync('ip', ['netns', 'exec', this.namespace(place), ...argv], { stdio: 'pipe' }).toString();
  }

  async #call(call: string, argument?: unknown): Promise<{ readonly value?: unknown; readonly ms: number }> {
    this.#runner?.child.stdin?.write(`${JSON.stringify({ call, argument })}\n`);
    const line = await this.#runner?.lines.next();
    if (line === undefined || line.done === true) {
      throw new Error('The data plane has ended');
    }
    const answer = JSON.parse(line.value) as { error?: string; value?: unknown; ms: number };
    if (answer.error !== undefined) {
      throw new Error(answer.error);
    }
    return answer;
  }

  /** The result of each attempt from `from`: `pod source-address`, an error code or `timeout`. */
  async probe(
    from: Place,
    protocol: 'tcp' | 'udp',
    host: string,
    port: number,
    count = 1,
    waitMs = 1000,
  ): Promise<string[]> {
    const idle = this.#idleProbers.get(from) ?? [];
    this.#idleProbers.set(from, idle);
    const prober = idle.pop() ?? this.#startProber(from);
    prober.child.stdin?.write(`${JSON.stringify({ protocol, host, port, count, waitMs })}\n`);
    const { value, done } = await prober.lines.next();
    if (done === true) {
      throw new Error(`The prober at ${from} has ended`);
    }
    idle.push(prober);
    return JSON.parse(value) as string[];
  }

  #startProber(place: Place): Prober {
    const child = this.#spawn(place, [join(import.meta.dirname, 'netns-probe.mjs')]);
    if (child.stdout === null) {
      throw new Error('A prober has no output');
    }
    return { child, lines: createInterface({ input: child.stdout })[Symbol.asyncIterator]() };
  }

  spawn(from: Place, script: string, ...argv: string[]): ChildProcess {
    return this.#spawn(from, ['-e', script, ...argv]);
  }

  /** @param settings as sysctl takes them */
  configure(place: Place, ...settings: string[]): void {
    ip('netns', 'exec', this.namespace(place), 'sysctl', '-qw', ...settings);
  }

  async tearDown(): Promise<void> {
    const ended = this.#children.map(
      (child) =>
        new Promise<void>((done) =>
          child.exitCode === null && child.signalCode === null ? child.once('exit', () => done()) : done(),
        ),
    );
    for (const child of this.#children) {
      child.kill('SIGKILL');
    }
    await Promise.all(ended);
    for (const place of ['pod1', 'pod2', 'pod3', 'outside', 'node'] as const) {
      try {
        ip('netns', 'del', this.namespace(place));
      } catch {
        // Not all of them exist when building failed half-way.
      }
    }
  }

  #wirePod(node: string, pod: Pod): void {
    const namespace = this.namespace(pod);
    const link = `wh${pod}`;
    ip('-n', node, 'link', 'add', link, 'type', 'veth', 'peer', 'name', 'eth0', 'netns', namespace);
    ip('-n', node, 'link', 'set', link, 'up');
    ip('-n', namespace, 'link', 'set', 'eth0', 'up');
    for (const family of IP_FAMILIES) {
      const { prefix, flags } = OPTIONS[family];
      const { gateway, [pod]: address } = ADDRESSES[family];
      ip('-n', node, 'addr', 'add', `${gateway}/${prefix}`, 'dev', link, ...flags);
      ip('-n', node, 'route', 'add', `${address}/${prefix}`, 'dev', link);
      ip('-n', namespace, 'addr', 'add', `${address}/${prefix}`, 'dev', 'eth0', ...flags);
      ip('-n', namespace, 'route', 'add', gateway, 'dev', 'eth0', 'scope', 'link');
      ip('-n', namespace, 'route', 'add', 'default', 'via', gateway, 'dev', 'eth0');
    }
  }

  async #startServer(pod: Pod): Promise<void> {
    const child = this.#spawn(pod, ['-e', podServer(pod)]);
    await new Promise<void>((up, failed) => {
      child.stdout?.once('data', () => up());
      child.once('exit', () => failed(new Error(`The server of ${pod} has ended`)));
    });
  }

  #spawn(place: Place, argv: readonly string[], before: readonly string[] = []): ChildProcess {
    const node = [...UNDER_PARENT, ...before, process.execPath];
    const child = spawn('ip', ['netns', 'exec', this.namespace(place), ...node, ...argv], {
      stdio: ['pipe', 'pipe', 'inherit'],
    });
    this.#children.push(child);
    return child;
  }
}

/** Removes the namespaces of killed runs. Errors are ignored, since another run may be removing them too. */
function removeLeftovers(): void {
  for (const name of existsSync('/run/netns') ? readdirSync('/run/netns') : []) {
    const owner = /^wp(\d+)[a-z]+-(?:node|outside|pod\d)$/.exec(name)?.[1];
    if (owner !== undefined && !existsSync(`/proc/${owner}`)) {
      spawnSync('ip', ['netns', 'del', name]);
    }
  }
}

function ip(...argv: string[]): void {
  execFileSync('ip', argv, { stdio: ['ignore', 'ignore', 'pipe'] });
}
