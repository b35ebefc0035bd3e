import { KUBERNETES_MINOR, parseDuration } from '@wherry/formats';
import { type Flag, FlagError, type FlagSpec } from './flags.ts';

/** Maps each flag to the value that describes what the daemon does anyway. Giving that value is always right. */
type FixedValues = Readonly<Record<string, string | number | boolean>>;

/** A setting whose other values restrict in one direction only. */
export interface OneWaySetting<Value = FixedValues[string]> {
  /** What the daemon does anyway. */
  readonly always: Value;
  /** @param text another value, as on a command line */
  isStricter(text: string): boolean;
  /** What Wherry lacks for a stricter value, for the error. */
  readonly lacks?: string;
}

/** A limit that the daemon cannot lower. */
export function fixedLimit(always: number): OneWaySetting {
  return { always, isStricter: (text) => Number(text) < always };
}

export const NOT_IMPLEMENTED = 'is not implemented, and ignoring it would not be safe';

/** Follows a refused setting and its value. */
export const whyRefused = (lacks: string | undefined): string =>
  lacks === undefined ? NOT_IMPLEMENTED : `is not implemented: Wherry has no ${lacks}`;

/** Flags of upstream's program that cannot change what the daemon does. */
export interface FixedFlags {
  /** These flags only tune upstream's implementation, or add diagnostics. Another value gets a warning. */
  readonly ignored: FixedValues;
  /** Another value would restrict access or change where data goes, so the daemon does not start with it. */
  readonly refused: FixedValues;
  /** A stricter value is refused, and a looser one gets a warning. */
  readonly oneWay?: Readonly<Record<string, OneWaySetting>>;
}

function valuesOf(oneWay: FixedFlags['oneWay'] = {}): FixedValues {
  return Object.fromEntries(Object.entries(oneWay).map(([name, { always }]) => [name, always]));
}

/** Ignored by all five components, whose logs are not buffered. */
export const fixedLoggingFlags: FixedValues = {
  vmodule: '',
  'log-flush-frequency': '5s',
  'log-json-info-buffer-size': '0',
  'log-json-split-stream': false,
  'log-text-info-buffer-size': '0',
  'log-text-split-stream': false,
};

/** The fixed flags that the API server, the scheduler and the controller manager share. */
export const fixedServerFlags: FixedFlags = {
  ignored: {
    profiling: false,
    'contention-profiling': false,
    ...fixedLoggingFlags,
    'show-hidden-metrics-for-version': '',
    'permit-address-sharing': true,
    'permit-port-sharing': false,
    'emulated-version': `1.${KUBERNETES_MINOR}`,
    'min-compatibility-version': `1.${KUBERNETES_MINOR - 1}`,
  },
  refused: {
    'disabled-metrics': '',
    'allow-metric-labels': '',
    'allow-metric-labels-manifest': '',
    'tls-sni-cert-key': '',
  },
};

/** The value that describes the daemon, by flag. */
export function fixedValues({ ignored, refused, oneWay }: FixedFlags): FixedValues {
  return { ...ignored, ...refused, ...valuesOf(oneWay) };
}

/** Describes the fixed flags to the flag parser. */
export function specOfFixed(flags: FixedFlags): FlagSpec {
  const flagOf = (value: FixedValues[string]): Flag => {
    const common = { optional: true, help: '' } as const;
    if (typeof value === 'boolean') {
      return { kind: 'boolean', ...common };
    }
    return { kind: typeof value === 'number' ? 'integer' : 'string', ...common };
  };
  return Object.fromEntries(Object.entries(fixedValues(flags)).map(([name, value]) => [name, flagOf(value)]));
}

/**
 * @returns warnings
 * @throws FlagError
 */
export function checkFixed(flags: FixedFlags, values: Readonly<Record<string, unknown>>): string[] {
  const { ignored, refused, oneWay } = flags;
  const changed = (fixed: FixedValues): string[] =>
    Object.keys(fixed).filter(
      (name) => values[name] !== undefined && comparable(values[name]) !== comparable(fixed[name]),
    );
  const others = changed({ ...ignored, ...valuesOf(oneWay) });
  const stricter = others.filter((name) => oneWay?.[name]?.isStricter(String(values[name])));
  const problems = [...changed(refused), ...stricter].map(
    (name) => `--${name}=${values[name]} ${whyRefused(oneWay?.[name]?.lacks)}`,
  );
  if (problems.length > 0) {
    throw new FlagError(problems);
  }
  return others.map((name) => `--${name}=${values[name]} has no effect`);
}

const comparable = (value: unknown): unknown => parseDuration(String(value)) ?? value;

/** Describes the fixed flags for the end of --help. */
export function describeFixed({ ignored, refused, oneWay }: FixedFlags): string {
  const section = (title: string, fixed: FixedValues): string[] => {
    const lines = Object.entries(fixed).map(([name, value]) => `    --${name}=${value}`);
    return lines.length === 0 ? [] : ['', title, ...lines.sort()];
  };
  return [
    ...section("Flags of upstream's program for which any other value has no effect:", ignored),
    ...section(
      "Flags of upstream's program for which a stricter value is refused, and a looser one has no effect:",
      valuesOf(oneWay),
    ),
    ...section("Flags of upstream's program for which any other value is refused:", refused),
    '',
  ].join('\n');
}
