import type { ClientCredentials, CredentialFields, CredentialsHost } from '@wherry/client';
import type { CertificateFiles, Clock, Loaded, Profiles } from '@wherry/daemon';
import type { CheckSignature } from '@wherry/formats';
import type { StoreConnector, StoreTls } from '@wherry/store/client';
import type { AuditLog, AuditLogOptions } from '../audit/audit-log.ts';
import type { KeyFile, TokenKeys } from '../auth/service-account-tokens.ts';
import type { Compression } from '../cache/packed-events.ts';
import type { HandlerOptions } from '../handler/call.ts';
import type { Outbound } from '../proxying/outbound.ts';
import type { TunnelOptions } from '../proxying/pod-tunnel.ts';
import type { ServerOptions } from '../transport/server.ts';
import type { Shutdown } from '../transport/shutdown.ts';

/** The part of the platform that `assemble` needs. */
export interface CorePlatform {
  /** The platform's name and the version of Node.js for /version, for example `linux/amd64` and `v26.15.1`. */
  readonly name: string;
  readonly nodeVersion: string;
  /** Calls `fn` after the I/O that is pending. */
  defer(fn: () => void): void;
  readonly checkSignature: CheckSignature;
  readonly loaded: Loaded;
  /** These two compress old watch events and responses. They are optional: they only save memory and bandwidth. */
  readonly compression?: Compression;
  readonly compress?: HandlerOptions['compress'];
  /** Only a simulation has a meter. */
  readonly meter?: HandlerOptions['meter'];
  /** @param tunnels given if pods are reached through their kubelets */
  outbound(clock: Clock, tunnels?: TunnelOptions): Outbound;
}

export interface Listener {
  readonly address: { readonly port: number };
  close(shutdown?: Shutdown): Promise<void>;
  useCertificate?(certificate: string, key: string): void;
}

/** What the API server needs of the machine. `main.ts` passes that of Node.js, and the simulation its own. */
export interface ApiserverPlatform extends CorePlatform {
  readonly hostname: string;
  readFile(path: string): Promise<Buffer>;
  /** @param folder that of relative paths */
  openCredentials(user: CredentialFields, folder: string, host: CredentialsHost): ClientCredentials;
  /** @param caPath for errors */
  storeConnector(tls: StoreTls, caPath: string | undefined): StoreConnector;
  listen(options: ServerOptions): Promise<Listener>;
  /** Absent where certificates are not real, and never change. */
  readonly certificates?: CertificateFiles;
  /** Absent where the server has no process of its own. */
  profiles?(clock: Clock): Profiles;
  openAuditLog(options: AuditLogOptions): Pick<AuditLog, 'write' | 'close'>;
  /** Builds the keys from --service-account-signing-key-file and --service-account-key-file. */
  tokenKeys(signingKey: KeyFile, verifyingKeys: readonly KeyFile[]): TokenKeys;
  /** The code that only some flags need. */
  readonly load: {
    encryption(): Promise<typeof import('./encryption.ts')>;
    authentication(): Promise<typeof import('./authentication.ts')>;
    authorization(): Promise<typeof import('./authorization.ts')>;
    auditWebhook(): Promise<typeof import('./audit-webhook.ts')>;
    imagePolicy?(): Promise<typeof import('../admission/optional/image-policy.ts')>;
  };
}
