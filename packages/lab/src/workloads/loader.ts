import { messageOf } from '@wherry/formats';
import type { Step } from '../experiments/experiment.ts';
import { Application, type ApplicationOptions } from './application.ts';
import { serveZonalDisks, ZONAL_DRIVER } from './zonal-disks.ts';

type LoadStep = Step & { kind: 'load' };

/** Performs a run's `load` steps and their `stop`. One application is loaded at a time. */
export class Loader {
  /** The application of the latest `load` step. It stays after that step is stopped. */
  application: Application | undefined;
  readonly #options: ApplicationOptions;
  #latest: LoadStep | undefined;
  #isLoaded = false;
  readonly #closed = new AbortController();
  /** Resolves with the error that has ended their service, if any. */
  #disks: Promise<unknown> | undefined;

  constructor(options: ApplicationOptions) {
    this.#options = options;
  }

  isActive(name: string): boolean {
    return this.#isLoaded && this.#latest?.name === name;
  }

  /** The same manifests are read only once, so they may come from a pipe. */
  async load(step: LoadStep, signal: AbortSignal): Promise<void> {
    if (this.#isLoaded) {
      throw new Error(`${this.#latest?.path} is still loaded: stop that step first`);
    }
    const isSame = (['path', 'namespace', 'expose'] as const).every((key) => step[key] === this.#latest?.[key]);
    if (!isSame || this.application === undefined) {
      this.application = await Application.read(step, this.#options);
    }
    this.#latest = step;
    this.#isLoaded = true;
    if (step.prepared?.objects.some(({ metadata }) => metadata?.name === ZONAL_DRIVER)) {
      const { signal: closed } = this.#closed;
      this.#disks ??= serveZonalDisks(this.#options.client, closed).catch((error) =>
        closed.aborted ? undefined : error,
      );
    }
    await this.application.create(signal);
  }

  /** @throws Error if the application's volumes were not served, so that its results are wrong */
  async close(): Promise<void> {
    this.#closed.abort();
    const cause = await this.#disks;
    if (cause !== undefined) {
      throw new Error(`Cannot serve the zonal volumes: ${messageOf(cause)}`, { cause });
    }
  }

  /** Deletes what is loaded, if anything is. */
  async unload(signal: AbortSignal): Promise<void> {
    const application = this.#isLoaded ? this.application : undefined;
    this.#isLoaded = false;
    await application?.delete(signal);
    await application?.untilGone(signal);
  }

  /**
   * The Service that takes the requests for another one.
   * @returns undefined unless the `load` step exposes that one
   * @throws Error if its pods cannot answer
   */
  entryFor(service: string): string | undefined {
    return this.#isLoaded && this.#latest?.expose === service ? this.application?.entry() : undefined;
  }
}
