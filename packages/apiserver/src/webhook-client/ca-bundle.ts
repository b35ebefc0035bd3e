/** @param caBundle as configurations have it. @throws Error in upstream's words when no certificate is in it */
export function authoritiesIn(caBundle: string): string {
  const text = Buffer.from(caBundle, 'base64').toString('utf8');
  const blocks = [...text.matchAll(/-----BEGIN ([A-Z0-9 ]+)-----\n([A-Za-z0-9+/=\s]+)-----END \1-----/g)];
  const sound = blocks.filter(([, , body = '']) => body.replace(/\s/g, '').length % 4 === 0);
  if (sound.some(([, kind]) => kind === 'CERTIFICATE')) return text;
  const why = sound.length === 0 ? 'unable to parse bytes as PEM block' : 'no valid certificate authority data seen';
  throw new Error(`unable to load root certificates: ${why}`);
}
