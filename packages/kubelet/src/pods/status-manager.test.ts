import { Scope, silentLogger } from '@wherry/daemon';
import { stallFreeClock } from '@wherry/daemon/testing';
import { expect, it, onTestFinished } from 'vitest';
import { StatusManager } from './status-manager.ts';
import { QuickRetries } from './status-retries.ts';

it('writes the final status before it deletes a pod that has ended during an earlier write', async () => {
  const metadata = { namespace: 'default', name: 'a', uid: 'u', deletionTimestamp: '2025-01-01T00:00:00Z' };
  const pod = { metadata, spec: { nodeName: 'node-1' }, status: { phase: 'Pending' } };
  const phases = [];
  const deleted = Promise.withResolvers();
  const client = {
    async patch(_resource, _name, { status }) {
      phases.push(status.phase);
      if (status.phase === 'Running') {
        manager.set(pod, { phase: 'Failed' });
        manager.finish('u');
      }
      return { metadata: { ...metadata, resourceVersion: String(phases.length) }, status };
    },
    delete: async () => deleted.resolve([...phases]),
  };
  const scope = new Scope('test', silentLogger);
  onTestFinished(() => scope.close());
  const manager = new StatusManager({
    client: () => client,
    pods: { get: () => pod },
    clock: stallFreeClock,
    logger: silentLogger,
    scope,
    writers: 1,
    Retries: QuickRetries,
  });
  manager.start();
  manager.set(pod, { phase: 'Running' });
  expect(await deleted.promise).toEqual(['Running', 'Failed']);
});
