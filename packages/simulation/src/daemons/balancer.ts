import { type Backend, type Checker, flags, readConfig, startCheckedPool } from '@wherry/balancer';
import { type ApiResponse, connectionError, readBody, WholeBody } from '@wherry/client';
import { parseFlags } from '@wherry/daemon';
import { messageOf } from '@wherry/formats';
import { type HttpService, HttpTransport } from '../network/http.ts';
import type { DaemonSpec, SimulatedHost } from '../process/process.ts';
import { apiAddress, apiserverIp, type ClusterSettings, numbers } from './settings.ts';

/** Only a cluster with several API servers has a balancer. */
export function balancerSpecs(settings: ClusterSettings): readonly DaemonSpec[] {
  if (settings.apiservers === 1) {
    return [];
  }
  const address = apiAddress(settings);
  const backends = numbers(settings.apiservers).map((number) => `--backend=${apiserverIp(number)}:6443`);
  const args = [`--listen=${address}`, '--backend-ca-file=ca.crt', ...backends];
  return [{ name: 'balancer', kind: 'balancer', addresses: [address], args, run }];
}

/** The balancer's own pool and health checks. A client stays with its backend until that fails, as its connection would. */
async function run(args: readonly string[], host: SimulatedHost): Promise<void> {
  const values = parseFlags(flags, args);
  const config = readConfig(values);
  const { network } = host.world;
  const transports = new Map(config.backends.map(({ text }) => [text, new HttpTransport(network, host, text)]));
  const transportOf = (address: string) => transports.get(address) as HttpTransport;
  const { pool, suspect } = startCheckedPool(config, values, host, ({ text }) => checker(transportOf(text)));
  const assigned = new WeakMap<object, Backend>();
  const forward: HttpService = async (request, caller, client) => {
    const tried = new Set<Backend>();
    const former = assigned.get(client);
    const first = former === undefined || former.health.state === 'down' ? pool.choose(tried) : former;
    for (let backend = first; backend !== undefined; backend = pool.choose(tried)) {
      const chosen = backend;
      assigned.set(client, chosen);
      const ended = new AbortController();
      const stream = {
        backendDied: (end: boolean) => {
          if (end) {
            ended.abort(new Error('the backend is down'));
          }
        },
      };
      const leave = (): void => pool.leave(chosen, stream);
      pool.join(chosen, stream);
      request.signal?.addEventListener('abort', () => ended.abort(request.signal?.reason), { once: true });
      try {
        const transport = transportOf(chosen.address.text);
        const response = await transport.request({ ...request, multiplexed: false, signal: ended.signal }, caller);
        return untilEnd(response, leave);
      } catch (error) {
        leave();
        if (!ended.signal.aborted) {
          suspect(chosen);
        }
        if (request.signal?.aborted !== true) {
          assigned.delete(client);
        }
        // A request that may have arrived is never sent again.
        if (codeOf(error) !== 'ECONNREFUSED') {
          throw error;
        }
        tried.add(chosen);
      }
    }
    throw connectionError('ECONNRESET', 'no backend is usable');
  };
  for (const { text } of config.listen) {
    network.listen(host, text, Object.assign(forward, { isRelay: true }));
  }
}

/** Calls `onEnd` when the body has ended. */
function untilEnd(response: ApiResponse, onEnd: () => void): ApiResponse {
  async function* body(): AsyncGenerator<Uint8Array> {
    try {
      yield* response.body;
    } finally {
      onEnd();
    }
  }
  if (!(response.body instanceof WholeBody)) {
    return { ...response, body: body() };
  }
  onEnd();
  return response;
}

function checker(transport: HttpTransport): Checker {
  return {
    async ask(path, signal) {
      try {
        const response = await transport.request({ method: 'GET', path, signal });
        return { kind: 'answered', status: response.status, body: String(await readBody(response)) };
      } catch (error) {
        return { kind: 'failed', code: codeOf(error), message: messageOf(error) };
      }
    },
    close: () => undefined,
  };
}

const codeOf = (error: unknown): string => (error instanceof Error && 'code' in error ? String(error.code) : '');
