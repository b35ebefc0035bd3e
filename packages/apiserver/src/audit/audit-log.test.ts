// The expected behaviour is that of lumberjack's Logger.Write and openNew.
import {
  chmodSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { silentLogger, VirtualClock } from '@wherry/daemon';
import { expect, onTestFinished, test } from 'vitest';
import { AuditLog } from './audit-log.ts';

/** A file has room for two events. */
function openLog() {
  const root = mkdtempSync(join(tmpdir(), 'wherry-audit-'));
  const folder = join(root, 'audit');
  const path = join(folder, 'audit.log');
  const clock = new VirtualClock();
  const lost: string[] = [];
  const state = { lostEvents: 0 };
  const log = new AuditLog({
    path,
    maxBytes: 20,
    maxBackups: 1,
    maxAgeDays: 0,
    clock,
    logger: { ...silentLogger, warn: ({ err }) => lost.push(String(err)) },
    onLost: () => state.lostEvents++,
  });
  onTestFinished(() => {
    log.close();
    rmSync(root, { recursive: true });
  });
  const write = async (...numbers: readonly number[]): Promise<void> => {
    for (const n of numbers) {
      log.write({ n });
      await clock.advance(1000);
    }
  };
  const numbersIn = (name: string): string => readFileSync(join(folder, name), 'utf8').replaceAll(/\D/g, '');
  /** The events of each file, the backups first. */
  const files = (): readonly string[] => readdirSync(folder).sort().map(numbersIn);
  return { log, folder, path, write, files, lost, state };
}

type Opened = ReturnType<typeof openLog>;

test('a full log is rotated with its mode, and only the configured number of backups is kept', async () => {
  const { path, write, files } = openLog();
  chmodSync(path, 0o700);
  await write(1, 2, 3, 4, 5);
  expect(files()).toEqual(['34', '5']);
  expect(statSync(path).mode & 0o777).toBe(0o700);
});

test.each<[string, (opened: Opened) => void, readonly string[]]>([
  ['file is removed', ({ path }) => rmSync(path), ['34']],
  ['folder is removed', ({ folder }) => rmSync(folder, { recursive: true }), ['34']],
  ['file is renamed', ({ path }) => renameSync(path, `${path}.1`), ['34', '12']],
  ['file is truncated', ({ path }) => truncateSync(path), ['2', '34']],
])('after the %s, the next rotation opens a new file', async (_what, damage, expected) => {
  const opened = openLog();
  await opened.write(1);
  damage(opened);
  await opened.write(2, 3, 4);
  expect(opened.files()).toEqual(expected);
  expect(opened.lost).toEqual([]);
});

test('each event is counted as lost while no file can be opened, and the log returns afterwards', async () => {
  const { folder, write, files, lost, state } = openLog();
  await write(1, 2);
  rmSync(folder, { recursive: true });
  writeFileSync(folder, '');
  await write(3, 4);
  expect(state.lostEvents).toBe(2);
  expect(lost.at(-1)).toContain("can't make directories for new logfile");
  rmSync(folder);
  await write(5);
  expect(files()).toEqual(['5']);
});

test('an event that no file has room for is counted as lost', () => {
  const { log, lost, state } = openLog();
  log.write({ text: 'x'.repeat(20) });
  expect(state.lostEvents).toBe(1);
  expect(lost.at(-1)).toContain('write length 32 exceeds maximum file size 20');
});
