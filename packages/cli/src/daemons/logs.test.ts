import { appendFileSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { clusterLayout } from '@wherry/clusters/home';
import { expect, onTestFinished, test } from 'vitest';
import { exitReason, LogFollower, lastLogMessage, lastWarning, logPath, withoutLogPaths } from './logs.ts';

function withLog(text) {
  const home = mkdtempSync(join(tmpdir(), 'last-log-'));
  onTestFinished(() => rmSync(home, { recursive: true }));
  const layout = clusterLayout(home, 'a');
  mkdirSync(layout.logs, { recursive: true });
  writeFileSync(logPath(layout, 'store-1'), text);
  return layout;
}

test.each([
  ['{"level":30,"msg":"leader changed"}', 'it logged no error; last message: leader changed'],
  ['{"level":50,"msg":"cannot start","err":{"message":"EADDRINUSE"}}', 'cannot start: EADDRINUSE'],
  [
    '{"level":30,"reason":"Leaderelection lost","code":1,"msg":"stopping"}\n{"level":30,"code":1,"msg":"stopped"}',
    'stopping: Leaderelection lost',
  ],
  ['unknown flag --x', 'unknown flag --x'],
  ['kubelet: unrecognized feature gate: A\nSee kubelet --help', 'kubelet: unrecognized feature gate: A'],
])('the last log line %s is reported as "%s"', async (line, message) => {
  const layout = withLog(`earlier\n${line}\n`);
  expect(await lastLogMessage(layout, 'store-1')).toBe(`${message} (see ${logPath(layout, 'store-1')})`);
});

test.each([
  [
    ['{"level":50,"msg":"old"}', '{"level":40,"msg":"watch failed","reason":"refused"}', '{"level":30,"msg":"idle"}'],
    'watch failed: refused',
  ],
  [['{"level":30,"msg":"idle"}', 'null', 'not a record'], undefined],
])('the last warning of %j is %j', async (lines, warning) => {
  expect(await lastWarning(withLog(lines.join('\n')), 'store-1')).toBe(warning);
});

test('the end of a record at which the last part of a long log begins is not the reason of an exit', async () => {
  const log = '{"level":30,"msg":"idle"}\n'.repeat(1_000);
  expect(await exitReason(withLog(log), 'store-1')).toBe('it logged no error');
});

test.each([
  ['', 'store-1 ended: it wrote nothing'],
  ['cannot write to /data', 'store-1 ended: cannot write to /data'],
])('the error about the removed log %j does not name it', async (text, message) => {
  const layout = withLog(text);
  expect(withoutLogPaths(layout, `store-1 ended: ${await lastLogMessage(layout, 'store-1')}`)).toBe(message);
});

test('a follower reads only whole lines that are new', () => {
  const path = logPath(withLog('of an earlier run\n'), 'store-1');
  const follower = new LogFollower();
  expect(follower.read(path)).toEqual([]);
  appendFileSync(path, `${'x'.repeat(10_000)}\n{"level":40,"msg":"refused"}\n`);
  expect(follower.read(path)).toEqual([{ message: 'refused', isWarning: true }]);
  expect(follower.read(path)).toEqual([]);
});
