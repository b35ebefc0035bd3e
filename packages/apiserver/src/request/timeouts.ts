/** The default of --request-timeout. */
export const REQUEST_MS_MAX = 60_000;
/** Upstream's timeout for writes, which bounds the wait for webhooks. A deletecollection gets the longer one. */
export const WRITE_MS_MAX = 34_000;
/** The default of --min-request-timeout. */
export const WATCH_SECONDS_MIN = 1800;
