// A container's environment: Services, envFrom, env. Later names replace earlier ones, and an expansion sees only
// earlier ones.
// Upstream: pkg/kubelet/kubelet_pods.go, makeEnvironmentVariables.
import type {
  BoundPod,
  ConfigMap,
  ConfigMapEnvSource,
  ConfigMapKeySelector,
  Container,
  EnvVarSource,
  FileKeySelector,
  Secret,
  Service,
} from '@wherry/api';
import { formatHostPort, ownValue } from '@wherry/formats';
import { decodeBase64 } from './base64.ts';
import { ContainerConfigError } from './container-config-error.ts';
import { checkExpandedSize, expand } from './expand.ts';
import { podField } from './field-ref.ts';
import { type NodeAllocatable, resourceField } from './resource-ref.ts';

export interface EnvironmentInputs {
  readonly pod: BoundPod;
  readonly podIps: readonly string[];
  readonly hostIps: readonly string[];
  readonly allocatable: NodeAllocatable;
  /** Returns undefined if the object does not exist. */
  readonly configMap: (name: string) => ConfigMap | undefined;
  readonly secret: (name: string) => Secret | undefined;
  /** Resolves a `fileKeyRef`; undefined if the variable does not exist. */
  readonly fileValue: (source: FileKeySelector) => string | undefined;
  readonly services: readonly Service[];
}

export { ContainerConfigError };

/** What differs between references to ConfigMaps and to Secrets. */
interface KeyedKind {
  readonly kind: 'ConfigMap' | 'Secret';
  readonly input: 'configMap' | 'secret';
  readonly decode: (value: string) => string;
}

const configMaps: KeyedKind = { kind: 'ConfigMap', input: 'configMap', decode: (value) => value };
const secrets: KeyedKind = {
  kind: 'Secret',
  input: 'secret',
  // A leading byte order mark is part of the value. Bytes that are not UTF-8 become U+FFFD: the engine takes only text.
  decode: (value) => new TextDecoder('utf-8', { ignoreBOM: true }).decode(decodeBase64(value)),
};

/** @returns undefined when the object is optional and does not exist */
function referred({ kind, input }: KeyedKind, { name = '', optional }: ConfigMapEnvSource, inputs: EnvironmentInputs) {
  const object = inputs[input](name);
  if (object === undefined && optional !== true) {
    const lacks = { resource: `${kind.toLowerCase()}s`, name };
    throw new ContainerConfigError(`${kind.toLowerCase()} "${name}" not found`, { lacks });
  }
  return object;
}

function keyValue(of: KeyedKind, source: ConfigMapKeySelector, inputs: EnvironmentInputs): string | undefined {
  const object = referred(of, source, inputs);
  const value = ownValue(object?.data, source.key);
  if (value !== undefined) {
    return of.decode(value);
  }
  if (source.optional === true) {
    return undefined;
  }
  const key = `${object?.metadata?.namespace ?? ''}/${source.name ?? ''}`;
  throw new ContainerConfigError(`couldn't find key ${source.key} in ${of.kind} ${key}`);
}

function fileValue(source: FileKeySelector, inputs: EnvironmentInputs): string | undefined {
  // As upstream, an empty value counts as none.
  const value = inputs.fileValue(source) || undefined;
  if (value === undefined && source.optional !== true) {
    throw new ContainerConfigError(`environment variable key "${source.key}" not found in file "${source.path}"`);
  }
  return value;
}

function valueFrom(source: EnvVarSource, container: Container, inputs: EnvironmentInputs): string | undefined {
  if (source.fieldRef !== undefined) {
    const path = source.fieldRef.fieldPath;
    const value = podField(inputs.pod, path, inputs);
    if (value === undefined) {
      throw new ContainerConfigError(`unsupported fieldPath: ${path}`);
    }
    return value;
  }
  if (source.resourceFieldRef !== undefined) {
    const value = resourceField(inputs.pod, source.resourceFieldRef, container.name, inputs.allocatable);
    if (value === undefined) {
      throw new ContainerConfigError(`unsupported container resource : ${source.resourceFieldRef.resource}`);
    }
    return value;
  }
  if (source.configMapKeyRef !== undefined) {
    return keyValue(configMaps, source.configMapKeyRef, inputs);
  }
  if (source.secretKeyRef !== undefined) {
    return keyValue(secrets, source.secretKeyRef, inputs);
  }
  if (source.fileKeyRef !== undefined) {
    return fileValue(source.fileKeyRef, inputs);
  }
  throw new ContainerConfigError('an environment variable has a source of an unknown kind');
}

function addEnvFrom(container: Container, inputs: EnvironmentInputs, into: Map<string, string>): void {
  for (const { prefix = '', configMapRef, secretRef } of container.envFrom ?? []) {
    const add = (of: KeyedKind, source: ConfigMapEnvSource) => {
      const { data = {} } = referred(of, source, inputs) ?? {};
      for (const [key, value] of Object.entries(data)) {
        into.set(prefix + key, of.decode(value));
      }
    };
    if (configMapRef !== undefined) {
      add(configMaps, configMapRef);
    }
    if (secretRef !== undefined) {
      add(secrets, secretRef);
    }
  }
}

/** `{NAME}_SERVICE_HOST` and the Docker-link variables of the services of the pod's namespace, and `kubernetes`. */
export function serviceEnvironment(pod: BoundPod, services: readonly Service[]): ReadonlyMap<string, string> {
  const result = new Map<string, string>();
  const { namespace } = pod.metadata;
  const links = pod.spec?.enableServiceLinks ?? true;
  // A Service named `kubernetes` in the pod's own namespace takes the place of the cluster's.
  const byName = new Map<string, readonly [host: string, service: Service]>();
  for (const service of services) {
    const name = service.metadata?.name ?? '';
    const isMaster = name === 'kubernetes' && service.metadata?.namespace === 'default';
    if (!isMaster && (!links || service.metadata?.namespace !== namespace)) {
      continue;
    }
    const host = service.spec?.clusterIP;
    if (host === undefined || host === '' || host === 'None') {
      continue;
    }
    if (!isMaster || !byName.has(name)) {
      byName.set(name, [host, service]);
    }
  }
  for (const [name, [host, service]] of byName) {
    addService(name, host, service, result);
  }
  return result;
}

function addService(name: string, host: string, service: Service, into: Map<string, string>): void {
  const ports = service.spec?.ports ?? [];
  const first = ports[0];
  if (first === undefined) {
    return;
  }
  const upper = name.toUpperCase().replaceAll('-', '_');
  into.set(`${upper}_SERVICE_HOST`, host);
  into.set(`${upper}_SERVICE_PORT`, String(first.port));
  for (const port of ports) {
    if (port.name) {
      into.set(`${upper}_SERVICE_PORT_${port.name.toUpperCase().replaceAll('-', '_')}`, String(port.port));
    }
  }
  const url = (protocol: string, port: number) => `${protocol}://${formatHostPort(host, port)}`;
  into.set(`${upper}_PORT`, url((first.protocol ?? 'TCP').toLowerCase(), first.port));
  for (const port of ports) {
    const protocol = port.protocol ?? 'TCP';
    const prefix = `${upper}_PORT_${port.port}_${protocol.toUpperCase()}`;
    into.set(prefix, url(protocol.toLowerCase(), port.port));
    into.set(`${prefix}_PROTO`, protocol.toLowerCase());
    into.set(`${prefix}_PORT`, String(port.port));
    into.set(`${prefix}_ADDR`, host);
  }
}

/**
 * The variables of a container by name.
 * @throws ContainerConfigError when a reference cannot be resolved
 */
export function containerEnvironment(container: Container, inputs: EnvironmentInputs): ReadonlyMap<string, string> {
  const services = serviceEnvironment(inputs.pod, inputs.services);
  const result = new Map<string, string>();
  addEnvFrom(container, inputs, result);
  const lookUp = (name: string) => result.get(name) ?? services.get(name);
  let chars = 0;
  for (const { name, value: text = '', valueFrom: source } of container.env ?? []) {
    const value = source === undefined ? expand(text, lookUp) : valueFrom(source, container, inputs);
    if (value === undefined) {
      continue;
    }
    chars += value.length;
    checkExpandedSize(chars);
    result.set(name, value);
  }
  for (const [name, value] of services) {
    if (!result.has(name)) {
      result.set(name, value);
    }
  }
  return result;
}
