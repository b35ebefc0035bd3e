import { isExtendedResourceName } from '@wherry/api';
import type { Source } from '@wherry/client';
import type { Gates } from '@wherry/formats';
import type { Profile } from '../framework/plugin.ts';
import type { QueueLimits } from '../queue/scheduling-queue.ts';
import { ConfigurationError, type SchedulerConfiguration } from './configuration.ts';
import { decodeConfiguration } from './decode.ts';
import { makeProfile } from './profiles.ts';
import { configurationWarnings } from './warnings.ts';

export interface ReadConfiguration {
  readonly configuration: SchedulerConfiguration;
  readonly profiles: readonly Profile[];
  readonly limits: Pick<QueueLimits, 'backoffMsMin' | 'backoffMsMax'>;
  /** Entries that have no effect. Upstream starts with them, and says nothing. */
  readonly warnings: readonly string[];
}

/**
 * Parses and validates the `--config` file.
 * @throws ConfigurationError with all problems
 */
export function readConfiguration(source: Source, gates?: Gates): ReadConfiguration {
  const configuration = decodeConfiguration(source);
  const { podInitialBackoffSeconds: initial = 1, podMaxBackoffSeconds: max = 10 } = configuration;
  const problems = [
    ...(max < initial ? ['podMaxBackoffSeconds must be at least podInitialBackoffSeconds'] : []),
    ...validateLock(configuration),
    ...validateExtenders(configuration),
  ];
  const profiles = buildProfiles(configuration, problems, gates);
  if (problems.length > 0) throw new ConfigurationError(problems);
  const limits = { backoffMsMin: initial * 1000, backoffMsMax: max * 1000 };
  return { configuration, profiles, limits, warnings: configurationWarnings(configuration) };
}

function buildProfiles(
  configuration: SchedulerConfiguration,
  problems: string[],
  gates: Gates | undefined,
): readonly Profile[] {
  const profiles = configuration.profiles?.length ? configuration.profiles : [{}];
  const { extenders = [], percentageOfNodesToScore } = configuration;
  // NodeResourcesFit ignores the resources that extenders mark ignoredByScheduler.
  const ignored = extenders.flatMap(({ managedResources = [] }) =>
    managedResources.filter(({ ignoredByScheduler }) => ignoredByScheduler === true).map(({ name }) => name),
  );
  const built: Profile[] = [];
  profiles.forEach((profile, index) => {
    if (profiles.length > 1 && profile.schedulerName === undefined) {
      problems.push(`profiles[${index}].schedulerName: Required value`);
    }
    try {
      built.push(makeProfile(profile, { percentageOfNodesToScore, ignoredResources: ignored, gates }));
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

function validateLock({ leaderElection = {} }: SchedulerConfiguration): readonly string[] {
  const { leaderElect = true, resourceLock } = leaderElection;
  if (!leaderElect || !resourceLock || resourceLock === 'leases') return [];
  return [`leaderElection.resourceLock: Invalid value: "${resourceLock}": resourceLock value must be "leases"`];
}

function validateExtenders({ extenders = [] }: SchedulerConfiguration): readonly string[] {
  const problems: string[] = [];
  const managed = new Set<string>();
  extenders.forEach(({ prioritizeVerb = '', weight = 0, managedResources = [] }, index) => {
    for (const { name } of managedResources) {
      const invalid = `extenders[${index}].managedResources: Invalid value: "${name}"`;
      if (!isExtendedResourceName(name)) problems.push(`${invalid}: is an invalid extended resource name`);
      if (managed.has(name)) problems.push(`${invalid}: duplicate extender managed resource name`);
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
