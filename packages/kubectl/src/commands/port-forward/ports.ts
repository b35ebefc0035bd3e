import type { Pod, Service } from '@wherry/api';
import { allContainers } from '@wherry/api';
import { CommandError } from '../../errors/command-error.ts';

/** A local port and the pod port that it is forwarded to. */
export interface ForwardedPort {
  /** 0 lets the system choose a free port. */
  readonly local: number;
  readonly remote: number;
}

/**
 * Parses `8080`, `8080:80`, `8080:http` and `:80`.
 * @param resolveRemote maps a Service port or a port name to the pod's port number
 */
export function parsePorts(args: readonly string[], resolveRemote: (text: string) => number): readonly ForwardedPort[] {
  return args.map((arg) => {
    const parts = arg.split(':');
    if (parts.length > 2) {
      throw new CommandError(`invalid port format '${arg}'`);
    }
    const [left = '', right = left] = parts;
    const remote = resolveRemote(right);
    // A port that is given by name alone has the same number on both sides.
    if (parts.length === 1 && !/^\d+$/.test(left)) {
      return { local: remote, remote };
    }
    return { local: left === '' ? 0 : parsePort(left, 'local'), remote };
  });
}

function parsePort(text: string, side: string): number {
  const value = Number(text);
  if (!/^\d+$/.test(text) || value > 65_535) {
    throw new CommandError(`error parsing ${side} port '${text}': not a valid port`);
  }
  return value;
}

/** Resolves a port number, or the name of a container port. */
export function podPort(pod: Pod, text: string): number {
  if (/^\d+$/.test(text)) {
    const port = parsePort(text, 'remote');
    if (port === 0) {
      throw new CommandError('remote port must be > 0');
    }
    return port;
  }
  const found = allContainers(pod.spec)
    .flatMap(({ ports = [] }) => ports)
    .find(({ name }) => name === text);
  if (found === undefined) {
    throw new CommandError(`Pod '${pod.metadata?.name}' does not have a named port '${text}'`);
  }
  return found.containerPort;
}

/** Resolves a Service port to its target port in the pod. */
export function servicePort(service: Service, pod: Pod, text: string): number {
  const ports = service.spec?.ports ?? [];
  const matching = ports.filter((port) => (/^\d+$/.test(text) ? port.port === Number(text) : port.name === text));
  const found = matching.find(({ protocol }) => protocol !== 'UDP');
  if (found === undefined && matching.length > 0) {
    throw new CommandError(`UDP protocol is not supported for ${text}`);
  }
  if (found === undefined) {
    throw new CommandError(`Service ${service.metadata?.name} does not have a service port ${text}`);
  }
  // Clients of a headless Service connect to the pods directly, so targetPort does not apply.
  if (service.spec?.clusterIP === 'None') {
    return found.port;
  }
  return podPort(pod, String(found.targetPort ?? found.port));
}
