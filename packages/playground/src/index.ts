export type { Action, Recording, Scene } from './protocol/recording.ts';
