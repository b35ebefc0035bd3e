import { describe, expect, it } from 'vitest';
import { bytesToFree, type ImageRecord, imagesToRemove } from './image-gc.ts';

const limits = { high: 0.85, low: 0.8, ageMsMin: 0 };

it.each([
  { used: 84, limits, expected: 0 },
  { used: 90, limits, expected: 10 },
  { used: 99, limits: { ...limits, high: 1 }, expected: 0 },
])('bytesToFree of $used % is $expected', ({ used, limits: own, expected }) => {
  expect(bytesToFree(used, 100, own)).toBe(expected);
});

describe('imagesToRemove', () => {
  const kept = (id: string, lastUsedMs: number, firstSeenMs = 0): ImageRecord => ({
    image: { id, reference: id, names: [id], sizeBytes: 10, user: '' },
    lastUsedMs,
    firstSeenMs,
  });
  const images = [kept('recent', 90), kept('old', 10), kept('older', 5), kept('used', 1), kept('new', 2, 95)];
  const chosen = (wantedBytes: number) =>
    imagesToRemove(images, ({ id }) => id === 'used', wantedBytes, 100, 10).map(({ id }) => id);

  it('removes the least recently used images until enough is free', () => {
    expect(chosen(15)).toEqual(['older', 'old']);
    expect(chosen(0)).toEqual([]);
  });

  it('never removes images that are in use or were just pulled', () => {
    expect(chosen(Number.POSITIVE_INFINITY)).toEqual(['older', 'old', 'recent']);
  });
});
