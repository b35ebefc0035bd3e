import type { Pod } from '@wherry/api';
import { expect, it } from 'vitest';
import { indexBackoffLeftMs } from './failures.ts';

const at = (second: number) => `2025-01-01T00:00:0${second}Z`;
const status = (name: string, second?: number) => ({
  name,
  image: '',
  imageID: '',
  ready: false,
  restartCount: 0,
  state: second === undefined ? {} : { terminated: { exitCode: 1, finishedAt: at(second) } },
});
const spec = { containers: [{ name: 'a' }], initContainers: [{ name: 'side', restartPolicy: 'Always' }] };
const ready = (value: string) => [{ type: 'Ready', status: value, lastTransitionTime: at(3) }];

it.each<[string, Pod['status'], number]>([
  ['its last sidecar ends', { containerStatuses: [status('a', 1)], initContainerStatuses: [status('side', 2)] }, 2],
  [
    'it becomes unready, while a container runs',
    { containerStatuses: [status('a', 1), status('b')], conditions: ready('False') },
    3,
  ],
  ['it is deleted, while it is ready', { conditions: ready('True') }, 4],
])('the back-off after a failed pod begins when %s', (_, podStatus, second) => {
  const pod = { metadata: { creationTimestamp: at(0), deletionTimestamp: at(4) }, spec, status: podStatus ?? {} };
  expect(indexBackoffLeftMs(pod, Date.parse(at(5)))).toBe(5_000 + second * 1_000);
});
