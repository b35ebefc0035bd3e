// SPDY/3.1 on the wire, for the kubelet that serves it and the API server that translates to it.
export { headerDictionary } from './dictionary.ts';
export * from './frames.ts';
export * from './header-blocks.ts';
