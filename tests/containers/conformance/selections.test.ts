import { expect, test } from 'vitest';
import { wantedBy } from './selections.ts';

const name = '[sig-storage] EmptyDir volumes should support (root,0644,tmpfs) [LinuxOnly] [Conformance]';

test.each([
  [[], true],
  [[name], true],
  [[`[It] ${name}`], true],
  [['DNS', '(root,0644'], true],
  [['[sig-apps]'], false],
])('the words %j choose a test of volumes: %s', (words, isChosen) => {
  expect(new RegExp(`${wantedBy(words)}.*\\[Conformance\\]`).test(name)).toBe(isChosen);
});
