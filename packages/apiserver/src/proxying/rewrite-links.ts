// Pages that come through a proxy lead on through it: their links to the same host get the proxy's path in front.

import type { IncomingMessage } from 'node:http';
import { pipeline, type Readable, type Transform } from 'node:stream';
import { createGunzip, createInflate } from 'node:zlib';
import { ownValue } from '@wherry/formats';
import type { ChunksResponse } from '../request/exchange.ts';
import { type Proxied, proxiedUrl } from './proxied-url.ts';

/** Attributes that hold addresses, by tag. */
const linkAttributes = new Map(
  Object.entries({
    a: 'href',
    applet: 'codebase',
    area: 'href',
    audio: 'src',
    base: 'href',
    blockquote: 'cite',
    body: 'background',
    button: 'formaction',
    command: 'icon',
    del: 'cite',
    embed: 'src',
    form: 'action',
    frame: 'longdesc src',
    head: 'profile',
    html: 'manifest',
    iframe: 'longdesc src',
    img: 'longdesc src usemap',
    input: 'src usemap formaction',
    ins: 'cite',
    link: 'href',
    object: 'classid codebase data usemap',
    q: 'cite',
    script: 'src',
    source: 'src',
    video: 'poster src',
  }).map(([tag, names]) => [tag, new Set(names.split(' '))]),
);

/** What a pod or a node must not decide for the host that the API server has in a browser. */
const corsHeaders = /^access-control-allow-(?:credentials|headers|methods|origin)$/;

const decoders: Readonly<Record<string, () => Transform>> = { gzip: createGunzip, deflate: createInflate };

/** The answer with its redirect and its links changed; anything but a page goes through as it is. */
export async function withProxiedLinks(
  answer: ChunksResponse,
  proxied: Proxied,
  method: string,
): Promise<ChunksResponse> {
  const headers = Object.fromEntries(Object.entries(answer.headers).filter(([name]) => !corsHeaders.test(name)));
  const location = String(headers['location'] ?? '');
  if (location !== '') {
    return { ...answer, headers: { ...headers, location: proxiedUrl(location, proxied) } };
  }
  const encoding = String(headers['content-encoding'] ?? '');
  const isPage = /^\s*text\/html\s*(?:;|$)/.test(String(headers['content-type'] ?? ''));
  // Nothing at all is no packed page either: unpacking it would fail.
  const isBare = method === 'HEAD' || answer.status === 304;
  if (!isPage || isBare || (encoding !== '' && ownValue(decoders, encoding) === undefined)) {
    return { ...answer, headers };
  }
  const { 'content-encoding': _encoding, 'content-length': _length, ...rest } = headers;
  return { ...answer, headers: rest, chunks: await rewritten(answer.chunks as IncomingMessage, encoding, proxied) };
}

async function rewritten(page: Readable, encoding: string, proxied: Proxied): Promise<Readable> {
  // Few servers ever pass a page on; the others need not load this.
  const { RewritingStream } = await import('parse5-html-rewriting-stream');
  const rewriter = new RewritingStream();
  rewriter.on('startTag', (tag, raw) => {
    const names = linkAttributes.get(tag.tagName);
    const links = names === undefined ? [] : tag.attrs.filter(({ name }) => names.has(name));
    if (links.length === 0) {
      rewriter.emitRaw(raw);
      return;
    }
    for (const link of links) {
      link.value = proxiedUrl(link.value, proxied);
    }
    rewriter.emitStartTag(tag);
  });
  const decoder = ownValue(decoders, encoding)?.();
  // An error ends the last stream with it, and so the client's answer.
  const ended = (): void => undefined;
  return decoder === undefined
    ? pipeline(page.setEncoding('utf8'), rewriter, ended)
    : pipeline(page, decoder.setEncoding('utf8'), rewriter, ended);
}
