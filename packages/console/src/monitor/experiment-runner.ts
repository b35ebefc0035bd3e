import { messageOf } from '@wherry/formats';
import { type ConsoleHost, Refused, type RunOutcome } from '../cluster/console-host.ts';
import type { RunView } from '../view/view.ts';

const LINES_MAX = 200;

/** Runs one experiment at a time, and keeps the output and the report of the last. */
export class ExperimentRunner {
  readonly #host: ConsoleHost;
  #last: { readonly experiment: string; readonly lines: string[]; outcome?: RunOutcome } | undefined;
  #stop = new AbortController();
  #ended: Promise<unknown> = Promise.resolve();

  constructor(host: ConsoleHost) {
    this.#host = host;
  }

  get view(): RunView | undefined {
    if (this.#last === undefined) {
      return undefined;
    }
    const { experiment, lines, outcome } = this.#last;
    return { experiment, lines, ...(outcome && { verdict: outcome.verdict }), hasReport: this.report !== undefined };
  }

  get report(): string | undefined {
    return this.#last?.outcome?.report;
  }

  /** @param experiment a built-in one; `lab run` would also take a file's path */
  start(experiment: string, here: boolean): void {
    if (this.#last !== undefined && this.#last.outcome === undefined) {
      throw new Refused(409, `The experiment ${this.#last.experiment} is still running.`);
    }
    const found = this.#host.experiments().find(({ name }) => name === experiment);
    if (found === undefined) {
      throw new Refused(404, `There is no experiment "${experiment}".`);
    }
    if (here && found.lacks.length > 0) {
      throw new Refused(409, `This experiment needs a cluster with ${found.lacks.join(' ')}.`);
    }
    if (here && found.needsOwnCluster) {
      throw new Refused(409, 'This experiment reaches beyond objects of its own, so it needs a cluster of its own.');
    }
    const lines: string[] = [];
    const onLine = (line: string) => {
      lines.push(line);
      if (lines.length > LINES_MAX) {
        lines.shift();
      }
    };
    this.#last = { experiment, lines };
    this.#stop = new AbortController();
    this.#ended = this.#host
      .runExperiment(experiment, here, onLine, this.#stop.signal)
      .catch((error: unknown) => ({ verdict: `could not run: ${messageOf(error)}` }))
      .then((outcome) => {
        this.#last = { experiment, lines, outcome };
      });
  }

  /** Interrupts the run, and waits until it has cleaned up. */
  async stop(): Promise<void> {
    this.#stop.abort();
    await this.#ended;
  }
}
