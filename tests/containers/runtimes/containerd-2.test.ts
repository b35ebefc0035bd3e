// The other files of this folder, with containerd 2 first on the PATH.
import { describe, expect, it } from 'vitest';
import { containerd2 } from '../../harness/fetched-programs.ts';
import { succeed } from '../../harness/run.ts';

process.env.PATH = `${await containerd2()}:${process.env.PATH}`;

it.each(['containerd', 'ctr'])('%s is of version 2', async (program) => {
  expect(await succeed(program, ['--version'])).toMatch(/ v?2\.\d+\.\d+/);
});

describe('the kubelet', () => import('./kubelet.test.ts'));
describe('the tour', () => import('./tour.test.ts'));
