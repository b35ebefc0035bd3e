import type { ContainerPort, PodSpec } from '@wherry/api';
import { earlierItems } from '../../validation/pairwise.ts';
import { eachContainer } from './visit-containers.ts';

interface Place {
  readonly port: ContainerPort;
  readonly at: string;
}

/** Ports that containers of one pod declare twice: they share one address. */
export function portWarnings(spec: PodSpec, path: string): readonly string[] {
  if (isSimple(spec)) return none;
  const places: Place[] = [];
  eachContainer(spec, path, ({ ports }, at) => {
    for (const [index, port] of (ports ?? []).entries()) places.push({ port, at: `${at}.ports[${index}]` });
  });
  const warnings: string[] = [];
  for (const [index, place] of places.entries()) {
    const { hostIP, hostPort } = place.port;
    if (hostIP && !hostPort) warnings.push(`${place.at}: hostIP set without hostPort: ${portText(place.port)}`);
    for (const other of earlierItems(places, index, warnings)) {
      const relation = relationOf(place.port, other.port);
      if (relation !== undefined) warnings.push(`${place.at}: ${relation} port definition with ${other.at}`);
    }
  }
  const names = new Map<string, string>();
  for (const { at, port } of places) {
    if (!port.name) continue;
    const first = names.get(port.name);
    if (first === undefined) names.set(port.name, at);
    else {
      const detail = `services and probes that select ports by name will use ${first}`;
      warnings.push(`${at}: duplicate port name "${port.name}" with ${first}, ${detail}`);
    }
  }
  return warnings;
}

const none: readonly never[] = [];

/** One port at most, and none of a single address: nothing to compare, as with most pods. */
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

function relationOf(port: ContainerPort, other: ContainerPort): string | undefined {
  if (port.containerPort !== other.containerPort || port.protocol !== other.protocol) return undefined;
  const [hostPort, otherHostPort] = [port.hostPort ?? 0, other.hostPort ?? 0];
  const [hostIp, otherHostIp] = [port.hostIP ?? '', other.hostIP ?? ''];
  if (hostPort === otherHostPort && hostIp === otherHostIp) return 'duplicate';
  if (hostPort === 0 || otherHostPort === 0) return 'overlapping';
  // One of them means every address of the host, and so the other's too.
  const isAmbiguous = hostPort === otherHostPort && (hostIp === '') !== (otherHostIp === '');
  return isAmbiguous ? 'dangerously ambiguous' : undefined;
}

/** As Go prints the structure. */
function portText({ containerPort, hostIP = '', hostPort = 0, name = '', protocol = '' }: ContainerPort): string {
  return `{Name:${name} HostPort:${hostPort} ContainerPort:${containerPort} Protocol:${protocol} HostIP:${hostIP}}`;
}
