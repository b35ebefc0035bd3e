import { appendFileSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { FileWarnings } from './file-warnings.ts';

it('finds the new warnings about files, each once', async () => {
  const logs = mkdtempSync(join(tmpdir(), 'wherry-logs-'));
  onTestFinished(() => rmSync(logs, { recursive: true }));
  const log = (daemon: string, record: object) =>
    appendFileSync(join(logs, `${daemon}.jsonl`), `${JSON.stringify({ level: 40, ...record })}\n`);
  log('first', { configFile: '/a.yaml', msg: 'of an earlier start' });

  const warnings = new FileWarnings({ logs }, ['first', 'second', 'without-a-log']);
  for (const daemon of ['first', 'second']) {
    log(daemon, { configFile: '/a.yaml', msg: 'unknown field "user"' });
  }
  log('first', { msg: 'a client has sent "configFile":"/b.yaml"' });
  log('second', { switchedOffBy: '--flag', msg: 'a policy is not applied' });

  expect(await warnings.read()).toEqual(['/a.yaml: unknown field "user"', '--flag: a policy is not applied']);
});
