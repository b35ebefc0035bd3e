/** One line of `wherry doctor`; the field names are those of `-o json`. */
export interface Check {
  readonly name: string;
  /** `warn`: a cluster works with less. `fail`: it does not work. `skip`: there was nothing to look at. */
  readonly verdict: 'ok' | 'warn' | 'fail' | 'skip';
  readonly finding: string;
  /** What to do; given with every `warn` and `fail`. */
  readonly cure?: string;
}

export const ok = (name: string, finding: string): Check => ({ name, verdict: 'ok', finding });
export const skip = (name: string, finding: string): Check => ({ name, verdict: 'skip', finding });
export const warn = (name: string, finding: string, cure: string): Check => ({ name, verdict: 'warn', finding, cure });
export const fail = (name: string, finding: string, cure: string): Check => ({ name, verdict: 'fail', finding, cure });

/** On one line, whatever a daemon or a pod has put into it. */
export const describeCheck = ({ finding, cure }: Check): string =>
  `${finding}${cure === undefined ? '' : `. Cure: ${cure}`}`.replace(/[\p{Cc}\s]+/gu, ' ');
