// Decodes the text of `--config`, as upstream's strict decoder does.
import { checkKind, parseTypedFile, type Source } from '@wherry/client';
import { isObject, messageOf } from '@wherry/formats';
import { Ajv, type ErrorObject } from 'ajv';
import { ConfigurationError, type SchedulerConfiguration } from './configuration.ts';
import { API_VERSION, configurationSchema } from './schema.ts';

const forms = [{ apiVersion: API_VERSION, kind: 'KubeSchedulerConfiguration' }] as const;

const ajv = new Ajv({ allErrors: true, allowUnionTypes: true, strictTypes: false, useDefaults: true });
const validate = ajv.compile(configurationSchema);

/** The other lists hold objects. */
const STRING_LISTS = ['values', 'ignoredResources', 'ignoredResourceGroups', 'matchLabelKeys'];

/** Upstream's durations refuse null. */
const DURATIONS = ['leaseDuration', 'renewDeadline', 'retryPeriod', 'httpTimeout'];

/** @throws ConfigurationError with all problems */
export function decodeConfiguration(source: Source): SchedulerConfiguration {
  const { value, repeatedKeys } = parse(source);
  const configuration = withoutNulls(value);
  validate(configuration);
  const problems = (validate.errors ?? []).filter(({ keyword }) => keyword !== 'if').map(problemOf);
  if (repeatedKeys !== undefined) problems.unshift(`strict decoding error: ${repeatedKeys.replace(/\s+/g, ' ')}`);
  if (problems.length > 0) throw new ConfigurationError(problems);
  return configuration as SchedulerConfiguration;
}

function parse(source: Source): ReturnType<typeof parseTypedFile> {
  try {
    const document = parseTypedFile(source);
    checkKind(document.value, { forms });
    return document;
  } catch (error) {
    throw new ConfigurationError([messageOf(error)]);
  }
}

/** As in Go, a field that is null is absent, and an item that is null has its zero value. */
function withoutNulls(value: unknown, field = ''): unknown {
  if (Array.isArray(value)) {
    const zero = STRING_LISTS.includes(field) ? '' : {};
    return value.map((item) => withoutNulls(item ?? zero));
  }
  if (!isObject(value)) return value;
  const present = Object.entries(value).filter(([name, child]) => child !== null || DURATIONS.includes(name));
  return Object.fromEntries(present.map(([name, child]) => [name, withoutNulls(child, name)]));
}

function problemOf({ instancePath, message, params }: ErrorObject): string {
  const unknown = (params as { additionalProperty?: string }).additionalProperty;
  const path = instancePath === '' ? 'the file' : instancePath.slice(1).replaceAll('/', '.');
  return unknown === undefined ? `${path} ${message}` : `${path}: strict decoding error: unknown field "${unknown}"`;
}
