// A webhook's `clientConfig`: a URL, or a Service of the cluster.
// Upstream: k8s.io/apiserver/pkg/util/webhook/validation.go.

import { quote } from '@wherry/api';
import { urlProblem } from '@wherry/formats';
import { type ErrorList, invalid, required } from './errors.ts';
import { validateRequired } from './fields.ts';
import { dns1035Label, dns1123Subdomain, portNumber } from './names.ts';

export interface WebhookService {
  readonly name?: string;
  readonly namespace?: string;
  readonly path?: string;
  readonly port?: number;
}

export interface WebhookClientConfig {
  readonly service?: WebhookService;
  readonly url?: string;
}

const DESIRED_FORM = '; desired format: https://host[/path]';
const urlParts = /^(?:([^:/?#]+):)?(?:\/\/(?:([^/?#@]*)@)?([^/?#]*))?[^?#]*(?:\?([^#]*))?(?:#(.*))?$/s;
const reviewVersions = ['v1', 'v1beta1'];

export function validateWebhookClientConfig(errors: ErrorList, client: WebhookClientConfig, path: string): void {
  const { service, url } = client;
  if (url !== undefined && service === undefined) {
    validateUrl(errors, url, `${path}.url`);
  } else if (service !== undefined && url === undefined) {
    validateWebhookService(errors, service, `${path}.service`);
  } else {
    errors.push(required(path, 'exactly one of url or service is required'));
  }
}

/** @param requireKnown whether at least one must be a review version that this server sends */
export function validateReviewVersions(
  errors: ErrorList,
  versions: readonly string[],
  path: string,
  requireKnown: boolean,
): void {
  if (versions.length === 0) {
    errors.push(required(path, `must specify one of ${reviewVersions.join(', ')}`));
    return;
  }
  for (const [index, version] of versions.entries()) {
    const at = `${path}[${index}]`;
    if (versions.indexOf(version) < index) {
      errors.push(invalid(at, version, 'duplicate version'));
    } else {
      for (const message of dns1035Label(version)) {
        errors.push(invalid(at, version, message));
      }
    }
  }
  if (requireKnown && !hasKnownReviewVersion(versions)) {
    errors.push(invalid(path, versions, `must include at least one of ${reviewVersions.join(', ')}`));
  }
}

export function hasKnownReviewVersion(versions: readonly string[]): boolean {
  return versions.some((version) => reviewVersions.includes(version));
}

/** Joins all messages into one error, so that the value is not repeated. */
export function validatePort(errors: ErrorList, port: number | undefined, path: string): void {
  const messages = portNumber(port ?? 0);
  if (messages.length > 0) {
    errors.push(invalid(path, port ?? 0, `port is not valid: ${messages.join(', ')}`));
  }
}

function validateUrl(errors: ErrorList, url: string, path: string): void {
  const problem = urlProblem(url);
  if (problem !== undefined) {
    errors.push(required(path, `url must be a valid URL: parse ${quote(url)}: ${problem}${DESIRED_FORM}`));
    return;
  }
  const [, scheme = '', user, host = '', query = '', fragment = ''] = urlParts.exec(url) ?? [];
  if (scheme.toLowerCase() !== 'https') {
    errors.push(invalid(path, scheme.toLowerCase(), `'https' is the only allowed URL scheme${DESIRED_FORM}`));
  }
  if (host === '') {
    errors.push(invalid(path, host, `host must be specified${DESIRED_FORM}`));
  }
  if (user !== undefined) {
    errors.push(invalid(path, user, 'user information is not permitted in the URL'));
  }
  if (fragment !== '') {
    errors.push(invalid(path, fragment, 'fragments are not permitted in the URL'));
  }
  if (query !== '') {
    errors.push(invalid(path, query, 'query parameters are not permitted in the URL'));
  }
}

function validateWebhookService(errors: ErrorList, service: WebhookService, path: string): void {
  // Upstream swaps the two paths: a missing namespace is reported as `name`, and the reverse.
  validateRequired(errors, service.namespace, `${path}.name`);
  validateRequired(errors, service.name, `${path}.namespace`);
  validatePort(errors, service.port, `${path}.port`);
  if (service.path) {
    validateUrlPath(errors, service.path, `${path}.path`);
  }
}

function validateUrlPath(errors: ErrorList, urlPath: string, path: string): void {
  if (urlPath === '/') {
    return;
  }
  if (urlPath === '//') {
    errors.push(invalid(path, urlPath, 'segment[0] may not be empty'));
    return;
  }
  if (!urlPath.startsWith('/')) {
    errors.push(invalid(path, urlPath, "must start with a '/'"));
  }
  const segments = urlPath.slice(1).replace(/\/$/, '').split('/');
  for (const [index, segment] of segments.entries()) {
    if (segment === '') {
      errors.push(invalid(path, urlPath, `segment[${index}] may not be empty`));
    } else {
      for (const message of dns1123Subdomain(segment)) {
        errors.push(invalid(path, urlPath, `segment[${index}]: ${message}`));
      }
    }
  }
}
