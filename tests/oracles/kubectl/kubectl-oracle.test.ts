import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { Cluster } from '../../harness/cluster.ts';
import { longTimers } from '../../harness/long-timers.ts';
import { officialFolder } from '../../harness/official-programs.ts';
import { differencesText } from '../differences-text.ts';
import { readCases } from './cases.ts';
import { Oracle, prepare } from './oracle.ts';

const programs = await officialFolder(['kubectl']);
const cluster = new Cluster({ name: 'kubectl-oracle', nodes: 0, port: 17_593, flags: longTimers });
const manual = differencesText('kubectl');

describe.runIf(programs)('wherry has the effects of kubectl', () => {
  let oracle: Oracle;
  beforeAll(async () => {
    await cluster.up();
    await prepare(cluster);
    oracle = new Oracle(cluster, join(programs, 'kubectl'));
  });
  afterAll(async () => {
    await oracle?.close();
    await cluster.down();
    rmSync(cluster.home, { recursive: true, force: true });
  });

  for (const one of readCases()) {
    it(`${one.group}: ${one.line}`, async () => {
      const official = await oracle.run('kubectl', one);
      const own = await oracle.run('wherry', one);
      const errors = `kubectl: ${official.stderr}\nwherry: ${own.stderr}`;
      expect(own.stderr).not.toMatch(/^ {4}at /m);
      if (one.differs === undefined) {
        return expect(own.effects, errors).toEqual(official.effects);
      }
      expect(own.effects, 'the difference is gone').not.toEqual(official.effects);
      expect(manual).toContain(one.differs);
    });
  }
});
