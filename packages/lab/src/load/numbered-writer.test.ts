import { type ConfigMap, conflict, notFound, resources } from '@wherry/api';
import type { ApiClient } from '@wherry/client';
import { systemClock } from '@wherry/daemon';
import { expect, it, onTestFinished, vi } from 'vitest';
import { History } from './history.ts';
import { NumberedWriter } from './numbered-writer.ts';

/** In-memory ConfigMaps with injectable failures. */
class Memory {
  readonly objects = new Map<string, ConfigMap>();
  /** Called before each write is answered; an error that it throws becomes the response. */
  beforeAnswer: (count: number) => void = () => {};
  /** Awaited before a conflict is answered. */
  beforeConflict = async () => {};
  #revision = 0;

  get client(): ApiClient {
    const name = (object: ConfigMap): string => object.metadata?.name ?? '';
    const write = async (object: ConfigMap): Promise<ConfigMap> => {
      this.#revision += 1;
      const written = { ...object, metadata: { ...object.metadata, resourceVersion: String(this.#revision) } };
      this.objects.set(name(object), written);
      this.beforeAnswer(this.#revision);
      return written;
    };
    const fake = {
      create: async (_: unknown, object: ConfigMap) => write(object),
      update: async (_: unknown, object: ConfigMap) => {
        const present = this.objects.get(name(object))?.metadata?.resourceVersion;
        if (present === object.metadata?.resourceVersion) {
          return write(object);
        }
        await this.beforeConflict();
        throw conflict(resources.configmaps, name(object), 'changed');
      },
      get: async (_: unknown, wanted: string) => {
        const found = this.objects.get(wanted);
        if (found === undefined) {
          throw notFound(resources.configmaps, wanted);
        }
        return found;
      },
      list: async () => ({ items: [...this.objects.values()] }),
    };
    return fake as unknown as ApiClient;
  }
}

async function written(memory: Memory, more: number): Promise<NumberedWriter> {
  const writer = new NumberedWriter({
    client: memory.client,
    clock: systemClock,
    namespace: 'x',
    writers: 2,
    everyMs: 1,
  });
  writer.start();
  await expect.poll(() => writer.acknowledged, { interval: 5 }).toBeGreaterThan(more);
  await writer.stop();
  return writer;
}

it('NumberedWriter reports nothing when all writes are present, including unacknowledged ones', async () => {
  const memory = new Memory();
  memory.beforeAnswer = (count) => {
    if (count % 7 === 0) {
      throw new Error('connection lost');
    }
  };
  const writer = await written(memory, 60);
  expect(await writer.problems()).toEqual([]);
  expect(writer.failures.get('connection lost')).toBeGreaterThan(5);
});

it('NumberedWriter finds lost and rolled-back writes', async () => {
  const memory = new Memory();
  const writer = await written(memory, 60);
  const [gone = '', back = ''] = memory.objects.keys();
  memory.objects.delete(gone);
  memory.objects.set(back, { metadata: { name: back }, data: { number: '0' } });
  expect(await writer.problems()).toEqual([
    `${gone} was acknowledged and is not there`,
    expect.stringMatching(new RegExp(`^${back} has 0, acknowledged was [1-9]`)),
  ]);
});

it('NumberedWriter measures the longest time without an acknowledgement', async () => {
  const writer = await written(new Memory(), 10);
  const times = writer.acknowledgedMs;
  const pauses = times.slice(1).map((time, index) => time - (times[index] ?? 0));
  expect(writer.longestGapMs(times[0] ?? 0, times.at(-1) ?? 0)).toBe(Math.max(...pauses));
});

it('NumberedWriter goes on writing while a stale update waits for its answer', async () => {
  const memory = new Memory();
  const answer = Promise.withResolvers();
  memory.beforeConflict = vi.fn(() => answer.promise);
  const history = new History(systemClock);
  const writer = new NumberedWriter({ client: memory.client, clock: systemClock, namespace: 'x', everyMs: 1, history });
  onTestFinished(() => Promise.all([writer.stop(), answer.resolve()]));
  writer.start();
  await expect.poll(() => memory.beforeConflict.mock.calls.length).toBeGreaterThan(0);
  await expect.poll(() => writer.acknowledged).toBeGreaterThan(60);
});
