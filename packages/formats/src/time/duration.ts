// Upstream: ParseDuration and Duration.String in Go's package time.

const NANOS_PER_UNIT = new Map(
  Object.entries({ ns: 1, us: 1e3, µs: 1e3, μs: 1e3, ms: 1e6, s: 1e9, m: 6e10, h: 36e11 }),
);
const INT64_MAX = 2n ** 63n - 1n;
/** A longer integer overflows, and a longer fraction is below a nanosecond. This keeps the conversion to bigint cheap. */
const DIGITS_MAX = 19;

/** Parses a Go duration such as `1h15m30.5s`. The error has Go's text. */
export function parseGoDuration(text: string): { readonly nanos: bigint } | { readonly error: string } {
  const fail = (problem: string) => ({ error: `time: ${problem} duration ${JSON.stringify(text)}` });
  const isNegative = text.startsWith('-');
  const unsigned = text.replace(/^[+-]/, '');
  if (unsigned === '0') {
    return { nanos: 0n };
  }
  if (unsigned === '') {
    return fail('invalid');
  }
  let nanos = 0n;
  for (const [part, whole = '', fraction = '', unit = ''] of unsigned.matchAll(/(\d*)\.?(\d*)([^\d.]*)/g)) {
    if (part === '') {
      break;
    }
    const significant = whole.replace(/^0+/, '');
    if (whole + fraction === '' || significant.length > DIGITS_MAX) {
      return fail('invalid');
    }
    if (unit === '') {
      return fail('missing unit in');
    }
    const unitNanos = NANOS_PER_UNIT.get(unit);
    if (unitNanos === undefined) {
      return fail(`unknown unit ${JSON.stringify(unit)} in`);
    }
    const decimals = fraction.slice(0, DIGITS_MAX);
    nanos += (BigInt(significant + decimals) * BigInt(unitNanos)) / 10n ** BigInt(decimals.length);
    if (nanos > INT64_MAX + (isNegative ? 1n : 0n)) {
      return fail('invalid');
    }
  }
  return { nanos: isNegative ? -nanos : nanos };
}

/** Each unit with the nanoseconds that it stands for. The last spelling may have any ending, as in `seconds`. */
const WORDS: readonly (readonly [RegExp, number])[] = [
  [/^(?:ns$|nano)/i, 1],
  [/^(?:us$|µs$|micro)/i, 1e3],
  [/^(?:ms$|milli)/i, 1e6],
  [/^(?:s$|sec)/i, 1e9],
  [/^(?:m$|min)/i, 6e10],
  [/^(?:h$|hr$|hour)/i, 36e11],
  [/^(?:d$|day)/i, 864e11],
  [/^(?:w$|wk$|week)/i, 6048e11],
];

/**
 * The nanoseconds of a text with the schema format `duration`: a Go duration, or one in words such as `3 days`.
 * Upstream: ParseDuration in k8s.io/kube-openapi/pkg/validation/strfmt.
 */
export function parseSchemaDuration(text: string): bigint | undefined {
  const parsed = parseGoDuration(text);
  if ('nanos' in parsed) {
    return parsed.nanos;
  }
  let nanos: bigint | undefined;
  for (const [, digits = '', word = ''] of text.matchAll(/(?<!\d)(\d+)[\t\n\f\r ]*([A-Za-zµ]+)/g)) {
    if (Number(digits) >= 2 ** 63) {
      return undefined;
    }
    const unit = WORDS.find(([spelling]) => spelling.test(word));
    if (unit !== undefined) {
      nanos = BigInt.asIntN(64, (nanos ?? 0n) + BigInt(digits) * BigInt(unit[1]));
    }
  }
  return nanos;
}

/** The milliseconds of a Go duration; undefined when the text is not one. */
export function parseDuration(text: string): number | undefined {
  const parsed = parseGoDuration(text);
  return 'nanos' in parsed ? Number(parsed.nanos) / 1e6 : undefined;
}

/** Milliseconds as Go prints a duration: `1m30s`, `500ms`, `0s`. */
export function formatDuration(ms: number): string {
  if (ms === 0) {
    return '0s';
  }
  if (ms < 0) {
    return `-${formatDuration(-ms)}`;
  }
  if (ms < 1000) {
    return `${Number(ms.toFixed(6))}ms`;
  }
  const hours = Math.floor(ms / 3_600_000);
  const minutes = Math.floor((ms % 3_600_000) / 60_000);
  const seconds = Number(((ms % 60_000) / 1000).toFixed(9));
  return `${hours > 0 ? `${hours}h` : ''}${hours > 0 || minutes > 0 ? `${minutes}m` : ''}${seconds}s`;
}

/** A time that was measured, as people read it everywhere: `460ms`, `52.2s`, `5m53.3s`. */
export function roughly(ms: number): string {
  const stepMs = Math.abs(ms) < 1000 ? 1 : 100;
  return formatDuration(stepMs * Math.round(ms / stepMs));
}
