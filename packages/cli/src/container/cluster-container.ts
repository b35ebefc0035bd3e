import { createHash } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { join } from 'node:path';
import type { Readable } from 'node:stream';
import type { ClusterLayout, Context } from '@wherry/clusters/home';
import { writeAtomically } from '@wherry/daemon';
import { createRequest } from '@wherry/images';
import type { Progress } from '@wherry/kubectl';
import { Failure } from '@wherry/kubectl/failure';
import type Docker from 'dockerode';
import { releaseDigest } from '../bundles/release.ts';
import { connectEngine, hasStatus, isLocalSocket, unlessMissing } from '../engine/docker.ts';
import { containerProxies } from '../engine/endpoint.ts';
import { clientsSetting } from '../engine/loopback-ports.ts';
import { HOME_LABEL, mtuOption, ROLE_LABEL } from '../nodes/network.ts';
import { readOuterRanges, readSurroundings, takenCidrs } from '../nodes/taken-ranges.ts';
import { LOOPBACK } from '../specs/addresses.ts';
import { findOverlap } from '../state/ranges/ranges.ts';
import { reserveSubnet } from '../state/ranges/subnet.ts';
import { ENTRYPOINT, type ExecOptions, execIn } from './exec.ts';
import { copyRelease, ensureClusterImage } from './image.ts';
import { type ContainerRecord, hostFolders, hostPorts } from './record.ts';
import { assertEngineHas, bindOf } from './shared-folders.ts';

/** A hash of what cannot be changed in an existing container: its Wherry release, published ports and folders. */
const DIGEST_LABEL = 'io.wherry.digest';
/** The API port. */
export const PORT_LABEL = 'io.wherry.port';
/** Time to stop the daemons, the pods and the engine inside. */
const STOP_SECONDS = 60;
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

  /** The cluster's folder inside the container. */
  get folder(): string {
    return join(this.record.home, this.layout.name);
  }

  /** @returns undefined if the container is missing, or belongs to another cluster of the same name */
  async inspect(): Promise<Docker.ContainerInspectInfo | undefined> {
    const found = await unlessMissing(this.handle.inspect());
    return found?.Config.Labels[HOME_LABEL] === this.folder ? found : undefined;
  }

  async isRunning(): Promise<boolean> {
    return (await this.inspect())?.State.Running === true;
  }

  /** Whether the volume of the cluster's folder exists. */
  async hasData(): Promise<boolean> {
    return (await unlessMissing(this.docker.getVolume(`${this.record.prefix}-home`).inspect())) !== undefined;
  }

  /**
   * Creates, replaces or starts the container as needed.
   * @returns its IP address
   */
  async ensure(progress: Progress): Promise<string> {
    const release = await releaseDigest(this.#context.root);
    const digest = createHash('sha256')
      .update(`${release} ${hostPorts(this.record)}${hostFolders(this.record)}`)
      .digest('hex');
    const found = await this.inspect();
    if (found?.State.Paused) {
      await this.handle.unpause();
    }
    const network = await unlessMissing(this.docker.getNetwork(this.record.prefix).inspect());
    const isAttached = network !== undefined && found?.NetworkSettings.Networks[this.record.prefix] !== undefined;
    // A container that was never started may not have received the release.
    if (found?.Config.Labels[DIGEST_LABEL] !== digest || found.State.Status === 'created' || !isAttached) {
      const image = await ensureClusterImage(this.#context, this.record.engine, progress);
      for (const folder of hostFolders(this.record)) {
        await assertEngineHas(this.#context, this.docker, image, folder);
      }
      if (found !== undefined) {
        const why = isAttached ? 'for another release, other ports or other folders' : 'that has lost its network';
        progress.note(`replacing the container ${why}: all pods restart, data stay`);
        await this.stop();
        await this.handle.remove({ force: true });
      }
      await this.#create(image, digest);
    }
    await this.start();
    const address = (await this.inspect())?.NetworkSettings.Networks[this.record.prefix]?.IPAddress;
    if (!address) {
      throw new Failure(`The cluster's container ended: see "docker logs ${this.record.container}"`);
    }
    return address;
  }

  async start(): Promise<void> {
    await this.handle.start().catch((cause: unknown) => {
      if (!hasStatus(cause, NOT_MODIFIED)) {
        throw new Failure(`Cannot start container ${this.record.container}`, { cause });
      }
    });
  }

  async stop(): Promise<void> {
    if (!(await this.isRunning())) {
      return;
    }
    await this.handle.stop({ t: STOP_SECONDS }).catch((error: unknown) => {
      if (!hasStatus(error, NOT_MODIFIED)) {
        throw error;
      }
    });
  }

  /** Removes the container, its network and its volumes, and so all of the cluster's data. */
  async remove(): Promise<void> {
    const { prefix } = this.record;
    if ((await this.inspect()) !== undefined) {
      await unlessMissing(this.handle.remove({ force: true }));
    }
    await unlessMissing(this.docker.getNetwork(prefix).remove());
    for (const name of volumes) {
      await unlessMissing(this.docker.getVolume(`${prefix}-${name}`).remove());
    }
  }

  /**
   * Runs `wherry` in the container, with this terminal, working directory and Ctrl-C.
   * @returns its exit code
   */
  wherry(args: readonly string[], onOutput?: ExecOptions['onOutput']): Promise<number> {
    const { environment, terminal, signal } = this.#context;
    // The inner engine pulls through these proxies.
    const variables = {
      ...containerProxies(this.#context, this.record.engine.host),
      WHERRY_TIMEOUT: environment['WHERRY_TIMEOUT'],
      WHERRY_COLUMNS: terminal.columns,
    };
    return execIn(this.#context, this.handle, [ENTRYPOINT, 'run', process.cwd(), ...args], {
      environment: Object.entries(variables).flatMap(([name, value]) => (value ? `${name}=${value}` : [])),
      signal,
      onOutput: onOutput ?? terminal.write,
      onError: terminal.err,
    });
  }

  /**
   * Runs a shell script in the container with `args` as `$1`…
   * @throws Failure with its last error line
   */
  async shell(script: string, args: readonly string[], options: Partial<ExecOptions> = {}): Promise<string> {
    const output: Buffer[] = [];
    let errorLine = '';
    const code = await execIn(this.#context, this.handle, ['sh', '-ec', script, 'sh', ...args], {
      onOutput: (bytes) => {
        output.push(bytes);
      },
      onError: (text) => {
        errorLine = text;
      },
      ...options,
    });
    if (code !== 0) {
      throw new Failure(`In container ${this.record.container}: ${errorLine || `exit code ${code}`}`);
    }
    return Buffer.concat(output).toString();
  }

  async hasFile(path: string): Promise<boolean> {
    return (await this.shell('if [ -e "$1" ]; then echo yes; fi', [path])) !== '';
  }

  /** Writes a file in the container; by default the one that the host has at this path. */
  async copyIn(path: string, input: Readable = createReadStream(path)): Promise<void> {
    await this.shell('mkdir -p "$(dirname "$1")"; cat >"$1"', [path], { input });
  }

  /** Copies a file out of the container atomically, with mode 0600. */
  copyOut(inside: string, outside: string): Promise<void> {
    return writeAtomically(outside, async (file) => {
      await this.shell('cat "$1"', [inside], { onOutput: (bytes) => file.writeFile(bytes) });
    });
  }

  /** Docker chooses the subnet, but overlooks routes that have a gateway or a table of their own, as those of VPNs do. */
  async #createNetwork(labels: Record<string, string>): Promise<void> {
    const { docker, layout, record } = this;
    const context = this.#context;
    const options = {
      Name: record.prefix,
      Labels: labels,
      Options: await mtuOption(context, docker),
      CheckDuplicate: true,
    };
    const network = await docker.createNetwork(options);
    const chosen = (await network.inspect()).IPAM?.Config?.[0]?.Subnet ?? '';
    if (!isLocalSocket(record.engine.host) || !findOverlap(chosen, await readOuterRanges(context))) {
      return;
    }
    await network.remove();
    const { cidr, gateway } = await reserveSubnet(takenCidrs(await readSurroundings(context, layout, docker)));
    await docker.createNetwork({
      ...options,
      IPAM: { Driver: 'default', Config: [{ Subnet: cidr, Gateway: gateway }] },
    });
  }

  async #create(image: string, digest: string): Promise<void> {
    const { docker, layout, record } = this;
    const { prefix, home } = record;
    const labels = { [ROLE_LABEL]: 'cluster', [HOME_LABEL]: this.folder };
    if ((await unlessMissing(docker.getNetwork(prefix).inspect())) === undefined) {
      await this.#createNetwork(labels);
    }
    // On a remote engine, published ports would be unreachable from here, and might be in use.
    const ports = isLocalSocket(record.engine.host) ? hostPorts(record) : [];
    const byPort = <T>(value: (port: number) => T) =>
      Object.fromEntries(ports.map((port) => [`${port}/tcp`, value(port)]));
    const targets = { home, docker: '/var/lib/docker' };
    const ofVolumes = volumes.map(
      (name): Docker.MountSettings => ({
        Type: 'volume',
        Source: `${prefix}-${name}`,
        Target: targets[name],
        VolumeOptions: { NoCopy: true, Labels: labels, DriverConfig: { Name: 'local', Options: {} } },
      }),
    );
    const clients = await clientsSetting(docker, prefix);
    await docker.createContainer(
      createRequest({
        name: record.container,
        Image: image,
        Cmd: ['cluster'],
        Hostname: `wherry-${layout.name}`,
        Env: [`WHERRY_HOME=${home}`, `WHERRY_CLUSTER=${layout.name}`, 'WHERRY_IN_CONTAINER=true', ...clients],
        Labels: { ...labels, [DIGEST_LABEL]: digest, [PORT_LABEL]: String(record.port) },
        ExposedPorts: byPort(() => ({})),
        StopTimeout: STOP_SECONDS,
        HostConfig: {
          // The inner engine creates namespaces, mounts and cgroups.
          Privileged: true,
          UsernsMode: 'host',
          // Podman's default of 2,048 threads would be shared by the whole cluster.
          PidsLimit: -1,
          // The types of dockerode lack this option, hence the spread.
          ...{ CgroupnsMode: 'private' },
          NetworkMode: prefix,
          PortBindings: byPort((port) => [{ HostIp: LOOPBACK, HostPort: String(port) }]),
          Tmpfs: { '/run': 'exec', '/tmp': 'exec' },
          Mounts: [...ofVolumes, ...hostFolders(record).map(bindOf)],
        },
      }),
    );
    await copyRelease(this.#context, docker, this.handle);
  }
}
