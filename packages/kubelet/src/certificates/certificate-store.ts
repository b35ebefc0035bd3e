// Stores a rotated certificate on disk: one timestamped PEM file with certificate and key for each rotation, and a
// symlink to the current one.
// Upstream: staging/src/k8s.io/client-go/util/certificate/certificate_store.go.
import { rm, symlink } from 'node:fs/promises';
import { join } from 'node:path';
import { type Clock, readTextIfExists, renameDurably, writeAtomically } from '@wherry/daemon';
import { explaining, rfc3339 } from '@wherry/formats';
import { type Pair, type ParsedKeyPair, readPair } from './key-pair.ts';

export class CertificateStore {
  readonly #directory: string;
  readonly #name: string;
  readonly #clock: Clock;

  /** @param name for example `kubelet-client` */
  constructor(directory: string, name: string, clock: Clock) {
    this.#directory = directory;
    this.#name = name;
    this.#clock = clock;
  }

  /** Path of the symlink, which kubeconfigs refer to. */
  get path(): string {
    return join(this.#directory, `${this.#name}-current.pem`);
  }

  /**
   * @returns undefined before the first certificate.
   * @throws when the stored one is invalid
   */
  async current(): Promise<ParsedKeyPair | undefined> {
    return explaining(`could not convert data from "${this.path}" into cert/key pair`, () => {
      const text = readTextIfExists(this.path);
      return text === undefined ? undefined : readPair({ cert: text, key: text });
    });
  }

  /** Makes `pair` the current certificate. The symlink is replaced atomically. */
  async update(pair: Pair): Promise<void> {
    const stamp = rfc3339(this.#clock.now()).slice(0, 19).replaceAll(/[T:]/g, '-');
    const file = `${this.#name}-${stamp}.pem`;
    await writeAtomically(join(this.#directory, file), `${pair.cert.trimEnd()}\n${pair.key.trimEnd()}\n`);
    const draft = `${this.path}.new`;
    await rm(draft, { force: true });
    await symlink(file, draft);
    await renameDurably(draft, this.path);
  }
}
