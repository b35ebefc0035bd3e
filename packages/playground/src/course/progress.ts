/** What a student has done. It is kept as JSON in the browser. */
export interface Progress {
  /** Maps each lesson's experiment to how the last prediction turned out. */
  readonly lessons: Readonly<Record<string, 'right' | 'wrong'>>;
  readonly challenges: Readonly<Record<string, 'solved'>>;
}

export const noProgress: Progress = { lessons: {}, challenges: {} };

/** Keeps the entries that are intact. */
export function parseProgress(json: string | null): Progress {
  let stored: Partial<Record<keyof Progress, unknown>> | null;
  try {
    stored = JSON.parse(json ?? 'null');
  } catch {
    return noProgress;
  }
  return { lessons: only(stored?.lessons, ['right', 'wrong']), challenges: only(stored?.challenges, ['solved']) };
}

const only = <Value extends string>(record: unknown, values: readonly Value[]): Record<string, Value> =>
  Object.fromEntries(Object.entries(record ?? {}).filter(([, value]) => values.includes(value)));
