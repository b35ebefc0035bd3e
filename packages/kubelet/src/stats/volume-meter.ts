// How full persistent volumes are. They may lie with a file server or a driver that never answers, so other processes look.
import type { Clock } from '@wherry/daemon';
import { Gate } from '../concurrency/semaphore.ts';
import { CommandError, type RunCommand } from '../host/commands.ts';
import type { DiskUse, FileSystem } from './disk-usage.ts';

export interface VolumeFigures {
  readonly use: DiskUse;
  readonly system: FileSystem;
}

interface Answer {
  readonly atMs: number;
  readonly figures: Promise<VolumeFigures | undefined>;
}

const answerMs = 60_000;
const walksMax = 2;
const systemMsMax = 5_000;
/** A volume with more files than can be counted in this time has no figures. */
const walkMsMax = 120_000;

export class VolumeMeter {
  readonly #run: RunCommand;
  readonly #clock: Clock;
  readonly #walks = new Gate(walksMax);
  readonly #answers = new Map<string, Answer>();

  constructor(run: RunCommand, clock: Clock) {
    this.#run = run;
    this.#clock = clock;
  }

  /** Good for a minute. @returns undefined when the volume has gone or does not answer */
  measure(path: string): Promise<VolumeFigures | undefined> {
    const atMs = this.#clock.now();
    for (const [known, answer] of this.#answers) if (atMs - answer.atMs >= answerMs) this.#answers.delete(known);
    const answer = this.#answers.get(path) ?? { atMs, figures: this.#look(path) };
    this.#answers.set(path, answer);
    return answer.figures;
  }

  async #look(path: string): Promise<VolumeFigures | undefined> {
    try {
      const format = '--format=%S %b %a %c %d';
      const text = await this.#run('stat', ['--file-system', format, '--', path], { timeoutMs: systemMsMax });
      const [blockBytes = 0, blocks = 0, available = 0, inodes = 0, inodesFree = 0] = text.split(' ').map(Number);
      const system = {
        capacityBytes: blocks * blockBytes,
        availableBytes: available * blockBytes,
        inodes,
        inodesFree,
      };
      const use = await this.#walks.run(async () => ({
        bytes: await this.#sum('--block-size=1', path),
        inodes: await this.#sum('--inodes', path),
      }));
      return { use, system };
    } catch (error) {
      if (error instanceof CommandError) return undefined;
      throw error;
    }
  }

  async #sum(what: string, path: string): Promise<number> {
    const args = ['--summarize', '--one-file-system', what, '--', path];
    try {
      return Number.parseInt(await this.#run('du', args, { timeoutMs: walkMsMax }), 10);
    } catch (error) {
      // Files that went meanwhile make it complain; it counts the others.
      const sum = error instanceof CommandError && !error.isLate ? Number.parseInt(error.output, 10) : Number.NaN;
      if (Number.isNaN(sum)) throw error;
      return sum;
    }
  }
}
