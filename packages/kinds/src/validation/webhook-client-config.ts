// How the server is told to reach a webhook: by URL, or by a Service of the cluster.

import { urlProblem } from '@wherry/formats';
import { checkRequired } from './common.ts';
import { type Findings, invalid, required } from './errors.ts';
import { dns1035Label, dns1123Subdomain, portNumber } from './names.ts';

export interface WebhookService {
  readonly name?: string;
  readonly namespace?: string;
  readonly path?: string;
  readonly port?: number;
}

export interface WebhookClient {
  readonly service?: WebhookService;
  readonly url?: string;
}

const desiredForm = '; desired format: https://host[/path]';
const urlParts = /^(?:([^:/?#]+):)?(?:\/\/(?:([^/?#@]*)@)?([^/?#]*))?[^?#]*(?:\?([^#]*))?(?:#(.*))?$/s;
const reviewVersions = ['v1', 'v1beta1'];

export function checkWebhookClient(findings: Findings, client: WebhookClient, path: string): void {
  const { service, url } = client;
  if (url !== undefined && service === undefined) checkUrl(findings, url, `${path}.url`);
  else if (service !== undefined && url === undefined) checkWebhookService(findings, service, `${path}.service`);
  else findings.push(required(path, 'exactly one of url or service is required'));
}

/** The versions of reviews a webhook understands; `mustKnow`: at least one that this server sends. */
export function checkReviewVersions(
  findings: Findings,
  versions: readonly string[],
  path: string,
  mustKnow: boolean,
): void {
  if (versions.length === 0) {
    findings.push(required(path, `must specify one of ${reviewVersions.join(', ')}`));
    return;
  }
  for (const [index, version] of versions.entries()) {
    const at = `${path}[${index}]`;
    if (versions.indexOf(version) < index) findings.push(invalid(at, version, 'duplicate version'));
    else for (const message of dns1035Label(version)) findings.push(invalid(at, version, message));
  }
  if (mustKnow && !knowsReviews(versions)) {
    findings.push(invalid(path, versions, `must include at least one of ${reviewVersions.join(', ')}`));
  }
}

export function knowsReviews(versions: readonly string[]): boolean {
  return versions.some((version) => reviewVersions.includes(version));
}

/** Each of several messages on its own would repeat the value: they are told as one. */
export function checkPort(findings: Findings, port: number | undefined, path: string): void {
  const messages = portNumber(port ?? 0);
  if (messages.length > 0) findings.push(invalid(path, port ?? 0, `port is not valid: ${messages.join(', ')}`));
}

function checkUrl(findings: Findings, url: string, path: string): void {
  const problem = urlProblem(url);
  if (problem !== undefined) {
    findings.push(required(path, `url must be a valid URL: parse ${JSON.stringify(url)}: ${problem}${desiredForm}`));
    return;
  }
  const [, scheme = '', user, host = '', query = '', fragment = ''] = urlParts.exec(url) ?? [];
  if (scheme.toLowerCase() !== 'https') {
    findings.push(invalid(path, scheme.toLowerCase(), `'https' is the only allowed URL scheme${desiredForm}`));
  }
  if (host === '') findings.push(invalid(path, host, `host must be specified${desiredForm}`));
  if (user !== undefined) findings.push(invalid(path, user, 'user information is not permitted in the URL'));
  if (fragment !== '') findings.push(invalid(path, fragment, 'fragments are not permitted in the URL'));
  if (query !== '') findings.push(invalid(path, query, 'query parameters are not permitted in the URL'));
}

function checkWebhookService(findings: Findings, service: WebhookService, path: string): void {
  // Upstream tells of each that the other is missing.
  checkRequired(findings, service.namespace, `${path}.name`);
  checkRequired(findings, service.name, `${path}.namespace`);
  checkPort(findings, service.port, `${path}.port`);
  if (service.path) checkUrlPath(findings, service.path, `${path}.path`);
}

function checkUrlPath(findings: Findings, urlPath: string, path: string): void {
  if (urlPath === '/') return;
  if (urlPath === '//') {
    findings.push(invalid(path, urlPath, 'segment[0] may not be empty'));
    return;
  }
  if (!urlPath.startsWith('/')) findings.push(invalid(path, urlPath, "must start with a '/'"));
  const segments = urlPath.slice(1).replace(/\/$/, '').split('/');
  for (const [index, segment] of segments.entries()) {
    if (segment === '') findings.push(invalid(path, urlPath, `segment[${index}] may not be empty`));
    else {
      for (const message of dns1123Subdomain(segment)) {
        findings.push(invalid(path, urlPath, `segment[${index}]: ${message}`));
      }
    }
  }
}
