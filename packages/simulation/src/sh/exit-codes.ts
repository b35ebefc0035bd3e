// The exit codes that shells give a meaning. A process that a signal ends has 128 plus the signal's number.

/** Wrong syntax or wrong arguments. */
export const MISUSE = 2;
export const NOT_EXECUTABLE = 126;
export const NOT_FOUND = 127;
export const AFTER_SIGINT = 130;
export const AFTER_SIGPIPE = 141;
export const AFTER_SIGTERM = 143;
