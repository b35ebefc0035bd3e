export type { TokenKeys } from './auth/service-account-tokens.ts';
export { flags } from './boot/flags.ts';
export type { ApiserverPlatform } from './boot/platform.ts';
export { startApiserver } from './boot/start.ts';
export type { Meter } from './handler/meter.ts';
export type { Connections, Outbound } from './proxying/outbound.ts';
export type { ApiRequest, Handle, StreamResponse } from './request/exchange.ts';
export type { Shutdown } from './transport/shutdown.ts';
