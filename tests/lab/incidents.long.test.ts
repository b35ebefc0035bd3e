import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { hasLimits, isClientFault } from '@wherry/lab';
import { afterAll, expect, test } from 'vitest';
import { repository } from '../harness/repository.ts';
import { run } from '../harness/run.ts';
import { someOf } from '../harness/some-of.ts';
import { readIncidents } from './built-in.ts';

const home = mkdtempSync(join(tmpdir(), 'incidents-'));
const wherry = (...args: readonly string[]) =>
  run('sh', [join(repository, 'wherry'), ...args], { environment: { WHERRY_HOME: home }, timeoutMs: 600_000 });
afterAll(async () => {
  await wherry('engine', 'stop');
  rmSync(home, { recursive: true, force: true });
});

// Those with real nodes need Docker. facts.test.ts plays the others, which depend on upstream's timings.
const quick = readIncidents().filter(
  ({ steps }) => !hasLimits(steps) && !steps.some((step) => step.kind === 'fault' && isClientFault(step.request)),
);
test.each(someOf(quick, 2))('$name shows its mechanism, and is repaired', { timeout: 620_000 }, async ({ name }) => {
  const { code, stdout, stderr } = await wherry('lab', 'run', name, '--profile', 'fast', '-o', 'json');
  expect(code, stderr).toBe(0);
  expect(JSON.parse(stdout).steps.findLast(({ phase }) => phase !== undefined && phase !== 'cleanup').phase).toBe(
    'recovery',
  );
});
