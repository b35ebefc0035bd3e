// The processes of one container, on its files.
import type { Random } from '@wherry/daemon';
import { ownValue } from '@wherry/formats';
import { signalName } from '../sh/builtins.ts';
import { NOT_EXECUTABLE, NOT_FOUND } from '../sh/exit-codes.ts';
import { baseName, resolvePath } from '../sh/files.ts';
import { readOptions } from '../sh/options.ts';
import {
  NotSimulated,
  Pace,
  type Process,
  type Program,
  ProgramError,
  type Programs,
  runProgram,
  type System,
} from '../sh/process.ts';
import { commonPrograms } from '../sh/programs.ts';
import { sh } from '../sh/sh.ts';
import { drawRandomVariable } from '../sh/state.ts';
import { curl, nc, nslookup, wget } from './clients.ts';
import type { ContainerFiles } from './container-files.ts';
import { mayHave, usesBusybox } from './distributions.ts';
import type { ContainerHost, ContainerProgram } from './host.ts';
import type { Image } from './images.ts';
import { busyboxHttpd } from './servers.ts';

const DEFAULT_PATH = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';
const IN_PATH = /^((\/usr(\/local)?)?\/s?bin\/)?[^/]+$/;

const networkPrograms: Readonly<Record<string, ContainerProgram>> = { curl, wget, nslookup, nc, httpd: busyboxHttpd };
const ownNames = ['sh', 'ash', 'dash', 'bash', 'busybox', 'hostname', 'id', 'whoami', 'kill'] as const;

/** Whether the simulation has a program of this name for the image. */
export const isSimulated = ({ programs = {} }: Image, name: string): boolean =>
  [programs, commonPrograms, networkPrograms].some((each) => Object.hasOwn(each, name)) ||
  ownNames.some((each) => each === name);

/** Whether the image has a program of this name, or may have it. */
export const mayRun = (image: Image, name: string, isInShell: boolean): boolean =>
  Object.hasOwn(image.programs ?? {}, name) ||
  (name === 'curl' && image.hasCurl === true) ||
  mayHave(image.distribution, name, isInShell);

export interface ContainerOptions {
  readonly image: Image;
  readonly host: ContainerHost;
  readonly random: Random;
  /** Called when a program first needs them, which most never do. */
  readonly files: () => ContainerFiles;
  readonly environment: ReadonlyMap<string, string>;
  readonly directory: string;
  readonly user: number;
  readonly groups: readonly [primary: number, ...others: number[]];
  /** Gets what a job in the background throws. */
  readonly onJobError: (error: unknown) => void;
}

export type Streams = Pick<Process, 'stdin' | 'stdout' | 'stderr' | 'keyboard' | 'signal'>;

export class Container implements System {
  readonly clock: System['clock'];
  readonly isBusybox: boolean;
  readonly #options: ContainerOptions;
  /** The signal handlers of the container's first process. */
  readonly #handlers = new Map<string, () => void>();
  readonly #own = this.#ownPrograms();
  #files: ContainerFiles | undefined;

  constructor(options: ContainerOptions) {
    this.#options = options;
    this.clock = options.host.clock;
    this.isBusybox = usesBusybox(options.image.distribution);
  }

  get files(): ContainerFiles {
    this.#files ??= this.#options.files();
    return this.#files;
  }

  /**
   * Why the runtime cannot start a command, in runc's words.
   * @throws NotSimulated
   */
  startProblem([name = '']: readonly string[]): string | undefined {
    const found = this.#resolve(name, this.#options.directory, false);
    if (typeof found === 'function') {
      return undefined;
    }
    const missing = name.includes('/')
      ? `stat ${name}: no such file or directory`
      : 'executable file not found in $PATH';
    const reason = found === 'denied' ? 'permission denied' : missing;
    return `unable to start container process: exec: ${JSON.stringify(name)}: ${reason}: unknown`;
  }

  /**
   * Runs a command that has no `startProblem`.
   * @throws NotSimulated
   */
  async run(words: readonly string[], streams: Streams, isFirst: boolean): Promise<number> {
    const { image, host, environment, directory, user } = this.#options;
    const all = new Map([
      ['PATH', DEFAULT_PATH],
      ['HOSTNAME', host.hostname],
      ...Object.entries(image.environment ?? {}),
      ...environment,
    ]);
    if (!all.has('HOME')) {
      all.set('HOME', user === 0 ? '/root' : '/');
    }
    const process: Process = {
      ...streams,
      system: this,
      environment: all,
      directory,
      handlers: isFirst ? this.#handlers : undefined,
      pace: new Pace(this.clock),
      depth: 0,
    };
    const program = this.find(words[0] ?? '', process) ?? (() => NOT_FOUND);
    return runProgram(program, words, process);
  }

  /** Sends a signal to the first process. */
  signal(name: string): void {
    this.#handlers.get(name)?.();
  }

  find(name: string, { directory, depth }: Process): Program | undefined {
    const found = this.#resolve(name, directory, depth > 0);
    if (found !== 'denied') {
      return found;
    }
    return () => {
      throw new ProgramError('Permission denied', NOT_EXECUTABLE);
    };
  }

  #resolve(name: string, directory: string, isInShell: boolean): Program | 'denied' | undefined {
    const { image, host } = this.#options;
    const base = baseName(name);
    const added = ownValue(image.programs ?? {}, base);
    if (added !== undefined) {
      return (args, process) => added(args, process, host);
    }
    const paths = name.includes('/')
      ? [resolvePath(directory, name)]
      : DEFAULT_PATH.split(':').map((each) => `${each}/${name}`);
    const path = paths.find((each) => this.files.has(each));
    if (path !== undefined) {
      return this.#script(path);
    }
    // Outside the PATH, a known image has no program but its entrypoint.
    if (!IN_PATH.test(name) && image.distribution !== 'unknown' && !name.includes('entrypoint')) {
      return undefined;
    }
    if (!mayRun(image, base, isInShell)) {
      return undefined;
    }
    const client = ownValue(networkPrograms, base);
    if (client !== undefined) {
      return (args, process) => client(args, process, host);
    }
    const program = ownValue(commonPrograms, base) ?? ownValue<Program>(this.#own, base);
    if (program === undefined) {
      throw new NotSimulated(`the program "${name}"`);
    }
    return program;
  }

  #script(path: string): Program | 'denied' {
    const { kind, mode = 0 } = this.files.status(path) ?? {};
    if (kind !== 'file' || (mode & 0o111) === 0) {
      return 'denied';
    }
    const [, line = 'sh'] = /^#! *(.*)/.exec(this.files.read(path)) ?? [];
    const [interpreter = '', ...options] = line
      .replace(/^\S*\/env +/, '')
      .trim()
      .split(/ +/);
    if (!/\b(a|ba|da)?sh$/.test(interpreter)) {
      throw new NotSimulated(`the program "${interpreter}"`);
    }
    return (args, process) => {
      const program = this.find(interpreter, process);
      if (program === undefined) {
        throw new ProgramError('not found', NOT_FOUND);
      }
      return program([...options, path, ...args], process);
    };
  }

  #shell(name: string): Program {
    return (args, process) => {
      const { host, random, user, onJobError } = this.#options;
      const dialectOfSh = this.isBusybox ? 'ash' : 'dash';
      const dialect = name === 'bash' ? 'bash' : dialectOfSh;
      const sign = user === 0 ? '#' : '$';
      const special = (variable: string): string | undefined => {
        if (variable === '$') {
          return process.handlers === undefined ? '6' : '1';
        }
        return variable === 'RANDOM' && dialect !== 'dash' ? drawRandomVariable(random) : undefined;
      };
      const prompt = (directory: string): string => `${host.hostname}:${directory} ${sign} `;
      return sh({ name, dialect, special, prompt, onJobError }, args, process);
    };
  }

  #ownPrograms(): Programs & Record<(typeof ownNames)[number], Program> {
    const printing =
      (text: (args: readonly string[]) => string): Program =>
      (args, { stdout }) => {
        stdout(`${text(args)}\n`);
        return 0;
      };
    const withName = (id: number): string => (id === 0 ? '0(root)' : String(id));
    return {
      sh: this.#shell('sh'),
      ash: this.#shell('ash'),
      dash: this.#shell('dash'),
      bash: this.#shell('bash'),
      busybox: (words, process) => {
        const program = this.find(words[0] ?? '', { ...process, depth: 1 });
        if (program === undefined) {
          throw new ProgramError(`${words[0]}: applet not found`, NOT_FOUND);
        }
        return runProgram(program, words, process);
      },
      hostname: printing((args) => {
        const { ip, hostname } = this.#options.host;
        return readOptions('hostname', args, 'i|I').has('i') ? ip : hostname;
      }),
      whoami: printing(() => {
        if (this.#options.user !== 0) {
          throw new NotSimulated('the name of a user other than root');
        }
        return 'root';
      }),
      id: printing((args) => {
        const { user, groups, image } = this.#options;
        const options = readOptions('id', args, 'u g');
        if (options.has('u') || options.has('g')) {
          return String(options.has('u') ? user : groups[0]);
        }
        const sorted = groups.toSorted((one, other) => one - other);
        // GNU's id lists the primary group first.
        const listed = new Set(usesBusybox(image.distribution) ? sorted : [groups[0], ...sorted]);
        return `uid=${withName(user)} gid=${withName(groups[0])} groups=${[...listed].map(withName).join()}`;
      }),
      kill: (args) => {
        const toFirstProcess = /^(?:-(?:s )?(\w+) )?1$/.exec(args.join(' '));
        if (toFirstProcess === null) {
          throw new NotSimulated('a signal to a process other than the first');
        }
        // The kernel does not deliver even SIGKILL to the first process from inside its own namespace.
        this.signal(signalName(toFirstProcess[1] ?? 'TERM'));
        return 0;
      },
    };
  }
}
