// Upstream: pkg/api/pod/warnings.go.
import type { ContainerPort, PodSpec } from '@wherry/api';
import { earlierItems } from '../../validation/pairwise.ts';
import { eachContainer } from './visit-containers.ts';

interface DeclaredPort {
  readonly port: ContainerPort;
  readonly at: string;
}

/** Warns of ports that a pod declares more than once: its containers share one network namespace. */
export function portWarnings(spec: PodSpec, path: string): readonly string[] {
  if (isSimple(spec)) {
    return none;
  }
  const declared: DeclaredPort[] = [];
  eachContainer(spec, path, ({ ports }, at) => {
    for (const [index, port] of (ports ?? []).entries()) {
      declared.push({ port, at: `${at}.ports[${index}]` });
    }
  });
  const warnings: string[] = [];
  for (const [index, entry] of declared.entries()) {
    const { hostIP, hostPort } = entry.port;
    if (hostIP && !hostPort) {
      warnings.push(`${entry.at}: hostIP set without hostPort: ${portText(entry.port)}`);
    }
    for (const other of earlierItems(declared, index, warnings)) {
      const relation = overlapKind(entry.port, other.port);
      if (relation !== undefined) {
        warnings.push(`${entry.at}: ${relation} port definition with ${other.at}`);
      }
    }
  }
  const names = new Map<string, string>();
  for (const { at, port } of declared) {
    if (!port.name) {
      continue;
    }
    const first = names.get(port.name);
    if (first === undefined) {
      names.set(port.name, at);
    } else {
      const detail = `services and probes that select ports by name will use ${first}`;
      warnings.push(`${at}: duplicate port name "${port.name}" with ${first}, ${detail}`);
    }
  }
  return warnings;
}

const none: readonly never[] = [];

/** Fast path: most pods have at most one port and no `hostIP`, so there is nothing to compare. */
function isSimple(spec: PodSpec): boolean {
  let count = 0;
  let hasHostIp = false;
  for (const containers of [spec.containers, spec.initContainers, spec.ephemeralContainers]) {
    for (const { ports = none } of containers ?? none) {
      count += ports.length;
      hasHostIp ||= ports.some((port) => port.hostIP !== undefined);
    }
  }
  return count < 2 && !hasHostIp;
}

function overlapKind(port: ContainerPort, other: ContainerPort): string | undefined {
  if (port.containerPort !== other.containerPort || port.protocol !== other.protocol) {
    return undefined;
  }
  const hostPort = port.hostPort ?? 0;
  const otherHostPort = other.hostPort ?? 0;
  const hostIp = port.hostIP ?? '';
  const otherHostIp = other.hostIP ?? '';
  if (hostPort === otherHostPort && hostIp === otherHostIp) {
    return 'duplicate';
  }
  if (hostPort === 0 || otherHostPort === 0) {
    return 'overlapping';
  }
  // An empty `hostIP` means every address of the host, including the other port's.
  const isAmbiguous = hostPort === otherHostPort && (hostIp === '') !== (otherHostIp === '');
  return isAmbiguous ? 'dangerously ambiguous' : undefined;
}

/** Formats the port as Go's `%+v` does. */
function portText({ containerPort, hostIP = '', hostPort = 0, name = '', protocol = '' }: ContainerPort): string {
  return `{Name:${name} HostPort:${hostPort} ContainerPort:${containerPort} Protocol:${protocol} HostIP:${hostIP}}`;
}
