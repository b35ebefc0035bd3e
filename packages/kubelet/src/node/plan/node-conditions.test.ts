import { describe, expect, it } from 'vitest';
import { conditionEvents, type NodeHealth, nodeConditions, sameConditions } from './node-conditions.ts';

const well: NodeHealth = { pressures: [], problems: [] };
const nowMs = Date.UTC(2025, 0, 1);
const of = (health: Partial<NodeHealth>) =>
  Object.fromEntries(
    nodeConditions(undefined, { ...well, ...health }, nowMs).map(({ type, status, reason }) => [
      type,
      `${status} ${reason}`,
    ]),
  );

describe('nodeConditions', () => {
  it('posts a ready status for a healthy node', () => {
    expect(of({})).toEqual({
      MemoryPressure: 'False KubeletHasSufficientMemory',
      DiskPressure: 'False KubeletHasNoDiskPressure',
      PIDPressure: 'False KubeletHasSufficientPID',
      Ready: 'True KubeletReady',
    });
  });

  it('shows each pressure and why the node is not ready', () => {
    const pressed = of({ pressures: ['MemoryPressure', 'DiskPressure', 'PIDPressure'] });
    expect(pressed).toMatchObject({
      MemoryPressure: 'True KubeletHasInsufficientMemory',
      DiskPressure: 'True KubeletHasDiskPressure',
      PIDPressure: 'True KubeletHasInsufficientPID',
    });
    const ready = nodeConditions(undefined, { ...well, problems: ['no network', 'no runtime'] }, nowMs).at(-1);
    expect(ready).toMatchObject({ status: 'False', reason: 'KubeletNotReady', message: '[no network, no runtime]' });
  });

  it('moves the transition time only with the status, and the heartbeat always', () => {
    const before = nodeConditions(undefined, well, nowMs);
    const after = nodeConditions(before, { ...well, problems: ['x'] }, nowMs + 60_000);
    expect(after.map(({ lastTransitionTime }) => lastTransitionTime?.slice(11, 19))).toEqual([
      '00:00:00',
      '00:00:00',
      '00:00:00',
      '00:01:00',
    ]);
    expect(after.every(({ lastHeartbeatTime }) => lastHeartbeatTime === '2025-01-01T00:01:00Z')).toBe(true);
    expect(conditionEvents(before, after)).toEqual(['NodeNotReady']);
    expect(sameConditions(before, after)).toBe(false);
    expect(sameConditions(before, nodeConditions(before, well, nowMs + 1000))).toBe(true);
  });

  it('gives an event for every condition at first', () => {
    expect(conditionEvents(undefined, nodeConditions(undefined, well, nowMs))).toEqual([
      'NodeHasSufficientMemory',
      'NodeHasNoDiskPressure',
      'NodeHasSufficientPID',
      'NodeReady',
    ]);
  });
});

it('has no NodeNotReady event for a node that has never been ready', () => {
  const events = conditionEvents(undefined, nodeConditions(undefined, { pressures: [], problems: ['no network'] }, 0));
  expect(events).toEqual(['NodeHasSufficientMemory', 'NodeHasNoDiskPressure', 'NodeHasSufficientPID']);
});
