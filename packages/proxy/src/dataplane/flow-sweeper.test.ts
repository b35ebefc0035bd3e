import { silentLogger, VirtualClock } from '@wherry/daemon';
import { expect, it } from 'vitest';
import { FlowSweeper } from './flow-sweeper.ts';

it.each([
  [false, ['udp']],
  [true, ['udp', 'tcp']],
])('with sweepsTcp %s, looks for stale entries of %j', async (sweepsTcp, expected) => {
  const clock = new VirtualClock();
  const listed = [];
  const run = async (command) => {
    listed.push(command[command.indexOf('-p') + 1]);
    return { code: 0, stdout: '', stderr: '' };
  };
  const options = { run, sweepsTcp, localAddresses: () => new Set(), clock, logger: silentLogger };
  const changed = ['tcp', 'udp'].map((protocol) => ({ protocol, clusterIp: '10.96.0.5' }));
  await new FlowSweeper(options, new Map()).after(changed);
  await clock.advance(1_000);
  expect(listed).toEqual(expected);
});
