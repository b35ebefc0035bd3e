// The fault `nodes`: some hollow nodes fall silent, while the others of their process go on.
import { connectionError, type Transport } from '@wherry/client';
import type { FaultRegistry } from '@wherry/daemon';

export class SilentNodes {
  #names: ReadonlySet<string>;

  /** @param onReturn called for each node whose fault has ended */
  constructor(faults: FaultRegistry | undefined, prefix: string, onReturn: (name: string) => void) {
    const silent = () =>
      new Set(faults?.all('nodes').flatMap(({ numbers }) => numbers.map((each) => `${prefix}-${each}`)));
    this.#names = silent();
    faults?.onChange(() => {
      const before = this.#names;
      this.#names = silent();
      for (const name of [...before].filter((each) => !this.has(each))) {
        onReturn(name);
      }
    });
  }

  has(name: string): boolean {
    return this.#names.has(name);
  }

  /** The requests fail at once, so that they do not fill the queues that all nodes share. */
  transportOf(name: string, transport: Transport): Transport {
    const unreachable = () => Promise.reject(connectionError('EHOSTUNREACH', `a fault has disconnected ${name}`));
    return {
      request: (request) => (this.has(name) ? unreachable() : transport.request(request)),
      close: () => transport.close(),
    };
  }
}
