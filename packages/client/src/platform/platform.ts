import type { Metrics, OpsServerOptions } from '@wherry/daemon';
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
  readFile(path: string): Buffer;
  connect(kubeconfig: string, options: ConnectOptions): ApiClient;
  /** Serves health checks and metrics. */
  serveOps(options: OpsServerOptions): Promise<void>;
  /** Absent where there is no HTTP server. */
  readonly callerOf?: typeof callerOf;
  /** Makes a certificate for these hosts. Absent where there is no TLS. */
  selfSign?(hosts: readonly string[]): { readonly cert: string; readonly key: string };
}
