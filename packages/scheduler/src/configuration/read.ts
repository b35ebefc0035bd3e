import { isExtendedResourceName } from '@wherry/api';
import type { Source } from '@wherry/client';
import type { Gates } from '@wherry/formats';
import type { Profile } from '../framework/plugin.ts';
import type { QueueLimits } from '../queue/queue-times.ts';
import { ConfigurationError, type SchedulerConfiguration } from './configuration.ts';
import { decodeConfiguration } from './decode.ts';
import { makeProfile } from './profiles.ts';
import { negativeDuration, outOfRange } from './validate-arguments.ts';
import { configurationWarnings } from './warnings.ts';

export interface ReadConfiguration {
  readonly configuration: SchedulerConfiguration;
  readonly profiles: readonly Profile[];
  readonly limits: Pick<QueueLimits, 'backoffMsMin' | 'backoffMsMax'>;
  /** Entries that have no effect. Upstream starts with them, and says nothing. */
  readonly warnings: readonly string[];
}

type Backoff = Readonly<Record<'podInitialBackoffSeconds' | 'podMaxBackoffSeconds', number>>;

/**
 * Decodes the `--config` file, gives it its defaults and validates it.
 * @throws ConfigurationError with the problems of decoding, or else with all those of validation
 */
export function readConfiguration(source: Source, gates?: Gates): ReadConfiguration {
  const configuration = withDefaults(decodeConfiguration(source));
  const { podInitialBackoffSeconds: initial, podMaxBackoffSeconds: max } = configuration;
  const problems = [
    ...outOfRange('parallelism', configuration.parallelism, 1),
    ...outOfRange('clientConnection.burst', configuration.clientConnection?.burst, 0),
    ...outOfRange('percentageOfNodesToScore', configuration.percentageOfNodesToScore, 0, 100),
    ...outOfRange('podInitialBackoffSeconds', initial, 1),
    ...(max < initial ? ['podMaxBackoffSeconds must be at least podInitialBackoffSeconds'] : []),
    ...validateElection(configuration),
    ...validateExtenders(configuration),
  ];
  const profiles = buildProfiles(configuration, problems, gates);
  if (problems.length > 0) {
    throw new ConfigurationError(problems);
  }
  const limits = { backoffMsMin: initial * 1000, backoffMsMax: max * 1000 };
  return { configuration, profiles, limits, warnings: configurationWarnings(configuration) };
}

/** Each plugin has the defaults of its arguments, and the flags have those of the connection and the election. */
function withDefaults(file: SchedulerConfiguration): SchedulerConfiguration & Backoff {
  const profiles = file.profiles.length > 0 ? file.profiles : [{}];
  return { podInitialBackoffSeconds: 1, podMaxBackoffSeconds: 10, ...file, profiles };
}

function buildProfiles(
  configuration: SchedulerConfiguration,
  problems: string[],
  gates: Gates | undefined,
): readonly Profile[] {
  const { profiles, extenders, percentageOfNodesToScore } = configuration;
  // NodeResourcesFit ignores the resources that extenders mark ignoredByScheduler.
  const ignored = extenders.flatMap(({ managedResources = [] }) =>
    managedResources.filter(({ ignoredByScheduler }) => ignoredByScheduler === true).map(({ name }) => name),
  );
  const built: Profile[] = [];
  profiles.forEach((profile, index) => {
    if (profile.schedulerName === '' || (profiles.length > 1 && profile.schedulerName === undefined)) {
      problems.push(`profiles[${index}].schedulerName: Required value`);
    }
    problems.push(
      ...outOfRange(`profiles[${index}].percentageOfNodesToScore`, profile.percentageOfNodesToScore, 0, 100),
    );
    try {
      built.push(makeProfile(profile, { percentageOfNodesToScore, ignoredResources: ignored, gates }));
    } catch (error) {
      if (!(error instanceof ConfigurationError)) {
        throw error;
      }
      problems.push(...error.problems.map((problem) => `profiles[${index}].${problem}`));
    }
  });
  const names = built.map(({ schedulerName }) => schedulerName);
  names.forEach((name, index) => {
    if (names.indexOf(name) !== index) {
      problems.push(`profiles[${index}]: Duplicate value: "${name}"`);
    }
  });
  return built;
}

function validateElection({ leaderElection = {} }: SchedulerConfiguration): readonly string[] {
  const { leaderElect = true, resourceLock } = leaderElection;
  const durations = ['leaseDuration', 'renewDeadline', 'retryPeriod'] as const;
  const problems = durations.flatMap((field) => negativeDuration(`leaderElection.${field}`, leaderElection[field]));
  if (leaderElect && resourceLock && resourceLock !== 'leases') {
    problems.push(`leaderElection.resourceLock: Invalid value: "${resourceLock}": resourceLock value must be "leases"`);
  }
  return problems;
}

function validateExtenders({ extenders }: SchedulerConfiguration): readonly string[] {
  const problems: string[] = [];
  const managed = new Set<string>();
  extenders.forEach(({ prioritizeVerb = '', weight = 0, httpTimeout, managedResources = [] }, index) => {
    problems.push(...negativeDuration(`extenders[${index}].httpTimeout`, httpTimeout));
    for (const { name } of managedResources) {
      const invalid = `extenders[${index}].managedResources: Invalid value: "${name}"`;
      if (!isExtendedResourceName(name)) {
        problems.push(`${invalid}: is an invalid extended resource name`);
      }
      if (managed.has(name)) {
        problems.push(`${invalid}: duplicate extender managed resource name`);
      }
      managed.add(name);
    }
    if (prioritizeVerb !== '' && weight <= 0) {
      problems.push(`extenders[${index}].weight must have a positive weight applied to it`);
    }
  });
  if (extenders.filter(({ bindVerb = '' }) => bindVerb !== '').length > 1) {
    problems.push('extenders: only one extender can implement bind');
  }
  return problems;
}
