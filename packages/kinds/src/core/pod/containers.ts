// Upstream: pkg/apis/core/validation/validation.go, validateContainers, validateInitContainers,
// validateEphemeralContainers.
import {
  type Container,
  type ContainerPort,
  type EphemeralContainer,
  holdsSentEmpty,
  type PodSpec,
  wasSent,
} from '@wherry/api';
import { duplicate, type ErrorList, forbidden, invalid, notFound, required } from '../../validation/errors.ts';
import { validateDnsLabel, validateOneOf, validatePortNumber, validateWith } from '../../validation/fields.ts';
import { portName } from '../../validation/names.ts';
import { validateEnvironment, validateEnvironmentFrom } from './environment.ts';
import { type VolumesByName, validateVolumeDevices, validateVolumeMounts } from './mounts.ts';
import { validateLifecycle, validateProbes } from './probes.ts';
import { validateResizePolicy, validateResources } from './resources.ts';
import { validateRestartPolicy } from './restart.ts';
import { validateContainerSecurity } from './security.ts';
import { type AnyContainer, isSidecar } from './visit-containers.ts';

/** The parts of a pod that its containers may refer to. */
export interface PodScope {
  readonly spec: PodSpec;
  readonly volumes: VolumesByName;
  readonly claimNames: ReadonlySet<string>;
}

const protocols = ['SCTP', 'TCP', 'UDP'];
const pullPolicies = ['Always', 'IfNotPresent', 'Never'];
const messagePolicies = ['File', 'FallbackToLogsOnError'];
const ONLY_SIDECARS = 'may not be set for init containers without restartPolicy=Always';

export function validateContainers(errors: ErrorList, scope: PodScope, path: string): void {
  const { containers } = scope.spec;
  if (containers === undefined || containers.length === 0) {
    errors.push(required(path));
    return;
  }
  const names = new Set<string>();
  for (let i = 0; i < containers.length; i++) {
    const container = containers[i];
    if (container === undefined) {
      continue;
    }
    const at = `${path}[${i}]`;
    validateContainerCommon(errors, container, scope, at);
    if (names.has(container.name)) {
      errors.push(duplicate(`${at}.name`, container.name));
    }
    names.add(container.name);
    validateHooksAndProbes(errors, container, scope, at);
    validateRestartPolicy(errors, container, 'regular', at);
  }
  validateHostPorts(errors, containers, path);
}

export function validateInitContainers(errors: ErrorList, scope: PodScope, path: string): void {
  const containers = scope.spec.initContainers ?? [];
  const names = new Set((scope.spec.containers ?? []).map((container) => container.name));
  for (const [index, container] of containers.entries()) {
    const at = `${path}[${index}]`;
    validateContainerCommon(errors, container, scope, at);
    validateRestartPolicy(errors, container, 'init', at);
    if (names.has(container.name)) {
      errors.push(duplicate(`${at}.name`, container.name));
    } else if (container.name !== '') {
      names.add(container.name);
    }
    // Each init container is validated alone: they run one at a time, so they may reuse a host port.
    validateHostPorts(errors, [container], path);
    if (isSidecar(container)) {
      validateHooksAndProbes(errors, container, scope, at);
      continue;
    }
    for (const field of ['lifecycle', 'livenessProbe', 'readinessProbe', 'startupProbe'] as const) {
      if (container[field] !== undefined) {
        errors.push(forbidden(`${at}.${field}`, ONLY_SIDECARS));
      }
    }
    for (const [place, { restartPolicy }] of (container.resizePolicy ?? []).entries()) {
      if (restartPolicy !== 'RestartContainer') {
        continue;
      }
      const detail = "must not be set to 'RestartContainer' for non-sidecar initContainers";
      errors.push(invalid(`${at}.resizePolicy[${place}].restartPolicy`, restartPolicy, detail));
    }
  }
}

export function validateEphemeralContainers(errors: ErrorList, scope: PodScope, path: string): void {
  const containers = scope.spec.ephemeralContainers ?? [];
  if (containers.length === 0) {
    return;
  }
  const targets = new Set([...scope.spec.containers, ...(scope.spec.initContainers ?? [])].map(({ name }) => name));
  const names = new Set(targets);
  for (const [index, container] of containers.entries()) {
    const at = `${path}[${index}]`;
    validateContainerCommon(errors, container, scope, at);
    if (container.image !== undefined && container.image.trim() !== container.image) {
      errors.push(invalid(`${at}.image`, container.image, 'must not have leading or trailing whitespace'));
    }
    if (names.has(container.name)) {
      errors.push(duplicate(`${at}.name`, container.name));
    }
    names.add(container.name);
    const target = container.targetContainerName;
    if (target && !targets.has(target)) {
      errors.push(notFound(`${at}.targetContainerName`, target));
    }
    validateEphemeralFields(errors, container, at);
  }
}

const forbiddenEphemeralFields = [
  'ports',
  'resources',
  'resizePolicy',
  'restartPolicy',
  'restartPolicyRules',
  'livenessProbe',
  'readinessProbe',
  'startupProbe',
  'lifecycle',
] as const;

/** An ephemeral container is for debugging, so it may have no field that the pod could depend on. */
function validateEphemeralFields(errors: ErrorList, container: EphemeralContainer, path: string): void {
  const detail = 'cannot be set for an Ephemeral Container';
  for (const field of forbiddenEphemeralFields) {
    const isSet =
      field === 'resources'
        ? Object.keys(container.resources ?? {}).length > 0 || holdsSentEmpty(container.resources)
        : wasSent(container, field);
    if (isSet) {
      errors.push(forbidden(`${path}.${field}`, detail));
    }
  }
  for (const [index, mount] of (container.volumeMounts ?? []).entries()) {
    if (mount.subPath) {
      errors.push(forbidden(`${path}.volumeMounts[${index}].subPath`, detail));
    }
    if (mount.subPathExpr) {
      errors.push(forbidden(`${path}.volumeMounts[${index}].subPathExpr`, detail));
    }
  }
}

function validateContainerCommon(errors: ErrorList, container: AnyContainer, scope: PodScope, path: string): void {
  if (container.name === '') {
    errors.push(required(`${path}.name`));
  } else {
    validateDnsLabel(errors, container.name, `${path}.name`);
  }
  if (!container.image) {
    errors.push(required(`${path}.image`));
  }
  validateOneOf(errors, container.terminationMessagePolicy, messagePolicies, `${path}.terminationMessagePolicy`);
  if (container.ports !== undefined) {
    validatePorts(errors, container.ports, `${path}.ports`);
  }
  validateEnvironment(errors, container.env, `${path}.env`);
  validateEnvironmentFrom(errors, container.envFrom, `${path}.envFrom`);
  validateVolumeMounts(errors, container, scope.volumes, `${path}.volumeMounts`);
  validateVolumeDevices(errors, container, scope.volumes, `${path}.volumeDevices`);
  validateOneOf(errors, container.imagePullPolicy, pullPolicies, `${path}.imagePullPolicy`);
  validateResources(errors, container.resources, scope.claimNames, `${path}.resources`);
  validateResizePolicy(errors, container.resizePolicy, scope.spec.restartPolicy, `${path}.resizePolicy`);
  validateContainerSecurity(
    errors,
    container.securityContext,
    scope.spec.hostUsers !== false,
    `${path}.securityContext`,
  );
}

/** Validates regular containers and sidecars, which run as long as the pod does. */
function validateHooksAndProbes(errors: ErrorList, container: Container, scope: PodScope, path: string): void {
  if (container.lifecycle !== undefined) {
    validateLifecycle(errors, container.lifecycle, scope.spec, `${path}.lifecycle`);
  }
  validateProbes(errors, container, path);
}

function validatePorts(errors: ErrorList, ports: readonly ContainerPort[], path: string): void {
  const names = new Set<string>();
  for (let i = 0; i < ports.length; i++) {
    const port = ports[i];
    if (port === undefined) {
      continue;
    }
    const at = `${path}[${i}]`;
    if (port.name && validateWith(errors, portName, port.name, `${at}.name`)) {
      if (names.has(port.name)) {
        errors.push(duplicate(`${at}.name`, port.name));
      }
      names.add(port.name);
    }
    if (!port.containerPort) {
      errors.push(required(`${at}.containerPort`));
    } else {
      validatePortNumber(errors, port.containerPort, `${at}.containerPort`);
    }
    if (port.hostPort) {
      validatePortNumber(errors, port.hostPort, `${at}.hostPort`);
    }
    validateOneOf(errors, port.protocol, protocols, `${at}.protocol`);
  }
}

function validateHostPorts(errors: ErrorList, containers: readonly Container[], path: string): void {
  const taken = new Set<string>();
  for (const [index, container] of containers.entries()) {
    for (const [position, port] of (container.ports ?? []).entries()) {
      if (!port.hostPort) {
        continue;
      }
      const key = `${port.protocol ?? ''}/${port.hostIP ?? ''}/${port.hostPort}`;
      if (taken.has(key)) {
        errors.push(duplicate(`${path}[${index}].ports[${position}].hostPort`, key));
      }
      taken.add(key);
    }
  }
}
