import { replayLink } from '@wherry/playground';
import { expect, onTestFinished, test } from 'vitest';
import { startSite, VERSION } from './site.ts';

test('a visitor kills the leader, scales, and drops a message; the link replays that in Node.js', async () => {
  const site = await startSite();
  onTestFinished(() => site.close());
  const { page, press, shows, enter, share } = await site.open();
  await shows('.service', '3/3 ready');
  await shows('.service', /None of the last \d+ requests failed/);
  // As upstream's, the API server sends requests to every member of the store.
  await expect.poll(() => page.locator('.wires [data-from="apiserver-1"]').count()).toBe(3);

  await page.locator('.stores .card:has(.leader)').click();
  await press('Kill');
  await shows('.stores .card', 'not running');
  await shows('.guide', '500 times slower');
  await shows('.guide', /store-\d leads now/);
  await shows('.stores .leader', /term [2-9]/);
  await enter('kubectl scale deployment echo --replicas 4', 'deployment.apps/echo scaled');
  await shows('.service', '4/4 ready');
  await shows('.tree', /Deploymentecho4 of 4 ready.*ReplicaSetrevision 14 of 4 ready/);

  await press('Pause');
  await enter('label pod --all seen=yes', 'seen=yes');
  await press('Step');
  // The dialog opens only when the step has ended. Which message it has reached depends on the moment of the pause.
  await share();
  await page.locator('.message').last().getByText('Drop', { exact: true }).click();
  await shows('.toast', 'Dropped');
  await press('Play');
  await shows('.xterm-rows', 'labeled');

  const { link, trace } = await share();
  const transcript = [];
  const write = (text) => transcript.push(text);
  const options = { version: VERSION, nextTurn: setImmediate, write, signal: new AbortController().signal };
  expect(await replayLink(link, options)).toEqual({ version: VERSION, trace });
  expect(transcript.join('')).toContain('$ kubectl scale deployment echo --replicas 4\ndeployment.apps/echo scaled\n');
  expect(site.mishaps).toEqual([]);
});
