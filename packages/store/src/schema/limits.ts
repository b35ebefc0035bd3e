/** Largest request, and the default of --max-request-bytes. */
export const REQUEST_BYTES_MAX = 1.5 * 1024 * 1024;
/** What gRPC takes beyond --max-request-bytes, as in etcd. */
export const REQUEST_OVERHEAD_BYTES = 512 * 1024;
/** Largest request frame: the request plus room for overhead. */
export const REQUEST_FRAME_BYTES_MAX = REQUEST_BYTES_MAX + REQUEST_OVERHEAD_BYTES;
/** The default of --max-txn-ops. */
export const TXN_OPS_MAX = 128;
/** Largest response. A larger range is rejected and must be read with a limit. */
export const RESPONSE_BYTES_MAX = 128 << 20;
/** Requests in flight on one connection. */
export const CONNECTION_REQUESTS_MAX = 8192;
/** Watches on one connection. */
export const CONNECTION_WATCHES_MAX = 10_000;
/** Watches on one member, over all connections. */
export const WATCHES_MAX = 100_000;
/** Leases in a cluster. Limited because a new leader restarts the timer of each. */
export const LEASES_MAX = 100_000;
/** Unacknowledged batches per watch. Beyond this the watch pauses and later catches up from history. */
export const WATCH_WINDOW_BATCHES = 64;
/** Unsent bytes on a connection above which its watches pause and no more requests are read. */
export const CONNECTION_OUT_BYTES_MAX = 8 << 20;
/** Longest time a member holds a client's long poll for a new leader. */
export const LEADER_WAIT_MS = 250;
/** Interval of progress notifications on an idle watch that asked for them. */
export const PROGRESS_INTERVAL_MS = 5_000;
/** Retry interval of a progress request on a watch that starts at a future revision. */
export const PROGRESS_RETRY_MS = 250;
/** ALPN name of the framed client protocol. `h2` on the same port selects etcd's gRPC API. */
export const CLIENT_PROTOCOL = 'wherry-store/1';
export const PEER_PROTOCOL = 'wherry-peer/2';
/** ALPN name of etcd's gRPC API. */
export const GRPC_PROTOCOL = 'h2';
/** Concurrent calls on one gRPC connection. */
export const GRPC_CALLS_MAX = 8192;
/** Unsent bytes on one gRPC call above which its watches pause. */
export const GRPC_CALL_OUT_BYTES_MAX = 2 << 20;
/** A gRPC client may not ping more often than this (etcd's --grpc-keepalive-min-time). */
export const GRPC_PING_INTERVAL_MS_MIN = 5_000;
/**
 * The etcd version that this store reports, followed by its own. Clients enable features by it: kube-apiserver, for
 * example, decides whether to request watch progress.
 */
export const ETCD_VERSION = '3.5.21';
