import { PassThrough } from 'node:stream';
import { expect, it } from 'vitest';
import { readWhole } from './streams.ts';

it.each([
  ['is reset', (body: PassThrough) => body.destroy(new Error('read ECONNRESET'))],
  ['is aborted', (body: PassThrough) => body.emit('aborted')],
])('a body that %s is a bad request, not an error of the server', async (_, leave) => {
  const body = new PassThrough();
  const reading = readWhole(body, 100);
  body.write('{"kind":');
  leave(body);
  await expect(reading).rejects.toMatchObject({ code: 400, message: 'the connection was closed' });
});
