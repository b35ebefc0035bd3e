// Upstream: cmd/kubeadm/app/phases/certs/certlist.go.
/** A certificate that should exist; `name` is its path below `pki/` without `.crt` or `.key`. */
export interface CertificateSpec {
  readonly name: string;
  readonly commonName: string;
  readonly organizations: readonly string[];
  readonly signedBy: AuthorityName | 'itself';
  readonly usages: readonly ('server' | 'client')[];
  readonly dnsNames: readonly string[];
  readonly ipAddresses: readonly string[];
}

export type AuthorityName = 'ca' | 'etcd/ca' | 'front-proxy-ca';

export interface ApiserverNames {
  /** Addresses that clients use, in addition to loopback and the Service IP. */
  readonly ipAddresses: readonly string[];
  readonly dnsNames: readonly string[];
  /** First address of the service CIDR. */
  readonly serviceIp: string;
  readonly clusterDomain: string;
}

export interface NodeNames {
  readonly name: string;
  readonly ipAddresses: readonly string[];
}

export const authority = (name: AuthorityName, commonName: string): CertificateSpec => ({
  name,
  commonName,
  organizations: [],
  signedBy: 'itself',
  usages: [],
  dnsNames: [commonName],
  ipAddresses: [],
});

const client = (name: string, commonName: string, organizations: readonly string[] = []): CertificateSpec => ({
  name,
  commonName,
  organizations,
  signedBy: 'ca',
  usages: ['client'],
  dnsNames: [],
  ipAddresses: [],
});

/** The three CAs. The store trusts only `etcd/ca`, so no certificate of the cluster CA gives access to it. */
export const authorities: readonly CertificateSpec[] = [
  authority('ca', 'kubernetes'),
  authority('etcd/ca', 'etcd-ca'),
  authority('front-proxy-ca', 'front-proxy-ca'),
];

/** One client identity per kind of daemon, with the user names that upstream's bootstrap RBAC rules expect. */
export const clientIdentities = {
  admin: client('clients/admin', 'kubernetes-admin', ['system:masters']),
  scheduler: client('clients/scheduler', 'system:kube-scheduler'),
  'controller-manager': client('clients/controller-manager', 'system:kube-controller-manager'),
  proxy: client('clients/proxy', 'system:kube-proxy'),
  dns: client('clients/dns', 'system:coredns'),
  'metrics-server': client('clients/metrics-server', 'system:metrics-server'),
  ingress: client('clients/ingress', 'wherry:ingress-controller'),
  'local-path': client('clients/local-path', 'wherry:local-path-provisioner'),
  'vertical-pod-autoscaler': client('clients/vertical-pod-autoscaler', 'wherry:vertical-pod-autoscaler'),
} as const;

export interface StoreNames {
  readonly name: string;
  /** Where clients and peers reach the member, in addition to loopback. DNS names survive a change of address. */
  readonly ipAddresses: readonly string[];
  readonly dnsNames: readonly string[];
}

/** Server and peer certificates of a store member on its own host. Members that share a host share `etcd/server`. */
export function storeCertificates({ name, ipAddresses, dnsNames }: StoreNames): readonly CertificateSpec[] {
  return (['server', 'peer'] as const).map((listener) => ({
    ...client(`etcd/${name}/${listener}`, 'store'),
    signedBy: 'etcd/ca',
    usages: ['server', 'client'],
    dnsNames: unique(['localhost', ...dnsNames]),
    ipAddresses: unique(['127.0.0.1', '::1', ...ipAddresses]),
  }));
}

export function controlPlaneCertificates(names: ApiserverNames): readonly CertificateSpec[] {
  const local = { dnsNames: ['localhost'], ipAddresses: ['127.0.0.1', '::1'] };
  const cluster = `kubernetes.default.svc.${names.clusterDomain}`;
  return [
    {
      ...client('apiserver', 'kube-apiserver'),
      usages: ['server'],
      dnsNames: unique([
        'kubernetes',
        'kubernetes.default',
        'kubernetes.default.svc',
        cluster,
        'localhost',
        ...names.dnsNames,
      ]),
      ipAddresses: unique([names.serviceIp, '127.0.0.1', '::1', ...names.ipAddresses]),
    },
    { ...client('scheduler', 'kube-scheduler'), usages: ['server'], ...local },
    // Serves the admission webhook that API servers on the same host call.
    { ...client('vertical-pod-autoscaler', 'vertical-pod-autoscaler'), usages: ['server'], ...local },
    client('apiserver-kubelet-client', 'kube-apiserver-kubelet-client', ['system:masters']),
    { ...client('front-proxy-client', 'front-proxy-client'), signedBy: 'front-proxy-ca' },
    { ...client('apiserver-etcd-client', 'kube-apiserver-etcd-client'), signedBy: 'etcd/ca' },
    { ...client('etcd/healthcheck-client', 'kube-etcd-healthcheck-client'), signedBy: 'etcd/ca' },
    // Members dial each other with their serving certificate, so it needs both usages.
    { ...client('etcd/server', 'store'), signedBy: 'etcd/ca', usages: ['server', 'client'], ...local },
    { ...client('etcd/peer', 'store'), signedBy: 'etcd/ca', usages: ['server', 'client'], ...local },
    // API servers verify it by the name of its Service.
    { ...client('metrics-server', 'metrics-server'), usages: ['server'], dnsNames: ['metrics-server.kube-system.svc'] },
    ...Object.values(clientIdentities),
  ];
}

/** A kubelet's client certificate, and the serving certificate that the API server sees for logs and exec. */
export function nodeCertificates(node: NodeNames): readonly CertificateSpec[] {
  const identity = client(nodeClientName(node.name), `system:node:${node.name}`, ['system:nodes']);
  return [
    identity,
    {
      ...identity,
      name: nodeServingName(node.name),
      usages: ['server'],
      dnsNames: [node.name],
      ipAddresses: node.ipAddresses,
    },
  ];
}

export const nodeClientName = (node: string): string => `nodes/${node}/kubelet-client`;
export const nodeServingName = (node: string): string => `nodes/${node}/kubelet`;

function unique(values: readonly string[]): readonly string[] {
  return [...new Set(values)];
}
