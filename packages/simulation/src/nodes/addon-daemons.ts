// The counterparts of the `main.ts` of the metrics-server and of local-path.
import { kubeletAddressOf } from '@wherry/api';
import { ApiClient, type ApiRequest, readBody, WholeBody, withTimeout } from '@wherry/client';
import { parseFlags } from '@wherry/daemon';
import { formatHostPort } from '@wherry/formats';
import { flags as localPathFlags, runLocalPath } from '@wherry/local-path';
import { flags as metricsFlags, respond, runMetricsServer } from '@wherry/metrics-server';
import { scrapeFlags } from '@wherry/presets';
import { apiAddress, type ClusterSettings } from '../daemons/settings.ts';
import { type HttpService, HttpTransport, type Identity } from '../network/http.ts';
import { simulatedPlatform, simulatedTransport } from '../process/platform.ts';
import type { DaemonSpec } from '../process/process.ts';

const METRICS_IP = '10.0.5.1';

export function metricsServerSpec(settings: ClusterSettings): DaemonSpec {
  const identity = { name: 'system:metrics-server', groups: [] };
  return {
    name: 'metrics-server',
    kind: 'metrics-server',
    addresses: [`${METRICS_IP}:10250`],
    args: [
      '--kubeconfig=metrics-server.conf',
      `--bind-address=${METRICS_IP}`,
      '--tls-cert-file=metrics-server.crt',
      '--tls-private-key-file=metrics-server.key',
      ...scrapeFlags(settings.nodes + settings.hollowNodes, settings.profile),
    ],
    run(args, host) {
      const flags = parseFlags(metricsFlags, args);
      const { network } = host.world;
      return runMetricsServer(flags, host, {
        client: new ApiClient(simulatedTransport(host, apiAddress(settings), identity, 'metrics-server')),
        async read(node) {
          const address = kubeletAddressOf(node, flags['kubelet-preferred-address-types']);
          if (address === undefined) {
            throw new Error('it has no address of the preferred types');
          }
          const transport = new HttpTransport(network, host, formatHostPort(address.host, address.port), identity);
          const response = await withTimeout(host.clock, flags['kubelet-request-timeout'], (signal) =>
            transport.request({ method: 'GET', path: '/metrics/resource', signal }),
          );
          const text = String(await readBody(response));
          if (response.status !== 200) {
            throw new Error(`status ${response.status}: ${text}`);
          }
          return text;
        },
        async listen(serving) {
          const service: HttpService = async ({ method, path, headers = {} }, peer) => {
            const request = {
              method,
              url: path,
              accept: headers.accept?.toString(),
              caller: async () => callerOf(peer, headers),
            };
            const { status, contentType, body } = await respond(request, serving);
            return { status, headers: { 'content-type': contentType }, body: new WholeBody(Buffer.from(body)) };
          };
          host.health = serving.health;
          network.listen(host, `${flags['bind-address']}:${flags['secure-port']}`, service);
          return { port: flags['secure-port'], trust: () => undefined };
        },
      });
    },
  };
}

/** The API server names its own client in headers. */
function callerOf(peer: Identity | undefined, headers: NonNullable<ApiRequest['headers']>): Identity | undefined {
  const [name] = [headers['x-remote-user']].flat();
  if (peer?.name !== 'front-proxy-client' || name === undefined) {
    return peer;
  }
  return { name, groups: [headers['x-remote-group'] ?? []].flat() };
}

export function localPathSpec(settings: ClusterSettings): DaemonSpec {
  const identity = { name: 'wherry:local-path-provisioner', groups: [] };
  return {
    name: 'local-path',
    kind: 'local-path',
    addresses: ['10.0.6.1:10262'],
    args: ['--kubeconfig=local-path.conf', '--path=/var/lib/wherry/local-path'],
    run: (args, host) =>
      // No simulated program reads or writes a volume.
      runLocalPath(parseFlags(localPathFlags, args), host, simulatedPlatform(host, apiAddress(settings), identity), {
        make: async (folder, name) => `${folder}/${name}`,
        remove: async () => undefined,
      }),
  };
}
