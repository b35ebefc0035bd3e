type Labels = Readonly<Record<string, string>>;

export function changedLabels(next: Labels = {}, old: Labels = {}): readonly string[] {
  return Object.keys({ ...next, ...old })
    .filter((label) => next[label] !== old[label])
    .sort();
}
