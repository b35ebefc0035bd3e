import { type ChildProcess, spawn } from 'node:child_process';
import { generateKeyPairSync } from 'node:crypto';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { officialComponents } from '../../packages/cli/src/state/official.ts';
import { condaPrograms } from './conda-programs.ts';
import { eventually } from './eventually.ts';
import { KubectlUser } from './kubectl-user.ts';
import { pathOf } from './run.ts';
import { freePorts, UNDER_PARENT } from './store-processes.ts';

const TOKEN = 'official-administrator';

/**
 * Path of an unmodified kube-apiserver: WHERRY_KUBE_APISERVER, the machine's, or conda-forge's below `.cache` if
 * micromamba is installed. Without one, its tests are skipped.
 */
export async function officialApiServerProgram(): Promise<string | undefined> {
  const { WHERRY_KUBE_APISERVER: given } = process.env;
  if (given !== undefined) return given;
  const installed = await pathOf('kube-apiserver');
  if (installed !== undefined) return installed;
  const folder = await condaPrograms([officialComponents.apiserver.conda]);
  return folder === undefined ? undefined : join(folder, 'kube-apiserver');
}

/** The official kube-apiserver on a given store, with one administrator. */
export class OfficialApiServer extends KubectlUser {
  override readonly home: string;
  override readonly kubeconfig: string;
  readonly server: string;
  /** Path of its self-signed certificate. */
  readonly authority: string;
  readonly #child: ChildProcess;
  #output = '';

  /** @param flags the store's address, and any flags that the test needs */
  static async start(program: string, flags: readonly string[]): Promise<OfficialApiServer> {
    const folder = await mkdtemp(join(tmpdir(), 'wherry-official-'));
    const [port = 0] = await freePorts(1);
    const server = new OfficialApiServer(program, folder, port, flags);
    await eventually('the official API server is ready', async () => {
      if (server.#child.exitCode !== null) throw new Error(`it ended:\n${server.#output}`);
      await server.expectServed('/readyz');
    });
    return server;
  }

  private constructor(program: string, folder: string, port: number, flags: readonly string[]) {
    super();
    this.home = folder;
    this.kubeconfig = join(folder, 'kubeconfig');
    const key = join(folder, 'service-accounts.key');
    const { privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 });
    writeFileSync(key, privateKey.export({ type: 'pkcs1', format: 'pem' }));
    const tokens = join(folder, 'tokens.csv');
    writeFileSync(tokens, `${TOKEN},administrator,1,system:masters\n`);
    const [command = '', ...before] = [...UNDER_PARENT, program];
    const certificates = join(folder, 'certificates');
    this.server = `https://127.0.0.1:${port}`;
    this.authority = join(certificates, 'apiserver.crt');
    writeFileSync(this.kubeconfig, kubeconfigOf(this.server, this.authority));
    this.#child = spawn(command, [
      ...before,
      `--secure-port=${port}`,
      '--bind-address=127.0.0.1',
      `--cert-dir=${certificates}`,
      `--service-account-key-file=${key}`,
      `--service-account-signing-key-file=${key}`,
      '--service-account-issuer=https://kubernetes.default.svc',
      '--service-cluster-ip-range=10.96.0.0/16',
      `--token-auth-file=${tokens}`,
      '--authorization-mode=RBAC',
      ...flags,
    ]);
    const hear = (chunk: Buffer) => {
      this.#output = (this.#output + chunk.toString()).slice(-8000);
    };
    this.#child.stdout?.on('data', hear);
    this.#child.stderr?.on('data', hear);
  }

  async close(): Promise<void> {
    if (this.#child.exitCode === null && this.#child.signalCode === null) {
      const ended = once(this.#child, 'exit');
      this.#child.kill('SIGKILL');
      await ended;
    }
    await rm(this.home, { recursive: true, force: true });
  }
}

/** The server's self-signed certificate is also the CA. */
function kubeconfigOf(server: string, authority: string): string {
  return JSON.stringify({
    apiVersion: 'v1',
    kind: 'Config',
    clusters: [{ name: 'official', cluster: { server, 'certificate-authority': authority } }],
    users: [{ name: 'official', user: { token: TOKEN } }],
    contexts: [{ name: 'official', context: { cluster: 'official', user: 'official' } }],
    'current-context': 'official',
  });
}
