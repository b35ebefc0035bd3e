// Upstream: k8s.io/kubectl/pkg/cmd/clusterinfo/clusterinfo.go.
import { resources, type Service } from '@wherry/api';
import type { Context } from '../../command-line/context.ts';
import type { ConnectionFlags } from '../../command-line/flags.ts';
import { withSession } from '../../session/session.ts';

export function clusterInfo(context: Context, flags: ConnectionFlags): Promise<void> {
  return withSession(context, flags, async ({ client, connection }) => {
    const { items } = await client.list(resources.services, {
      namespace: 'kube-system',
      labelSelector: 'kubernetes.io/cluster-service=true',
    });
    context.terminal.out(`Kubernetes control plane is running at ${connection.server}`);
    for (const service of items) {
      context.terminal.out(`${serviceTitle(service)} is running at ${serviceUrl(connection.server, service)}`);
    }
  });
}

function serviceTitle({ metadata }: Service): string {
  return metadata?.labels?.['kubernetes.io/name'] ?? metadata?.name ?? '';
}

/** The Service's load balancer address, or else its proxy URL on the API server. */
function serviceUrl(server: string, { metadata, spec, status }: Service): string {
  const [ingress] = status?.loadBalancer?.ingress ?? [];
  const [port] = spec?.ports ?? [];
  if (ingress !== undefined) {
    return (spec?.ports ?? []).map(({ port }) => `http://${ingress.ip ?? ingress.hostname}:${port}`).join(' ');
  }
  const scheme = port?.name === 'https' || port?.port === 443 ? 'https:' : '';
  const name = `${scheme}${metadata?.name}${port?.name === undefined ? '' : `:${port.name}`}`;
  return `${server}/api/v1/namespaces/${metadata?.namespace}/services/${name}/proxy`;
}
