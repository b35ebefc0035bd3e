// Upstream: Parse in Go's net/url. Validation messages quote its errors.

const parts = /^(?:([^:/?#]*):)?(?:\/\/([^/?#]*))?([^?#]*)/s;
const hostCharacter = /^[A-Za-z0-9\-._~!$&'()*+,;=:[\]<>"%]|[^\x20-\x7f]$/;
const controlCharacter = /[^ -~\x80-\uffff]/;
const CONTROL_PROBLEM = 'net/url: invalid control character in URL';

/** Go's error for a malformed URL; undefined when Go accepts it. */
export function urlProblem(url: string): string | undefined {
  if (controlCharacter.test(url)) {
    return CONTROL_PROBLEM;
  }
  const [, scheme, authority, path = ''] = parts.exec(url) ?? [];
  if (scheme === '') {
    return 'missing protocol scheme';
  }
  if (scheme !== undefined && !/^[A-Za-z][A-Za-z0-9+.-]*$/.test(scheme)) {
    return 'first path segment in URL cannot contain colon';
  }
  return authorityProblem(authority ?? '') ?? escapeProblem(path);
}

/** The error of Go's `ParseRequestURI`, which takes an absolute URI or an absolute path, without a fragment. */
export function requestUriProblem(uri: string): string | undefined {
  if (controlCharacter.test(uri)) {
    return CONTROL_PROBLEM;
  }
  if (uri === '') {
    return 'empty url';
  }
  if (uri === '*') {
    return undefined;
  }
  if (uri.startsWith(':')) {
    return 'missing protocol scheme';
  }
  const [, scheme, authority = '', path = ''] = /^(?:([a-z][a-z\d+.-]*):(?:\/\/([^/?]*))?)?([^?]*)/i.exec(uri) ?? [];
  if (scheme === undefined && !path.startsWith('/')) {
    return 'invalid URI for request';
  }
  return authorityProblem(authority) ?? (path.startsWith('/') ? escapeProblem(path) : undefined);
}

function authorityProblem(authority: string): string | undefined {
  const at = authority.lastIndexOf('@');
  if (!/^[A-Za-z0-9\-._:~!$&'()*+,;=%@]*$/.test(authority.slice(0, at + 1))) {
    return 'net/url: invalid userinfo';
  }
  const host = authority.slice(at + 1);
  const isBracketed = host.startsWith('[');
  const end = host.lastIndexOf(']');
  if (isBracketed && end === -1) {
    return "missing ']' in host";
  }
  const port = isBracketed ? host.slice(end + 1) : (/:[^:]*$/.exec(host)?.[0] ?? '');
  if (!/^(?::\d*)?$/.test(port)) {
    return `invalid port ${JSON.stringify(port)} after host`;
  }
  const plain = isBracketed ? null : /%[0-7][0-9a-fA-F]/.exec(host);
  if (plain !== null) {
    return `invalid URL escape ${JSON.stringify(plain[0])}`;
  }
  const invalid = [...host].find((character) => !hostCharacter.test(character));
  return escapeProblem(host) ?? (invalid && `invalid character ${JSON.stringify(invalid)} in host name`);
}

function escapeProblem(text: string): string | undefined {
  const bad = /%(?![0-9a-fA-F]{2}).{0,2}/s.exec(text);
  return bad === null ? undefined : `invalid URL escape ${JSON.stringify(bad[0])}`;
}
