import { ApiClient } from '@wherry/client';
import { expect, it } from 'vitest';
import { LivePods } from './live-pods.ts';

it('gives callers that arrive during a list one shared next list', async () => {
  const lists: string[] = [];
  const answers: ((names: readonly string[]) => void)[] = [];
  async function* text(names: readonly string[]): AsyncGenerator<Uint8Array> {
    yield Buffer.from(JSON.stringify({ items: names.map((name) => ({ metadata: { name } })) }));
  }
  const client = new ApiClient({
    request: async ({ path }) => {
      lists.push(path);
      const names = await new Promise<readonly string[]>((resolve) => answers.push(resolve));
      return { status: 200, headers: {}, body: text(names) };
    },
    close: async () => undefined,
  });
  const pods = new LivePods(client, new AbortController().signal);
  const names = async (namespace: string) => (await pods.list(namespace)).map(({ metadata }) => metadata?.name);
  const asked = [names('ns'), names('ns'), names('ns'), names('other')];
  expect(lists).toEqual(['/api/v1/namespaces/ns/pods', '/api/v1/namespaces/other/pods']);
  answers[0]?.(['old']);
  answers[1]?.([]);
  expect(await asked[0]).toEqual(['old']);
  await expect.poll(() => answers.length).toBe(3);
  answers[2]?.(['new']);
  expect(await Promise.all(asked)).toEqual([['old'], ['new'], ['new'], []]);
  const again = names('ns');
  expect(lists.length).toBe(4);
  answers[3]?.([]);
  expect(await again).toEqual([]);
});
