// Upstream: Parse in Go's net/url. Validation messages quote its errors.

const parts = /^(?:([^:/?#]*):)?(?:\/\/([^/?#]*))?([^?#]*)/s;
const hostCharacter = /^[A-Za-z0-9\-._~!$&'()*+,;=:[\]<>"%]|[^\x20-\x7f]$/;

/** Go's error for a malformed URL; undefined when Go accepts it. */
export function urlProblem(url: string): string | undefined {
  // biome-ignore lint/suspicious/noControlCharactersInRegex: they are what is looked for
  if (/[\x00-\x1f\x7f]/.test(url)) return 'net/url: invalid control character in URL';
  const [, scheme, authority, path = ''] = parts.exec(url) ?? [];
  if (scheme === '') return 'missing protocol scheme';
  if (scheme !== undefined && !/^[A-Za-z][A-Za-z0-9+.-]*$/.test(scheme)) {
    return 'first path segment in URL cannot contain colon';
  }
  return authorityProblem(authority ?? '') ?? escapeProblem(path);
}

function authorityProblem(authority: string): string | undefined {
  const at = authority.lastIndexOf('@');
  if (!/^[A-Za-z0-9\-._:~!$&'()*+,;=%@]*$/.test(authority.slice(0, at + 1))) return 'net/url: invalid userinfo';
  const host = authority.slice(at + 1);
  const isBracketed = host.startsWith('[');
  const end = host.lastIndexOf(']');
  if (isBracketed && end === -1) return "missing ']' in host";
  const port = isBracketed ? host.slice(end + 1) : (/:[^:]*$/.exec(host)?.[0] ?? '');
  if (!/^(?::\d*)?$/.test(port)) return `invalid port ${JSON.stringify(port)} after host`;
  const plain = isBracketed ? null : /%[0-7][0-9a-fA-F]/.exec(host);
  if (plain !== null) return `invalid URL escape ${JSON.stringify(plain[0])}`;
  const invalid = [...host].find((character) => !hostCharacter.test(character));
  return escapeProblem(host) ?? (invalid && `invalid character ${JSON.stringify(invalid)} in host name`);
}

function escapeProblem(text: string): string | undefined {
  const bad = /%(?![0-9a-fA-F]{2}).{0,2}/s.exec(text);
  return bad === null ? undefined : `invalid URL escape ${JSON.stringify(bad[0])}`;
}
