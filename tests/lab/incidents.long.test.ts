import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { hasLimits, isClientFault, readExperiment } from '@wherry/lab';
import { afterAll, expect, test } from 'vitest';
import { repository } from '../harness/repository.ts';
import { run } from '../harness/run.ts';

const home = mkdtempSync(join(tmpdir(), 'incidents-'));
const wherry = (...args: readonly string[]) =>
  run('sh', [join(repository, 'wherry'), ...args], { environment: { WHERRY_HOME: home }, timeoutMs: 600_000 });
afterAll(async () => {
  await wherry('engine', 'stop');
  rmSync(home, { recursive: true, force: true });
});

const folder = join(repository, 'packages/lab/experiments');
const incidents = readdirSync(folder)
  .map((file) => readExperiment(file.replace(/^\d+-|\.yaml$/g, ''), readFileSync(join(folder, file), 'utf8'), true))
  .filter(({ incident }) => incident !== undefined);

test('the manual names each incident with its source', () => {
  const manual = readFileSync(join(repository, 'docs/learn/lab/incidents.md'), 'utf8');
  expect(incidents).toHaveLength(14);
  for (const { name, incident } of incidents)
    expect(manual).toContain(`| \`${name}\` | [${incident.where}](${incident.source})`);
});

// Those with real nodes need Docker. facts.test.ts plays the others, which depend on upstream's timings.
const quick = incidents.filter(
  ({ steps }) => !hasLimits(steps) && !steps.some((step) => step.kind === 'fault' && isClientFault(step.request)),
);
test.each(quick)('$name shows its mechanism, and is repaired', { timeout: 620_000 }, async ({ name }) => {
  const { code, stdout, stderr } = await wherry('lab', 'run', name, '--profile', 'fast', '-o', 'json');
  expect(code, stderr).toBe(0);
  expect(JSON.parse(stdout).steps.findLast(({ phase }) => phase !== undefined && phase !== 'cleanup').phase).toBe(
    'recovery',
  );
});
