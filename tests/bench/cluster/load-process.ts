import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface, type Interface } from 'node:readline';
import { fileURLToPath } from 'node:url';

export interface LoadResult {
  readonly sent: number;
  readonly unanswered: number;
  /** How many requests failed, by reason. */
  readonly failures: Readonly<Record<string, number>>;
}

/** A load generator in a separate process, so that the benchmark's own work does not delay requests. */
export class LoadProcess {
  readonly #child: ChildProcess;
  readonly #lines: Interface;
  readonly #ended: Promise<never>;

  private constructor(child: ChildProcess, lines: Interface) {
    this.#child = child;
    this.#lines = lines;
    this.#ended = once(child, 'exit').then(([code]) => {
      throw new Error(`The client ended with ${code}`);
    });
    // A caller that awaits output gets the rejection; an exit after the last output is expected.
    this.#ended.catch(() => undefined);
  }

  /** @param enter a command prefix that enters another network namespace */
  static async start(
    host: string,
    port: number,
    perSecond: number,
    enter: readonly string[] = [],
  ): Promise<LoadProcess> {
    const program = fileURLToPath(new URL('./load.ts', import.meta.url));
    const [command = '', ...args] = [...enter, process.execPath, program, host, String(port), String(perSecond)];
    const child = spawn(command, args, { stdio: ['ignore', 'pipe', 'inherit'] });
    const lines = createInterface({ input: child.stdout });
    const load = new LoadProcess(child, lines);
    await Promise.race([once(lines, 'line'), load.#ended]);
    return load;
  }

  async stop(): Promise<LoadResult> {
    const said = once(this.#lines, 'line');
    this.#child.kill('SIGTERM');
    return JSON.parse(String(await Promise.race([said, this.#ended])));
  }

  kill(): void {
    this.#child.kill('SIGKILL');
  }
}

export const failed = ({ unanswered, failures }: LoadResult): number =>
  unanswered + Object.values(failures).reduce((sum, count) => sum + count, 0);
