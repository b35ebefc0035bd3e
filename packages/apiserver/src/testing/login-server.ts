import { mkdtemp, readFile, rename, rm, writeFile } from 'node:fs/promises';
import type { RequestListener } from 'node:http';
import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Clock, createMetrics, parseFlags, Scope, silentLogger } from '@wherry/daemon';
import { stallFreeClock } from '@wherry/daemon/testing';
import { controlPlaneCertificates, ensureTree } from '@wherry/pki';
import { startAudit } from '../boot/audit.ts';
import { type ApiserverFlags, flags } from '../boot/flags.ts';
import { loginFromFlags } from '../boot/login.ts';
import { nodePlatform } from '../boot/node-platform.ts';
import { allApis, startTestServer } from './test-server.ts';

/** A folder, an HTTPS server on loopback in the role of issuer or webhook, and API servers that are given flags. */
export async function startLoginSite(listener: RequestListener) {
  const scope = new Scope('login', silentLogger);
  const folder = await mkdtemp(join(tmpdir(), 'login-'));
  scope.onClose(() => rm(folder, { recursive: true, force: true }));
  const names = { ipAddresses: [], dnsNames: [], serviceIp: '10.96.0.1', clusterDomain: 'cluster.local' };
  await ensureTree(folder, controlPlaneCertificates(names), stallFreeClock.now());
  const read = (name: string) => readFile(join(folder, name), 'utf8');
  const tls = { cert: await read('apiserver.crt'), key: await read('apiserver.key') };
  // Without an idle timeout, which could close a connection just as it is reused after a stall.
  const server = createServer({ ...tls, keepAliveTimeout: 0 }, listener);
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  scope.onClose(() => server.close().closeAllConnections());
  const url = `https://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const write = async (name: string, value: object): Promise<string> => {
    const path = join(folder, name);
    await writeFile(`${path}.new`, JSON.stringify(value));
    await rename(`${path}.new`, path);
    return path;
  };
  const kubeconfig = await write('webhook', {
    'current-context': 'hook',
    contexts: [{ name: 'hook', context: { cluster: 'hook', user: 'api' } }],
    clusters: [{ name: 'hook', cluster: { server: `${url}/hook`, 'certificate-authority': 'ca.crt' } }],
    users: [{ name: 'api', user: { token: 'of-the-api-server' } }],
  });

  async function apiserver(args: readonly string[], clock: Clock = stallFreeClock) {
    const optional = Object.entries(flags).map(([name, flag]) => [name, { ...flag, optional: true }]);
    const values = parseFlags(Object.fromEntries(optional), args) as ApiserverFlags;
    const logs: string[] = [];
    const log = (fields: { err?: unknown }, text: string) =>
      logs.push(`${text} ${JSON.stringify(fields)} ${fields.err}`);
    const logger = Object.assign(Object.create(silentLogger), { info: log, warn: log });
    const host = { clock, logger, metrics: createMetrics(), scope: scope.child('apiserver') };
    const platform = nodePlatform({});
    const auditor = await startAudit(values, host, platform);
    const started = await startTestServer({
      ...allApis,
      logger,
      login: await loginFromFlags(values, host, platform),
      ...(auditor && { auditor }),
    });
    host.scope.onClose(() => started[Symbol.asyncDispose]());
    return { ...started, logs, metrics: host.metrics, [Symbol.asyncDispose]: () => host.scope.close() };
  }

  const authority = { path: join(folder, 'ca.crt'), pem: await read('ca.crt') };
  return { url, authority, kubeconfig, write, apiserver, close: () => scope.close() };
}
