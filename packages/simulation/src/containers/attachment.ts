import type { Keyboard, Write } from '../sh/process.ts';
import type { Streams } from './container.ts';

/** The terminal of a container's first process, to which one client at a time is attached. */
export class Attachment implements Keyboard {
  #client: Streams | undefined;
  #onAttach = Promise.withResolvers<void>();

  /** The client stays attached until its signal aborts. */
  attach(client: Streams): void {
    this.#client = client;
    this.#onAttach.resolve();
  }

  readonly write: Write = (text) => {
    if (this.#client?.signal.aborted === false) {
      this.#client.stdout(text);
    }
  };

  async readLine(prompt: string): Promise<string | undefined> {
    for (;;) {
      const client = this.#client;
      if (client?.keyboard !== undefined && !client.signal.aborted) {
        const line = await client.keyboard.readLine(prompt);
        if (!client.signal.aborted) {
          return line;
        }
      } else {
        this.#onAttach = Promise.withResolvers();
        await this.#onAttach.promise;
      }
    }
  }

  onInterrupt(handler: () => void, signal: AbortSignal): void {
    this.#client?.keyboard?.onInterrupt(handler, signal);
  }
}
