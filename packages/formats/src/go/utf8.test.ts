import { expect, it } from 'vitest';
import { utf8Start } from './utf8.ts';

it.each([
  [1, 'a'],
  [2, 'a'],
  [6, 'aé'],
  [7, 'aé😀'],
  [99, 'aé😀'],
])('cuts at %i bytes between characters', (bytesMax, start) => expect(utf8Start('aé😀', bytesMax)).toBe(start));
