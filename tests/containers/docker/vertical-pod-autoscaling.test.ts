import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { milliValue, type PodList } from '@wherry/api';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { eventually } from '../../harness/eventually.ts';
import { repository } from '../../harness/repository.ts';
import { cluster } from './shared-cluster.ts';

const namespace = 'vertical-pod-autoscaling';
const example = readFileSync(join(repository, 'examples/vertical-pod-autoscaler.yaml'), 'utf8');

beforeAll(async () => {
  await cluster.wherryOk(['up', '--vertical-pod-autoscaler']);
  await cluster.kubectlOk(['create', 'namespace', namespace]);
});
afterAll(async () => {
  await cluster.kubectlOk(['delete', 'namespace', namespace]);
  await cluster.wherryOk(['up', '--no-vertical-pod-autoscaler']);
});

/** The example's pods request 10m, so any higher request comes from the autoscaler. */
const grownPods = async () => {
  const { items } = await cluster.get<PodList>(['pods', '-n', namespace, '--field-selector', 'status.phase=Running']);
  return items.filter(({ spec }) => milliValue(spec?.containers[0]?.resources?.requests?.['cpu'] ?? '0') > 25);
};

it('busy pods are replaced by pods with the recommended requests', async () => {
  await cluster.apply(example, ['-n', namespace]);
  await eventually('both are replaced', async () => expect(await grownPods()).toHaveLength(2));
  const row = await cluster.kubectlOk(['get', 'vpa', 'hamster', '-n', namespace, '--no-headers']);
  expect(row).toMatch(/^hamster\s+Recreate\s+\d+m\s+262144k\s+True\s/);
  const events = await cluster.kubectlOk(['get', 'events', '-n', namespace, '--field-selector', 'reason=EvictedByVPA']);
  expect(events).toContain('Pod was evicted by VPA Updater to apply resource recommendation.');
});

it('busy pods are resized in place if the update mode allows it', async () => {
  const inPlace = example
    .replaceAll('hamster', 'gerbil')
    .replace('  targetRef:', '  updatePolicy:\n    updateMode: InPlaceOrRecreate\n  targetRef:');
  await cluster.apply(inPlace, ['-n', namespace]);
  await eventually('both have grown', async () => {
    const gerbils = (await grownPods()).filter(({ metadata }) => metadata?.name?.startsWith('gerbil'));
    expect(gerbils.map(({ metadata }) => metadata?.annotations)).toEqual([
      { vpaInPlaceUpdated: 'true', vpaObservedContainers: 'gerbil' },
      { vpaInPlaceUpdated: 'true', vpaObservedContainers: 'gerbil' },
    ]);
  });
});
