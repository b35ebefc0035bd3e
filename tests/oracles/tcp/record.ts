import { readFileSync, writeFileSync } from 'node:fs';
import type { Outcome } from './traffic.ts';

export interface KernelRecord {
  readonly kernel: string;
  readonly congestionControl: string;
  /** The host's load average at the end. */
  readonly load: number;
  readonly outcomes: Readonly<Record<string, Outcome>>;
}

const FILE = new URL('recorded.jsonl', import.meta.url);

/** The first line describes the host, and each other line is a scenario. */
export function writeRecord({ outcomes, ...host }: KernelRecord): void {
  const lines = [host, ...Object.entries(outcomes)].map((line) => `${JSON.stringify(line)}\n`);
  writeFileSync(FILE, lines.join(''));
}

export function readRecord(): KernelRecord {
  const lines = readFileSync(FILE, 'utf8').trim().split('\n');
  const [host, ...outcomes] = lines.map((line) => JSON.parse(line));
  return { ...host, outcomes: Object.fromEntries(outcomes) };
}
