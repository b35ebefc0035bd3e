import { readFile } from 'node:fs/promises';
import { nodeProfiles } from '@wherry/client';
import { checkSignature, failsAsUpstream, followFiles, type Host, platformName, readEtcdBundle } from '@wherry/daemon';
import { networkConnector } from '@wherry/store/client';
import { AuditLog } from '../audit/audit-log.ts';
import { pemTokenKeys } from '../auth/pem-token-keys.ts';
import { zstd } from '../cache/zstd.ts';
import { compress } from '../handler/compress.ts';
import { nodeOutbound } from '../proxying/node-outbound.ts';
import { HttpServer } from '../transport/server.ts';
import type { ApiserverPlatform } from './platform.ts';

export function nodePlatform({ faults, mitigations }: Pick<Host, 'faults' | 'mitigations'>): ApiserverPlatform {
  const isUpstream = failsAsUpstream({ mitigations });
  return {
    name: platformName(),
    nodeVersion: process.version,
    defer: (fn) => {
      setImmediate(fn);
    },
    checkSignature,
    loaded: (module) => module,
    compression: zstd,
    compress,
    outbound: nodeOutbound,
    readFile: (path) => readFile(path),
    storeConnector: (tls) =>
      networkConnector(tls.ca === undefined ? tls : { ...tls, ca: readEtcdBundle(tls.ca, isUpstream) }, faults),
    listen: (options) => HttpServer.listen(options),
    followFiles,
    profiles: nodeProfiles,
    openAuditLog: (options) => new AuditLog(options),
    tokenKeys: (signingKey, verifyingKeys) => pemTokenKeys(signingKey, verifyingKeys, !isUpstream),
    load: {
      encryption: () => import('./encryption.ts'),
      authentication: () => import('./authentication.ts'),
      authorization: () => import('./authorization.ts'),
      auditWebhook: () => import('./audit-webhook.ts'),
      imagePolicy: () => import('../admission/optional/image-policy.ts'),
    },
  };
}
