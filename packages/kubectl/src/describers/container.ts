import {
  type Container,
  type ContainerState,
  type ContainerStatus,
  type EnvVar,
  milliValue,
  type Pod,
  type Probe,
  quantityValue,
  type ResourceFieldSelector,
  type ResourceRequirements,
} from '@wherry/api';
import { byBytes } from '@wherry/formats';
import { type Outline, sortedEntries } from './outline.ts';
import { timeOrZeroText } from './times.ts';

/** The pod that `fieldRef` values are resolved against; undefined for a pod template. */
type OwningPod = Pod | undefined;

/** @param pod absent for a pod template, whose containers kubectl indents differently */
export function describeContainers(
  outline: Outline,
  label: string,
  containers: readonly Container[] | undefined,
  pod?: Pod,
  statuses?: readonly ContainerStatus[],
): void {
  const isTemplate = pod === undefined;
  if (containers === undefined || containers.length === 0) {
    return;
  }
  outline.row(`${label}:`);
  for (const container of containers) {
    const status = statuses?.find(({ name }) => name === container.name);
    outline.inner(isTemplate ? ' ' : '  ').row(`${container.name}:`);
    describeContainer(outline.inner(isTemplate ? '  ' : '    '), container, status, pod);
  }
}

function describeContainer(
  outline: Outline,
  container: Container,
  status: ContainerStatus | undefined,
  pod: OwningPod,
): void {
  if (status !== undefined) {
    outline.field('Container ID', status.containerID ?? '');
  }
  outline.field('Image', container.image ?? '');
  if (status !== undefined) {
    outline.field('Image ID', status.imageID);
  }
  describePorts(outline, container);
  const seccomp = container.securityContext?.seccompProfile;
  outline.field('SeccompProfile', seccomp?.type).inner().field('LocalhostProfile', seccomp?.localhostProfile);
  describeCommandLine(outline, 'Command', container.command);
  describeCommandLine(outline, 'Args', container.args);
  if (status !== undefined) {
    describeState(outline, 'State', status.state);
    if (status.lastState?.terminated !== undefined) {
      describeState(outline, 'Last State', status.lastState);
    }
    outline.field('Ready', status.ready ? 'True' : 'False').field('Restart Count', status.restartCount);
  }
  describeResources(outline, container.resources);
  outline
    .field('Liveness', probeText(container.livenessProbe))
    .field('Readiness', probeText(container.readinessProbe))
    .field('Startup', probeText(container.startupProbe));
  describeEnvironment(outline, container, pod);
  describeMounts(outline, container);
  describeDevices(outline, container);
}

function describePorts(outline: Outline, { ports = [] }: Container): void {
  const text = (field: 'containerPort' | 'hostPort'): string =>
    ports
      .map((port) => `${port[field] ?? 0}/${port.protocol ?? 'TCP'}${port.name ? ` (${port.name})` : ''}`)
      .join(', ') || '<none>';
  const label = ports.length > 1 ? 'Ports' : 'Port';
  outline.field(label, text('containerPort')).field(`Host ${label}`, text('hostPort'));
}

export function describeResources(outline: Outline, resources: ResourceRequirements | undefined): void {
  describeAmounts(outline, 'Limits', resources?.limits);
  describeAmounts(outline, 'Requests', resources?.requests);
}

function describeCommandLine(outline: Outline, label: string, args: readonly string[] | undefined): void {
  if (args === undefined || args.length === 0) {
    return;
  }
  outline.block(label, (inner) => {
    for (const line of args.flatMap((arg) => arg.split('\n'))) {
      inner.row(line);
    }
  });
}

function describeState(outline: Outline, label: string, state: ContainerState | undefined): void {
  if (state?.running !== undefined) {
    outline.field(label, 'Running').inner().field('Started', timeOrZeroText(state.running.startedAt));
  } else if (state?.terminated !== undefined) {
    const { reason, message, exitCode, signal, startedAt, finishedAt } = state.terminated;
    outline
      .field(label, 'Terminated')
      .inner()
      .field('Reason', reason)
      .field('Message', message)
      .field('Exit Code', exitCode)
      .field('Signal', signal)
      .field('Started', timeOrZeroText(startedAt))
      .field('Finished', timeOrZeroText(finishedAt));
  } else {
    outline.field(label, 'Waiting').inner().field('Reason', state?.waiting?.reason);
  }
}

export function describeAmounts(
  outline: Outline,
  label: string,
  amounts: Readonly<Record<string, string>> | undefined,
): void {
  const entries = sortedEntries(amounts);
  if (entries.length === 0) {
    return;
  }
  outline.block(label, (inner) => {
    for (const [name, amount] of entries) {
      inner.field(name, amount);
    }
  });
}

function probeText(probe: Probe | undefined): string | undefined {
  if (probe === undefined) {
    return undefined;
  }
  const { initialDelaySeconds = 0, timeoutSeconds = 1, periodSeconds = 10 } = probe;
  const { successThreshold = 1, failureThreshold = 3 } = probe;
  const times = `delay=${initialDelaySeconds}s timeout=${timeoutSeconds}s period=${periodSeconds}s successThreshold=${successThreshold} failureThreshold=${failureThreshold}`;
  return `${actionText(probe)} ${times}`;
}

function actionText({ httpGet, tcpSocket, exec, grpc }: Probe): string {
  if (exec !== undefined) {
    return `exec [${(exec.command ?? []).join(' ')}]`;
  }
  if (httpGet !== undefined) {
    const { scheme = 'HTTP', host = '', port, path = '' } = httpGet;
    const address = `${host.includes(':') ? `[${host}]` : host}:${port}`;
    // kubectl takes a query for a part of the path, and escapes its question mark.
    const escaped = path.toWellFormed().replace(/[^\w$&+,/:;=@.~-]/gu, percentEncoded);
    return `http-get ${scheme.toLowerCase()}://${address}${/^[^/]/.test(path) ? '/' : ''}${escaped}`;
  }
  if (tcpSocket !== undefined) {
    return `tcp-socket ${tcpSocket.host ?? ''}:${tcpSocket.port}`;
  }
  return `grpc <pod>:${grpc?.port} ${grpc?.service ?? ''}`;
}

function percentEncoded(character: string): string {
  const bytes = [...new TextEncoder().encode(character)];
  return bytes.map((byte) => `%${byte.toString(16).toUpperCase().padStart(2, '0')}`).join('');
}

function describeEnvironment(outline: Outline, container: Container, pod: OwningPod): void {
  if ((container.envFrom ?? []).length > 0) {
    outline.block('Environment Variables from', (inner) => {
      for (const { configMapRef, secretRef, prefix = '' } of container.envFrom ?? []) {
        const kind = configMapRef === undefined ? 'Secret' : 'ConfigMap';
        const source = configMapRef ?? secretRef;
        const origin = prefix === '' ? kind : `${kind} with prefix '${prefix}'`;
        inner.row(source?.name ?? '', origin, `Optional: ${source?.optional === true}`);
      }
    });
  }
  if ((container.env ?? []).length === 0) {
    outline.field('Environment', '<none>');
    return;
  }
  outline.block('Environment', (inner) => {
    for (const variable of container.env ?? []) {
      describeVariable(inner, variable, container, pod);
    }
  });
}

function describeVariable(
  outline: Outline,
  { name, value = '', valueFrom }: EnvVar,
  container: Container,
  pod: OwningPod,
): void {
  const label = `${name}:`;
  if (valueFrom === undefined) {
    const [first = '', ...more] = value.split('\n');
    outline.row(label, first);
    for (const line of more) {
      outline.row('', line);
    }
  } else if (valueFrom.fieldRef !== undefined) {
    const { apiVersion = 'v1', fieldPath } = valueFrom.fieldRef;
    outline.row(label, `${fieldValue(pod, fieldPath)} (${apiVersion}:${fieldPath})`);
  } else if (valueFrom.resourceFieldRef !== undefined) {
    const { resource } = valueFrom.resourceFieldRef;
    outline.row(label, `${resourceValue(container, valueFrom.resourceFieldRef)} (${resource})`);
  } else if (valueFrom.secretKeyRef !== undefined) {
    const { key, name: secret = '', optional = false } = valueFrom.secretKeyRef;
    outline.row(label, `<set to the key '${key}' in secret '${secret}'>`, `Optional: ${optional}`);
  } else if (valueFrom.configMapKeyRef !== undefined) {
    const { key, name: map = '', optional = false } = valueFrom.configMapKeyRef;
    outline.row(label, `<set to the key '${key}' of config map '${map}'>`, `Optional: ${optional}`);
  }
}

/** kubectl resolves only the name and the namespace. */
function fieldValue(pod: OwningPod, path: string): string {
  if (path === 'metadata.name') {
    return pod?.metadata?.name ?? '';
  }
  return path === 'metadata.namespace' ? (pod?.metadata?.namespace ?? '') : '';
}

/** Rounded up to a multiple of the divisor, as in the container's environment. */
function resourceValue({ resources }: Container, { resource, divisor = '0' }: ResourceFieldSelector): string {
  const [list = '', ...parts] = resource.split('.');
  const name = parts.join('.');
  const amount = (list === 'limits' ? resources?.limits : resources?.requests)?.[name] ?? '0';
  const count = name === 'cpu' ? milliValue : quantityValue;
  const value = Math.ceil(count(amount) / (count(divisor) || count('1')));
  return value === 0 && (resource === 'limits.cpu' || resource === 'limits.memory')
    ? 'node allocatable'
    : String(value);
}

function describeMounts(outline: Outline, { volumeMounts = [] }: Container): void {
  if (volumeMounts.length === 0) {
    outline.field('Mounts', '<none>');
    return;
  }
  outline.block('Mounts', (inner) => {
    for (const { mountPath, name, readOnly, subPath } of volumeMounts.toSorted((a, b) =>
      a.mountPath < b.mountPath ? -1 : 1,
    )) {
      const flags = `${readOnly === true ? 'ro' : 'rw'}${subPath === undefined ? '' : `,path=${JSON.stringify(subPath)}`}`;
      inner.row(`${mountPath} from ${name} (${flags})`);
    }
  });
}

function describeDevices(outline: Outline, { volumeDevices = [], volumeMounts = [] }: Container): void {
  if (volumeDevices.length === 0) {
    return;
  }
  // kubectl repeats here that the container has no mounts.
  outline.row(volumeMounts.length === 0 ? 'Devices:\t<none>' : 'Devices:');
  for (const { devicePath, name } of volumeDevices.toSorted((a, b) => byBytes(a.devicePath, b.devicePath))) {
    outline.inner().row(`${devicePath} from ${name}`);
  }
}
