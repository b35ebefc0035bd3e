import { parseDuration } from '@wherry/formats';
import { type Flag, FlagError, type FlagSpec } from './flags.ts';

/** By flag, the value that describes what the daemon does anyway. Giving that value is always right. */
type FixedValues = Readonly<Record<string, string | number | boolean>>;

/** Flags of upstream's program that cannot change what the daemon does. */
export interface FixedFlags {
  /** They only tune upstream's implementation, or add diagnostics. Another value gets a warning. */
  readonly ignored: FixedValues;
  /** Another value would restrict access or change where data goes, so the daemon does not start with it. */
  readonly refused: FixedValues;
}

/** Those that the API server, the scheduler and the controller manager share. */
export const fixedServerFlags: FixedFlags = {
  ignored: {
    profiling: false,
    'contention-profiling': false,
    vmodule: '',
    'log-flush-frequency': '5s',
    'log-json-info-buffer-size': '0',
    'log-json-split-stream': false,
    'log-text-info-buffer-size': '0',
    'log-text-split-stream': false,
    'show-hidden-metrics-for-version': '',
    'permit-address-sharing': true,
    'permit-port-sharing': false,
    'emulated-version': '1.35',
    'min-compatibility-version': '1.34',
  },
  refused: {
    'disabled-metrics': '',
    'allow-metric-labels': '',
    'allow-metric-labels-manifest': '',
    'tls-sni-cert-key': '',
  },
};

/** For the parser. */
export function specOfFixed({ ignored, refused }: FixedFlags): FlagSpec {
  const flagOf = (value: FixedValues[string]): Flag => {
    const common = { optional: true, help: '' } as const;
    if (typeof value === 'boolean') return { kind: 'boolean', ...common };
    return { kind: typeof value === 'number' ? 'integer' : 'string', ...common };
  };
  return Object.fromEntries(Object.entries({ ...ignored, ...refused }).map(([name, value]) => [name, flagOf(value)]));
}

/**
 * @returns warnings
 * @throws FlagError
 */
export function checkFixed({ ignored, refused }: FixedFlags, values: Readonly<Record<string, unknown>>): string[] {
  const changed = (fixed: FixedValues): string[] =>
    Object.keys(fixed)
      .filter((name) => values[name] !== undefined && comparable(values[name]) !== comparable(fixed[name]))
      .map((name) => `--${name}=${values[name]}`);
  const problems = changed(refused).map((flag) => `${flag} is not implemented, and ignoring it would not be safe`);
  if (problems.length > 0) throw new FlagError(problems);
  return changed(ignored).map((flag) => `${flag} has no effect`);
}

const comparable = (value: unknown): unknown => parseDuration(String(value)) ?? value;

/** For the end of --help. */
export function describeFixed({ ignored, refused }: FixedFlags): string {
  const section = (title: string, fixed: FixedValues): string[] => {
    const lines = Object.entries(fixed).map(([name, value]) => `    --${name}=${value}`);
    return lines.length === 0 ? [] : ['', title, ...lines.sort()];
  };
  return [
    ...section("Flags of upstream's program for which any other value has no effect:", ignored),
    ...section("Flags of upstream's program for which any other value is refused:", refused),
    '',
  ].join('\n');
}
