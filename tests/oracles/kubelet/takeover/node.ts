// A node whose kubelet can be changed, and which can reboot. It has a cgroup namespace, as a machine of kubeadm has.
import type { ChildProcess } from 'node:child_process';
import { existsSync, mkdirSync, openSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { silentLogger, systemClock } from '@wherry/daemon';
import { CriClient } from '../../../../packages/kubelet/src/runtime/cri/cri-client.ts';
import { killChild, spawnChild } from '../../../harness/child-process.ts';
import type { Cluster } from '../../../harness/cluster.ts';
import { eventually } from '../../../harness/eventually.ts';
import { endEverythingOf, removeControlGroup } from '../../../harness/leftover-processes.ts';
import { repository } from '../../../harness/repository.ts';
import { succeed } from '../../../harness/run.ts';
import { testFolder } from '../../../harness/test-folder.ts';
import {
  bootScript,
  inNewNamespaces,
  kubeletArguments,
  makeControlGroup,
  prepareSite,
  removeSite,
  type Site,
} from '../node-site.ts';
import { CSI_DRIVER, IMAGE, KUBELET_ROOT } from './pods.ts';

export const SLOW = { timeoutMs: 240_000, everyMs: 1000 };

/** Replaces the machine's cgroup mounts with those of the namespace. */
const MOUNT_CGROUPS = `
awk '$3 == "cgroup" { print $2, $4 }' /proc/mounts | while read -r point options; do
  umount "$point"
  mount -t cgroup -o "$options" cgroup "$point"
done`;

export class TakeoverNode {
  readonly name: string;
  /** That of its pods. */
  readonly namespace: string;
  readonly #site: Site;
  #address = '';
  /** It holds the node's namespaces. */
  #init: ChildProcess | undefined;
  #kubelet: ChildProcess | undefined;
  #cri: CriClient | undefined;

  constructor(number: number) {
    const name = `wherry-takeover-${number}`;
    this.name = `node-${number}`;
    this.namespace = `takeover-${number}`;
    const folder = testFolder(this.namespace);
    this.#site = { name, namespace: name, controlGroup: `/${name}`, number, folder, link: `wherry-take-${number}` };
  }

  /** Where a file below the node's /var/lib or /var/log is on this machine. Mounts of the node are not seen there. */
  outside(path: string): string {
    return join(this.#site.folder, path.replace(/^\/var/, ''));
  }

  get cri(): CriClient {
    this.#cri ??= new CriClient(join(this.#site.folder, 'containerd.sock'), SLOW.timeoutMs, systemClock, silentLogger);
    return this.#cri;
  }

  async create(cluster: Cluster, peerAddress: string): Promise<void> {
    // Volumes follow their objects sooner than by default.
    const settings = { syncFrequency: '5s', featureGates: {} };
    this.#address = await prepareSite(this.#site, { cluster, peerAddress, images: [IMAGE], settings });
    for (const folder of ['plugins_registry', 'plugins']) {
      mkdirSync(this.outside(`${KUBELET_ROOT}/${folder}`), { recursive: true, mode: 0o750 });
    }
    await this.#boot();
  }

  async remove(): Promise<void> {
    await this.#powerOff();
    await this.#detachLoopDevices(`${this.#site.folder}/`);
    await removeSite(this.#site);
  }

  /** All processes and mounts are lost, as in a power failure. No kubelet runs afterwards. */
  async reboot(): Promise<void> {
    await this.#powerOff();
    await removeControlGroup(this.#site.controlGroup);
    makeControlGroup(this.#site);
    await this.#boot();
  }

  startKubelet(command: readonly string[]): void {
    this.#kubelet = this.#start('kubelet', [...command, ...kubeletArguments(this.#site, this.#address)]);
  }

  async stopKubelet(): Promise<void> {
    if (this.#kubelet !== undefined) {
      await killChild(this.#kubelet);
    }
  }

  /** Runs a script on the node. */
  sh(script: string): Promise<string> {
    return succeed('nsenter', [`--target=${this.#init?.pid}`, '--mount', '--net', 'sh', '-ec', script]);
  }

  /** @returns a new block device */
  async addDisk(name: string): Promise<string> {
    const file = join(this.#site.folder, `${name}.disk`);
    writeFileSync(file, name);
    truncateSync(file, 1 << 20);
    return (await succeed('losetup', ['--find', '--show', file])).trim();
  }

  /** The loop devices with which the official kubelet holds block volumes open, and their files. */
  loopLocks(): Promise<readonly string[]> {
    return this.#loopDevices(`/volumeDevices/${this.namespace}-`);
  }

  async #loopDevices(partOfFile: string): Promise<readonly string[]> {
    const lines = await succeed('losetup', ['--list', '--noheadings', '--output=NAME,BACK-FILE']);
    return lines.split('\n').filter((line) => line.includes(partOfFile));
  }

  async #detachLoopDevices(partOfFile: string): Promise<void> {
    for (const line of await this.#loopDevices(partOfFile)) {
      await succeed('losetup', ['--detach', line.split(' ')[0]]);
    }
  }

  async #powerOff(): Promise<void> {
    await this.stopKubelet();
    await this.#detachLoopDevices(`/volumeDevices/${this.namespace}-`);
    this.#cri?.[Symbol.dispose]();
    this.#cri = undefined;
    await endEverythingOf(this.#site);
  }

  async #boot(): Promise<void> {
    const script = `${MOUNT_CGROUPS}\nrm -f containerd.sock${bootScript(this.#site)}touch /run/booted; wait`;
    this.#init = this.#spawn('boot', [...inNewNamespaces(this.#site), '--cgroup', 'sh', '-ec', script]);
    const hasBooted = () => {
      if (!existsSync(`/proc/${this.#init?.pid}/root/run/booted`)) {
        throw new Error(`see ${this.#site.folder}/boot.log`);
      }
    };
    await eventually(`${this.name} has booted`, hasBooted, SLOW);
    const csiDriver = join(repository, 'tests/harness/csi/hostpath-driver.ts');
    this.#start('csi', [process.execPath, csiDriver, KUBELET_ROOT, CSI_DRIVER, this.name]);
    this.#start('devices', [process.execPath, join(import.meta.dirname, 'device-drivers.ts')]);
  }

  #start(name: string, command: readonly string[]): ChildProcess {
    const enter = ['nsenter', `--target=${this.#init?.pid}`, '--mount', '--net', '--uts', '--cgroup'];
    return this.#spawn(name, [...enter, ...command]);
  }

  /** Starts a program in the node's cgroup. */
  #spawn(name: string, command: readonly string[]): ChildProcess {
    const { folder, controlGroup } = this.#site;
    const log = openSync(join(folder, `${name}.log`), 'a');
    const script = `for file in /sys/fs/cgroup/*${controlGroup}/cgroup.procs; do echo $$ >"$file"; done; exec "$@"`;
    return spawnChild(['sh', '-ec', script, 'sh', ...command], { cwd: folder, stdio: ['ignore', log, log] });
  }
}
