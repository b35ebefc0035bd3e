import { silentLogger } from '@wherry/daemon';
import { expect, it } from 'vitest';
import { FlowSweeper } from './flow-sweeper.ts';

it('looks for stale entries of UDP only', async () => {
  const listed = [];
  const run = async (command) => {
    listed.push(command[command.indexOf('-p') + 1]);
    return { code: 0, stdout: '', stderr: '' };
  };
  const options = { run, localAddresses: () => new Set(), logger: silentLogger };
  const changed = ['tcp', 'udp'].map((protocol) => ({ protocol, clusterIp: '10.96.0.5' }));
  await new FlowSweeper(options, new Map()).after(changed);
  expect(listed).toEqual(['udp']);
});
