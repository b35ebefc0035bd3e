import { VirtualClock } from '@wherry/daemon';
import { expect, test } from 'vitest';
import { newRecording } from '../link/link.ts';
import { Player } from './player.ts';

test('a skip ends with the command that waits in the terminal', async () => {
  const text = 'title: t\ncluster: { stores: 1, hollowNodes: 1 }\nsteps: [{ wait: 1s }]\n';
  const player = new Player({ nextTurn: setImmediate, write: () => undefined }, new VirtualClock(), expect.unreachable);
  await player.start(newRecording('1', { kind: 'experiment', name: 'small', text }), 0);
  await player.recording();
  await player.act({ kind: 'command', line: 'sleep 20' });
  const fromUs = player.status.nowUs;
  while (player.status.isCommandRunning) {
    await player.skip();
  }
  expect(player.status.nowUs - fromUs).toBeLessThan(21e6);
}, 180_000);
