import { readdirSync, readFileSync } from 'node:fs';
import { request as httpRequest } from 'node:http';
import { request as httpsRequest } from 'node:https';
import { join } from 'node:path';

interface Record {
  readonly spec: {
    readonly name: string;
    readonly kind: string;
    readonly node?: string;
    readonly addresses: readonly string[];
    readonly probe: {
      readonly scheme: 'http' | 'https';
      readonly host: string;
      readonly port: number;
      readonly socket?: string;
      readonly leaderMetric?: string;
    };
  };
  readonly process: { readonly pid: number; readonly startTime: string };
}

/** The current state of a daemon. */
export interface Daemon {
  readonly name: string;
  readonly kind: string;
  readonly pid: number;
  readonly node: string | undefined;
  readonly addresses: readonly string[];
  readonly state: 'running' | 'paused' | 'gone';
}

/** Reads the process records of `wherry` directly, because the command would be too slow for timing faults. */
export class Daemons {
  readonly #folder: string;

  constructor(clusterFolder: string) {
    this.#folder = join(clusterFolder, 'run');
  }

  all(): Daemon[] {
    return this.#records().map(({ spec, process }) => ({
      name: spec.name,
      kind: spec.kind,
      pid: process.pid,
      node: spec.node,
      addresses: spec.addresses,
      state: stateOf(process),
    }));
  }

  named(name: string): Daemon {
    const daemon = this.all().find((one) => one.name === name);
    if (daemon === undefined) throw new Error(`There is no daemon ${name}`);
    return daemon;
  }

  /** Whether the daemon's health check passes. */
  async isWell(name: string): Promise<boolean> {
    const probe = this.#records().find(({ spec }) => spec.name === name)?.spec.probe;
    return probe !== undefined && (await ask(probe, '/healthz')).status === 200;
  }

  /** The running daemons of a kind that report being leader. */
  async leaders(kind: string): Promise<readonly Daemon[]> {
    const running = this.all().filter((daemon) => daemon.kind === kind && daemon.state === 'running');
    const leads = await Promise.all(running.map(({ name }) => this.#leads(name)));
    return running.filter((_, index) => leads[index]);
  }

  /** Names of the daemons that are down or fail their health check. */
  async unhealthy(): Promise<readonly string[]> {
    const well = await Promise.all(
      this.#records().map(async ({ spec, process }) => {
        if (stateOf(process) !== 'running') return false;
        return (await ask(spec.probe, '/healthz')).status === 200;
      }),
    );
    return this.all()
      .map(({ name }) => name)
      .filter((_, index) => !well[index]);
  }

  async #leads(name: string): Promise<boolean> {
    const probe = this.#records().find(({ spec }) => spec.name === name)?.spec.probe;
    if (probe?.leaderMetric === undefined) return false;
    const { body } = await ask(probe, '/metrics');
    return new RegExp(`^${probe.leaderMetric}(\\{[^}]*\\})? 1$`, 'm').test(body);
  }

  #records(): readonly Record[] {
    return readdirSync(this.#folder)
      .filter((name) => name.endsWith('.json'))
      .sort()
      .map((name) => JSON.parse(readFileSync(join(this.#folder, name), 'utf8')) as Record);
  }
}

/** Checks the start time too, because pids are reused. */
function stateOf({ pid, startTime }: Record['process']): Daemon['state'] {
  try {
    const text = readFileSync(`/proc/${pid}/stat`, 'utf8');
    // The second field is the command name in parentheses, and may contain any character.
    const fields = text.slice(text.lastIndexOf(')') + 2).split(' ');
    const state = fields[0] ?? '';
    const threads = Number(fields[17]);
    if (fields[19] !== startTime || (/[ZX]/.test(state) && threads <= 1)) return 'gone';
    return state === 'T' ? 'paused' : 'running';
  } catch {
    return 'gone';
  }
}

const ANSWER_MS_MAX = 1_000;

/** Returns status 0 if there is no response in time. */
function ask(
  probe: Record['spec']['probe'],
  path: string,
): Promise<{ readonly status: number; readonly body: string }> {
  return new Promise((resolve) => {
    const none = (): void => resolve({ status: 0, body: '' });
    const send = probe.scheme === 'https' ? httpsRequest : httpRequest;
    const options = { rejectUnauthorized: false, agent: false as const, signal: AbortSignal.timeout(ANSWER_MS_MAX) };
    const request = send(
      { host: probe.host, port: probe.port, socketPath: probe.socket, path, ...options },
      (response) => {
        let body = '';
        response.setEncoding('utf8').on('data', (text: string) => {
          body += text;
        });
        response.on('end', () => resolve({ status: response.statusCode ?? 0, body }));
        response.on('error', none);
      },
    );
    request.on('error', none);
    request.end();
  });
}
