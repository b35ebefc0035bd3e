import { resources } from '@wherry/api';
import { expect, it } from 'vitest';
import { FedStream, json, ScriptedTransport } from '../testing/scripted-transport.ts';
import { ApiClient } from './api-client.ts';

it('reads, watches and writes an int64 digit for digit', async () => {
  const job = { metadata: { name: 'j', namespace: 'd' }, spec: { activeDeadlineSeconds: 9223372036854775807n } };
  const stream = new FedStream();
  stream.send('ADDED', job);
  stream.end();
  const transport = new ScriptedTransport(({ path }) => (path.includes('watch') ? stream.response() : json(job)));
  const client = new ApiClient(transport);
  const [listed] = await Array.fromAsync(client.watch(resources.jobs));
  expect(listed).toMatchObject({ object: job });
  expect(await client.update(resources.jobs, listed?.object ?? {})).toEqual(job);
  expect(transport.requests[1]?.body).toContain('"activeDeadlineSeconds":9223372036854775807');
});
