// The kubelet's URLs for the logs and streams of a pod.
// Upstream: pkg/registry/core/pod/strategy.go, LogLocation.
import { badRequest, type Pod, type Stored } from '@wherry/api';

const DEFAULT_CONTAINER = 'kubectl.kubernetes.io/default-container';

/**
 * The requested or default container.
 * @throws StatusError BadRequest when it is unknown or ambiguous
 */
function containerOf(pod: Stored<Pod>, requested: string): string {
  const { spec, metadata } = pod;
  const all = [...(spec?.initContainers ?? []), ...(spec?.containers ?? []), ...(spec?.ephemeralContainers ?? [])];
  if (requested !== '') {
    if (!all.some(({ name }) => name === requested)) {
      throw badRequest(`container ${requested} is not valid for pod ${metadata.name}`);
    }
    return requested;
  }
  const containers = spec?.containers ?? [];
  const [only] = containers;
  if (containers.length === 1 && only !== undefined) {
    return only.name;
  }
  const preferred = metadata?.annotations?.[DEFAULT_CONTAINER];
  if (preferred !== undefined && containers.some(({ name }) => name === preferred)) {
    return preferred;
  }
  const names = containers.map(({ name }) => name).join(' ');
  const init = (spec?.initContainers ?? []).map(({ name }) => name).join(' ');
  const initText = init === '' ? '' : ` or one of the init containers: [${init}]`;
  throw badRequest(`a container name must be specified for pod ${metadata.name}, choose one of: [${names}]${initText}`);
}

const logParameters = [
  'follow',
  'previous',
  'sinceSeconds',
  'sinceTime',
  'timestamps',
  'tailLines',
  'limitBytes',
  'stream',
] as const;

/** @throws StatusError BadRequest */
export function logPath(pod: Stored<Pod>, query: URLSearchParams): string {
  const { namespace = '', name } = pod.metadata;
  const container = containerOf(pod, query.get('container') ?? '');
  const parameters = new URLSearchParams();
  for (const parameter of logParameters) {
    const value = query.get(parameter);
    if (value !== null && value !== '') {
      parameters.set(parameter, value);
    }
  }
  const text = parameters.toString();
  return `/containerLogs/${namespace}/${name}/${container}${text === '' ? '' : `?${text}`}`;
}

/** The kubelet's query parameters have other names than the API's. */
const streams = { stdin: 'input', stdout: 'output', stderr: 'error', tty: 'tty' } as const;

export function execPath(kind: 'exec' | 'attach', pod: Stored<Pod>, query: URLSearchParams): string {
  const { namespace = '', name } = pod.metadata;
  const container = containerOf(pod, query.get('container') ?? '');
  const parameters = new URLSearchParams();
  for (const command of query.getAll('command')) {
    parameters.append('command', command);
  }
  for (const [apiName, kubeletName] of Object.entries(streams)) {
    const value = query.get(apiName);
    if (value === 'true' || value === '1') {
      parameters.set(kubeletName, '1');
    }
  }
  return `/${kind}/${namespace}/${name}/${container}?${parameters.toString()}`;
}

export function portForwardPath(pod: Stored<Pod>, query: URLSearchParams): string {
  const { namespace = '', name } = pod.metadata;
  const parameters = new URLSearchParams();
  for (const ports of query.getAll('ports')) {
    parameters.append('port', ports);
  }
  const text = parameters.toString();
  return `/portForward/${namespace}/${name}${text === '' ? '' : `?${text}`}`;
}
