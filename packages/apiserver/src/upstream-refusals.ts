// Upstream: cmd/kube-apiserver/app/options/validation.go, and pkg/kubeapiserver/options/authentication.go.
import { FlagError, UsageError } from '@wherry/daemon';
import { parseDuration, parseIp } from '@wherry/formats';
import type { ApiserverFlags } from './boot/flags.ts';
import { storageMediaTypes } from './cache/stored-object.ts';
import { checkRegistered } from './resources/runtime-config.ts';

const TOKEN_MS_MIN = 3_600_000;
const TOKEN_MS_MAX = 2 ** 32 * 1000;

/** The `check` of the stand-in for kube-apiserver. */
export function checkAsUpstream(given: (name: string) => string | undefined): void {
  for (const name of ['advertise-address', 'bind-address']) {
    const text = given(name);
    if (text && parseIp(text) === undefined) {
      throw new UsageError(`Error: invalid argument "${text}" for "--${name}" flag: failed to parse IP: "${text}"`, 1);
    }
  }
  const tokenMs = parseDuration(given('service-account-max-token-expiration') ?? '');
  if (tokenMs && (tokenMs < TOKEN_MS_MIN || tokenMs > TOKEN_MS_MAX)) {
    throw new Error('the service-account-max-token-expiration must be between 1 hour and 2^32 seconds');
  }
  const problems: string[] = [];
  if (!given('etcd-servers')) {
    problems.push('--etcd-servers must be specified');
  }
  const mediaType = given('storage-media-type');
  if (mediaType && !storageMediaTypes.some((known) => known === mediaType)) {
    problems.push(`--storage-media-type "${mediaType}" invalid, allowed values: ${storageMediaTypes.join(', ')}`);
  }
  if (given('secure-port') === '0') {
    problems.push('--secure-port 0 must be between 1 and 65535, inclusive. It cannot be turned off with 0');
  }
  if (!given('service-account-issuer')) {
    problems.push('service-account-issuer is a required flag');
  }
  if (!given('service-account-key-file')) {
    problems.push('either `--service-account-key-file` or `--service-account-signing-endpoint` must be set');
  }
  if (!given('service-account-issuer') || !given('service-account-signing-key-file')) {
    problems.push(
      '--service-account-signing-key-file, --service-account-issuer, and --api-audiences should be specified together',
    );
  }
  if (problems.length > 0) {
    throw new FlagError(problems);
  }
  checkRegistered(given('runtime-config')?.split(',') ?? []);
}

/**
 * Checks what tells clients to use HTTPS. With a mistake in it, they would go without.
 * @throws Error with upstream's message
 */
export function checkPublishedValues(
  flags: Pick<ApiserverFlags, 'strict-transport-security-directives' | 'service-account-jwks-uri'>,
): void {
  for (const directive of flags['strict-transport-security-directives']) {
    if (directive.trim() === '') {
      throw new Error('empty value in strict-transport-security-directives');
    }
    if (!/^(includeSubDomains|preload|max-age=[^=]*)$/.test(directive)) {
      throw new Error(
        '--strict-transport-security-directives invalid, allowed values: max-age=expireTime, includeSubDomains, preload',
      );
    }
  }
  const uri = flags['service-account-jwks-uri'];
  if (uri && URL.parse(uri)?.protocol !== 'https:') {
    throw new Error(`service-account-jwks-uri requires https scheme, parsed as: ${uri}`);
  }
}
