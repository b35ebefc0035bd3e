import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { silentLogger, VirtualClock } from '@wherry/daemon';
import { expect, onTestFinished, test } from 'vitest';
import { AuditLog } from '../../../packages/apiserver/src/audit/audit-log.ts';
import { mountSmallDisk } from '../../harness/small-disk.ts';

test('on a full disk each lost event is counted and logged without its object, and later lines are whole', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'wherry-audit-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  onTestFinished(await mountSmallDisk(folder, 1));
  const path = join(folder, 'audit.log');
  const logged = [];
  let lost = 0;
  const logger = { ...silentLogger, warn: ({ err }) => logged.push(err) };
  const log = new AuditLog({ path, maxBytes: 1e9, clock: new VirtualClock(), logger, onLost: () => lost++ });
  onTestFinished(() => log.close());

  log.write({ auditID: 'first' });
  expect(() => writeFileSync(join(folder, 'filler'), Buffer.alloc(2 << 20))).toThrow('ENOSPC');
  for (const auditID of ['cut', 'refused']) {
    log.write({ auditID, requestObject: 'secret'.repeat(20_000) });
  }
  rmSync(join(folder, 'filler'));
  log.write({ auditID: 'last' });

  expect(lost).toBe(2);
  expect(logged.map((text) => /no space left.*AUDIT: id="(\w+)"/s.exec(text)[1])).toEqual(['cut', 'refused']);
  expect(logged.join()).not.toContain('secret');
  expect(readFileSync(path, 'utf8').split('\n').at(-2)).toBe('{"auditID":"last"}');
});
