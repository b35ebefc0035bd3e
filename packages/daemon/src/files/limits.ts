/** Far above any bundle of CAs or list of tokens, and small enough for a daemon that is given /dev/zero. */
export const FILE_BYTES_MAX = 16 * 1024 * 1024;

/** The size limit for the file of --config and for each drop-in. */
export const CONFIG_BYTES_MAX = 1024 * 1024;
