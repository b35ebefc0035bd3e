import { describe } from 'vitest';
import { npmPrograms } from '../../harness/npm-programs.ts';
import { testKubectl } from './kubectl-steps.ts';

const programs = await npmPrograms();

describe.skipIf(programs === undefined)('of the same version', () =>
  testKubectl('1.35', () => programs?.kubectl ?? ''),
);
