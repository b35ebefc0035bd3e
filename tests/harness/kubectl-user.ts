import type { ApiClient } from '@wherry/client';
import { clientOf } from './acknowledged-writer.ts';
import { officialKubectl } from './official-kubectl.ts';
import { type Finished, type RunOptions, run } from './run.ts';

/** Turns off Go's garbage collector, which would take a quarter of a short call's CPU time. */
const SHORT_LIVED = { GOGC: 'off', GOMEMLIMIT: '512MiB' };

/** Runs the official kubectl against a cluster, however that was started. */
export abstract class KubectlUser {
  /** Path of the administrator's kubeconfig. */
  abstract readonly kubeconfig: string;
  /** $HOME of kubectl, which keeps caches there. */
  abstract readonly home: string;

  async kubectl(args: readonly string[], options: RunOptions = {}): Promise<Finished> {
    const environment = { KUBECONFIG: this.kubeconfig, HOME: this.home, ...SHORT_LIVED, ...options.environment };
    return run(await officialKubectl(), args, { ...options, environment });
  }

  async kubectlOk(args: readonly string[], options: RunOptions = {}): Promise<string> {
    const { code, stdout, stderr } = await this.kubectl(args, options);
    if (code !== 0) {
      throw new Error(`kubectl ${args.join(' ')} exited with ${code}:\n${stderr}${stdout}`);
    }
    return stdout;
  }

  /** For polling, which should not start kubectl each time. */
  async withClient<T>(use: (client: ApiClient) => Promise<T>): Promise<T> {
    const client = clientOf(this.kubeconfig);
    try {
      return await use(client);
    } finally {
      await client.close();
    }
  }

  /** @throws unless a GET of this path succeeds */
  async expectServed(path: string): Promise<void> {
    await this.withClient((client) => client.raw({ method: 'GET', path, whole: true }));
  }

  async get<T>(args: readonly string[]): Promise<T> {
    return JSON.parse(await this.kubectlOk(['get', ...args, '-o', 'json'])) as T;
  }

  apply(manifest: string, args: readonly string[] = []): Promise<string> {
    return this.kubectlOk(['apply', '-f', '-', ...args], { input: manifest });
  }
}
