// Upstream: etcd, client/pkg/types/urls.go, and Validate in server/embed/config.go.
import { UsageError } from '@wherry/daemon';
import { hostWithoutBrackets, parseIp } from '@wherry/formats';

const ELECTION_MS_MAX = 50_000;
const USAGE_EXIT_CODE = 2;

const listenFlags = ['listen-peer-urls', 'listen-client-urls', 'listen-metrics-urls'];
const advertiseFlags = ['initial-advertise-peer-urls', 'advertise-client-urls'];

/** The `check` of the stand-in for etcd. */
export function checkAsEtcd(given: (name: string) => string | undefined): void {
  const urlsOf = (name: string): readonly string[] =>
    (given(name) ?? '')
      .split(',')
      .map((url) => url.trim())
      .filter(Boolean);
  for (const name of [...listenFlags, ...advertiseFlags]) {
    const problem = urlsOf(name).map(urlProblem).find(Boolean);
    if (problem) {
      throw new UsageError(`invalid value "${given(name)}" for flag -${name}: ${problem}`, USAGE_EXIT_CODE);
    }
  }
  const named = listenFlags.flatMap(urlsOf).find(hasName);
  if (named !== undefined) {
    throw new Error(`expected IP in URL for binding (${named})`);
  }
  const electionMs = Number(given('election-timeout'));
  if (electionMs > ELECTION_MS_MAX) {
    throw new Error(
      `--election-timeout[${electionMs}ms] is too long, and should be set less than ${ELECTION_MS_MAX}ms`,
    );
  }
  if (given('listen-client-urls') && !given('advertise-client-urls')) {
    throw new Error('--advertise-client-urls is required when --listen-client-urls is set explicitly');
  }
  if (given('cipher-suites') && given('tls-min-version') === 'TLS1.3') {
    throw new Error('cipher suites cannot be configured when only TLS1.3 is enabled');
  }
  const secure = urlsOf('listen-client-urls').find((url) => url.startsWith('https:'));
  if (secure !== undefined && !given('cert-file') && !given('key-file') && given('auto-tls') !== 'true') {
    throw new Error(
      `TLS key/cert (--cert-file, --key-file) must be provided for client url ${secure} with HTTPS scheme`,
    );
  }
}

function urlProblem(url: string): string | undefined {
  if (/^\d[^/]*:/.test(url)) {
    return `parse "${url}": first path segment in URL cannot contain colon`;
  }
  const [, address, path] = /^(?:https?|unixs?):\/\/([^/]*)(.*)$/.exec(url) ?? [];
  if (address === undefined) {
    return `URL scheme must be http, https, unix, or unixs: ${url}`;
  }
  if (!/:\d+$/.test(address)) {
    return `URL address does not have the form "host:port": ${url}`;
  }
  return path ? `URL must not contain a path: ${url}` : undefined;
}

function hasName(url: string): boolean {
  const host = URL.parse(url)?.hostname ?? '';
  return host !== 'localhost' && parseIp(hostWithoutBrackets(host)) === undefined;
}
