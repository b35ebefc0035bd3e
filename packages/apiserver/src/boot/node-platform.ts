import { hostname } from 'node:os';
import { followCredentials } from '@wherry/client';
import {
  certificateFiles,
  checkSignature,
  type Host,
  loadKeyPair,
  nodeProfiles,
  platformName,
  readBytes,
  readEtcdBundle,
} from '@wherry/daemon';
import { explaining } from '@wherry/formats';
import { networkConnector, type StoreTls } from '@wherry/store/client';
import { AuditLog } from '../audit/audit-log.ts';
import { pemTokenKeys } from '../auth/pem-token-keys.ts';
import { zstd } from '../cache/zstd.ts';
import { compress } from '../handler/compress.ts';
import { nodeOutbound } from '../proxying/node-outbound.ts';
import { HttpServer } from '../transport/server.ts';
import type { ApiserverPlatform } from './platform.ts';

export function nodePlatform({ faults }: Pick<Host, 'faults'>): ApiserverPlatform {
  return {
    name: platformName(),
    nodeVersion: process.version,
    hostname: hostname(),
    defer: (fn) => {
      setImmediate(fn);
    },
    checkSignature,
    loaded: (module) => module,
    compression: zstd,
    compress,
    outbound: nodeOutbound,
    readFile: async (path) => readBytes(path),
    openCredentials: followCredentials,
    storeConnector: (tls, caPath) => networkConnector(checkedStoreTls(tls, caPath), faults),
    listen: (options) => HttpServer.listen(options),
    certificates: certificateFiles,
    profiles: nodeProfiles,
    openAuditLog: (options) => new AuditLog(options),
    tokenKeys: pemTokenKeys,
    load: {
      encryption: () => import('./encryption.ts'),
      authentication: () => import('./authentication.ts'),
      authorization: () => import('./authorization.ts'),
      auditWebhook: () => import('./audit-webhook.ts'),
      imagePolicy: () => import('../admission/optional/image-policy.ts'),
    },
  };
}

/** @throws Error that names the file which cannot be used */
function checkedStoreTls(tls: StoreTls, caPath: string | undefined): StoreTls {
  const { ca, cert = '', key = '', paths } = tls;
  if (paths !== undefined) {
    explaining(`${paths.cert}, ${paths.key}`, () => loadKeyPair(cert, key));
  }
  if (ca === undefined) {
    return tls;
  }
  return { ...tls, ca: explaining(String(caPath), () => readEtcdBundle(ca)) };
}
