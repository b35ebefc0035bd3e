import { readExperiment } from '@wherry/lab';
import { expect, test } from 'vitest';
import { checkOfficialExperiment } from './official-faults.ts';

const slowDisk = { fault: 'slow-disk', target: 'store', delay: '1s', for: '1m' };
const partition = { fault: 'partition', target: ['controller-manager-leader', 'apiserver'], for: '1m' };

test.each([
  [slowDisk, ['etcd'], 0, '"slow-disk" on the official etcd'],
  [slowDisk, ['apiserver'], 0, undefined],
  [{ run: 'store recover --yes' }, ['etcd'], 0, "works on Wherry's store only"],
  [{ until: { run: 'store recover', matches: 'alone' } }, ['etcd'], 0, "works on Wherry's store only"],
  [{ run: 'store snapshot restore a.db' }, ['etcd'], 0, undefined],
  [{ run: 'up --etcd-arg check-quorum=false' }, ['etcd'], 0, 'has no flag'],
  [{ fault: 'kill', target: 'store', for: '1m' }, ['etcd'], 1000, undefined],
  [partition, ['controller-manager'], 0, undefined],
  [partition, ['controller-manager'], 1000, 'takes root'],
])('%j on %j as user %d: %s', (step, official, userId, refusal) => {
  const experiment = readExperiment('test', JSON.stringify({ title: 'test', steps: [step] }));
  const check = () => checkOfficialExperiment({ userId, platform: 'linux' }, experiment, official);
  if (refusal === undefined) {
    expect(check).not.toThrow();
  } else {
    expect(check).toThrow(refusal);
  }
});
