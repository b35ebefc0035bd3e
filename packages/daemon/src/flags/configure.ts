// Combines the command line with configuration files and feature gates. Loaded only when a daemon is given one of them.
import { isDeepStrictEqual } from 'node:util';
import { type Gated, messageOf } from '@wherry/formats';
import { type ReadBytes, readConfigFiles } from './config-files.ts';
import { type ConfigFormat, configurationOf } from './config-format.ts';
import { readFeatureGates } from './feature-gates.ts';
import { FlagError, type FlagSpec, type FlagValues, flagValues, type GivenFlags, parseValue } from './flags.ts';

export interface Configurable {
  /** Upstream's component name, for example `kube-scheduler`. */
  readonly name: string;
  /** The format of `--config`, and of `--config-dir` if the daemon has that flag. */
  readonly configFormat?: ConfigFormat;
}

export interface Configured<S extends FlagSpec> extends Gated {
  readonly flags: FlagValues<S>;
  /** One for each setting that has no effect. */
  readonly warnings?: readonly string[];
  /** Adds field and file to a problem that names a setting from a file. */
  locate?(problem: string): string;
}

const GATES = 'feature-gates';

/** Where a setting comes from. */
interface Origin {
  readonly file: string;
  readonly path: string;
  /** What a problem may call it: the field's path, its flag, or the gates that it sets. */
  readonly names: readonly string[];
}

function locate(problem: string, origins: readonly Origin[]): string {
  const words = problem.split(/[^\w.-]+/);
  const named = origins.filter(({ names }) => names.some((name) => words.includes(name)));
  const places = named.map(({ path, file }) => (words.includes(path) ? file : `field "${path}" of ${file}`));
  return places.length === 0 ? problem : `${problem} (in ${[...new Set(places)].join(', ')})`;
}

/** @throws FlagError with all problems */
export function configure<S extends FlagSpec>(
  spec: S,
  given: GivenFlags,
  daemon: Configurable,
  readBytes: ReadBytes,
): Configured<S> {
  const texts = new Map(given.texts);
  const problems = [...given.problems];
  const files = daemon.configFormat && applyFiles(daemon.configFormat, spec, texts, problems, readBytes);
  const located = (problem: string): string => locate(problem, files?.origins ?? []);
  const items = (texts.get(GATES) ?? []).flatMap((text) => text.split(',')).filter((item) => item !== '');
  const read = readFeatureGates(daemon.name, items);
  texts.set(
    GATES,
    [...read.given].map(([name, value]) => `${name}=${value}`),
  );
  problems.push(...(files?.validate(read) ?? []), ...read.problems);
  const flags = flagValues(spec, { texts, problems: problems.map(located) });
  const warnings = [...(files?.warnings ?? []), ...read.warnings];
  return { flags, gates: read.gates, warnings, locate: located };
}

interface AppliedFiles {
  readonly warnings: readonly string[];
  readonly origins: readonly Origin[];
  /** The format's own rules, some of which depend on the gates of both the files and the command line. */
  validate(gated: Gated): readonly string[];
}

/** Adds the files' fields to `texts`, and their problems to `problems`. */
function applyFiles(
  format: ConfigFormat,
  spec: FlagSpec,
  texts: Map<string, readonly string[]>,
  problems: string[],
  readBytes: ReadBytes,
): AppliedFiles {
  // Problems of the command line are reported with the final values.
  const current = Object.fromEntries(
    Object.entries(spec).map(([name, flag]) => {
      const own = texts.get(name);
      return [name, own === undefined ? flag.default : parseValue(name, flag, own, [])];
    }),
  );
  const paths = { file: texts.get('config')?.at(-1), directory: texts.get('config-dir')?.at(-1) };
  const warnings: string[] = [];
  const origins = new Map<string, Origin>();
  try {
    const read = readConfigFiles(format, spec, paths, configurationOf(format, spec, current), readBytes);
    warnings.push(...read.warnings);
    problems.push(...read.problems);
    for (const [path, file] of read.origins) {
      origins.set(path, { file, path, names: [path] });
    }
    for (const { path, field, texts: ofFile } of read.set) {
      const { flag: name } = field;
      const flag = spec[name];
      if (flag === undefined) {
        throw new Error(`Field ${path} names the unknown flag --${name}`);
      }
      const ofLine = texts.get(name);
      const fileWins = ofLine === undefined || format.overrides(name, current);
      const origin = origins.get(path);
      const aliases = name === GATES ? ofFile.map((text) => text.replace(/=.*/, '')) : [`--${name}`];
      if (origin !== undefined && (fileWins || name === GATES)) {
        origins.set(path, { ...origin, names: [path, ...aliases] });
      } else {
        origins.delete(path);
      }
      const invalid: string[] = [];
      const value = parseValue(name, flag, ofFile, invalid);
      if (name === GATES) {
        texts.set(name, fileWins ? [...(ofLine ?? []), ...ofFile] : [...ofFile, ...ofLine]);
      } else if (!fileWins) {
        if (!isDeepStrictEqual(value, current[name])) {
          warnings.push(`field "${path}" has no effect: --${name}=${ofLine.join()} overrides it`);
        }
      } else if (invalid.length === 0) {
        texts.set(name, ofFile);
      } else {
        problems.push(...invalid.map((text) => text.replace(`--${name}`, `invalid configuration: ${path} ($&)`)));
      }
    }
    const validate = (gated: Gated) => format.validate?.(read.merged, current, gated) ?? [];
    return { warnings, origins: [...origins.values()], validate };
  } catch (error) {
    throw new FlagError([...problems, messageOf(error)]);
  }
}
