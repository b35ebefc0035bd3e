// What a record lacks. Whoever reads it says "not known" of that part, and never that nothing happened.

export interface Gap {
  /** `events` are those of the daemons' own logs, `requests` those of the audit log, and `exits` the daemons' ends. */
  readonly of: readonly ('events' | 'requests' | 'exits')[];
  /** A sentence without its full stop: what is not known, and why. */
  readonly text: string;
}

/** Whether the record lacks all of a part, so that waiting cannot bring any of it. */
export const isTotal = (gap: Gap): boolean => gap === NO_LOGS || gap === NO_AUDIT_LOG;

export const NO_LOGS: Gap = {
  of: ['events', 'requests', 'exits'],
  text: "what the daemons did, and which requests were refused, because the cluster's logs are out of reach",
};

export const NO_AUDIT_LOG: Gap = {
  of: ['requests'],
  text: 'who sent which request, and which were refused, because no audit log has them',
};

/** @param why completes "because" */
export function gapInLog(member: string, why: string): Gap {
  // An API server's audit log is one of its logs.
  const of = member.startsWith('apiserver') ? (['events', 'requests'] as const) : (['events'] as const);
  return { of, text: `a part of what ${member} did, because ${why}` };
}

export const lacks = (gaps: readonly Gap[], part: Gap['of'][number]): Gap | undefined =>
  gaps.find(({ of }) => of.includes(part));

const SHOWN_MAX = 3;

/** One line for each gap, or for the first few. */
export function gapLines(gaps: readonly Pick<Gap, 'text'>[]): readonly string[] {
  const texts = [...new Set(gaps.map(({ text }) => text))];
  const lines = texts.slice(0, SHOWN_MAX).map((text) => `Not known: ${text}.`);
  return texts.length <= SHOWN_MAX
    ? lines
    : [...lines, `Not known: ${texts.length - SHOWN_MAX} more parts of the record.`];
}
