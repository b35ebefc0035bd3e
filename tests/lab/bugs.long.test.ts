import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { bugs } from '@wherry/presets';
import { afterAll, expect, test } from 'vitest';
import { repository } from '../harness/repository.ts';
import { run } from '../harness/run.ts';
import { someOf } from '../harness/some-of.ts';

const home = mkdtempSync(join(tmpdir(), 'bugs-'));
afterAll(() => rmSync(home, { recursive: true, force: true }));

async function lab(experiment: string, ...flags: readonly string[]) {
  const words = [join(repository, 'wherry'), 'lab', 'run', experiment, '--profile', 'fast', '-o', 'json', ...flags];
  const { code, stdout, stderr } = await run('sh', words, { environment: { WHERRY_HOME: home }, timeoutMs: 600_000 });
  expect([0, 2], stderr).toContain(code);
  const result = JSON.parse(stdout);
  const verdicts = Object.fromEntries(result.invariants.map(({ id, verdict }) => [id, verdict]));
  const failedSteps = result.steps.flatMap(({ problem }) => problem ?? []);
  return { ...result, code, stderr, verdicts, failedSteps };
}

test.each(someOf(bugs, 2))(
  '$experiment shows $name, and nothing without it',
  async ({ name, experiment, invariant }) => {
    const wrong = await lab(experiment, '--bug', name);
    expect(wrong, wrong.stderr).toMatchObject({ code: 2, bugs: [name] });
    expect([wrong.verdicts[invariant], wrong.verdict], wrong.stderr).toEqual(['violated', 'failed']);

    const right = await lab(experiment);
    expect(right.failedSteps).toEqual([]);
    expect(Object.values(right.verdicts), right.stderr).not.toContain('violated');
    expect(right.verdicts, right.stderr).toMatchObject({
      'no-lost-write': 'held',
      'one-leader-per-term': 'held',
      linearizable: 'held',
      [invariant]: 'held',
    });
  },
);
