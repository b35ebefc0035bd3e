/** Translates keys to and from --etcd-prefix, which lets several clusters share one store. */
export class KeyPrefix {
  readonly #internal: string;
  readonly #inStore: string;

  /**
   * @param internal the prefix that this server's code uses
   * @param inStore the prefix in the store; its slashes are normalized
   */
  constructor(internal: string, inStore: string) {
    this.#internal = internal;
    const parts = inStore.split('/').filter((part) => part !== '');
    this.#inStore = parts.map((part) => `/${part}`).join('');
  }

  inStore(key: string): string {
    return this.#internal === this.#inStore ? key : this.#inStore + key.slice(this.#internal.length);
  }

  fromStore(key: Buffer): string {
    const text = key.toString();
    return this.#internal === this.#inStore ? text : this.#internal + text.slice(this.#inStore.length);
  }
}
