// The VMs of a Vagrantfile: how ssh reaches them, and their power switch.
import { existsSync, readdirSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { type Context, isExperimentStep } from '@wherry/clusters/home';
import { writeAtomically } from '@wherry/daemon';
import { Failure } from '@wherry/kubectl/failure';
import type { ShellPool } from '../container/shell-pool.ts';
import { runProgram } from '../host/run-program.ts';
import type { MachineState, PowerSwitch } from '../kubeadm/installation.ts';

const CONFIG = '.ssh-config';

export class Vagrant {
  readonly #context: Context;
  readonly #project: string;
  readonly #folder: string;

  /**
   * @param project the folder of the Vagrantfile
   * @param folder keeps the ssh configuration of each VM, which Vagrant tells only while that VM runs
   */
  constructor(context: Context, project: string, folder: string) {
    this.#context = context;
    this.#project = project;
    this.#folder = folder;
  }

  configOf(vm: string): string {
    return join(this.#folder, `${vm}${CONFIG}`);
  }

  /** @throws Failure unless all of them run, or did when this was last called */
  async machines(): Promise<readonly string[]> {
    if (!existsSync(join(this.#project, 'Vagrantfile'))) {
      throw new Failure(`There is no Vagrantfile in ${this.#project}`);
    }
    const known = readdirSync(this.#folder).flatMap((file) => file.split(CONFIG).slice(0, -1));
    // Vagrant takes seconds, and the run has just asked it.
    if (known.length > 0 && isExperimentStep(this.#context)) {
      return known;
    }
    try {
      const found = await this.#saveConfigs([]);
      await Promise.all(known.filter((vm) => !found.includes(vm)).map((vm) => rm(this.configOf(vm), { force: true })));
      await Promise.all(found.map((vm) => rm(this.#markOf(vm), { force: true })));
      return found;
    } catch (cause) {
      if (known.length === 0) {
        throw new Failure(`Cannot find running VMs in ${this.#project}: run "vagrant up" there`, { cause });
      }
      return known;
    }
  }

  /** A VM is known to be off only if Wherry has switched it off. */
  async state(vm: string): Promise<MachineState> {
    return existsSync(this.#markOf(vm)) ? 'stopped' : 'running';
  }

  powerSwitch(vm: string, shells: ShellPool): PowerSwitch {
    return {
      off: async () => {
        await this.#run(['halt', '--force', vm]);
        await writeAtomically(this.#markOf(vm), '');
        shells.close();
      },
      on: async () => {
        await this.#run(['up', '--no-provision', vm]);
        // A boot may change the address or the port.
        await this.#saveConfigs([vm]);
        await rm(this.#markOf(vm), { force: true });
        shells.close();
      },
    };
  }

  #markOf(vm: string): string {
    return join(this.#folder, `${vm}.off`);
  }

  async #saveConfigs(vms: readonly string[]): Promise<readonly string[]> {
    const blocks = [...(await this.#run(['ssh-config', ...vms])).matchAll(/^Host ([\w.-]+)\r?\n(?:[ \t].*\r?\n)*/gm)];
    for (const [block, vm = ''] of blocks) {
      await writeAtomically(this.configOf(vm), block, 0o600);
    }
    return blocks.map(([, vm = '']) => vm);
  }

  #run(words: readonly string[]): Promise<string> {
    const environment = { ...this.#context.environment, VAGRANT_CWD: this.#project };
    return runProgram('vagrant', words, { environment, detached: true });
  }
}
