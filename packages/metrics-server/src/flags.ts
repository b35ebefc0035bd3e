import type { FlagSpec, FlagValues } from '@wherry/daemon';

/** The flags of upstream's metrics-server, with the values of its manifests as defaults. */
export const flags = {
  kubeconfig: {
    kind: 'string',
    default: '',
    help: "kubeconfig of the API server, also used for kubelets; by default the pod's ServiceAccount",
  },
  'bind-address': { kind: 'string', default: '0.0.0.0', help: 'address to listen on' },
  'secure-port': { kind: 'integer', default: 10_250, min: 0, max: 65_535, help: 'HTTPS port' },
  'tls-cert-file': { kind: 'string', optional: true, help: 'serving certificate (PEM); by default a self-signed one' },
  'tls-private-key-file': { kind: 'string', optional: true, help: 'key of the serving certificate (PEM)' },
  'metric-resolution': { kind: 'duration', default: 15_000, help: 'how often kubelets are scraped' },
  'kubelet-request-timeout': { kind: 'duration', default: 10_000, help: 'timeout of one scrape' },
  'kubelet-certificate-authority': {
    kind: 'string',
    optional: true,
    help: 'CA of the kubelets (PEM); by default that of the API server',
  },
  'kubelet-insecure-tls': { kind: 'boolean', default: false, help: "do not check kubelets' certificates" },
  'kubelet-preferred-address-types': {
    kind: 'list',
    default: ['InternalIP', 'ExternalIP', 'Hostname'],
    help: 'node addresses to try, in order',
  },
  'publish-endpoint': {
    kind: 'boolean',
    default: true,
    help: 'write an EndpointSlice for this server; a pod that the Service selects needs none',
  },
  'publish-address': {
    kind: 'string',
    optional: true,
    help: 'address to publish as endpoint of Service kube-system/metrics-server; by default the bind address',
  },
  'publish-name': {
    kind: 'string',
    default: 'metrics-server-wherry',
    help: 'name of the EndpointSlice of this server; each server needs its own',
  },
} as const satisfies FlagSpec;

export type Flags = FlagValues<typeof flags>;
