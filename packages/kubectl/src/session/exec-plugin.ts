// Upstream: k8s.io/client-go/plugin/pkg/client/auth/exec/exec.go.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { resolve } from 'node:path';
import { readYaml, type ServerConnection, type Transport, undiciTransport } from '@wherry/client';
import { findProgram, readAtMost } from '@wherry/daemon';
import { withoutUndefined } from '@wherry/formats';
import type { Context } from '../command-line/context.ts';
import { CommandError } from '../errors/command-error.ts';
import { preferencesOf } from './preferences.ts';
import type { ResolvedKubeconfig } from './resolve-kubeconfig.ts';

const API_VERSIONS = ['client.authentication.k8s.io/v1', 'client.authentication.k8s.io/v1beta1'];
const OUTPUT_BYTES_MAX = 1024 * 1024;

type Plugin = NonNullable<ResolvedKubeconfig['plugin']>;

interface ExecConfig {
  readonly apiVersion?: string;
  readonly command?: string;
  readonly args?: readonly string[] | null;
  readonly env?: readonly { readonly name: string; readonly value: string }[] | null;
  readonly installHint?: string;
  readonly provideClusterInfo?: boolean;
  readonly interactiveMode?: string;
}

interface ExecCredential {
  readonly apiVersion?: string;
  readonly status?: Readonly<
    Partial<Record<'token' | 'clientCertificateData' | 'clientKeyData' | 'expirationTimestamp', string>>
  >;
}

/** Runs the plugin before the first request, and again once its credential has expired or was answered with 401. */
export class ExecPluginTransport implements Transport {
  readonly #run: () => Promise<NonNullable<ExecCredential['status']>>;
  readonly #context: Context;
  readonly #base: ServerConnection;
  #current: Promise<ServerConnection> | undefined;
  #expiresMs = Number.POSITIVE_INFINITY;
  /**
   * There is one transport for each client certificate, newest first. The previous one stays open for its requests in
   * flight.
   */
  #transports: readonly { readonly cert: string | undefined; readonly transport: Transport }[] = [];

  constructor(context: Context, base: ServerConnection, plugin: Plugin) {
    checkConfig(plugin.exec);
    this.#run = () => runPlugin(context, base, plugin);
    this.#context = context;
    this.#base = base;
  }

  /** The connection with a credential that has not expired. */
  authenticate(): Promise<ServerConnection> {
    if (this.#current === undefined || this.#context.clock.now() >= this.#expiresMs) {
      this.#expiresMs = Number.POSITIVE_INFINITY;
      this.#current = this.#run().then(
        ({ token, clientCertificateData: cert, clientKeyData: key, expirationTimestamp }) => {
          if (expirationTimestamp) {
            this.#expiresMs = Date.parse(expirationTimestamp);
          }
          const given = { token: token || undefined, cert: cert || undefined, key: key || undefined };
          return { ...this.#base, ...withoutUndefined(given) };
        },
        (cause: unknown) => {
          this.#current = undefined;
          const message = `Unable to connect to the server: getting credentials: ${(cause as Error).message}`;
          throw new CommandError(message, { cause, plain: true });
        },
      );
    }
    return this.#current;
  }

  readonly request: Transport['request'] = async (request) => {
    const used = this.authenticate();
    const { token, ...connection } = await used;
    let [newest, previous] = this.#transports;
    if (newest === undefined || newest.cert !== connection.cert) {
      newest = { cert: connection.cert, transport: undiciTransport(connection) };
      this.#transports = [newest, ...this.#transports.slice(0, 1)];
      await previous?.transport.close();
    }
    const authorization = token === undefined ? {} : { authorization: `Bearer ${token}` };
    const response = await newest.transport.request({ ...request, headers: { ...authorization, ...request.headers } });
    if (response.status === 401 && this.#current === used) {
      this.#current = undefined;
    }
    return response;
  };

  async close(): Promise<void> {
    await Promise.all(this.#transports.map(({ transport }) => transport.close()));
  }
}

function checkConfig({ apiVersion = '', command, interactiveMode, args, env }: ExecConfig): void {
  const invalid = (text: string) => new CommandError(`invalid configuration: ${text}`);
  if (typeof command !== 'string' || command === '') {
    throw invalid('command must be specified to use exec authentication plugin');
  }
  if (!API_VERSIONS.includes(apiVersion)) {
    throw new CommandError(`exec plugin: invalid apiVersion "${apiVersion}"`);
  }
  if (interactiveMode === undefined && apiVersion.endsWith('/v1')) {
    throw invalid('interactiveMode must be specified to use exec authentication plugin');
  }
  if (interactiveMode !== undefined && !['Never', 'IfAvailable', 'Always'].includes(interactiveMode)) {
    throw invalid(`invalid interactiveMode: "${interactiveMode}"`);
  }
  if (!Array.isArray(args ?? []) || !Array.isArray(env ?? [])) {
    throw invalid('args and env of exec must be lists');
  }
}

/**
 * @param file the program that would run; undefined if there is none
 * @throws Error unless the policy in the user's kuberc allows it
 */
function checkAllowed(context: Context, command: string, file: string | undefined): void {
  // The warnings about the file were printed when the command line was read.
  const { credentialPluginPolicy: policy, credentialPluginAllowlist = [] } = preferencesOf(context, () => undefined);
  if (policy === 'DenyAll') {
    throw new Error(`plugin "${command}" not allowed: policy set to "DenyAll"`);
  }
  // The programs are compared, and not their names, because a kubeconfig can give the plugin another PATH.
  const allowed = credentialPluginAllowlist.map((entry) => findProgram(entry.command ?? '', context.environment));
  if (policy === 'Allowlist' && file !== undefined && !allowed.includes(file)) {
    throw new Error(`plugin path "${file}" is not permitted by the credential plugin allowlist`);
  }
}

async function runPlugin(context: Context, connection: ServerConnection, plugin: Plugin) {
  const { environment, signal } = context;
  const {
    apiVersion,
    command = '',
    args,
    env,
    installHint,
    interactiveMode,
    provideClusterInfo,
  }: ExecConfig = plugin.exec;
  const interactive = interactiveMode !== 'Never' && process.stdin.isTTY === true;
  if (interactiveMode === 'Always' && !interactive) {
    throw new Error('exec plugin cannot support interactive mode: standard input is not a terminal');
  }
  const cluster = provideClusterInfo === true ? clusterInfo(connection, plugin) : undefined;
  const info = JSON.stringify({ kind: 'ExecCredential', apiVersion, spec: { cluster, interactive } });
  const variables = Object.fromEntries((env ?? []).map(({ name, value }) => [name, value]));
  const program = command.includes('/') ? resolve(plugin.folder, command) : command;
  const file = findProgram(program, { ...environment, ...variables });
  checkAllowed(context, command, file);
  if (file === undefined) {
    throw new Error(`exec: executable ${command} not found${installHint ? `\n\n${installHint}` : ''}`);
  }
  const child = spawn(file, args ?? [], {
    env: { ...environment, ...variables, KUBERNETES_EXEC_INFO: info },
    stdio: [interactive ? 'inherit' : 'ignore', 'pipe', 'inherit'],
    signal,
  });
  const [output, [code]] = await Promise.all([
    readAtMost(child.stdout, OUTPUT_BYTES_MAX, `exec: ${command} printed more than ${OUTPUT_BYTES_MAX} bytes`),
    once(child, 'close'),
  ]).catch((cause: unknown) => {
    child.kill();
    throw cause;
  });
  if (code !== 0) {
    throw new Error(`exec: executable ${command} failed with exit code ${code ?? -1}`);
  }
  return parseCredential(output, apiVersion);
}

function clusterInfo({ server, tlsServerName, insecureSkipTlsVerify, ca }: ServerConnection, { cluster }: Plugin) {
  const extensions = (cluster['extensions'] ?? []) as readonly {
    readonly name?: string;
    readonly extension?: unknown;
  }[];
  return {
    server,
    'tls-server-name': tlsServerName,
    'insecure-skip-tls-verify': insecureSkipTlsVerify,
    'certificate-authority-data': ca && Buffer.from(ca).toString('base64'),
    'proxy-url': cluster['proxy-url'] || undefined,
    config: extensions.find(({ name }) => name === 'client.authentication.k8s.io/exec')?.extension ?? null,
  };
}

function parseCredential(output: Buffer, expectedVersion: string | undefined) {
  let credential: ExecCredential;
  try {
    credential = readYaml(output).value ?? {};
  } catch {
    // The parser's message may quote the credential.
    throw new Error('decoding stdout: the output is neither JSON nor YAML');
  }
  const { apiVersion, status } = credential;
  if (apiVersion === undefined) {
    throw new Error('decoding stdout: the output is not an ExecCredential');
  }
  if (apiVersion !== expectedVersion) {
    throw new Error(
      `exec plugin is configured to use API version ${expectedVersion}, plugin returned version ${apiVersion}`,
    );
  }
  if (!status) {
    throw new Error("exec plugin didn't return a status field");
  }
  const { token, clientCertificateData: cert, clientKeyData: key, expirationTimestamp } = status;
  if (!token && !cert && !key) {
    throw new Error("exec plugin didn't return a token or cert/key pair");
  }
  if (!cert !== !key) {
    throw new Error('exec plugin returned only certificate or key, not both');
  }
  if (expirationTimestamp && Number.isNaN(Date.parse(expirationTimestamp))) {
    throw new Error('decoding stdout: expirationTimestamp is not a time');
  }
  return status;
}
