import { readFileSync } from 'node:fs';
import { goErrorText, HEADERS_TIMEOUT, TlsClient, type TlsSettings } from '@wherry/daemon';
import { messageOf, parseDuration } from '@wherry/formats';
import { Agent, buildConnector } from 'undici';
import type { ExtenderConfiguration } from '../configuration/configuration.ts';
import { Extender } from './extender.ts';

const TIMEOUT_MS_DEFAULT = 5_000;
const RESPONSE_BYTES_MAX = 64 << 20;

/** Creates an extender that is called over HTTP, and a function that closes its connections. */
export function connectExtender(configuration: ExtenderConfiguration): { extender: Extender; close(): Promise<void> } {
  const { urlPrefix, httpTimeout } = configuration;
  const timeoutMs = (httpTimeout === undefined ? 0 : parseDuration(httpTimeout)) || TIMEOUT_MS_DEFAULT;
  const tls = new TlsClient(tlsSettings(configuration));
  const connect = tls.connector(buildConnector({ ...tls.options, allowH2: false }));
  const agent = new Agent({ connect, maxResponseSize: RESPONSE_BYTES_MAX });
  const extender = new Extender(configuration, async (verb, body, signal) => {
    const url = `${urlPrefix.replace(/\/+$/, '')}/${verb}`;
    const { origin, pathname: path } = new URL(url);
    const timeout = AbortSignal.timeout(timeoutMs);
    const request = agent.request({
      origin,
      path,
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify(body),
      signal: AbortSignal.any([signal, timeout]),
    });
    const response = await request.catch((cause: unknown) => {
      throw new Error(`Post "${url}": ${timeout.aborted ? HEADERS_TIMEOUT : goErrorText(cause)}`);
    });
    if (response.statusCode === 200) return response.body.json();
    await response.body.dump();
    throw new Error(`failed ${verb} with extender at URL ${url}, code ${response.statusCode}`);
  });
  return { extender, close: () => agent.destroy() };
}

function tlsSettings({ enableHTTPS, tlsConfig = {} }: ExtenderConfiguration): TlsSettings {
  const pem = (what: 'ca' | 'cert' | 'key'): string | undefined => {
    const data = tlsConfig[`${what}Data`];
    const file = tlsConfig[`${what}File`];
    if (data) return Buffer.from(data, 'base64').toString('utf8');
    try {
      return file ? readFileSync(file, 'utf8') : undefined;
    } catch (cause) {
      throw new Error(`couldn't build extenders: tlsConfig.${what}File: ${messageOf(cause)}`, { cause });
    }
  };
  const ca = pem('ca');
  if (ca !== undefined && tlsConfig.insecure) {
    throw new Error(
      "couldn't build extenders: tlsConfig: specifying a root certificates file with the insecure flag is not allowed",
    );
  }
  return {
    ca,
    cert: pem('cert'),
    key: pem('key'),
    tlsServerName: tlsConfig.serverName,
    // As upstream, enableHTTPS without a CA skips certificate verification.
    insecureSkipTlsVerify: tlsConfig.insecure === true || (enableHTTPS === true && ca === undefined),
  };
}
