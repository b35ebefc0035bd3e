// How a comparison of two runs or of two studies begins.
import { enumerated } from './statement.ts';

/**
 * @param settings of each side, separated by commas
 * @param broke what broke on each side, in sentences
 */
export function describeSides(settings: readonly string[], broke: readonly string[]): readonly string[] {
  const [ofA = [], ofB = []] = settings.map((text) => text.split(', '));
  const only = (name: string, own: readonly string[], other: readonly string[]) => {
    const differing = own.filter((setting) => !other.includes(setting));
    return differing.length === 0 ? [] : [`Only ${name} has ${enumerated(differing)}.`];
  };
  const differences = [...only('A', ofA, ofB), ...only('B', ofB, ofA)];
  const [inA = '', inB = ''] = broke;
  const faults = inA === inB ? [inA && `In both: ${inA}`] : [inA && `In A: ${inA}`, inB && `In B: ${inB}`];
  return [differences.join(' ') || 'A and B have the same settings.', ...faults.filter((text) => text !== '')];
}
