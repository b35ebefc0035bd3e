// Three nodes live the same life, in which their kubelet is replaced three times. On the first, the official kubelet is
// only restarted. The others alternate between that and Wherry's, and must look like the first after each step.
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { eventually } from '../../../harness/eventually.ts';
import { canRun } from '../nodes.ts';
import type { Life } from './life.ts';
import { SLOW } from './node.ts';
import { Observer } from './observe.ts';
import { officialKubelet, Stage, wherry } from './stage.ts';

const stage = new Stage(3);
let lives: readonly Life[];
let observers: readonly Observer[];
let official: readonly string[];

/** @param turn how often the kubelet has been replaced */
function kubeletOf(life: Life, turn: number): readonly string[] {
  const index = lives.indexOf(life);
  return index === 0 || (index + turn) % 2 === 1 ? official : wherry;
}

/** The lines that only one of two nodes has. */
function differences(judge: readonly string[], other: readonly string[], name: string): readonly string[] {
  return [
    ...judge.filter((line) => !other.includes(line)).map((line) => `${name} lacks: ${line}`),
    ...other.filter((line) => !judge.includes(line)).map((line) => `${name} has:   ${line}`),
  ];
}

/**
 * Takes a step on all nodes, and waits until they look alike.
 * @param check what the first node must show, so that equal nodes are not all wrong
 */
async function everywhere(step: (life: Life) => Promise<unknown>, check: (seen: string) => void): Promise<void> {
  await Promise.all(lives.map(step));
  const compare = async () => {
    const [judge, ...others] = await Promise.all(observers.map((observer) => observer.observe()));
    const found = others.flatMap((other, index) => differences(judge, other, lives[index + 1].node.name));
    if (found.length > 0) {
      throw new Error(`\n${found.join('\n')}`);
    }
    check(judge.join('\n'));
  };
  await eventually('the nodes look alike', compare, { ...SLOW, everyMs: 3000 });
}

describe.skipIf(!(await canRun()))('a node changes its kubelet (cgroup v1 only)', () => {
  beforeAll(async () => {
    official = await officialKubelet();
    lives = await stage.open();
    observers = lives.map((life) => new Observer(life));
    await Promise.all(lives.map((life) => life.begin(kubeletOf(life, 0))));
  });
  afterAll(() => stage.close());

  test('pods start', () =>
    everywhere(
      (life) => life.arrive('a'),
      (seen) => expect(seen).toMatch(/^a-files: nameserver 192.0.2.53$/m),
    ));

  describe.each([
    { turn: 1, old: 'a', next: 'b' },
    { turn: 2, old: 'b', next: 'c' },
  ])('change $turn', ({ turn, old, next }) => {
    test('nothing restarts, and a pod that was deleted meanwhile is cleaned up', () =>
      everywhere(
        (life) => life.changeKubelet(kubeletOf(life, turn), () => life.deleteByForce(`${old}-orphan`)),
        (seen) => {
          expect(seen).toMatch(new RegExp(`^${old}-files: main: .*"restartCount":0`, 'm'));
          expect(seen).toMatch(new RegExp(`^${old}-done: writes: .*"message":"result"`, 'm'));
          expect(seen).not.toContain(`pods/<${old}-orphan>`);
        },
      ));

    test('containers restart, and one ends', () =>
      everywhere(
        (life) => {
          const restarts = ['files', 'storage', 'devices'].map((kind) => life.restartContainer(`${old}-${kind}`));
          return Promise.all([...restarts, life.end(`${old}-ends`)]);
        },
        (seen) => {
          expect(seen).toMatch(new RegExp(`^${old}-files: main: .*"message":"crashed"`, 'm'));
          expect(seen).toMatch(new RegExp(`^${old}-ends: main: .*"message":"ended"`, 'm'));
        },
      ));

    test('sandboxes are replaced, and a pod is resized', () =>
      everywhere(
        async (life) => {
          await Promise.all(['files', 'storage'].map((kind) => life.replaceSandbox(`${old}-${kind}`)));
          await life.resizeMemory(`${old}-files`, '96Mi');
        },
        (seen) => expect(seen).toMatch(new RegExp(`^${old}-files: main: .*"96Mi".*"restartCount":3`, 'm')),
      ));

    test('new pods arrive, and old ones are deleted', () =>
      everywhere(
        async (life) => {
          await life.arrive(next);
          // The pod with files stays, so that its first kubelet meets it again.
          await life.delete(['storage', 'devices', 'too-large', 'done', 'ends'].map((kind) => `${old}-${kind}`));
        },
        (seen) => expect(seen).not.toMatch(new RegExp(`pods/<${old}-storage>|prepared/${old}$|loop device left`, 'm')),
      ));
  });

  test('the node reboots into its next kubelet', () =>
    everywhere(
      async (life) => {
        // After a reboot upstream fails a pod whose device plugin has not registered yet, and Wherry lets it wait.
        await life.delete(['c-devices']);
        await life.changeKubelet(kubeletOf(life, 3), () => life.node.reboot());
      },
      (seen) => {
        expect(seen).toMatch(/^c-storage: main: .*"ready":true,"restartCount":1/m);
        expect(seen).toContain('c-storage: /v/csi/own:kept');
      },
    ));

  test('deleted pods leave nothing', () =>
    everywhere(
      async (life) => life.delete((await life.pods()).map(({ metadata }) => metadata.name)),
      (seen) => expect(seen.trim()).toBe('volumes in use:'),
    ));
});
