// The contract of `Cluster`: what the shared commands do on every kind of cluster. Each kind's suite plays this table.
import { expect } from 'vitest';
import { eventually } from './eventually.ts';
import type { Finished } from './run.ts';

/** A healthy cluster with one worker at least, and no faults. Each case leaves it so. */
export interface ContractSubject {
  /** Runs `wherry <words>` with the flag that selects the cluster. */
  wherry(words: readonly string[]): Promise<{ readonly code: number; readonly output: string }>;
  /** Calls `check` until it does not throw, while the cluster's time passes. */
  until(what: string, check: () => Promise<void>): Promise<void>;
  /** False for hosts without a power switch, which must refuse `node kill`. */
  readonly switchesNodes: boolean;
}

async function succeed(subject: ContractSubject, line: string): Promise<string> {
  const { code, output } = await subject.wherry(line.split(' '));
  expect(code, `${line}: ${output}`).toBe(0);
  return output;
}

async function refusal(subject: ContractSubject, line: string): Promise<string> {
  const { code, output } = await subject.wherry(line.split(' '));
  expect(code, `${line}: ${output}`).toBe(1);
  return output;
}

async function statusOf(subject: ContractSubject) {
  const output = await succeed(subject, 'status -o json');
  return JSON.parse(output.slice(output.indexOf('{'), output.lastIndexOf('}') + 1));
}

async function first(subject: ContractSubject, kind: string): Promise<string> {
  return (await statusOf(subject)).daemons.find((daemon) => daemon.kind === kind).name;
}

async function stateOf(subject: ContractSubject, name: string): Promise<string | undefined> {
  const rows = (await succeed(subject, 'daemon list')).split('\n').map((row) => row.split(/ +/));
  return rows.find((row) => row[0] === name)?.[3];
}

function untilState(subject: ContractSubject, name: string, state: string): Promise<void> {
  return subject.until(`${name} is ${state}`, async () => expect(await stateOf(subject, name)).toBe(state));
}

function untilHealthy(subject: ContractSubject): Promise<void> {
  return subject.until('the cluster is healthy', async () => expect((await statusOf(subject)).healthy).toBe(true));
}

const idOf = (added: string): string => /^(\w+): /m.exec(added)?.[1] ?? '';

export const clusterContract: readonly (readonly [string, (subject: ContractSubject) => Promise<void>])[] = [
  [
    'status has every kind of daemon, and one leader of each kind that elects one',
    async (subject) => {
      await untilHealthy(subject);
      expect(await succeed(subject, 'status')).toMatch(/^NAME +KIND +PID +STATUS +LEADER +ADDRESSES/m);
      await subject.until('each kind has its leader', async () => {
        const { daemons, faults } = await statusOf(subject);
        expect(daemons.map(({ kind }) => kind)).toEqual(expect.arrayContaining(['apiserver', 'kubelet']));
        const leaders = daemons.filter(({ leader }) => leader).map(({ kind }) => kind);
        expect([leaders.sort(), faults]).toEqual([['controller-manager', 'scheduler', 'store'], []]);
      });
    },
  ],
  [
    'daemon list has the same columns, and a wrong name is refused with the right ones',
    async (subject) => {
      expect(await succeed(subject, 'daemon list')).toMatch(/^NAME +KIND +PID +STATE +STARTED$/m);
      expect(await refusal(subject, 'daemon kill xyzzy')).toContain(await first(subject, 'scheduler'));
      expect(await refusal(subject, 'fault add kill xyzzy')).toContain('There is no "xyzzy" in this cluster');
      expect(await succeed(subject, 'fault list')).toContain('No faults');
    },
  ],
  [
    "a daemon's log has the last lines",
    async (subject) => {
      const name = await first(subject, 'controller-manager');
      expect((await succeed(subject, `daemon logs ${name} --tail 2`)).trimEnd().split('\n')).toHaveLength(2);
    },
  ],
  [
    'a daemon that is killed or paused stays so until it is started or resumed',
    async (subject) => {
      const name = await first(subject, 'kubelet');
      expect(await succeed(subject, `daemon pause ${name}`)).toContain(`${name} paused`);
      await untilState(subject, name, 'paused');
      await succeed(subject, `daemon resume ${name}`);
      await untilState(subject, name, 'running');

      expect(await succeed(subject, `daemon kill ${name}`)).toContain(`${name} killed`);
      await untilState(subject, name, 'gone');
      expect((await subject.wherry(['status'])).code).toBe(2);
      expect(await refusal(subject, `daemon pause ${name}`)).toContain('does not run');
      expect(await succeed(subject, `daemon start ${name}`)).toContain(`${name} started`);
      expect(await succeed(subject, `daemon start ${name}`)).toContain('runs already');
      await untilHealthy(subject);
    },
  ],
  [
    'a fault is listed with its hits, and holds its daemon until it is cleared',
    async (subject) => {
      const name = await first(subject, 'scheduler');
      const id = idOf(await succeed(subject, `fault add kill ${name} --for 10m`));
      await untilState(subject, name, 'gone');
      const row = new RegExp(`^${id} +kill ${name} +wherry fault add +\\d+s +1$`, 'm');
      expect(await succeed(subject, 'fault list')).toMatch(row);
      expect((await statusOf(subject)).faults).toMatchObject([{ id, kind: 'kill' }]);
      expect(await refusal(subject, `daemon start ${name}`)).toContain(`stays down until fault ${id} ends`);
      expect(await succeed(subject, `fault clear ${id}`)).toContain(`${id} ended`);
      await untilHealthy(subject);
    },
  ],
  [
    'a fault ends by itself',
    async (subject) => {
      const name = await first(subject, 'kubelet');
      await succeed(subject, `fault add pause ${name} --for 1s`);
      await subject.until('it has ended', async () =>
        expect(await succeed(subject, 'fault list')).toContain('No faults'),
      );
      await untilState(subject, name, 'running');
    },
  ],
  [
    'a node is killed and started',
    async (subject) => {
      const kubelet = (await statusOf(subject)).daemons.findLast(({ kind }) => kind === 'kubelet').name;
      const node = kubelet.replace('kubelet-', '');
      if (!subject.switchesNodes) {
        await refusal(subject, `node kill ${node}`);
        return;
      }
      expect(await refusal(subject, 'node kill xyzzy')).toContain(node);
      expect(await succeed(subject, `node kill ${node}`)).toContain(`node ${node} killed`);
      await untilState(subject, kubelet, 'gone');
      expect(await succeed(subject, `node start ${node}`)).toContain(`node ${node} started`);
      await untilHealthy(subject);
    },
  ],
];

/** @param wherry runs a command on a real cluster */
export function realSubject(
  wherry: (words: readonly string[]) => Promise<Finished>,
  switchesNodes = true,
): ContractSubject {
  return {
    async wherry(words) {
      const { code, stdout, stderr } = await wherry(words);
      return { code, output: stdout + stderr };
    },
    until: (what, check) => eventually(what, check, { timeoutMs: 300_000 }),
    switchesNodes,
  };
}
