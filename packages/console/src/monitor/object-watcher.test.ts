import { once } from 'node:events';
import { expired } from '@wherry/api';
import { systemClock } from '@wherry/daemon';
import { expect, onTestFinished, test } from 'vitest';
import { ObjectWatcher } from './object-watcher.ts';
import { realLimits } from './watching.ts';

/** A cluster at revision 100, compacted up to 37, whose watch cache starts at 60. One pod changes at each revision. */
function start() {
  const pod = (revision) => ({ metadata: { name: 'p', namespace: 'n', resourceVersion: String(revision) } });
  const client = {
    async list({ resource }, { resourceVersion = '100' }) {
      if (Number(resourceVersion) < 37) {
        throw expired('The resourceVersion for the provided list is too old.');
      }
      return { metadata: { resourceVersion }, items: resource === 'pods' ? [pod(resourceVersion)] : [] };
    },
    async *watch({ resource }, { resourceVersion, signal }) {
      if (Number(resourceVersion) < 60) {
        throw expired(`too old resource version: ${resourceVersion} (60)`);
      }
      for (let at = Number(resourceVersion) + 1; resource === 'pods' && at <= 100; at++) {
        yield { type: 'MODIFIED', object: pod(at) };
      }
      if (!signal.aborted) {
        await once(signal, 'abort');
      }
    },
  };
  const stop = new AbortController();
  const watcher = new ObjectWatcher(client, { clock: systemClock, limits: realLimits, tell() {} });
  const ended = watcher.run(stop.signal);
  onTestFinished(() => {
    stop.abort();
    return ended;
  });
  return watcher;
}

test("replays the watch cache's history, asks the store for what is older, and says what is compacted", async () => {
  const watcher = start();
  await expect.poll(() => watcher.journal.changes.length).toBe(40);
  expect([watcher.oldest, watcher.journal.floor, watcher.revision]).toEqual([37, 60, 100]);
  for (const revision of [37, 59, 60, 99]) {
    expect((await watcher.at(revision)).get('pods/n/p').revision).toBe(revision);
  }
  await expect(watcher.at(36)).rejects.toThrow(/Revision 36 has been compacted.*oldest that is left is 37/);
  await expect(watcher.at(101)).rejects.toThrow('There is no revision 101 yet');
});
