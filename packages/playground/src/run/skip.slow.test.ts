import { VirtualClock } from '@wherry/daemon';
import { expect, test } from 'vitest';
import { text as examples } from '../files/examples.build-time.ts';
import { newRecording } from '../link/link.ts';
import { Player } from './player.ts';

const files = JSON.parse(examples);

test('after the first node is killed, a few skips name each stage, and requests enter at another node', async () => {
  const output = [];
  const host = { nextTurn: setImmediate, write: ({ text }) => output.push(text) };
  const player = new Player(host, new VirtualClock(), expect.unreachable);
  await player.start(newRecording('1', { kind: 'application' }), 0);
  await player.recording();
  await player.act({ kind: 'command', line: 'apply -f echo.yaml; fault add kill-node node-1 --for 10m', files });
  const told = [];
  while (told.length < 8 && !/is Running on/.test(told.at(-1))) {
    told.push(await player.skip());
  }
  expect(output.join('')).toContain('deployment.apps/echo unchanged\nservice/echo unchanged\n');
  expect(told.join('\n')).toMatch(/^Node node-1 is (NotReady|Unknown).*are answered again.*is Terminating on node-1/ms);
  expect(told.at(-1)).toMatch(/Pod echo-\S+ is Running on node-[23]/);
}, 180_000);
