// The SPDY/3.1 wire format, used by the kubelet and the API server.
export { headerDictionary } from './dictionary.ts';
export * from './frames.ts';
export * from './header-blocks.ts';
