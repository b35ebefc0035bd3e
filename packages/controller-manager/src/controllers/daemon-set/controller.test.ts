import { resources } from '@wherry/api';
import { expect, onTestFinished, test } from 'vitest';
import { World } from '../../testing/world.ts';

const template = (image) => ({ metadata: { labels: { app: 'a' } }, spec: { containers: [{ name: 'c', image }] } });

test.each([['RollingUpdate'], ['OnDelete']])(
  'under %s, a corrected template does not wait for the back-off of the old one',
  async (type) => {
    const world = new World('daemonset-controller');
    onTestFinished(() => world.close());
    const isFixed = (pod) => pod.spec.containers[0].image === 'fixed';
    world.outcome = (pod) => ({ phase: isFixed(pod) ? 'Running' : 'Failed', ready: isFixed(pod) });
    await world.addNode('n');
    const spec = { selector: { matchLabels: { app: 'a' } }, template: template('broken'), updateStrategy: { type } };
    await world.client.create(resources.daemonsets, { metadata: { name: 'agent', namespace: 'ns' }, spec });
    // The failed pods are deleted after 0, 1, 3, 7, 15, 31 and 63 s.
    await world.run(70_000);
    expect(world.api.writes.filter((write) => write.startsWith('DELETE pods')).length).toBeLessThan(20);
    await world.client.patch(
      resources.daemonsets,
      'agent',
      { spec: { template: template('fixed') } },
      { namespace: 'ns' },
    );
    await world.run(2_000);
    expect(world.api.list(resources.pods).map(isFixed)).toEqual([true]);
  },
);
