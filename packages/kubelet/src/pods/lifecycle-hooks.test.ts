import type { LifecycleHandler } from '@wherry/api';
import { HTTP_RESPONSE_TO_HTTPS, silentLogger, VirtualClock } from '@wherry/daemon';
import { expect, it } from 'vitest';
import { podEvents } from '../apiclient/pod-events.ts';
import type { HttpRequest } from '../probes/plan/http-request.ts';
import type { Runtime } from '../runtime/runtime.ts';
import { runHook } from './lifecycle-hooks.ts';

const port = 8080;
const container = { name: 'c', ports: [{ name: 'web', containerPort: port }] };
const pod = { metadata: { name: 'p', namespace: 'ns', uid: 'u' } };
const failed = 'for Container "c" in Pod "p_ns(u)" failed - error:';

it.each<readonly [string, LifecycleHandler, string]>([
  ['whatever an HTTP server answers', { httpGet: { port: 'web', path: '/no-page' } }, 'done after 0 ms'],
  [
    'a server without TLS',
    { httpGet: { port, path: '/plain', scheme: 'HTTPS', httpHeaders: [{ name: 'Authorization', value: 'secret' }] } },
    'done after 0 ms LifecycleHTTPFallback',
  ],
  [
    'a refused connection',
    { httpGet: { port: 'web', path: '/nobody' } },
    `HTTP lifecycle hook (/nobody) ${failed} connect ECONNREFUSED`,
  ],
  [
    'an answer that never comes',
    { httpGet: { port: 'web', path: '/never' } },
    `HTTP lifecycle hook (/never) ${failed} not done within 5000 ms`,
  ],
  ['a pause', { sleep: { seconds: 3 } }, 'done after 3000 ms'],
  ['a pause of no length', { sleep: { seconds: 0 } }, 'done after 0 ms'],
  ['a pause longer than there is time', { sleep: { seconds: 60 } }, 'done after 5000 ms'],
  [
    'a command that fails',
    { exec: { command: ['false'] } },
    `Exec lifecycle hook ([false]) ${failed} command 'false' exited with 1: , message: "no\\n"`,
  ],
  ['nothing at all', {}, 'Cannot run handler: invalid handler: empty'],
])('runHook with %s', async (_, handler, expected) => {
  const clock = new VirtualClock();
  const httpGet = async ({ scheme, host, port, target, headers }: HttpRequest, signal: AbortSignal) => {
    expect([host, port, new Map(headers).get('User-Agent')]).toEqual(['10.0.0.9', 8080, 'kube-lifecycle/1.37']);
    if (scheme === 'https') {
      throw new Error(HTTP_RESPONSE_TO_HTTPS);
    }
    expect(new Map(headers).has('Authorization')).toBe(false);
    if (target === '/nobody') {
      throw new Error('connect ECONNREFUSED');
    }
    if (target === '/never') {
      await clock.sleep(1e9, signal);
    }
    return { status: 404, body: '' };
  };
  const reasons: string[] = [];
  const events = podEvents({ event: (_pod, _type, reason) => reasons.push(reason) });
  const runtime = { exec: async () => ({ exitCode: 1, output: 'no\n' }) } as unknown as Runtime;
  const limits = { timeoutMs: 5_000, signal: new AbortController().signal };
  const target = { pod, container, containerId: 'id', podIp: '10.0.0.9' };
  const outcome = runHook(handler, target, limits, { runtime, clock, httpGet, events, logger: silentLogger }).then(
    () => [`done after ${clock.monotonicMs()} ms`, ...reasons].join(' '),
    (error: Error) => error.message,
  );
  await clock.advance(10_000);
  expect(await outcome).toBe(expected);
});
