import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { FILE_NAME } from './subject.ts';

/** What differs between runs, and so stands in a subject's files as `$FOLDER`, `$FILE`, `$MOCK` and `$CA_…`. */
export class Places {
  readonly folder: string;
  readonly file: string;
  readonly #mockUrl: string;

  /** @param folder has the certificates in `pki` */
  constructor(folder: string, mockUrl: string) {
    this.folder = folder;
    this.file = join(folder, FILE_NAME);
    this.#mockUrl = mockUrl;
  }

  fill(text: string): string {
    const authority = readFileSync(join(this.folder, 'pki/ca.crt'));
    // In double quotes, both YAML and JSON take the escaped line breaks.
    const quotedPem = (_: string, suffix: string) => JSON.stringify(authority + suffix);
    return text
      .replaceAll('$FOLDER', this.folder)
      .replaceAll('$FILE', this.file)
      .replaceAll('$MOCK', this.#mockUrl)
      .replaceAll('$CA_DATA', authority.toString('base64'))
      .replace(/"?\$CA_PEM(x?)"?/g, quotedPem);
  }

  /** For a message in the record, which names no folder or port of one run. */
  hide(message: string): string {
    return message.replaceAll(this.folder, '$FOLDER').replaceAll(this.#mockUrl, '$MOCK');
  }
}
