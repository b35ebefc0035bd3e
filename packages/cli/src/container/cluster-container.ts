import { createHash } from 'node:crypto';
import { createReadStream, createWriteStream } from 'node:fs';
import { rename, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { finished } from 'node:stream/promises';
import { createRequest } from '@wherry/images';
import type { Progress } from '@wherry/kubectl';
import { Failure } from '@wherry/kubectl/failure';
import type Docker from 'dockerode';
import { releaseDigest } from '../bundles/release.ts';
import type { ClusterLayout } from '../cluster/layout.ts';
import { LOOPBACK } from '../cluster/places.ts';
import type { Context } from '../context.ts';
import { connectEngine, hasStatus, isLocalSocket, unlessMissing } from '../engine/docker.ts';
import { homeLabel, roleLabel } from '../nodes/network.ts';
import { ENTRYPOINT, type ExecOptions, execIn } from './exec.ts';
import { copyRelease, ensureClusterImage } from './image.ts';
import { type ContainerRecord, portsOf } from './record.ts';

/** Covers what cannot be changed in a container that exists: its release of Wherry and its published ports. */
const digestLabel = 'io.wherry.digest';
/** Time to stop the daemons, the pods and the engine inside. */
const STOP_SECONDS = 60;
/** Wherry's own, and the proxies that the engine inside pulls images through. */
const passedOn = /^(WHERRY_TIMEOUT|(HTTPS?|NO)_PROXY|(https?|no)_proxy)$/;
const MTU_OPTION = 'com.docker.network.driver.mtu';
const NOT_MODIFIED = 304;
const volumes = ['home', 'docker'] as const;

/** The container that a cluster runs in, with its network and volumes. */
export class ClusterContainer {
  readonly layout: ClusterLayout;
  readonly record: ContainerRecord;
  readonly docker: Docker;
  readonly handle: Docker.Container;
  readonly #context: Context;

  constructor(context: Context, layout: ClusterLayout, record: ContainerRecord) {
    this.#context = context;
    this.layout = layout;
    this.record = record;
    this.docker = connectEngine(record.engine);
    this.handle = this.docker.getContainer(record.container);
  }

  /** The cluster's folder inside. */
  get folder(): string {
    return join(this.record.home, this.layout.name);
  }

  /** @returns undefined when there is none; one of that name that another cluster has made since is none */
  async inspect(): Promise<Docker.ContainerInspectInfo | undefined> {
    const found = await unlessMissing(this.handle.inspect());
    return found?.Config.Labels[homeLabel] === this.folder ? found : undefined;
  }

  async isRunning(): Promise<boolean> {
    return (await this.inspect())?.State.Running === true;
  }

  /** Makes, replaces or starts the container as needed. @returns its address on its network */
  async ensure(progress: Progress): Promise<string> {
    const release = await releaseDigest(this.#context.root);
    const digest = createHash('sha256')
      .update(`${release} ${portsOf(this.record)}`)
      .digest('hex');
    const found = await this.inspect();
    // One that was never started may lack the release.
    if (found?.Config.Labels[digestLabel] !== digest || found.State.Status === 'created') {
      const image = await ensureClusterImage(this.#context, this.docker, progress);
      if (found !== undefined) {
        progress.note('replacing the container for another release or other ports: all pods restart, data stay');
        await this.stop();
        await this.handle.remove({ force: true });
      }
      await this.#create(image, digest);
    }
    await this.start();
    const address = (await this.inspect())?.NetworkSettings.Networks[this.record.prefix]?.IPAddress;
    if (!address) throw new Failure(`The cluster's container ended: see "docker logs ${this.record.container}"`);
    return address;
  }

  async start(): Promise<void> {
    await this.handle.start().catch((cause: unknown) => {
      if (!hasStatus(cause, NOT_MODIFIED))
        throw new Failure(`Cannot start container ${this.record.container}`, { cause });
    });
  }

  async stop(): Promise<void> {
    if (!(await this.isRunning())) return;
    await this.handle.stop({ t: STOP_SECONDS }).catch((error: unknown) => {
      if (!hasStatus(error, NOT_MODIFIED)) throw error;
    });
  }

  /** With all of the cluster's data. */
  async remove(): Promise<void> {
    const { prefix } = this.record;
    if ((await this.inspect()) !== undefined) await unlessMissing(this.handle.remove({ force: true }));
    await unlessMissing(this.docker.getNetwork(prefix).remove());
    for (const name of volumes) await unlessMissing(this.docker.getVolume(`${prefix}-${name}`).remove());
  }

  /** Runs `wherry` inside, in a folder named as the user's, with this terminal. Ctrl-C reaches it. @returns its exit code */
  wherry(words: readonly string[], onOutput?: ExecOptions['onOutput']): Promise<number> {
    const { environment, terminal, signal } = this.#context;
    return execIn(this.#context, this.handle, [ENTRYPOINT, 'run', process.cwd(), ...words], {
      environment: Object.entries(environment).flatMap(([name, value]) =>
        passedOn.test(name) ? `${name}=${value}` : [],
      ),
      signal,
      onOutput: onOutput ?? terminal.write,
      onError: terminal.err,
    });
  }

  /** Runs a line of shell inside, with these as `$1` and on. @throws Failure with its complaint when it fails */
  async shell(line: string, args: readonly string[], options: Partial<ExecOptions> = {}): Promise<string> {
    const output: Buffer[] = [];
    let complaint = '';
    const code = await execIn(this.#context, this.handle, ['sh', '-ec', line, 'sh', ...args], {
      onOutput: (bytes) => void output.push(bytes),
      onError: (text) => {
        complaint = text;
      },
      ...options,
    });
    if (code !== 0) throw new Failure(`In container ${this.record.container}: ${complaint || `exit code ${code}`}`);
    return Buffer.concat(output).toString();
  }

  async copyIn(path: string): Promise<void> {
    await this.shell('mkdir -p "$(dirname "$1")"; cat >"$1"', [path], { input: createReadStream(path) });
  }

  /** The file appears whole or not at all, readable by its owner only. */
  async copyOut(inside: string, outside: string): Promise<void> {
    const draft = `${outside}.${this.#context.pid}.part`;
    const file = createWriteStream(draft, { mode: 0o600, flush: true });
    const onOutput = (bytes: Buffer): Promise<void> => new Promise((resolve) => file.write(bytes, () => resolve()));
    try {
      await Promise.all([this.shell('cat "$1"', [inside], { onOutput }).finally(() => file.end()), finished(file)]);
      await rename(draft, outside);
    } catch (cause) {
      await rm(draft, { force: true });
      throw new Failure(`Cannot write ${outside}`, { cause });
    }
  }

  async #create(image: string, digest: string): Promise<void> {
    const { docker, layout, record } = this;
    const { prefix, home } = record;
    const labels = { [roleLabel]: 'cluster', [homeLabel]: this.folder };
    if ((await unlessMissing(docker.getNetwork(prefix).inspect())) === undefined)
      await docker.createNetwork({
        Name: prefix,
        Labels: labels,
        Options: await networkOptions(docker),
        CheckDuplicate: true,
      });
    // On another machine published ports would be of no use here, and might be taken.
    const ports = isLocalSocket(record.engine.host) ? portsOf(record) : [];
    const each = <T>(value: (port: number) => T) =>
      Object.fromEntries(ports.map((port) => [`${port}/tcp`, value(port)]));
    const targets = { home, docker: '/var/lib/docker' };
    await docker.createContainer(
      createRequest({
        name: record.container,
        Image: image,
        Cmd: ['cluster'],
        Hostname: `wherry-${layout.name}`,
        Env: [`WHERRY_HOME=${home}`, `WHERRY_CLUSTER=${layout.name}`],
        Labels: { ...labels, [digestLabel]: digest },
        ExposedPorts: each(() => ({})),
        StopTimeout: STOP_SECONDS,
        HostConfig: {
          // An engine inside makes namespaces, mounts and cgroups.
          Privileged: true,
          UsernsMode: 'host',
          ...{ CgroupnsMode: 'private' },
          NetworkMode: prefix,
          PortBindings: each((port) => [{ HostIp: LOOPBACK, HostPort: String(port) }]),
          Tmpfs: { '/run': 'exec', '/tmp': 'exec' },
          Mounts: volumes.map((name) => ({
            Type: 'volume',
            Source: `${prefix}-${name}`,
            Target: targets[name],
            VolumeOptions: { NoCopy: true, Labels: labels, DriverConfig: { Name: 'local', Options: {} } },
          })),
        },
      }),
    );
    await copyRelease(this.#context, docker, this.handle);
  }
}

/** An engine that was given an MTU, as behind a VPN, applies it to its default bridge only. */
async function networkOptions(docker: Docker): Promise<Record<string, string>> {
  const mtu = (await unlessMissing(docker.getNetwork('bridge').inspect()))?.Options?.[MTU_OPTION];
  return mtu === undefined ? {} : { [MTU_OPTION]: mtu };
}
