// Rewrites the links of proxied HTML pages, so that they lead through the proxy too.
// Upstream: k8s.io/apimachinery/pkg/util/proxy/transport.go.

import { pipeline, type Readable, Transform, type TransformCallback } from 'node:stream';
import { createGunzip, createInflate } from 'node:zlib';
import { ownValue } from '@wherry/formats';
import type { ChunksResponse } from '../request/exchange.ts';
import { type Proxied, proxiedUrl } from './proxied-url.ts';

/** Attributes that hold URLs, by tag. */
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

const decoders: Readonly<Record<string, () => Transform>> = { gzip: createGunzip, deflate: createInflate };

export async function rewritePage(
  chunks: ChunksResponse['chunks'],
  encoding: string,
  proxied: Proxied,
): Promise<Readable> {
  const page = chunks as Readable;
  // Loaded on demand, since few clusters proxy HTML.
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
  // An error destroys the last stream, which aborts the response.
  const ended = (): void => undefined;
  const source = decoder === undefined ? page : pipeline(page, decoder, ended);
  // The rewriter flows from the start, so only a pipe gets all its output.
  return pipeline(textOf(source), rewriter, new Transform({ transform: toBytes }), ended);
}

/** A page may have any encoding, so its bytes outside ASCII pass the parser as characters for private use. */
const BYTE_OFFSET = 0xf700;

async function* textOf(page: AsyncIterable<Buffer>): AsyncGenerator<string> {
  for await (const chunk of page) {
    yield chunk
      .toString('latin1')
      .replace(/[\x80-\xff]/g, (byte) => String.fromCharCode(byte.charCodeAt(0) + BYTE_OFFSET));
  }
}

/** Latin-1 keeps the low byte of those characters. Any other comes from a character reference, and becomes one again. */
function toBytes(text: Buffer, _encoding: string, done: TransformCallback): void {
  const referenced = String(text).replace(
    /[^\p{ASCII}\uf780-\uf7ff]/gu,
    (character) => `&#${character.codePointAt(0)};`,
  );
  done(null, Buffer.from(referenced, 'latin1'));
}
