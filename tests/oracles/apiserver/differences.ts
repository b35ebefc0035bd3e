// Differences as texts, for the controller oracle and the kubelet oracle.

export function compare(official: unknown, wherry: unknown, path: string): readonly string[] {
  if (JSON.stringify(official) === JSON.stringify(wherry)) {
    return [];
  }
  if (isRecord(official) && isRecord(wherry)) {
    const names = new Set([...Object.keys(official), ...Object.keys(wherry)]);
    return [...names].flatMap((name) => compare(official[name], wherry[name], `${path}.${name}`));
  }
  if (Array.isArray(official) && Array.isArray(wherry) && official.length === wherry.length) {
    return [...new Set(official.flatMap((item, i) => compare(item, wherry[i], `${path}[]`)))];
  }
  return [`${path}: official ${short(official)} | wherry ${short(wherry)}`];
}

const isRecord = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

function short(value: unknown): string {
  const text = value === undefined ? 'nothing' : JSON.stringify(value);
  return text.length > 300 ? `${text.slice(0, 297)}…` : text;
}
