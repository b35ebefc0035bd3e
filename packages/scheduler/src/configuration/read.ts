import { readYaml, type Source } from '@wherry/client';
import { Ajv } from 'ajv';
import type { Profile } from '../framework/plugin.ts';
import type { QueueLimits } from '../queue/scheduling-queue.ts';
import { ConfigurationError, type SchedulerConfiguration } from './configuration.ts';
import { makeProfile } from './profiles.ts';
import { configurationSchema } from './schema.ts';

export interface ReadConfiguration {
  readonly configuration: SchedulerConfiguration;
  readonly profiles: readonly Profile[];
  readonly limits: Pick<QueueLimits, 'backoffMsMin' | 'backoffMsMax'>;
}

/**
 * Parses and validates the `--config` file.
 * @throws ConfigurationError with all problems
 */
export function readConfiguration(source: Source, disabledGates?: ReadonlySet<string>): ReadConfiguration {
  const read = readYaml(source).value;
  const ajv = new Ajv({ allErrors: true, allowUnionTypes: true, strictTypes: false });
  if (!ajv.validate(configurationSchema, read)) {
    const relevant = (ajv.errors ?? []).filter(({ keyword }) => keyword !== 'if');
    throw new ConfigurationError(
      relevant.map(({ instancePath, message, params }) => {
        if (instancePath === '/apiVersion') {
          const { apiVersion } = read as { readonly apiVersion: unknown };
          return `apiVersion: no kind "KubeSchedulerConfiguration" is registered for version "${apiVersion}"`;
        }
        const unknown = (params as { additionalProperty?: string }).additionalProperty;
        const path = instancePath === '' ? 'the file' : instancePath.slice(1).replaceAll('/', '.');
        return unknown === undefined
          ? `${path} ${message}`
          : `${path}: strict decoding error: unknown field "${unknown}"`;
      }),
    );
  }
  const configuration = read as SchedulerConfiguration;
  const { podInitialBackoffSeconds: initial = 1, podMaxBackoffSeconds: max = 10 } = configuration;
  const problems = [
    ...(max < initial ? ['podMaxBackoffSeconds must be at least podInitialBackoffSeconds'] : []),
    ...validateExtenders(configuration),
  ];
  const profiles = buildProfiles(configuration, problems, disabledGates);
  if (problems.length > 0) throw new ConfigurationError(problems);
  return { configuration, profiles, limits: { backoffMsMin: initial * 1000, backoffMsMax: max * 1000 } };
}

function buildProfiles(
  configuration: SchedulerConfiguration,
  problems: string[],
  disabledGates: ReadonlySet<string> | undefined,
): readonly Profile[] {
  const { profiles = [{}], extenders = [], percentageOfNodesToScore } = configuration;
  // NodeResourcesFit ignores the resources that extenders mark ignoredByScheduler.
  const ignored = extenders.flatMap(({ managedResources = [] }) =>
    managedResources.filter(({ ignoredByScheduler }) => ignoredByScheduler === true).map(({ name }) => name),
  );
  const built: Profile[] = [];
  profiles.forEach((profile, index) => {
    try {
      built.push(makeProfile(profile, { percentageOfNodesToScore, ignoredResources: ignored, disabledGates }));
    } catch (error) {
      if (!(error instanceof ConfigurationError)) throw error;
      problems.push(...error.problems.map((problem) => `profiles[${index}].${problem}`));
    }
  });
  const names = built.map(({ schedulerName }) => schedulerName);
  names.forEach((name, index) => {
    if (names.indexOf(name) !== index) problems.push(`profiles[${index}]: Duplicate value: "${name}"`);
  });
  return built;
}

function validateExtenders({ extenders = [] }: SchedulerConfiguration): readonly string[] {
  const problems: string[] = [];
  extenders.forEach(({ prioritizeVerb = '', weight = 0 }, index) => {
    if (prioritizeVerb !== '' && weight <= 0) {
      problems.push(`extenders[${index}].weight must have a positive weight applied to it`);
    }
  });
  if (extenders.filter(({ bindVerb = '' }) => bindVerb !== '').length > 1) {
    problems.push('extenders: only one extender can implement bind');
  }
  return problems;
}
