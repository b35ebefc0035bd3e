import { expect, test } from 'vitest';
import { textLine } from '../../packages/daemon/src/logging/text-line.ts';
import { loggedErrors } from '../containers/machines/logged-errors.ts';

const lines = [
  [40, 'proxy', 'Failed to watch', { message: 'connection refused' }],
  [40, 'kube-apiserver', 'request failed', { message: 'the store cannot be reached' }],
  [50, 'kubelet', 'background work failed', { message: 'no space' }],
  [40, 'scheduler', 'Error scheduling pod; retrying', { type: 'TypeError', message: 'a is undefined', stack: 'at b' }],
  [50, 'store', 'request failed', { message: 'no space' }],
].map(([level, component, msg, err]) =>
  textLine(JSON.stringify({ level, time: '2027-01-02T00:00:00.000Z', component, err, msg }), 1),
);

test("errors and bugs are found in a machine's text logs, and warnings are not", () => {
  expect(Object.keys(loggedErrors(lines.join('\n'), false))).toEqual(['kubelet', 'scheduler', 'store']);
  expect(Object.keys(loggedErrors(lines.join('\n'), true))).toEqual(['scheduler']);
});
