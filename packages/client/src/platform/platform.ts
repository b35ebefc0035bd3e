import type { CertificateFiles, Metrics, OpsServerOptions, Profiles } from '@wherry/daemon';
import type { callerOf } from '../access/caller-of.ts';
import type { ApiClient } from '../api/api-client.ts';

export interface ConnectOptions {
  readonly userAgent: string;
  readonly connectionsMax?: number;
  /** Leaves out the kubeconfig's credentials, for requests that bring their own token. */
  readonly isAnonymous?: boolean;
  /** The registry that counts its requests. */
  readonly metrics?: Metrics;
}

/**
 * The files and sockets of a daemon that is a client of the API. `main.ts` passes those of Node.js, and the simulation
 * its own. What it opens is closed with the daemon's scope.
 */
export interface Platform {
  readonly hostname: string;
  /** @param bytesMax by default that of `readBytes` */
  readFile(path: string, bytesMax?: number): Buffer;
  /** @param kubeconfig empty for the ServiceAccount of the pod in which the daemon runs */
  connect(kubeconfig: string, options: ConnectOptions): ApiClient;
  /** Serves health checks and metrics. */
  serveOps(options: OpsServerOptions): Promise<void>;
  /** Absent where there is no HTTP server. */
  readonly callerOf?: typeof callerOf;
  /** Absent where certificates are not real, and never change. */
  readonly certificates?: CertificateFiles;
  /** Absent where the daemon has no process of its own. */
  readonly profiles?: Profiles;
  /** Makes a certificate for these hosts. Absent where there is no TLS. */
  selfSign?(hosts: readonly string[]): { readonly cert: string; readonly key: string };
}

/** Where certificates are not real, their files are read once and are not checked. */
export function certificatesOf(platform: Platform): CertificateFiles {
  const read = (path: string): string => String(platform.readFile(path));
  const follow = (): void => undefined;
  const fixed: CertificateFiles = {
    openBundle: (_, path) => ({ initial: read(path), follow }),
    openKeyPair: (_, certPath, keyPath) => ({ initial: { cert: read(certPath), key: read(keyPath) }, follow }),
  };
  return platform.certificates ?? fixed;
}
