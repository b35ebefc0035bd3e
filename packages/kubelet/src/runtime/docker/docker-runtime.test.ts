// Tests the requests to the engine, with responses like those of Docker 29 with the containerd image store.
import { once } from 'node:events';
import { createServer, type IncomingHttpHeaders, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { silentLogger, VirtualClock } from '@wherry/daemon';
import Docker from 'dockerode';
import { expect, it, onTestFinished } from 'vitest';
import { containerSpec, nodeSettings, podIdentity, sandboxSpec } from '../../testing/specs.ts';
import { DockerRuntime } from './docker-runtime.ts';
import { containerLabels } from './labels.ts';

type Answer = object | ((response: ServerResponse, url: URL) => void);

/** @param answers by method and path */
async function runtimeOn(answers: Record<string, Answer>) {
  const requests: { line: string; headers: IncomingHttpHeaders; body: string }[] = [];
  const server = createServer({ keepAliveTimeout: 0 }, async (request, response) => {
    requests.push({ line: `${request.method} ${request.url}`, headers: request.headers, body: await text(request) });
    const url = new URL(request.url ?? '', 'http://engine');
    const answer = answers[`${request.method} ${url.pathname}`];
    if (typeof answer === 'function') {
      answer(response, url);
    } else {
      response.writeHead(answer === undefined ? 404 : 200).end(JSON.stringify(answer ?? { message: 'not found' }));
    }
  }).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close().closeAllConnections());
  await once(server, 'listening');
  const docker = new Docker({ protocol: 'http', host: '127.0.0.1', port: (server.address() as AddressInfo).port });
  const clock = new VirtualClock();
  const options = { docker, clock, logger: silentLogger, run: async () => '', podLimits: containerSpec.cgroup };
  return { runtime: new DockerRuntime({ ...nodeSettings, ...options }), requests, clock };
}

const signal = new AbortController().signal;

it('sends a container’s configuration in the body alone', async () => {
  const { runtime, requests } = await runtimeOn({ 'POST /containers/create': { Id: 'f00' } });
  await runtime.createContainer({ ...containerSpec, environment: new Map([['TOKEN', 'hunter2']]) });
  expect(requests.map(({ line }) => line).filter((line) => line.startsWith('POST'))).toEqual([
    'POST /containers/create?name=wherry_files_u',
    'POST /containers/create?name=k8s_main_p_ns_u_2',
  ]);
  expect(JSON.parse(requests.at(-1)?.body ?? '')).toMatchObject({ Image: 'x:1', Env: ['TOKEN=hunter2'] });
});

it('sends the command of an exec in the body, and the credentials of a pull in a header', async () => {
  const { runtime, requests } = await runtimeOn({ 'POST /images/create': { status: 'Status: Image is up to date' } });
  await expect(runtime.exec('f00', ['login', 'hunter2'], 1_000)).rejects.toMatchObject({ failure: 'not-found' });
  const auth = { username: 'u', password: 'hunter2', serveraddress: 'reg.test' };
  await runtime.pullImage('reg.test/a:1', auth, signal);
  expect(requests.map(({ line }) => line)).toEqual([
    'POST /containers/f00/exec',
    'POST /images/create?fromImage=reg.test%2Fa&tag=1',
  ]);
  expect(requests[1]?.body).not.toContain('hunter2');
  expect(JSON.parse(Buffer.from(String(requests[1]?.headers['x-registry-auth']), 'base64url').toString())).toEqual(
    auth,
  );
});

it('completes a container’s SELinux options with the level of its sandbox', async () => {
  const { runtime, requests } = await runtimeOn({
    'GET /containers/s/json': { ProcessLabel: 'system_u:system_r:container_t:s0:c309,c383' },
    'POST /containers/create': { Id: 'f00' },
  });
  await runtime.createContainer({
    ...containerSpec,
    security: { ...containerSpec.security, seLinux: { type: 'a_t' } },
  });
  const { SecurityOpt } = JSON.parse(requests.at(-1)?.body ?? '').HostConfig;
  expect(SecurityOpt).toEqual(['no-new-privileges', 'label=type:a_t', 'label=level:s0:c309,c383']);
});

it('drops the queued creations and starts of a deleted pod, and starts another pod while removals hang', async () => {
  const held: ServerResponse[] = [];
  const { runtime, requests } = await runtimeOn({
    'POST /containers/slow/start': (response) => held.push(response),
    'POST /containers/create': { Id: 'f00' },
    'DELETE /containers/old': () => undefined,
    'POST /containers/new/start': (response) => response.writeHead(204).end(),
  });
  // The image's accounts are read once.
  await runtime.createContainer(containerSpec);
  requests.length = 0;
  const running = Array.from({ length: 6 }, () => runtime.startContainer('slow'));
  await expect.poll(() => held.length).toBe(6);
  const deleted = new AbortController();
  const queued = Promise.allSettled([
    runtime.createSandbox(sandboxSpec, deleted.signal),
    runtime.startSandbox('s', deleted.signal),
    runtime.createContainer(containerSpec, deleted.signal),
    runtime.startContainer('c', deleted.signal),
  ]);
  void Promise.allSettled(Array.from({ length: 20 }, () => runtime.remove('old')));
  await expect.poll(() => requests.length).toBe(12);
  deleted.abort('deleted');
  expect(await queued).toEqual(Array(4).fill({ status: 'rejected', reason: 'deleted' }));
  for (const response of held) {
    response.writeHead(204).end();
  }
  await Promise.all([...running, runtime.startContainer('new')]);
  expect(requests.slice(12).map(({ line }) => line)).toEqual(['POST /containers/new/start']);
});

it('shows an exit whose event overtakes an inspection, while the list still has the container as running', async () => {
  const Labels = containerLabels(nodeSettings.owner, containerSpec);
  const inspection = (State: object) => JSON.stringify({ Id: 'f00', State, Config: { Labels }, HostConfig: {} });
  const events = Promise.withResolvers<ServerResponse>();
  const firstInspection = Promise.withResolvers<ServerResponse>();
  const answers: Record<string, Answer> = {
    'GET /events': events.resolve,
    'GET /containers/json': [{ Id: 'f00', State: 'running', Labels }],
    'GET /containers/f00/json': firstInspection.resolve,
  };
  const { runtime } = await runtimeOn(answers);
  const stop = new AbortController();
  onTestFinished(() => stop.abort());
  const hinted = Promise.withResolvers<void>();
  void runtime.watch(({ kind }) => kind === 'container' && hinted.resolve(), stop.signal);

  const firstRead = runtime.pod(podIdentity);
  const overtaken = await firstInspection.promise;
  (await events.promise).write(`${JSON.stringify({ Action: 'die', Actor: { ID: 'f00', Attributes: Labels } })}\n`);
  await hinted.promise;
  overtaken.end(inspection({ Status: 'running', Running: true }));
  expect((await firstRead).containers).toMatchObject([{ phase: 'running' }]);

  const at = '2026-01-01T00:00:00Z';
  answers['GET /containers/f00/json'] = (response) =>
    response.end(inspection({ Status: 'exited', ExitCode: 1, StartedAt: at, FinishedAt: at }));
  expect((await runtime.pod(podIdentity)).containers).toMatchObject([{ phase: 'exited', exitCode: 1 }]);
});

it('asks for the size of a writable layer whose folder it cannot see', async () => {
  const Labels = containerLabels(nodeSettings.owner, containerSpec);
  const inspection = {
    Id: 'f00',
    State: { Status: 'running', Running: true, Pid: process.pid },
    Config: { Labels },
    HostConfig: {},
    LogPath: '',
    Storage: { RootFS: { Snapshot: { Name: 'overlayfs' } } },
  };
  const { runtime } = await runtimeOn({
    'GET /containers/json': [{ Id: 'f00', State: 'running', Labels }],
    'GET /containers/f00/json': (response, { searchParams }) =>
      response.end(JSON.stringify({ ...inspection, ...(searchParams.has('size') && { SizeRw: 12_288 }) })),
  });
  await runtime.pod(podIdentity);
  const { writableLayer, log } = runtime.disk('f00');
  expect(log).toBe('/data/containers/f00/local-logs/container.log');
  expect(typeof writableLayer === 'function' && (await writableLayer())).toBe(12_288);
});

it.each<[string, Answer, RegExp]>([
  ['reports a failure', { errorDetail: { message: 'unexpected commit digest' } }, /^unexpected commit digest$/],
  [
    'breaks off',
    (response) => response.write('{"status":"Downloading"}\n', () => response.destroy()),
    /aborted|hang up/,
  ],
])('a pull fails when its stream %s', async (_, answer, message) => {
  const { runtime } = await runtimeOn({ 'POST /images/create': answer });
  await expect(runtime.pullImage('reg.test/a:1', undefined, signal)).rejects.toThrow(message);
});

it('aborts a pull that makes no progress', async () => {
  const pulling = Promise.withResolvers<ServerResponse>();
  const { runtime, clock } = await runtimeOn({ 'POST /images/create': pulling.resolve });
  let failure: unknown;
  runtime.pullImage('reg.test/a:1', undefined, signal).catch((error) => {
    failure = error;
  });
  const response = await pulling.promise;
  await expect
    .poll(async () => {
      response.write('{"status":"Downloading","id":"a","progressDetail":{"current":7}}\n');
      await clock.advance(100_000);
      return failure;
    })
    .toMatchObject({ failure: 'timeout', message: 'no progress for 5m0s' });
});
