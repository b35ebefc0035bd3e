import { expect, it, vi } from 'vitest';
import { DEFAULT_DETACH_KEYS, parseDetachKeys, untilDetached } from './detach-keys.ts';

it('reads keys as moby/term does', () => {
  expect(parseDetachKeys('ctrl-@,ctrl-p,ctrl-_,x,DEL')).toEqual([0, 16, 31, 120, 127]);
  expect(() => parseDetachKeys('ctrl-P')).toThrow("could not bind detach keys: Unknown character: 'ctrl-P'");
});

it.each([
  [['ls\x10', '\x11rest'], 'ls', 1],
  [['\x10', 'a\x11'], '\x10a\x11', 0],
])('of %j, passes on %j', async (chunks, passed, detachments) => {
  const onDetach = vi.fn();
  const input = chunks.map((text) => Buffer.from(text));
  const output = await Array.fromAsync(untilDetached(input, parseDetachKeys(DEFAULT_DETACH_KEYS), onDetach));
  expect(output.join('')).toBe(passed);
  expect(onDetach).toHaveBeenCalledTimes(detachments);
});
