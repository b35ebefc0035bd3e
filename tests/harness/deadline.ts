/** How long a test waits for one outcome. It only ends a hang, so it is far above what a busy machine needs. */
export const DEADLINE_MS = 180_000;
