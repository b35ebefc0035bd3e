import { join } from 'node:path';
import { repository } from '../../harness/repository.ts';
import type { OwnMachine } from '../../lab/own-machine.ts';

/** Creates objects of the core group. */
export async function create(machine: OwnMachine, objects: readonly object[]): Promise<void> {
  const items = objects.map((object) => ({ apiVersion: 'v1', ...object }));
  const list = JSON.stringify({ apiVersion: 'v1', kind: 'List', items });
  await machine.run('sh', '-c', 'printf %s "$1" | sh "$0" create -f -', join(repository, 'wherry'), list);
}

/** The body of a GET from the machine itself. */
export function fetchOn(machine: OwnMachine, address: string): Promise<string> {
  const script = `console.log(await (await fetch('http://${address}', { signal: AbortSignal.timeout(3000) })).text())`;
  return machine.run(process.execPath, '-e', script);
}

/** Runs `docker`. The socket is named, so that no Docker context can lead a prune to another engine. */
export const dockerOn =
  (machine: OwnMachine) =>
  (...words: readonly string[]): Promise<string> =>
    machine.run('docker', '--host=unix:///run/docker.sock', ...words);
