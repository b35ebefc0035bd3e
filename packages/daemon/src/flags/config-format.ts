// How the fields of a daemon's configuration file correspond to its flags.
import { applyMergePatch, formatDuration, type Gated, type Json, type JsonObject, type Shape } from '@wherry/formats';
import type { FlagSpec, FlagValue } from './flags.ts';

interface Field {
  /** By default the shape follows from the flag's kind, or from `always`. */
  readonly shape?: Shape;
  /** 0 or "" is a value. Otherwise it means the default, as Go's zero values do. */
  readonly keepsZero?: true;
}

/** A field that sets a flag. */
export interface FlagField extends Field {
  readonly flag: string;
  /** The field is a map, and each item of the list flag is its key, this text and its value. */
  readonly separator?: '=' | '<';
  /** The type of that map's values, if not string. */
  readonly values?: 'bool';
  /** The field is one comma-separated string, although the flag is a list. */
  readonly isJoined?: true;
  /** The field is a list of objects, each of which is one item of the list flag. */
  readonly item?: { toFlag(item: JsonObject): string; toField(item: string): object };
  /** The field is a number that may have a fraction, although the flag is a string. */
  readonly isFloat?: true;
  /** A relative path is relative to the folder of `--config`. */
  readonly isPath?: true;
}

/** A field without a flag. Another value than `always` gets a warning, unless it is invalid or stricter. */
export interface FixedField extends Field {
  /** The value with which upstream's program behaves as the daemon does; null if there is none. */
  readonly always: Json;
  /** The values that upstream accepts, or the items of a list. */
  readonly choices?: readonly string[];
  /** The numbers that upstream accepts; milliseconds for a duration. */
  readonly range?: readonly [min: number, max?: number];
  /** Whether another value, given as on a command line, would restrict something. */
  readonly isStricter?: (text: string) => boolean;
  /** What Wherry lacks for such a value, for the error. */
  readonly lacks?: string;
}

export interface ConfigFormat {
  readonly apiVersion: string;
  readonly kind: string;
  /** What upstream's messages call the daemon. */
  readonly owner: string;
  /** What upstream's program writes before the reason why it cannot load the file. */
  readonly errorPrefix?: string;
  /** The keys are the paths of the fields, such as `authentication.x509.clientCAFile`. */
  readonly fields: Readonly<Record<string, FlagField | FixedField>>;
  /** Reads YAML or JSON. */
  parse(source: Uint8Array): { readonly value: unknown; readonly repeatedKeys: string | undefined };
  /** Whether a field wins over this flag of the command line. */
  overrides(flag: string, values: Readonly<Record<string, FlagValue | undefined>>): boolean;
  /**
   * Completes `--config` before drop-ins are merged into it.
   * @param current the fields that hold without files
   */
  complete?(file: JsonObject, current: JsonObject): JsonObject;
  /**
   * Checks the merged files for what the descriptions of single fields cannot express.
   * @param values those of the command line
   * @returns problems, each of which names its field
   */
  validate?(file: JsonObject, values: Readonly<Record<string, FlagValue | undefined>>, gated: Gated): readonly string[];
}

export const featureGatesField: FlagField = { flag: 'feature-gates', separator: '=', values: 'bool' };

/** Logs are not buffered. kubeadm writes these fields into each configuration. */
export const fixedLoggingFields: Readonly<Record<string, FixedField>> = {
  'logging.flushFrequency': { always: 0, shape: 'period' },
  'logging.options.json.infoBufferSize': { always: '0', shape: 'quantity' },
  'logging.options.json.splitStream': { always: false },
  'logging.options.text.infoBufferSize': { always: '0', shape: 'quantity' },
  'logging.options.text.splitStream': { always: false },
  'logging.vmodule': { always: null, shape: [{ filePattern: 'string', verbosity: 'int32' }] },
};

/** The flags' values as a configuration file, which is what /configz shows. */
export function configurationOf(
  { fields }: ConfigFormat,
  spec: FlagSpec,
  values: Readonly<Record<string, FlagValue | undefined>>,
): JsonObject {
  let configuration: Json = {};
  for (const [path, field] of Object.entries(fields)) {
    const value = 'always' in field ? field.always : fieldValue(field, spec, values[field.flag]);
    if (value !== null) {
      configuration = applyMergePatch(configuration, nested(path.split('.'), value));
    }
  }
  return configuration as JsonObject;
}

/** An object that has only this value, below these keys. */
export function nested(keys: readonly string[], value: Json): Json {
  return keys.reduceRight<Json>((inner, key) => ({ [key]: inner }), value);
}

function fieldValue(field: FlagField, spec: FlagSpec, value: FlagValue | undefined): Json {
  if (typeof value === 'number' && spec[field.flag]?.kind === 'duration') {
    return formatDuration(value);
  }
  if (field.isFloat && value !== undefined) {
    return Number(value);
  }
  if (typeof value !== 'object') {
    return value ?? null;
  }
  const { separator, item } = field;
  if (field.isJoined) {
    return value.join();
  }
  if (value.length === 0) {
    return null;
  }
  if (separator === undefined) {
    return item === undefined ? value : (value.map(item.toField) as Json);
  }
  const pairs = value.map((pair) => pair.split(separator).map((text) => text.trim()));
  return Object.fromEntries(pairs.map(([key, text = '']) => [key, field.values === 'bool' ? text === 'true' : text]));
}
