import { expect, it } from 'vitest';
import { parseHostPort } from './host-port.ts';

it.each([
  ['127.0.0.1:6443', { host: '127.0.0.1', port: 6443, text: '127.0.0.1:6443' }],
  ['apiserver-1:6443', { host: 'apiserver-1', port: 6443, text: 'apiserver-1:6443' }],
  ['[::1]:6443', { host: '::1', port: 6443, text: '[::1]:6443' }],
  ['::1:6443', undefined],
  ['host', undefined],
  [':6443', undefined],
  ['host:0', undefined],
  ['host:65536', undefined],
  ['http://host:1', undefined],
])('reads %j', (text, expected) => expect(parseHostPort(text)).toEqual(expected));
