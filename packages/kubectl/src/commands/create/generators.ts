// Builds the objects of `wherry create KIND` from flags.
// Upstream: k8s.io/kubectl/pkg/cmd/create/create_deployment.go and its siblings.
import type { ApiObject, Container, LabelRequirement, LabelSelector } from '@wherry/api';
import { ownValue, withoutUndefined } from '@wherry/formats';
import { intOrString, parseInteger } from '../../command-line/integers.ts';
import { parseLabelPairs } from '../../command-line/label-pairs.ts';
import { CommandError } from '../../errors/command-error.ts';
import { parseSelector } from '../../objects/manifest-mapping.ts';

export const namespace = (name: string): ApiObject => ({ apiVersion: 'v1', kind: 'Namespace', metadata: { name } });

export const serviceAccount = (name: string): ApiObject => ({
  apiVersion: 'v1',
  kind: 'ServiceAccount',
  metadata: { name },
});

export function containerName(image: string): string {
  const [name = ''] = image.slice(image.lastIndexOf('/') + 1).split(/[:@]/);
  return name.replace(/[_.]/g, '-').toLowerCase();
}

interface DeploymentFlags {
  readonly image: readonly string[];
  readonly replicas: string;
  readonly port?: string;
}

export function deployment(name: string, flags: DeploymentFlags, command: readonly string[]): ApiObject {
  if (flags.image.length > 1 && command.length > 0) {
    throw new CommandError('cannot specify multiple --image options and command');
  }
  const labels = { app: name };
  const containers = flags.image.map(
    (image, index): Container => ({
      name: containerName(image),
      image,
      ...(command.length > 0 ? { command } : {}),
      ...(flags.port === undefined || index > 0
        ? {}
        : { ports: [{ containerPort: parseInteger('--port', flags.port) }] }),
    }),
  );
  return {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name, labels },
    spec: {
      replicas: parseInteger('--replicas', flags.replicas),
      selector: { matchLabels: labels },
      template: { metadata: { labels }, spec: { containers } },
    },
  } as ApiObject;
}

export function cronJob(
  name: string,
  flags: { readonly image: string; readonly schedule: string; readonly restart: string },
  command: readonly string[],
): ApiObject {
  const container = { name, image: flags.image, ...(command.length > 0 ? { command } : {}) };
  return {
    apiVersion: 'batch/v1',
    kind: 'CronJob',
    metadata: { name },
    spec: {
      schedule: flags.schedule,
      jobTemplate: {
        metadata: { name },
        spec: { template: { spec: { containers: [container], restartPolicy: flags.restart } } },
      },
    },
  } as ApiObject;
}

export function quota(
  name: string,
  flags: { readonly hard?: readonly string[]; readonly scopes?: readonly string[] },
): ApiObject {
  const spec = withoutUndefined({ hard: flags.hard && parseLabelPairs(flags.hard), scopes: flags.scopes });
  return { apiVersion: 'v1', kind: 'ResourceQuota', metadata: { name }, spec } as ApiObject;
}

export function disruptionBudget(
  name: string,
  flags: { readonly selector: string; readonly minAvailable?: string; readonly maxUnavailable?: string },
): ApiObject {
  if ((flags.minAvailable === undefined) === (flags.maxUnavailable === undefined)) {
    throw new CommandError('one of min-available or max-unavailable must be specified');
  }
  const spec = {
    selector: labelSelectorOf(flags.selector),
    ...(flags.minAvailable === undefined ? {} : { minAvailable: intOrString(flags.minAvailable) }),
    ...(flags.maxUnavailable === undefined ? {} : { maxUnavailable: intOrString(flags.maxUnavailable) }),
  };
  return { apiVersion: 'policy/v1', kind: 'PodDisruptionBudget', metadata: { name }, spec } as ApiObject;
}

/** Upstream: ParseToLabelSelector in k8s.io/apimachinery/pkg/apis/meta/v1/helpers.go. */
function labelSelectorOf(text: string): LabelSelector {
  const { requirements } = parseSelector(text);
  const isEquality = ({ operator }: LabelRequirement) => operator === '=' || operator === '==';
  const matchExpressions = requirements
    .filter((one) => !isEquality(one))
    .map(({ key, operator, values }) => {
      const name = ownValue({ in: 'In', notin: 'NotIn', exists: 'Exists', '!': 'DoesNotExist' }, operator);
      if (name === undefined) {
        throw new CommandError(`"${operator}" is not a valid label selector operator`);
      }
      return { key, operator: name, values: values.toSorted() };
    });
  return {
    matchLabels: Object.fromEntries(requirements.filter(isEquality).map(({ key, values }) => [key, values.join()])),
    matchExpressions,
  };
}

export function priorityClass(
  name: string,
  flags: {
    readonly value: string;
    readonly globalDefault?: boolean;
    readonly description?: string;
    readonly preemptionPolicy: string;
  },
): ApiObject {
  const { globalDefault, description, preemptionPolicy } = flags;
  return {
    apiVersion: 'scheduling.k8s.io/v1',
    kind: 'PriorityClass',
    metadata: { name },
    value: parseInteger('--value', flags.value),
    ...(globalDefault === true ? { globalDefault } : {}),
    ...(description === undefined ? {} : { description }),
    preemptionPolicy,
  } as ApiObject;
}
