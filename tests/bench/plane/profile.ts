import { once } from 'node:events';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import type { Profiler, Runtime } from 'node:inspector';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { eventually } from '../../harness/eventually.ts';
import { repository } from '../../harness/repository.ts';

/**
 * The inspector that Node.js opens on SIGUSR1. It stays open until exit, so only one process can be profiled at a time.
 */
const INSPECTOR = 'http://127.0.0.1:9229/json';
const LINES = 16;
const kept = join(repository, '.cache', 'bench.cpuprofile');

/**
 * Prints where the main thread of a Node.js process spends its time during `work`, and saves the profile for DevTools.
 */
export async function profiled<T>(pid: number, work: () => Promise<T>): Promise<T> {
  const socket = await inspect(pid);
  try {
    await call(socket, 'Profiler.enable');
    await call(socket, 'Profiler.start');
    const result = await work();
    const { profile } = (await call(socket, 'Profiler.stop')) as Profiler.StopReturnType;
    mkdirSync(dirname(kept), { recursive: true });
    writeFileSync(kept, JSON.stringify(profile));
    process.stderr.write(`by place: ${shares(profile, placeOf)}\n`);
    process.stderr.write(`by function: ${shares(profile, ({ functionName }) => functionName || '(anonymous)')}\n`);
    return result;
  } finally {
    socket.close();
  }
}

async function inspect(pid: number): Promise<WebSocket> {
  process.kill(pid, 'SIGUSR1');
  const answer = await eventually('the inspector listens', () => fetch(INSPECTOR), { everyMs: 10 });
  const [target] = (await answer.json()) as [{ readonly webSocketDebuggerUrl: string }];
  const socket = new WebSocket(target.webSocketDebuggerUrl);
  await once(socket, 'open');
  return socket;
}

async function call(socket: WebSocket, method: string): Promise<unknown> {
  socket.send(JSON.stringify({ id: 1, method }));
  const [{ data }] = await once(socket, 'message');
  const { result, error } = JSON.parse(data);
  if (error !== undefined) {
    throw new Error(`${method}: ${error.message}`);
  }
  return result;
}

/** The largest shares of the non-idle time. */
function shares({ nodes }: Profiler.Profile, keyOf: (frame: Runtime.CallFrame) => string): string {
  const busy = nodes.filter(({ callFrame }) => callFrame.functionName !== '(idle)');
  const hits = (some: typeof busy) => some.reduce((sum, { hitCount = 0 }) => sum + hitCount, 0);
  const all = hits(busy);
  return [...Map.groupBy(busy, ({ callFrame }) => keyOf(callFrame))]
    .map(([key, some]) => ({ key, percent: (100 * hits(some)) / all }))
    .sort((a, b) => b.percent - a.percent)
    .slice(0, LINES)
    .map(({ key, percent }) => `${key} ${percent.toFixed(1)} %`)
    .join(', ');
}

const placesByBundle = new Map<string, readonly string[]>();

/** The source folder or library of a function. `(program)` is Node's own C++: TLS, HTTP/2, the kernel. */
function placeOf({ url, functionName, lineNumber }: Runtime.CallFrame): string {
  if (url === '') {
    return functionName.startsWith('(') ? functionName : '(native calls)';
  }
  if (!url.startsWith('file:')) {
    return '(library of Node.js)';
  }
  if (!placesByBundle.has(url)) {
    placesByBundle.set(url, placesOfLines(readFileSync(fileURLToPath(url), 'utf8')));
  }
  return placesByBundle.get(url)?.[lineNumber] ?? url;
}

/** The bundler names each source in a comment before it. */
function placesOfLines(bundle: string): readonly string[] {
  let place = '(bundle)';
  return bundle.split('\n').map((line) => {
    const [, ours, library] = /^\/\/ (?:packages\/([^/]+\/src\/[^/]+)|node_modules\/([^/]+))/.exec(line) ?? [];
    place = ours?.replace('/src', '') ?? library ?? place;
    return place;
  });
}
