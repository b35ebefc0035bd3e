// One run of a container on a simulated node: its processes, its log, and what of it is not simulated.
import { WholeBody } from '@wherry/client';
import { formatHostPort } from '@wherry/formats';
import type { ContainerSpec, LogLine } from '@wherry/kubelet';
import { KILLED_CODE, OOM_KILLED } from '@wherry/presets';
import { Attachment } from '../containers/attachment.ts';
import { Container, type Streams } from '../containers/container.ts';
import { ContainerFiles, type VolumeMount } from '../containers/container-files.ts';
import { unknownImage } from '../containers/foresee.ts';
import type { ContainerHost } from '../containers/host.ts';
import { commandLine, type Image, imageOf } from '../containers/images.ts';
import { rootFiles } from '../containers/root-files.ts';
import { file, Volume } from '../containers/volume.ts';
import { admitAll, pretendedWebhookAddress } from '../daemons/pretended-webhook.ts';
import type { HttpService } from '../network/http.ts';
import type { NetworkHost } from '../network/network.ts';
import type { World } from '../process/world.ts';
import { signalName } from '../sh/builtins.ts';
import { NotSimulated, unlessKilled, untilKilled } from '../sh/process.ts';
import { Life } from '../time/life.ts';
import { CLIENT_HEADER, NODE_MEMORY_BYTES, type PodNetwork, type Sandbox } from './sandbox.ts';

/** At this many lines or characters, the older half of a container's log is dropped. */
const LOG_LINES_MAX = 20_000;
const LOG_CHARACTERS_MAX = 4 << 20;
/** A runtime cuts longer lines into pieces. */
const LINE_CHARACTERS_MAX = 16 << 10;

export interface RunOptions {
  readonly world: World;
  readonly node: string;
  readonly spec: ContainerSpec;
  readonly sandbox: Sandbox;
  readonly mounts: readonly VolumeMount[];
  /** The kubelet's files for the container, by their paths in it. */
  readonly kubeletFiles: Readonly<Record<string, string>>;
  readonly network: (host: NetworkHost) => PodNetwork;
  readonly exit: (code: number, reason?: string) => void;
  /** @param isFatal the first process cannot go on */
  readonly onNotSimulated: (what: string, isFatal: boolean) => void;
}

export class ContainerRun {
  readonly spec: ContainerSpec;
  readonly life: Life;
  readonly log: { lines: LogLine[]; dropped: number } = { lines: [], dropped: 0 };
  /** What keeps its first process from running, as the subject of a sentence. It then behaves as on a hollow node. */
  notSimulated: string | undefined;
  /** Set by a program whose purpose is to use resources. */
  usage: Parameters<ContainerHost['use']>[0];
  /** Resolves to the exit code. */
  readonly ended = Promise.withResolvers<number>();
  readonly #options: RunOptions;
  readonly #image: Image;
  readonly #words: readonly string[];
  readonly #container: Container;
  readonly #kill = new AbortController();
  readonly #attachment = new Attachment();
  #logCharacters = 0;
  /** Output after the last newline. */
  #partial = '';

  constructor(options: RunOptions) {
    const { world, spec } = options;
    this.#options = options;
    this.spec = spec;
    this.life = new Life(world.timeline);
    this.#image = imageOf(spec.image);
    this.#words = commandLine(this.#image, spec.command, spec.args);
    const user = spec.security.user ?? this.#image.user ?? 0;
    const directory = spec.workingDir || this.#image.workingDirectory || '/';
    this.#container = new Container({
      image: this.#image,
      host: this.#host(),
      random: world.random,
      files: () => this.#files(user, directory),
      environment: spec.environment,
      directory,
      user,
      groups: [
        spec.security.group ?? (spec.security.user === undefined ? user : 0),
        ...spec.security.supplementalGroups,
      ],
      onJobError: (error) => this.#failed(error, false),
    });
  }

  /** Why the runtime cannot start it. If only the simulation cannot, `notSimulated` is set instead. */
  checkStart(): string | undefined {
    try {
      if (this.#words.length === 0) {
        throw new NotSimulated(unknownImage(this.spec.image));
      }
      return this.#container.startProblem(this.#words);
    } catch (error) {
      if (!(error instanceof NotSimulated)) {
        throw error;
      }
      this.notSimulated = error.message;
      return undefined;
    }
  }

  /** Runs the first process. */
  start(): void {
    const { signal } = this.#kill;
    const write = (text: string): void => {
      this.write(text);
      this.#attachment.write(text);
    };
    const keyboard = this.spec.stdin ? this.#attachment : undefined;
    this.#container.run(this.#words, { stdin: undefined, stdout: write, stderr: write, keyboard, signal }, true).then(
      (code) => this.#options.exit(code),
      (error: unknown) => this.#failed(error, true),
    );
  }

  /** Call this instead of `start` for a container that only pretends to run. */
  pretend(): void {
    const { world, node, sandbox } = this.#options;
    world.network.listen({ life: this.life, machine: node }, pretendedWebhookAddress(sandbox.ip), admitAll);
  }

  /** Sends the stop signal. */
  stop(): void {
    this.life.happen(() =>
      this.#container.signal(signalName(this.spec.stopSignal ?? this.#image.stopSignal ?? 'TERM')),
    );
  }

  /** Kills all its processes. */
  end(code: number): void {
    if (this.#partial !== '') {
      this.write('\n');
    }
    this.life.end();
    this.#kill.abort();
    this.#options.world.network.ended(this.life);
    this.ended.resolve(code);
  }

  /**
   * Runs another command in it.
   * @returns the exit code, or why the runtime cannot start it
   * @throws NotSimulated
   */
  async exec(words: readonly string[], streams: Streams): Promise<number | string> {
    const problem = this.#container.startProblem(words);
    if (problem !== undefined) {
      return `OCI runtime exec failed: exec failed: ${problem}`;
    }
    const own = new AbortController();
    const kill = (): void => own.abort();
    const sources = [streams.signal, this.#kill.signal];
    for (const signal of sources) {
      signal.addEventListener('abort', kill);
    }
    try {
      // In a paused container the command waits.
      const running = new Promise<void>((resolve) => this.life.happen(resolve));
      const work = running.then(() => this.#container.run(words, { ...streams, signal: own.signal }, false));
      return await unlessKilled(work, own.signal);
    } catch (error) {
      if (own.signal.aborted) {
        return KILLED_CODE;
      }
      throw error;
    } finally {
      for (const signal of sources) {
        signal.removeEventListener('abort', kill);
      }
    }
  }

  /** Connects a client to the first process, until that ends. */
  async attach(streams: Streams): Promise<void> {
    this.#attachment.attach(streams);
    await Promise.race([this.ended.promise, untilKilled(streams.signal)]);
  }

  /** The text of one of its files; undefined if it has none there. */
  read(path: string): string | undefined {
    const { files } = this.#container;
    return files.has(path) && files.status(path)?.kind === 'file' ? files.status(path)?.text : undefined;
  }

  /** Appends to the log. */
  write(text: string): void {
    const { lines } = this.log;
    const texts = (this.#partial + text).split('\n');
    this.#partial = texts.pop() ?? '';
    if (this.#partial.length > LINE_CHARACTERS_MAX) {
      texts.push(this.#partial);
      this.#partial = '';
    }
    for (const line of texts) {
      lines.push({ atMs: this.#options.world.clock.now(), text: line });
      this.#logCharacters += line.length;
      if (lines.length < LOG_LINES_MAX && this.#logCharacters < LOG_CHARACTERS_MAX) {
        continue;
      }
      const dropped = lines.splice(0, Math.ceil(lines.length / 2));
      this.log.dropped += dropped.length;
      for (const each of dropped) {
        this.#logCharacters -= each.text.length;
      }
    }
  }

  #failed(error: unknown, isFatal: boolean): void {
    if (this.#kill.signal.aborted) {
      return;
    }
    if (!(error instanceof NotSimulated)) {
      this.#options.world.timeline.fail(error);
    } else {
      this.#options.onNotSimulated(error.message, isFatal);
    }
  }

  #files(user: number, directory: string): ContainerFiles {
    const { spec, mounts, kubeletFiles } = this.#options;
    const root = {
      path: '/',
      volume: rootFiles(this.#image, directory),
      subPath: '/',
      isReadOnly: spec.security.readOnlyRoot,
    };
    const volume = new Volume();
    const own = Object.entries(kubeletFiles).map(([path, text]) => {
      volume.set(path, file(text, path.startsWith('/etc/') ? 0o644 : 0o666));
      return { path, volume, subPath: path, isReadOnly: false };
    });
    return new ContainerFiles(root, [...mounts, ...own], user);
  }

  #host(): ContainerHost {
    const { world, node, sandbox, spec, network, exit } = this.#options;
    const host = { life: this.life, machine: node };
    return {
      ...network(host),
      clock: this.life,
      hostname: sandbox.spec.hostNetwork ? node : sandbox.spec.hostname,
      ip: sandbox.ip,
      listen(port, answer) {
        const address = formatHostPort(sandbox.ip, port);
        if (!Number.isInteger(port) || port < 0 || port > 65_535) {
          throw new Error('options.port should be >= 0 and < 65536');
        }
        if (world.network.listens(address)) {
          throw new Error(`listen EADDRINUSE: address already in use :::${port}`);
        }
        return world.network.listen(host, address, httpService(sandbox, answer));
      },
      use: (usage) => {
        this.usage = usage;
        const limitBytes = spec.cgroup.memoryBytes || NODE_MEMORY_BYTES;
        if ((usage?.memoryBytes ?? 0) >= limitBytes) {
          exit(KILLED_CODE, OOM_KILLED);
        }
      },
    };
  }
}

/** Serves a program's answers, and counts the requests that are no health checks. */
function httpService(sandbox: Sandbox, answer: Parameters<ContainerHost['listen']>[1]): HttpService {
  return async ({ method, path, headers: given = {}, body: sent = '' }) => {
    const headers = Object.fromEntries(Object.entries(given).map(([name, value]) => [name, String(value)]));
    if (path !== '/healthz' && !headers['user-agent']?.startsWith('kube-probe/')) {
      sandbox.requests++;
    }
    const response = await answer({
      method,
      headers,
      url: new URL(`http://pod${path}`),
      clientIp: headers[CLIENT_HEADER] ?? '-',
      body: Buffer.from(sent).toString(),
    });
    return {
      status: response.status,
      headers: { ...response.headers, 'content-type': response.contentType ?? 'text/plain; charset=utf-8' },
      body: new WholeBody(Buffer.from(response.body)),
    };
  };
}
