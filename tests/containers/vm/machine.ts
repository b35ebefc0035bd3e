import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { eventually } from '../../harness/eventually.ts';
import { type Finished, run, succeed } from '../../harness/run.ts';
import type { Disk } from './disk.ts';

export type User = 'root' | 'member';
export type MachineNumber = 1 | 2 | 3;

/** Timeouts in the guest use its own clock. This one uses the host's, and only ends a machine that hangs. */
const HOST_MS_MAX = 3_600_000;

const kernelFlags = [
  ...['root=/dev/nvme0n1', 'rw', 'console=ttyS0', 'quiet', 'net.ifnames=0'],
  // Each of these saves emulated work: qemu reuses translated code only at the same address.
  ...['mitigations=off', 'norandmaps', 'init_on_alloc=0', 'audit=0', 'nowatchdog', 'cryptomgr.notests'],
];

/** A virtual machine under qemu, without KVM. Its clock counts instructions, so a slow host makes no limit run out. */
export class Machine implements AsyncDisposable {
  readonly name: string;
  /** Its address on the link between the machines. */
  readonly address: string;
  /** Its disk, its console's log, and the ssh configuration. */
  readonly folder: string;
  readonly #number: MachineNumber;
  /** For ssh's sockets, whose paths must be short. */
  readonly #sockets = mkdtempSync(join(tmpdir(), 'wherry-vm-'));
  #qemu: ChildProcess | undefined;

  constructor(parent: string, number: MachineNumber, name = `host-${number}`) {
    this.#number = number;
    this.name = name;
    this.address = `192.0.2.1${number}`;
    this.folder = join(parent, this.name);
  }

  /**
   * @param linkPorts machine 1 listens on them, for machines 2 and 3
   * @param extraImage a second disk, which stays unchanged
   */
  async start(disk: Disk, linkPorts: readonly number[], extraImage?: string): Promise<void> {
    mkdirSync(this.folder, { recursive: true });
    const overlay = join(this.folder, 'root.qcow2');
    const sshPort = await freePort();
    await succeed('qemu-img', ['create', '-q', '-f', 'qcow2', '-F', 'raw', '-b', disk.image, overlay]);
    this.#configureSsh(disk, sshPort);
    const flags = [
      ['-nodefaults', '-display', 'none', '-serial', `file:${join(this.folder, 'console.log')}`],
      [
        '-accel',
        'tcg',
        '-smp',
        '1',
        '-icount',
        'shift=0,sleep=on',
        '-rtc',
        'clock=vm',
        '-cpu',
        'Nehalem',
        '-m',
        '4096',
      ],
      ['-kernel', disk.kernel, '-append', [...kernelFlags, `systemd.hostname=${this.name}`].join(' ')],
      // The cloud kernel has NVMe built in, so it needs no initrd.
      ['-drive', `id=root,if=none,file=${overlay},cache=unsafe`, '-device', 'nvme,drive=root,serial=root'],
      // Not NVMe: the two disks could swap their names.
      extraImage === undefined ? [] : ['-drive', `if=virtio,format=raw,snapshot=on,file=${extraImage}`],
      ['-device', 'virtio-rng-pci', '-uuid', `00000000-0000-4000-8000-00000000000${this.#number}`],
      ['-netdev', `user,id=user,restrict=on,ipv6=off,hostfwd=tcp:127.0.0.1:${sshPort}-:22`],
      ['-device', 'virtio-net-pci,netdev=user,romfile='],
      this.#link(linkPorts).flatMap((backend) => ['-netdev', backend]),
      ['-device', `virtio-net-pci,netdev=link,romfile=,mac=52:54:00:00:01:0${this.#number}`],
    ];
    // It ends with this process, also when that is killed.
    this.#qemu = spawn('setpriv', ['--pdeathsig', 'KILL', 'qemu-system-x86_64', ...flags.flat()], {
      stdio: ['ignore', 'inherit', 'inherit'],
    });
    await once(this.#qemu, 'spawn');
    await this.#booted('');
  }

  async reboot(): Promise<void> {
    const before = await this.ok('cat /proc/sys/kernel/random/boot_id');
    await this.ok('systemd-run --on-active=1 systemctl reboot');
    await this.#booted(before);
  }

  /** Starts Docker now and at each boot. `systemctl enable` would reload systemd three times. */
  async startDocker(): Promise<void> {
    await this.ok('ln -s /usr/lib/systemd/system/docker.service /etc/systemd/system/multi-user.target.wants/');
    await this.ok('systemctl start docker');
  }

  /** Runs a shell command in a login of that user, whatever its exit code. */
  run(command: string, user: User = 'root', input = ''): Promise<Finished> {
    return run('ssh', [...this.#ssh(user), `set -o pipefail; ${command}`], { input, timeoutMs: HOST_MS_MAX });
  }

  /** @returns the standard output of a command that must succeed, trimmed */
  async ok(command: string, user: User = 'root', input = ''): Promise<string> {
    const { code, stdout, stderr } = await this.run(command, user, input);
    if (code !== 0) {
      throw new Error(`${user}@${this.name}: "${command}" exited with ${code}:\n${stderr}${stdout}`);
    }
    return stdout.trim();
  }

  /** Tries until `attempt` does not throw, for at most that many of the guest's seconds. */
  async eventually<T>(what: string, attempt: () => Promise<T>, seconds = 180): Promise<T> {
    let deadline: number | undefined;
    for (;;) {
      try {
        return await attempt();
      } catch (cause) {
        const uptime = Number.parseFloat(await this.ok('sleep 2; read -r up </proc/uptime; echo $up'));
        deadline ??= uptime + seconds;
        if (uptime > deadline) {
          throw new Error(`${what}: not within ${seconds} s`, { cause });
        }
      }
    }
  }

  /** @returns a port on the host's loopback that leads to this one on the guest's, until it reboots */
  async forward(guestPort: number): Promise<number> {
    const port = await freePort();
    await succeed('ssh', ['-O', 'forward', '-L', `127.0.0.1:${port}:127.0.0.1:${guestPort}`, ...this.#ssh('root')]);
    return port;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    if (this.#isRunning) {
      this.#qemu?.kill('SIGKILL');
      await once(this.#qemu as ChildProcess, 'exit');
    }
    for (const path of [this.#sockets, join(this.folder, 'root.qcow2')]) {
      rmSync(path, { recursive: true, force: true });
    }
  }

  get #isRunning(): boolean {
    return this.#qemu?.pid !== undefined && this.#qemu.exitCode === null && this.#qemu.signalCode === null;
  }

  /** A socket joins two machines, so the first has a hub. */
  #link(ports: readonly number[]): readonly string[] {
    if (this.#number !== 1) {
      return [`socket,id=link,connect=127.0.0.1:${ports[this.#number - 2]}`];
    }
    const others = ports.flatMap((port) => [
      `socket,id=socket-${port},listen=127.0.0.1:${port}`,
      `hubport,id=hub-${port},hubid=0,netdev=socket-${port}`,
    ]);
    return ['hubport,id=link,hubid=0', ...others];
  }

  #ssh(user: User): readonly string[] {
    return ['-F', join(this.folder, 'ssh.conf'), `${user}@${this.name}`];
  }

  /** One connection for each user carries all commands: a key exchange takes seconds under emulation. */
  #configureSsh({ sshKey }: Disk, port: number): void {
    const settings = [
      ...['HostName 127.0.0.1', `Port ${port}`, `IdentityFile "${sshKey}"`, 'IdentitiesOnly yes', 'BatchMode yes'],
      ...['StrictHostKeyChecking no', 'UserKnownHostsFile /dev/null', 'LogLevel ERROR', 'ConnectTimeout 120'],
      ...['ControlMaster auto', `ControlPath ${this.#sockets}/%r`, 'ControlPersist yes'],
      'KexAlgorithms curve25519-sha256',
    ];
    writeFileSync(join(this.folder, 'ssh.conf'), `${settings.join('\n')}\n`);
  }

  async #booted(earlierBootId: string): Promise<void> {
    const hasBooted = async () => {
      const { code, stdout, stderr } = await this.run('cat /proc/sys/kernel/random/boot_id');
      if (this.#isRunning && (code !== 0 || stdout.trim() === earlierBootId)) {
        throw new Error(stderr || 'still up');
      }
    };
    await sleep(5_000);
    await eventually(`${this.name} boots`, hasBooted, { timeoutMs: HOST_MS_MAX, everyMs: 5_000 });
    if (!this.#isRunning) {
      throw new Error(`qemu ended: see ${join(this.folder, 'console.log')}`);
    }
    // The exit code says whether a unit failed; the scenarios check theirs, and wait for cloud-init themselves.
    await this.run('test -e /etc/cloud || systemctl is-system-running --wait');
  }
}

export async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  await once(server.close(), 'close');
  return port;
}
