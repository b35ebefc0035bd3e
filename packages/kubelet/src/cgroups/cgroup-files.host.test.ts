import { execFileSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { pageBytes } from './cgroup-files.ts';

it('pageBytes matches getconf', () => {
  expect(pageBytes()).toBe(Number(execFileSync('getconf', ['PAGESIZE'])));
});
