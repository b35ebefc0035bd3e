import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { repository } from '../../harness/repository.ts';
import { run, succeed } from '../../harness/run.ts';
import { composeProgram } from './compose-cluster.ts';

const program = await composeProgram();
const home = mkdtempSync(join(tmpdir(), 'wherry-compose-lab-'));
const options = {
  timeoutMs: 600_000,
  // A user may have exported the folder of the official programs, which must not fail a step "up".
  environment: {
    WHERRY_HOME: home,
    WHERRY_OFFICIAL_DIR: home,
    PATH: `${dirname(program ?? '')}:${process.env['PATH']}`,
  },
};
const wherry = (...words: readonly string[]) => run('sh', [join(repository, 'wherry'), ...words], options);

/** Its steps alone decide, since the times depend on this machine's load. */
async function play(name: string) {
  const { stdout, stderr } = await wherry('lab', 'run', name, '--compose', '--profile', 'fast', '-o', 'json');
  expect(stdout, stderr).toMatch(/^\{/);
  const result = JSON.parse(stdout);
  expect(
    result.steps.filter(({ problem }) => problem !== undefined),
    stderr,
  ).toEqual([]);
  return result;
}

describe.skipIf(program === undefined)('lab run --compose', () => {
  beforeAll(async () => expect((await wherry('engine', 'start', '--yes')).code).toBe(0));
  afterAll(async () => {
    await wherry('engine', 'stop');
    rmSync(home, { recursive: true, force: true });
  });

  it('plays node-dies on a project of its own, and leaves nothing behind', async () => {
    const { gaps = [] } = await play('node-dies');
    expect(gaps).toEqual([]);
    expect(readdirSync(home).filter((name) => name.startsWith('lab-'))).toEqual([]);
    const filter = `label=com.docker.compose.project.working_dir=${join(home, 'lab-node-dies')}`;
    expect(await succeed('docker', ['ps', '-aq', '--filter', filter])).toBe('');
  });

  it('breaks a daemon from inside, and counts the hits', async () => {
    const { faults } = await play('slow-disk');
    expect(faults[0].hits).toBeGreaterThan(0);
  });

  it('limits a daemon, and lifts its limits again', () => {
    const limit = (fault: string, amount: object) => ({
      fault,
      target: 'apiserver-2',
      ...amount,
      for: '5m',
      name: fault,
    });
    const steps = [
      limit('limit-cpu', { percent: 20 }),
      { stop: 'limit-cpu' },
      limit('limit-memory', { memory: '30Mi' }),
      { until: { fact: 'apiserver ran out of memory' } },
      { stop: 'limit-memory' },
      { run: 'up' },
    ];
    const file = join(home, 'limits.yaml');
    writeFileSync(file, JSON.stringify({ title: 'Limits', cluster: { apiservers: 2 }, steps }));
    return play(file);
  });

  it('runs the commands of the store', () => play('quorum-recovered'));
});
