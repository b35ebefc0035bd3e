// The watch events that a write causes. One watch for each collection serves all cases, which write different objects.
import { EventEmitter, once } from 'node:events';
import { createInterface } from 'node:readline';
import type { Readable } from 'node:stream';
import { DEADLINE_MS } from '../../harness/deadline.ts';
import type { ApiClient } from './api-client.ts';

export interface WatchEvent {
  readonly type: string;
  readonly object: {
    readonly metadata: { readonly name: string; readonly namespace?: string; readonly resourceVersion: string };
  };
}

const revisionOf = (object: WatchEvent['object']): number => Number(object.metadata.resourceVersion);

/** The watches on one server. */
export class ObjectWatches {
  readonly #server: ApiClient;
  readonly #watches = new Map<string, Promise<CollectionWatch | undefined>>();

  constructor(server: ApiClient) {
    this.#server = server;
  }

  /** Starts to watch a collection unless that is done. One that cannot be listed, such as reviews, has no events. */
  async open(collection: string): Promise<void> {
    if (!this.#watches.has(collection)) {
      this.#watches.set(collection, CollectionWatch.open(this.#server, collection));
    }
    // A custom resource may be served later.
    if ((await this.#watches.get(collection)) === undefined) {
      this.#watches.delete(collection);
    }
  }

  /** The events of these objects since they were last taken, in the order of their revisions. */
  async take(collection: string, names: readonly string[]): Promise<readonly WatchEvent[]> {
    const watch = await this.#watches.get(collection);
    if (watch === undefined) {
      return [];
    }
    const events = await Promise.all(names.map((name) => watch.take(name)));
    return events.flat().sort((a, b) => revisionOf(a.object) - revisionOf(b.object));
  }

  async close(): Promise<void> {
    for (const watch of this.#watches.values()) {
      (await watch)?.close();
    }
  }
}

class CollectionWatch {
  readonly #server: ApiClient;
  readonly #collection: string;
  readonly #stream: Readable;
  /** The revision of each object that exists, as far as the watch has told. */
  readonly #revisions: Map<string, number>;
  readonly #untaken = new Map<string, WatchEvent[]>();
  readonly #progress = new EventEmitter().setMaxListeners(0);
  /** Why no more events will come. */
  #end: string | undefined;

  static async open(server: ApiClient, collection: string): Promise<CollectionWatch | undefined> {
    const { status, body } = await server.send({ method: 'GET', path: collection });
    if (status !== 200) {
      return undefined;
    }
    const { items, metadata } = JSON.parse(String(body));
    const stream = await server.stream(`${collection}?watch=true&resourceVersion=${metadata.resourceVersion}`);
    return new CollectionWatch(server, collection, stream, items ?? []);
  }

  private constructor(server: ApiClient, collection: string, stream: Readable, items: readonly WatchEvent['object'][]) {
    this.#server = server;
    this.#collection = collection;
    this.#stream = stream;
    this.#revisions = new Map(items.map((item) => [this.#keyOf(item), revisionOf(item)]));
    const lines = createInterface({ input: stream });
    lines.on('line', (line) => this.#receive(line));
    lines.on('error', (error) => this.#ended(error.message));
    lines.on('close', () => this.#ended('the server closed it'));
  }

  /**
   * Reads the object, and waits until the watch has reached that state. No request both creates and deletes an object,
   * so all events of a finished request have then arrived.
   * @throws Error if the watch never reaches it
   */
  async take(name: string): Promise<readonly WatchEvent[]> {
    const path = `${this.#collection}/${encodeURIComponent(name)}`;
    const { status, body } = await this.#server.send({ method: 'GET', path });
    const stored = status === 200 ? revisionOf(JSON.parse(String(body))) : undefined;
    const signal = AbortSignal.timeout(DEADLINE_MS);
    while (!this.#hasReached(name, stored)) {
      const failure = `The watch has not shown ${path} as ${stored === undefined ? 'deleted' : `of revision ${stored}`}`;
      if (this.#end !== undefined) {
        throw new Error(`${failure}: ${this.#end}`);
      }
      await once(this.#progress, 'progress', { signal }).catch((cause) => {
        throw new Error(failure, { cause });
      });
    }
    const events = this.#untaken.get(name) ?? [];
    this.#untaken.delete(name);
    return events;
  }

  close(): void {
    this.#stream.destroy();
  }

  /** The name, unless the collection is that of all namespaces, through which no object can be written. */
  #keyOf({ metadata: { name, namespace } }: WatchEvent['object']): string {
    return namespace === undefined || this.#collection.includes('/namespaces/') ? name : `${namespace}/${name}`;
  }

  #hasReached(name: string, stored: number | undefined): boolean {
    const seen = this.#revisions.get(name);
    return stored === undefined ? seen === undefined : seen !== undefined && seen >= stored;
  }

  #receive(line: string): void {
    const event: WatchEvent = JSON.parse(line);
    if (event.type === 'ERROR' || event.object === undefined) {
      this.#ended(line);
      return;
    }
    const name = this.#keyOf(event.object);
    if (event.type === 'DELETED') {
      this.#revisions.delete(name);
    } else {
      this.#revisions.set(name, revisionOf(event.object));
    }
    this.#untaken.set(name, [...(this.#untaken.get(name) ?? []), event]);
    this.#progress.emit('progress');
  }

  #ended(why: string): void {
    this.#end ??= why;
    this.#progress.emit('progress');
  }
}
