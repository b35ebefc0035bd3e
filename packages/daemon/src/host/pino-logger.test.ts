import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { expect, it } from 'vitest';

const program = `
import { createLogger, VirtualClock } from '${new URL('../index.ts', import.meta.url)}';
const clock = new VirtualClock();
const logger = createLogger('test', 'info', clock);
for (let i = 0; i < 2_500; i++) {
  logger.child({ i }).warn({}, 'repeated');
  logger.info({}, 'usual');
}
logger.error({}, 'another');
await clock.advance(2_000);
for (let i = 0; i < 3; i++) logger.error({ late: i }, 'repeated');
`;

it('logs a warning 2,000 times, then once a second with the number skipped', async () => {
  const { stdout } = await promisify(execFile)(process.execPath, ['--input-type=module', '--eval', program]);
  const lines = stdout
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));
  const { repeated, usual, another } = Object.groupBy(lines, ({ msg }) => msg);
  expect([repeated.length, usual.length, another.length]).toEqual([2_002, 2_500, 1]);
  expect(repeated.slice(-3).map(({ i, late, skippedRepeats }) => [i, late, skippedRepeats])).toEqual([
    [1_999, undefined, undefined],
    [undefined, 0, 500],
    [undefined, 1, undefined],
  ]);
});
