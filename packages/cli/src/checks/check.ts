/** One line of `wherry doctor`; the field names are those of `-o json`. */
export interface Check {
  readonly name: string;
  /** `warn`: a cluster works with limitations. `fail`: it does not work. `skip`: the check does not apply. */
  readonly verdict: 'ok' | 'warn' | 'fail' | 'skip';
  readonly finding: string;
  /** How to fix it; present for every `warn` and `fail`. */
  readonly cure?: string;
}

export const ok = (name: string, finding: string): Check => ({ name, verdict: 'ok', finding });
export const skip = (name: string, finding: string): Check => ({ name, verdict: 'skip', finding });
export const warn = (name: string, finding: string, cure: string): Check => ({ name, verdict: 'warn', finding, cure });
export const fail = (name: string, finding: string, cure: string): Check => ({ name, verdict: 'fail', finding, cure });

/** Formats a check as one line, without control characters from a daemon's or pod's output. */
export const describeCheck = ({ finding, cure }: Check): string =>
  `${finding}${cure === undefined ? '' : `. Fix: ${cure}`}`.replace(/[\p{Cc}\s]+/gu, ' ');
