import { createMetrics, Scope, silentLogger, VirtualClock } from '@wherry/daemon';
import { expect, it } from 'vitest';
import { QueueMetrics } from './queue-metrics.ts';
import { runWorkers } from './run-workers.ts';
import { WorkQueue } from './work-queue.ts';

it('shows the backlog of a busy worker, and how long each key waited', async () => {
  const clock = new VirtualClock();
  const metrics = createMetrics();
  const scope = new Scope('test', silentLogger);
  const queue = new WorkQueue(clock);
  const measured = { queues: new QueueMetrics(metrics), clock };
  const reconcile = () => clock.sleep(2_000);
  runWorkers({ name: 'q', queue, workers: 1, scope, logger: silentLogger, metrics: measured, reconcile });
  queue.add('a');
  await clock.advance(500);
  for (const key of ['a', 'a', 'b', 'b']) {
    queue.add(key);
  }
  const busy = await metrics.registry.metrics();
  expect(busy).toContain('workqueue_adds_total{name="q"} 3\n');
  expect(busy).toContain('workqueue_unfinished_work_seconds{name="q"} 0.5\n');
  expect(busy).toContain('workqueue_depth{name="q"} 1\n');
  await clock.advance(10_000);
  const idle = await metrics.registry.metrics();
  // The first "a" did not wait, "b" waited 1.5 s, and the second "a" 3.5 s.
  expect(idle).toContain('workqueue_queue_duration_seconds_sum{name="q"} 5\n');
  expect(idle).toContain('workqueue_work_duration_seconds_sum{name="q"} 6\n');
  await scope.close();
});
