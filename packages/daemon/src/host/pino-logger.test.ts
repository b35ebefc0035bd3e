import { expect, test } from 'vitest';
import { serializeError } from './pino-logger.ts';

test('a logged error names each cause once, and keeps its fields', () => {
  const refused = new Error('connection refused');
  const quoting = new Error('Cannot reach the store: connection refused', { cause: refused });
  const repeating = new Error(quoting.message, { cause: quoting });
  const error = Object.assign(new RangeError('Cannot list pods', { cause: repeating }), { code: 7 });
  expect(serializeError(error)).toMatchObject({
    type: 'RangeError',
    message: 'Cannot list pods: Cannot reach the store: connection refused',
    code: 7,
  });
});

test('an error that is its own cause can be logged', () => {
  const error = new Error('again');
  error.cause = error;
  expect(serializeError(error).message).toBe('again');
});
