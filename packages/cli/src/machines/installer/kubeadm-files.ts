// The files with which `up` runs kubeadm. Only a file can raise kubeadm's time limits.
// Upstream: cmd/kubeadm/app/apis/kubeadm/v1beta4/types.go.
import { readYaml, toYaml } from '@wherry/client';
import { formatDuration, isObject } from '@wherry/formats';
import { Failure } from '@wherry/kubectl/failure';
import { CHECKS_OF_THE_HOST, KUBEADM_API } from './kubeadm-config.ts';

const MINUTE_MS = 60_000;
const DEFAULT_MINUTES = {
  controlPlaneComponentHealthCheck: 4,
  kubeletHealthCheck: 4,
  kubernetesAPICall: 1,
  etcdAPICall: 2,
  tlsBootstrap: 5,
  discovery: 5,
};

/** Returns those of kubeadm's timeouts that are shorter than `limitMs`, raised to `limitMs`. */
function raisedTimeouts(limitMs: number): Readonly<Record<string, string>> {
  const shorter = Object.entries(DEFAULT_MINUTES).filter(([, minutes]) => minutes * MINUTE_MS < limitMs);
  return Object.fromEntries(shorter.map(([name]) => [name, formatDuration(limitMs)]));
}

/** @param text the machine's file for `kubeadm init`. Limits that it sets itself stay. */
export function initFile(text: string, limitMs: number): string {
  const raised = raisedTimeouts(limitMs);
  if (Object.keys(raised).length === 0) {
    return text;
  }
  const documents = text.split(/^---.*\n/m);
  const values = documents.map((document) => readYaml(document).value);
  const index = values.findIndex((value) => isObject(value) && value['kind'] === 'InitConfiguration');
  const found = values[index];
  const init = isObject(found) ? found : { apiVersion: KUBEADM_API, kind: 'InitConfiguration' };
  const own = 'timeouts' in init && isObject(init['timeouts']) ? init['timeouts'] : {};
  const others = documents.filter((_, position) => position !== index);
  return [toYaml({ ...init, timeouts: { ...raised, ...own } }), ...others].join('---\n');
}

/**
 * @param command what `kubeadm token create --print-join-command` has printed
 * @param certificateKey for a control plane
 */
export function joinFile(command: string, limitMs: number, certificateKey?: string): string {
  const [, apiServerEndpoint] = /kubeadm join (\S+)/.exec(command) ?? [];
  const [, token] = /--token (\S+)/.exec(command) ?? [];
  const caCertHashes = [...command.matchAll(/--discovery-token-ca-cert-hash (\S+)/g)].map(([, hash]) => hash);
  if (apiServerEndpoint === undefined || token === undefined || caCertHashes.length === 0) {
    throw new Failure('"kubeadm token create" has printed no command to join with');
  }
  return toYaml({
    apiVersion: KUBEADM_API,
    kind: 'JoinConfiguration',
    discovery: { bootstrapToken: { apiServerEndpoint, token, caCertHashes } },
    nodeRegistration: { ignorePreflightErrors: CHECKS_OF_THE_HOST },
    ...(certificateKey !== undefined && { controlPlane: { certificateKey } }),
    timeouts: raisedTimeouts(limitMs),
  });
}
