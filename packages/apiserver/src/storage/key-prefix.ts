/** Where a server's keys lie in the store: several clusters may share one, each below a prefix of its own. */
export class KeyPlace {
  readonly #own: string;
  readonly #inStore: string;

  /** @param own how all keys begin here @param inStore how they begin there, however its slashes stand */
  constructor(own: string, inStore: string) {
    this.#own = own;
    const parts = inStore.split('/').filter((part) => part !== '');
    this.#inStore = parts.map((part) => `/${part}`).join('');
  }

  inStore(key: string): string {
    return this.#own === this.#inStore ? key : this.#inStore + key.slice(this.#own.length);
  }

  outside(key: Buffer): string {
    const text = key.toString();
    return this.#own === this.#inStore ? text : this.#own + text.slice(this.#inStore.length);
  }
}
