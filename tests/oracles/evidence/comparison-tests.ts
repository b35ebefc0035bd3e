import { expect, test } from 'vitest';
import { type Comparison, compare } from './compare.ts';
import { readRecording, recordedScenarios } from './recording.ts';

const recording = readRecording();

export const recordedWith = (prefix: string): readonly string[] =>
  recordedScenarios(recording).filter((name) => name.startsWith(prefix));

/** @returns the comparisons, which are added as the tests end */
export function testScenarios(names: readonly string[]): readonly Comparison[] {
  const comparisons: Comparison[] = [];
  test.each(names)('%s shows what the official programs showed', { timeout: 900_000 }, async (name) => {
    const comparison = await compare(recording, name);
    comparisons.push(comparison);
    expect(comparison.differences).toEqual([]);
  });
  return comparisons;
}
