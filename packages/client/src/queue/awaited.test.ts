import { StatusError } from '@wherry/api';
import { expect, test } from 'vitest';
import { awaitedAfter } from './awaited.ts';

const status = (code, message) => new StatusError({ kind: 'Status', status: 'Failure', code, message });

test.each([
  [new Error('connect ECONNREFUSED'), 'api'],
  [status(504, 'Timeout: request did not complete'), 'api'],
  [status(429, 'Too many requests'), 'api'],
  [status(403, 'pods "a" is forbidden: exceeded quota: small, requested: pods=1'), ['resourcequotas/shop/small']],
  [status(403, 'error looking up service account shop/late: not found'), ['serviceaccounts/shop/late']],
  [
    status(500, 'Internal error occurred: failed calling webhook "a.example.com"'),
    ['mutatingwebhookconfigurations', 'validatingwebhookconfigurations'],
  ],
  [status(409, 'the object has been modified'), undefined],
])('after %s a request awaits %j', (error, awaited) => {
  expect(awaitedAfter(error, 'shop')).toEqual(awaited);
});
