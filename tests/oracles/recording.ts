// The answers of the official programs to the gate's cases, so that the gate does not need those programs.
// With WHERRY_TEST_RECORD=1 a suite runs them, compares as always, and writes what they have answered.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';
import { KUBERNETES_MINOR } from '@wherry/formats';
import { fetchOfficial, versionOfOfficial } from '../harness/official-programs.ts';

export const isRecording = process.env['WHERRY_TEST_RECORD'] === '1';

const RECORD_AGAIN = 'tests/oracles/README.md says how to record it again';

/** The versions of the programs that gave each record of a folder, by the record's name. */
const readVersions = (folder: string): Record<string, string> =>
  JSON.parse(readFileSync(join(folder, 'versions.json'), 'utf8'));

/** Notes that the official programs at hand have given this record. */
export async function noteVersions(folder: string, name: string): Promise<void> {
  const programs = await fetchOfficial();
  const kubernetes = await versionOfOfficial(join(programs, 'kube-apiserver'));
  const etcd = await versionOfOfficial(join(programs, 'etcd'));
  const versions = { ...readVersions(folder), [name]: `Kubernetes ${kubernetes}, etcd ${etcd}` };
  writeFileSync(join(folder, 'versions.json'), `${JSON.stringify(versions, undefined, 2)}\n`);
}

/** A file of JSON lines: the versions of the programs, and then each answer with its key. It may be compressed. */
export class Recording {
  readonly #file: string;
  readonly #answers = new Map<string, unknown>();
  /** Whether the answers come from running programs. */
  readonly isLive: boolean;

  /** @throws Error if the file is of another version of Kubernetes */
  constructor(file: string, isLive = isRecording) {
    this.#file = file;
    this.isLive = isLive;
    if (isLive) {
      return;
    }
    const bytes = readFileSync(file);
    const text = String(file.endsWith('.gz') ? gunzipSync(bytes) : bytes);
    const [head, ...answers] = text
      .trimEnd()
      .split('\n')
      .map((line) => JSON.parse(line));
    const other = Object.values<string>(head.versions).find((each) => !each.startsWith(`1.${KUBERNETES_MINOR}.`));
    if (other !== undefined) {
      throw new Error(`${file} is of Kubernetes ${other}: ${RECORD_AGAIN}`);
    }
    this.#answers = new Map(answers);
  }

  /** @param ask gets the answer from the running programs */
  async answer<T>(key: string, ask: () => Promise<T>): Promise<T> {
    if (this.isLive) {
      this.keep(key, await ask());
    }
    return this.get(key);
  }

  keep(key: string, answer: unknown): void {
    this.#answers.set(key, answer);
  }

  get<T>(key: string): T {
    if (!this.#answers.has(key)) {
      throw new Error(`${this.#file} lacks ${key}: ${RECORD_AGAIN}`);
    }
    return this.#answers.get(key) as T;
  }

  /** Does nothing unless the run was asked to record. */
  async save(folder: string, programs: readonly string[]): Promise<void> {
    if (!isRecording) {
      return;
    }
    const versions = await Promise.all(
      programs.map(async (name) => [name, await versionOfOfficial(join(folder, name))]),
    );
    const answers = [...this.#answers].sort(([a], [b]) => (a < b ? -1 : 1));
    const lines = [{ versions: Object.fromEntries(versions) }, ...answers].map((line) => `${JSON.stringify(line)}\n`);
    writeFileSync(this.#file, this.#file.endsWith('.gz') ? gzipSync(lines.join(''), { level: 9 }) : lines.join(''));
  }
}
