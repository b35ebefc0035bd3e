export { replayLink } from './run/replay.ts';
