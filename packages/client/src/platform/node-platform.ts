import { hostname } from 'node:os';
import { certificateFiles, type Host, nodeProfiles, readBytes, selfSignedPair, startOpsServer } from '@wherry/daemon';
import { formatHostPort, getOrInsert, omit } from '@wherry/formats';
import { callerOf } from '../access/caller-of.ts';
import { createClient } from '../api/create-client.ts';
import { type ConnectionSource, daemonConnection } from '../kubeconfig/daemon-connection.ts';
import { type ServerConnection, withoutCredentials } from '../transport/undici-transport.ts';
import type { Platform } from './platform.ts';

export function nodePlatform(host: Host, source: ConnectionSource = {}): Platform {
  const { scope, faults, logger, clock, random } = host;
  /** The connections by kubeconfig. Each kubeconfig is read once, and its clients share its credentials. */
  const connections = new Map<string, ServerConnection>();
  return {
    hostname: hostname(),
    callerOf,
    certificates: certificateFiles,
    profiles: nodeProfiles(clock),
    selfSign: (hosts) => selfSignedPair(hosts, clock.now(), random),
    readFile: readBytes,
    connect(kubeconfig, { metrics, isAnonymous, ...options }) {
      const read = getOrInsert(connections, kubeconfig, () => daemonConnection(kubeconfig, source, host));
      const connection = isAnonymous === true ? omit(withoutCredentials(read), 'headers') : read;
      const client = createClient({ ...connection, faults, ...options }, metrics, host);
      scope.onClose(() => client.close());
      return client;
    },
    async serveOps(options) {
      const ops = await startOpsServer(options);
      scope.onClose(() => ops.close());
      const how = options.tls === undefined ? 'insecurely' : 'securely';
      logger.info({}, `Serving ${how} on ${formatHostPort(ops.address.address, ops.address.port)}`);
    },
  };
}
