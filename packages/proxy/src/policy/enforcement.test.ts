import { Scope, silentLogger, VirtualClock } from '@wherry/daemon';
import { expect, it } from 'vitest';
import { startEnforcement } from './enforcement.ts';

it("under kube-proxy's name, the proxy leaves the tables of another enforcer alone", async () => {
  const inputs: string[] = [];
  const run = async (_: readonly string[], input = '') => {
    inputs.push(input);
    return { code: 0, stdout: 'table ip wherry-policy\n', stderr: '' };
  };
  await using scope = new Scope('test', silentLogger);
  const options = { clock: new VirtualClock(), logger: silentLogger };
  const { status } = await startEnforcement(
    { mode: 'iptables', isWanted: false, isAwaited: false, run, scope },
    options,
  );
  expect(status.enforced).toBe(false);
  expect(inputs.join()).not.toContain('wherry-policy');
});
