// The reports of the controller oracle and the kubelet oracle.

interface Finding {
  readonly case: string;
  readonly step: number;
  readonly differences: readonly string[];
}

export interface DifferenceClass {
  readonly difference: string;
  readonly count: number;
  readonly examples: readonly string[];
}

const examplesMax = 3;

/** Groups findings by their difference, the most frequent first. */
export function classesOf(findings: readonly Finding[]): readonly DifferenceClass[] {
  const classes = new Map<string, { count: number; examples: string[] }>();
  for (const { case: name, step, differences } of findings) {
    for (const difference of differences) {
      const found = classes.get(difference) ?? { count: 0, examples: [] };
      found.count += 1;
      if (found.examples.length < examplesMax) {
        found.examples.push(step === 0 ? name : `${name} (step ${step + 1})`);
      }
      classes.set(difference, found);
    }
  }
  return [...classes].map(([difference, rest]) => ({ difference, ...rest })).sort((a, b) => b.count - a.count);
}

export function reportText(classes: readonly DifferenceClass[]): string {
  return classes
    .map(
      ({ difference, count, examples }) => `${count} × ${difference}\n${examples.map((e) => `      ${e}\n`).join('')}`,
    )
    .join('');
}
