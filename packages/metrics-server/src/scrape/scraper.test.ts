import type { Node } from '@wherry/api';
import { InformerCache } from '@wherry/client';
import { createMetrics, Scope, silentLogger, VirtualClock } from '@wherry/daemon';
import { expect, it } from 'vitest';
import { Readings } from '../usage/readings.ts';
import { Scraper } from './scraper.ts';

it('scrapes new nodes twice in quick succession, and all nodes periodically', async () => {
  const clock = new VirtualClock(0);
  const nodes = new InformerCache<Node>({}, (node) => node);
  const asked: string[] = [];
  const read = (node: Node) => {
    const name = node.metadata?.name ?? '';
    asked.push(`${name}@${clock.now() / 1000}`);
    if (name === 'silent') {
      return Promise.reject(new Error('no answer'));
    }
    return Promise.resolve(`node_cpu_usage_seconds_total 1 ${clock.now()}\nnode_memory_working_set_bytes 1\n`);
  };
  const readings = new Readings(15_000);
  const scraper = new Scraper({
    nodes,
    read,
    readings,
    resolutionMs: 15_000,
    clock,
    logger: silentLogger,
    metrics: createMetrics(),
  });
  const scope = new Scope('test', silentLogger);
  scope.run('scrape', (signal) => scraper.run(signal));
  expect(scraper.isReady).toBe(false);
  nodes.replace([{ metadata: { name: 'a' } }, { metadata: { name: 'silent' } }], '1');
  await clock.advance(17_000);
  expect(asked.toSorted()).toEqual(['a@0', 'a@1', 'a@15', 'silent@0', 'silent@15']);
  expect(scraper.isReady).toBe(true);
  expect(readings.node('a')?.cpuNanoCores).toBe(0);
  nodes.remove('a');
  await clock.advance(15_000);
  expect(readings.node('a')).toBeUndefined();
  await scope.close();
});
