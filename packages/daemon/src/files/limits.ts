/** Far above any bundle of CAs or list of tokens, and small enough for a daemon that is given /dev/zero. */
export const FILE_BYTES_MAX = 16 * 1024 * 1024;

/** For the file of --config, and for drop-ins. */
export const CONFIG_BYTES_MAX = 1024 * 1024;
