/** Decodes a caBundle to PEM. @throws Error, with upstream's message, when it holds no certificate */
export function decodeCaBundle(caBundle: string): string {
  const text = Buffer.from(caBundle, 'base64').toString('utf8');
  const blocks = [...text.matchAll(/-----BEGIN ([A-Z0-9 ]+)-----\n([A-Za-z0-9+/=\s]+)-----END \1-----/g)];
  const valid = blocks.filter(([, , body = '']) => body.replace(/\s/g, '').length % 4 === 0);
  if (valid.some(([, kind]) => kind === 'CERTIFICATE')) return text;
  const reason = valid.length === 0 ? 'unable to parse bytes as PEM block' : 'no valid certificate authority data seen';
  throw new Error(`unable to load root certificates: ${reason}`);
}
