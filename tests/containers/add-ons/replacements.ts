// Traefik and CoreDNS as pods, with the names and ports of their usual manifests. No registry can be asked for their
// images, so the sample image mounts conda-forge's programs.

const rbac = 'rbac.authorization.k8s.io';

function deployment(name: string, programs: string, apiGroups: string[], container: object) {
  const metadata = { name, namespace: 'kube-system' };
  const containers = [
    {
      name,
      image: 'wherry/echo:1',
      securityContext: { runAsUser: 0 },
      volumeMounts: [
        { name: 'programs', mountPath: '/programs' },
        { name: 'config', mountPath: '/config' },
      ],
      ...container,
    },
  ];
  const volumes = [
    { name: 'programs', hostPath: { path: programs } },
    { name: 'config', configMap: { name, optional: true } },
  ];
  const spec = { serviceAccountName: name, terminationGracePeriodSeconds: 1, containers, volumes };
  return [
    { apiVersion: 'v1', kind: 'ServiceAccount', metadata },
    {
      apiVersion: `${rbac}/v1`,
      kind: 'ClusterRole',
      metadata: { name },
      rules: [{ apiGroups, resources: ['*'], verbs: ['get', 'list', 'watch'] }],
    },
    {
      apiVersion: `${rbac}/v1`,
      kind: 'ClusterRoleBinding',
      metadata: { name },
      roleRef: { apiGroup: rbac, kind: 'ClusterRole', name },
      subjects: [{ kind: 'ServiceAccount', ...metadata }],
    },
    {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata,
      spec: { selector: { matchLabels: { app: name } }, template: { metadata: { labels: { app: name } }, spec } },
    },
  ];
}

const service = (name: string, app: string, spec: object) => ({
  apiVersion: 'v1',
  kind: 'Service',
  metadata: { name, namespace: 'kube-system' },
  spec: { selector: { app }, ...spec },
});

export const list = (...items: object[]): string => JSON.stringify({ apiVersion: 'v1', kind: 'List', items });

export const traefik = (programs: string, hostPort?: number) =>
  deployment('traefik', programs, ['', 'discovery.k8s.io', 'networking.k8s.io'], {
    command: ['/programs/traefik', '--entrypoints.web.address=:8000', '--providers.kubernetesingress'],
    args: ['--ping.entrypoint=web', '--global.checknewversion=false'],
    ports: [{ name: 'web', containerPort: 8000, hostPort }],
  });

export const traefikService = service('traefik', 'traefik', {
  type: 'LoadBalancer',
  ports: [{ port: 80, targetPort: 'web' }],
});

export const coredns = (programs: string) => [
  {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name: 'coredns', namespace: 'kube-system' },
    data: { Corefile: 'cluster.local:53 {\n kubernetes\n}\n' },
  },
  ...deployment('coredns', programs, ['', 'discovery.k8s.io'], {
    command: ['/programs/coredns', '-conf', '/config/Corefile'],
  }),
  service('kube-dns', 'coredns', { clusterIP: '10.96.0.10', ports: [{ port: 53, protocol: 'UDP' }] }),
];
