import type { Calls, FromWorker } from '../src/protocol/calls.ts';

export type Notice = Exclude<FromWorker, { readonly id: number }>;

/** A connection has one Worker, and so one run. Ending the Worker frees all of a cluster's memory, even if it hangs. */
export class Connection {
  readonly #worker: Worker;
  readonly #waiting = new Map<number, { resolve(value: unknown): void; reject(error: Error): void }>();
  #lastId = 0;
  #end: Error | undefined;

  constructor(onNotice: (notice: Notice) => void) {
    // A Worker from a blob has the page's content security policy, so it cannot connect to anything.
    const script = `import ${JSON.stringify(new URL('worker.js', import.meta.url))};`;
    const url = URL.createObjectURL(new Blob([script], { type: 'text/javascript' }));
    this.#worker = new Worker(url, { type: 'module' });
    this.#worker.onmessage = ({ data }: MessageEvent<FromWorker>) => {
      URL.revokeObjectURL(url);
      if (!('id' in data)) {
        return onNotice(data);
      }
      const waiting = this.#waiting.get(data.id);
      this.#waiting.delete(data.id);
      if (data.kind === 'result') {
        waiting?.resolve(data.value);
      } else {
        waiting?.reject(new Error(data.message));
      }
    };
    this.#worker.onerror = ({ message }) => {
      // The event has no message if the script never ran. A cluster that runs in another Worker goes on.
      if (!message) {
        this.close(new Error('Cannot start a cluster: its script did not load. Check the connection, and try again.'));
        return;
      }
      this.close(new Error(`The cluster has stopped: ${message}`));
      onNotice({ kind: 'failure', message });
    };
  }

  call<Name extends keyof Calls>(name: Name, ...args: Parameters<Calls[Name]>): ReturnType<Calls[Name]> {
    return new Promise((resolve, reject) => {
      if (this.#end !== undefined) {
        return reject(this.#end);
      }
      this.#lastId++;
      this.#waiting.set(this.#lastId, { resolve, reject });
      this.#worker.postMessage({ id: this.#lastId, name, args });
    }) as ReturnType<Calls[Name]>;
  }

  /** @param reason what the calls in progress reject with */
  close(reason: Error = new Replaced('Another cluster has replaced this one.')): void {
    this.#end = reason;
    this.#worker.terminate();
    for (const { reject } of this.#waiting.values()) {
      reject(reason);
    }
    this.#waiting.clear();
  }
}

/** The user has asked for it, so it needs no message. */
export class Replaced extends Error {}
