// The same experiments on real processes and in the simulation, both with upstream's timings.
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { repository } from '../harness/repository.ts';
import { succeed } from '../harness/run.ts';
import { memoryDisk, testFolder } from '../harness/test-folder.ts';

const home = testFolder('lab-agreement', memoryDisk);
afterAll(() => rmSync(home, { recursive: true, force: true }));
