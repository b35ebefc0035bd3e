import { expect, it } from 'vitest';
import { logError } from './log-error.ts';

it.each([
  [400, 'BadRequest', 'text'],
  [401, 'Unauthorized', 'the server has asked for the client to provide credentials ( pods/log web)'],
  [403, 'Forbidden', 'text ( pods/log web)'],
  [404, 'NotFound', 'the server could not find the requested resource ( pods/log web)'],
  [500, 'InternalError', 'Internal error occurred: text'],
  [502, 'InternalError', 'an error on the server ("text") has prevented the request from succeeding ( pods/log web)'],
])("passes on a kubelet's %i for a log", (code, reason, message) => {
  expect(logError(code, 'text', 'web').status).toMatchObject({ code, reason, message });
});
