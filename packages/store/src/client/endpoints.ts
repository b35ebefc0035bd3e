import type { Clock, Logger, Random } from '@wherry/daemon';
import type { StoreError } from '../schema/errors.ts';
import type { StoreConnection } from '../transport/connection.ts';
import type { Method } from '../transport/methods.ts';
import type { StoreConnector } from './connector.ts';
import { FramedConnection } from './framed-connection.ts';

/** Decides which member gets a request, and which failed requests are sent again: `RoundRobin` or `LeaderOnly`. */
export interface Endpoints {
  readonly closed: boolean;
  /** Waits for a connection to send one request or watch on. Rejects with the signal's reason, or when closed. */
  connection(signal: AbortSignal): Promise<StoreConnection>;
  /** Like `connection`, for one request. `resource` is that of `CallOptions`. */
  caller(signal: AbortSignal, resource: string | undefined): Promise<Caller>;
  /** The member at this connection has said that it is not the leader, or has none. */
  notLeader(connection: Caller): void;
  /**
   * How long to wait before a failed request is sent again; undefined if it must not be.
   * @param attempt the one that failed, from 0
   */
  retryDelayMs(method: RequestKind, error: StoreError, attempt: number): number | undefined;
  close(): void;
}

export type Caller = Pick<StoreConnection, 'call'>;

export type RequestKind = Pick<Method<unknown, unknown>, 'kind' | 'repeatable'>;

export interface EndpointsParts {
  readonly endpoints: readonly string[];
  readonly connector: StoreConnector;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  /** If it is below gRPC's first back-off, the client dials at this interval until it has reached a member. */
  readonly firstBackoffMsMax?: number | undefined;
}

/**
 * Opens a connection in the protocol that the member chooses.
 * @param onGoAway the member takes no new requests on it, and still serves the open ones
 */
export async function dial(
  { connector, clock }: EndpointsParts,
  endpoint: string,
  signal: AbortSignal,
  onClose: (connection: StoreConnection) => void,
  onGoAway?: () => void,
): Promise<StoreConnection> {
  const dialed = await connector(endpoint, signal);
  if (signal.aborted) {
    dialed.stream.destroy();
    throw signal.reason;
  }
  const connection: StoreConnection =
    dialed.protocol === 'grpc'
      ? new dialed.Connection(endpoint, dialed.stream, clock, () => onClose(connection), onGoAway)
      : new FramedConnection(endpoint, dialed.stream, () => onClose(connection), onGoAway);
  return connection;
}
