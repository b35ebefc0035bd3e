import { type CredentialsHost, followCredentials, pemOf } from '@wherry/client';
import { declareWait, goErrorText, HEADERS_TIMEOUT, readText, TlsClient, type TlsSettings } from '@wherry/daemon';
import { explaining, parseBundle, parseDuration } from '@wherry/formats';
import { Agent, buildConnector } from 'undici';
import type { ExtenderConfiguration } from '../configuration/configuration.ts';
import { Extender } from './extender.ts';

const EXTENDER_TIMEOUT = declareWait({
  id: 'extender-timeout',
  ms: 5_000,
  upstream: { source: 'pkg/scheduler/extender.go, DefaultExtenderTimeout', length: '5 s (httpTimeout)' },
  standing: { kind: 'unchecked', why: 'A simulated scheduler cannot call extenders.' },
});
const RESPONSE_BYTES_MAX = 64 << 20;

/** Creates an extender that is called over HTTP, and a function that closes its connections. */
export function connectExtender(
  configuration: ExtenderConfiguration,
  host: CredentialsHost,
): { extender: Extender; close(): Promise<void> } {
  const { urlPrefix, httpTimeout } = configuration;
  const timeoutMs = (httpTimeout === undefined ? 0 : parseDuration(httpTimeout)) || EXTENDER_TIMEOUT.ms;
  const tls = new TlsClient(explaining("couldn't build extenders: tlsConfig", () => tlsSettings(configuration, host)));
  const connect = tls.connectorOf((own) => buildConnector({ ...own, allowH2: false }));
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
    if (response.statusCode === 200) {
      return response.body.json();
    }
    await response.body.dump();
    throw new Error(`failed ${verb} with extender at URL ${url}, code ${response.statusCode}`);
  });
  return { extender, close: () => agent.destroy() };
}

function tlsSettings({ enableHTTPS, tlsConfig = {} }: ExtenderConfiguration, host: CredentialsHost): TlsSettings {
  const { caData, caFile, insecure } = tlsConfig;
  const ca = pemOf('caFile', caData, caFile, readText);
  if (ca !== undefined && insecure) {
    throw new Error('specifying a root certificates file with the insecure flag is not allowed');
  }
  if (ca) {
    explaining(caData ? 'caData' : `caFile ${caFile}`, () => parseBundle(ca));
  }
  const user = {
    'client-certificate': tlsConfig.certFile,
    'client-certificate-data': tlsConfig.certData,
    'client-key': tlsConfig.keyFile,
    'client-key-data': tlsConfig.keyData,
  };
  return {
    ca,
    ...explaining('certFile and keyFile, or certData and keyData', () => followCredentials(user, '', host)),
    tlsServerName: tlsConfig.serverName,
    // As upstream, enableHTTPS without a CA skips certificate verification.
    insecureSkipTlsVerify: insecure === true || (enableHTTPS === true && ca === undefined),
  };
}
