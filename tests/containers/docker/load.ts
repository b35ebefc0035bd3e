import { Agent, request } from 'node:http';

/** Sends requests continuously, on new and on reused connections, without retries. */
export class Load {
  readonly failures: string[] = [];
  requests = 0;
  readonly versions = new Set<string>();
  #running = true;
  readonly #timeoutMs: number;
  readonly #pauseMs: number;
  readonly #agents: readonly Agent[];
  readonly #loops: Promise<void>[];

  /** @param timeoutMs a request that is not answered within this time has failed */
  constructor(url: string, clients: number, timeoutMs = 5_000, pauseMs = 5) {
    this.#pauseMs = pauseMs;
    this.#timeoutMs = timeoutMs;
    this.#agents = [
      new Agent({ keepAlive: false }),
      new Agent({ keepAlive: true, maxSockets: clients, timeout: 30_000 }),
    ];
    this.#loops = this.#agents.flatMap((agent) => Array.from({ length: clients }, () => this.#loop(url, agent)));
  }

  async stop(): Promise<void> {
    this.#running = false;
    await Promise.all(this.#loops);
    for (const agent of this.#agents) {
      agent.destroy();
    }
  }

  async #loop(url: string, agent: Agent): Promise<void> {
    while (this.#running) {
      try {
        const text = await once(url, agent, this.#timeoutMs);
        this.versions.add(/version (\S+)/.exec(text)?.[1] ?? '');
      } catch (error) {
        this.failures.push(`${new Date().toISOString()} ${error instanceof Error ? error.message : String(error)}`);
      }
      this.requests++;
      await new Promise((resolve) => setTimeout(resolve, this.#pauseMs));
    }
  }
}

function once(url: string, agent: Agent, timeoutMs: number): Promise<string> {
  return new Promise((resolve, reject) => {
    let isOver = false;
    const sent = request(url, { agent, timeout: timeoutMs }, (response) => {
      let text = '';
      response.setEncoding('utf8').on('data', (chunk: string) => {
        text += chunk;
      });
      response.on('end', () => {
        isOver = true;
        if (response.statusCode === 200) {
          resolve(text);
        } else {
          reject(new Error(`status ${response.statusCode}`));
        }
      });
      response.on('error', reject);
    });
    // This process may have been delayed too: read pending responses before counting a timeout.
    sent.on('timeout', () => setImmediate(() => isOver || sent.destroy(new Error(`no answer in ${timeoutMs} ms`))));
    sent.on('error', reject);
    sent.end();
  });
}
