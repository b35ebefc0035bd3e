import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { type ClientHttp2Session, connect } from 'node:http2';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type ApiRequest, readBody, readConnection, type Transport, undiciTransport } from '@wherry/client';
import { memoryBytesOf } from '../../packages/cli/src/host/process-memory.ts';
import { repository } from '../../tests/harness/repository.ts';
import { succeed } from '../../tests/harness/run.ts';

/** Linux reports a process's CPU time in hundredths of a second. */
const TICK_MS = 10;
/** Go collects garbage when its heap has doubled, so each live byte takes two. */
const HEAP_FACTOR = 2;

export type Daemon = 'apiserver-1' | 'store-1' | 'scheduler-1';

/** A cluster of upstream's programs, and what each of them has used. */
export class OfficialCluster {
  readonly #home = mkdtempSync(join(tmpdir(), 'wherry-costs-'));
  #transport: Transport | undefined;

  async start(programs: string, flags: readonly string[]): Promise<void> {
    await this.wherry('up', ...flags, `--official-dir=${programs}`);
    this.#transport = undiciTransport(this.#connection);
  }

  async remove(): Promise<void> {
    await this.#transport?.close();
    await this.wherry('down', '--delete');
    rmSync(this.#home, { recursive: true, force: true });
  }

  wherry(...words: readonly string[]): Promise<string> {
    const environment = { WHERRY_HOME: this.#home, WHERRY_CLUSTER: 'costs' };
    return succeed('sh', [join(repository, 'wherry'), ...words], { environment });
  }

  /** @throws Error for any other status */
  async send(request: ApiRequest, status = /^2/): Promise<Buffer> {
    if (this.#transport === undefined) {
      throw new Error('The cluster has not been started');
    }
    const response = await this.#transport.request({ multiplexed: true, ...request });
    const body = await readBody(response);
    if (!status.test(String(response.status))) {
      throw new Error(`${request.path}: ${response.status} ${body}`);
    }
    return body;
  }

  /** A connection with HTTP/2's smallest window, so that a response which is not read stays in the server. */
  openSession(): ClientHttp2Session {
    const { server, ca, cert, key } = this.#connection;
    return connect(server, { ca, cert, key });
  }

  cpuMs(daemon: Daemon): number {
    const fields = readFileSync(`/proc/${this.#pid(daemon)}/stat`, 'utf8')
      .replace(/.*\) /, '')
      .split(' ');
    return (Number(fields[11]) + Number(fields[12])) * TICK_MS;
  }

  memoryBytes(daemon: Daemon): number {
    return memoryBytesOf(this.#pid(daemon)) ?? 0;
  }

  /** What the API server's live objects and stacks take. It is steadier than the memory of the process. */
  async heapBytes(): Promise<number> {
    // What a sync.Pool holds survives one collection.
    await this.send({ method: 'GET', path: '/debug/pprof/heap?gc=1' });
    const profile = String(await this.send({ method: 'GET', path: '/debug/pprof/heap?gc=1&debug=1' }));
    const figure = (name: string) => Number(new RegExp(`^# ${name} = (\\d+)`, 'm').exec(profile)?.[1]);
    return HEAP_FACTOR * figure('HeapAlloc') + figure('Stack');
  }

  get #connection() {
    return readConnection(join(this.#home, 'costs/kubeconfig'));
  }

  #pid(daemon: Daemon): number {
    return JSON.parse(readFileSync(join(this.#home, 'costs/run', `${daemon}.json`), 'utf8')).process.pid;
  }
}
