import type { BoundPod } from '@wherry/api';
import { Scope, silentLogger, VirtualClock } from '@wherry/daemon';
import { expect, it, onTestFinished, vi } from 'vitest';
import { CONFIG_MIRROR_ANNOTATION } from '../podspec/pod-kind.ts';
import { keepMirrorPods, type MirrorPodsOptions } from './mirror-pods.ts';
import { StaticPods } from './static-pods.ts';

it('keeps the mirror of a removed manifest until its pod has terminated', async () => {
  const clock = new VirtualClock();
  const logger = silentLogger;
  const scope = new Scope('test', logger, (_, error) => expect.unreachable(String(error)));
  onTestFinished(() => scope.close());
  const key = 'kube-system/etcd-n';
  const metadata = { namespace: 'kube-system', name: 'etcd-n', annotations: { [CONFIG_MIRROR_ANNOTATION]: 'hash' } };
  const mirror = { metadata } as unknown as BoundPod;
  const pods = {
    synced: async () => {},
    get: () => mirror,
    onChange: (handler: (change: object) => void) => handler({ key, object: mirror }),
  };
  const client = { delete: vi.fn(async () => mirror) };
  const statics = new StaticPods({ path: undefined, nodeName: 'n', clock, logger });
  await statics.read();
  const terminating = new Set([key]);
  const api = { client, pods } as unknown as Pick<MirrorPodsOptions, 'client' | 'pods'>;
  const isTerminating = (each: string) => terminating.has(each);
  keepMirrorPods({ ...api, statics, isTerminating, node: () => undefined, clock, logger, scope });

  await clock.advance(30_000);
  expect(client.delete).not.toHaveBeenCalled();
  terminating.clear();
  await clock.advance(1_000);
  expect(client.delete).toHaveBeenCalledOnce();
});
