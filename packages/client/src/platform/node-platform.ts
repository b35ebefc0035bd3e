import { readFileSync } from 'node:fs';
import { hostname } from 'node:os';
import { followFiles, type Host, selfSignedPair, startOpsServer } from '@wherry/daemon';
import { formatHostPort, omit } from '@wherry/formats';
import { callerOf } from '../access/caller-of.ts';
import { createClient } from '../api/create-client.ts';
import { type ConnectionSource, daemonConnection } from '../kubeconfig/daemon-connection.ts';
import type { Platform } from './platform.ts';
import { nodeProfiles } from './profiles.ts';

export function nodePlatform({ scope, faults, logger, clock, random }: Host, source: ConnectionSource = {}): Platform {
  let hasConnected = false;
  return {
    hostname: hostname(),
    callerOf,
    followFiles,
    recordsLeaders: true,
    profiles: nodeProfiles(clock),
    selfSign: (hosts) => selfSignedPair(hosts, clock.now(), random),
    readFile: (path) => readFileSync(path),
    connect(kubeconfig, { metrics, isAnonymous, ...options }) {
      // A daemon has several connections, and the warnings about its kubeconfig are logged once.
      const read = daemonConnection(kubeconfig, hasConnected ? source : { ...source, logger });
      hasConnected = true;
      const connection = isAnonymous === true ? omit(read, 'cert', 'key', 'token', 'headers') : read;
      const client = createClient({ ...connection, faults, ...options }, metrics);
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
