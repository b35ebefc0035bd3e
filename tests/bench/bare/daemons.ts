// Daemons that move a cluster's objects and do nothing else: no validation, authorization, field ownership, Raft state,
// scheduling or history. They show what Node.js and the machine need. `node daemons.ts ROLE SETTINGS`
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import * as http2 from 'node:http2';
import * as net from 'node:net';
import { join } from 'node:path';
import type { Readable } from 'node:stream';
import * as tls from 'node:tls';
import { samplePod } from '../sample-pod.ts';
import { acknowledgeLines, batched, NEWLINE, openLog } from './log.ts';

export interface Settings {
  readonly folder: string;
  /** The ports of the daemons that this one connects to. */
  readonly upstream: readonly number[];
  readonly nodes: number;
  readonly pods: number;
}

/** Each daemon sends its port, or 0, when it works. `nodes` sends `Converged` when it has seen all pods Ready. */
export interface Converged {
  readonly renewalMsMax: number;
}

export type Role = keyof typeof roles;
type Pod = ReturnType<typeof samplePod>;

const host = '127.0.0.1';
const LEASE_RENEWAL_MS = 10_000;
const RENEWAL_GROUPS = 200;
/** Without a limit, requests pile up at the slowest daemon and take gigabytes. */
const PENDING_PODS_MAX = 128;
const TAB = 0x09;
/** An Event or a Lease with its managedFields has about this size. */
const smallObject = { metadata: samplePod(0).metadata, note: 'x'.repeat(300) };

const { folder, upstream, nodes, pods }: Settings = JSON.parse(process.argv[3] ?? '');
const read = (name: string) => readFileSync(join(folder, 'pki', name));
const ca = read('ca.crt');
const serving = { ca, cert: read('apiserver.crt'), key: read('apiserver.key'), requestCert: true, noDelay: true };
const client = { ca, cert: read('apiserver-kubelet-client.crt'), key: read('apiserver-kubelet-client.key') };
const log = () => openLog(join(folder, String(process.pid)));
const report = (message: number | Converged) => process.send?.(message);
const listen = (server: net.Server) => server.listen(0, host, () => report((server.address() as net.AddressInfo).port));

async function dial(port: number | undefined): Promise<tls.TLSSocket> {
  const socket = tls.connect({ host, port, ...client }).setNoDelay();
  await once(socket, 'secureConnect');
  return socket;
}

function onLines(source: Readable, take: (line: Buffer) => void): void {
  let rest: Buffer = Buffer.alloc(0);
  source.on('data', (chunk: Buffer) => {
    rest = rest.length === 0 ? chunk : Buffer.concat([rest, chunk]);
    for (let end = rest.indexOf(NEWLINE); end !== -1; end = rest.indexOf(NEWLINE)) {
      take(rest.subarray(0, end + 1));
      rest = rest.subarray(end + 1);
    }
  });
}

function follower(): void {
  const append = log();
  listen(tls.createServer(serving, (socket) => acknowledgeLines(socket, append)));
}

/** Sends each line to all API servers once a majority has it on disk. */
async function store(): Promise<void> {
  const append = log();
  const followers = await Promise.all(upstream.map(dial));
  const servers: tls.TLSSocket[] = [];
  const uncommitted: { readonly bytes: Buffer; readonly lastLine: number }[] = [];
  let lastLine = 0;
  const commit = (upTo: number) => {
    for (let first = uncommitted[0]; first !== undefined && first.lastLine <= upTo; first = uncommitted[0]) {
      for (const server of servers) server.write(first.bytes);
      uncommitted.shift();
    }
  };
  for (const socket of followers) {
    let acknowledged = 0;
    socket.on('data', ({ length }: Buffer) => {
      acknowledged += length;
      commit(acknowledged);
    });
  }
  const propose = batched((bytes) => {
    for (const socket of followers) socket.write(bytes);
    lastLine += append(bytes);
    uncommitted.push({ bytes, lastLine });
    if (followers.length === 0) commit(lastLine);
  });
  listen(
    tls.createServer(serving, (socket) => {
      servers.push(socket);
      onLines(socket, propose);
    }),
  );
}

/** A PUT is parsed, stringified, stored and answered. A GET watches all pods. The latest bytes of each object are kept. */
async function apiserver(): Promise<void> {
  const socket = await dial(upstream[0]);
  const send = batched((bytes) => socket.write(bytes));
  const cache = new Map<string, Buffer>();
  const waiting = new Map<string, http2.ServerHttp2Stream>();
  const watches: http2.ServerHttp2Stream[] = [];
  const notify = batched((bytes) => {
    for (const watch of watches) watch.write(bytes);
  });
  onLines(socket, (line) => {
    const tab = line.indexOf(TAB);
    const [path = '', request = ''] = line.toString('latin1', 0, tab).split(' ');
    // A copy from Buffer's pool would keep the garbage around it in memory.
    const object = Buffer.allocUnsafeSlow(line.length - tab - 1);
    line.copy(object, 0, tab + 1);
    cache.set(path, object);
    if (path.startsWith('/pods/')) notify(object);
    waiting.get(request)?.end(object);
    waiting.delete(request);
  });
  let requests = 0;
  const server = http2.createSecureServer({ ...serving, maxSessionMemory: 1_000 });
  server.on('stream', (stream: http2.ServerHttp2Stream, headers) => {
    stream.respond({ ':status': 200 });
    if (headers[':method'] === 'GET') return void watches.push(stream);
    const chunks: Buffer[] = [];
    stream.on('data', (chunk: Buffer) => chunks.push(chunk));
    stream.on('end', () => {
      const request = `${process.pid}-${requests++}`;
      const text = JSON.stringify(JSON.parse(Buffer.concat(chunks).toString()));
      waiting.set(request, stream);
      send(Buffer.from(`${headers[':path']} ${request}\t${text}\n`));
    });
  });
  listen(server);
}

function balancer(): void {
  let connections = 0;
  listen(
    net.createServer({ noDelay: true }, (socket) => {
      const port = upstream[connections++ % upstream.length] ?? 0;
      socket.pipe(net.connect({ host, port, noDelay: true })).pipe(socket);
    }),
  );
}

type Put = (path: string, object: object) => Promise<unknown>;

/** Watches all pods, and writes a Lease as a new leader does. */
async function connect(onPod: (pod: Pod, put: Put) => unknown): Promise<Put> {
  const options = { ...client, maxSessionMemory: 1_000, settings: { initialWindowSize: 8 << 20 } };
  const session = http2.connect(`https://${host}:${upstream[0]}`, options);
  await once(session, 'connect');
  session.setLocalWindowSize(64 << 20);
  const put: Put = (path, object) =>
    once(session.request({ ':method': 'PUT', ':path': path }).end(JSON.stringify(object)).resume(), 'end');
  onLines(session.request({ ':path': '/pods' }), (line) => onPod(JSON.parse(line.toString()), put));
  await put(`/leases/${process.pid}`, smallObject);
  report(0);
  return put;
}

/** Creates the pods when it is told to: some at once, then another for each that becomes Ready. */
async function controllerManager(): Promise<void> {
  let created = 0;
  const put = await connect((pod) => pod.status?.phase === 'Running' && create());
  const create = () => {
    if (created === pods) return;
    const { metadata, spec, status } = samplePod(created++);
    // The copy of the spec stands for managedFields.
    const pod = { metadata: { ...metadata, managedFields: [{ fieldsV1: spec }] }, spec: { ...spec, nodeName: '' } };
    void put(`/pods/${metadata.name}`, { ...pod, status: { ...status, phase: 'Pending' } });
  };
  await once(process, 'message');
  for (let pending = 0; pending < PENDING_PODS_MAX; pending++) create();
}

function scheduler(): Promise<Put> {
  return connect(async (pod, put) => {
    if (pod.spec?.nodeName) return;
    await put(`/pods/${pod.metadata.name}`, { ...pod, spec: { ...pod.spec, nodeName: 'node' } });
    await put(`/events/${pod.metadata.name}`, smallObject);
  });
}

async function allNodes(): Promise<void> {
  let running = 0;
  let renewals = 0;
  let renewalMsMax = 0;
  const put = await connect(async (pod, put) => {
    if (pod.status?.phase === 'Running') {
      if (++running === pods) report({ renewalMsMax });
    } else if (pod.spec?.nodeName)
      await put(`/pods/${pod.metadata.name}`, { ...pod, status: { ...pod.status, phase: 'Running' } });
  });
  const startMs = performance.now();
  const renew = async (renewal: number) => {
    await put(`/leases/node-${renewal % nodes}`, smallObject);
    renewalMsMax = Math.max(renewalMsMax, performance.now() - startMs - (renewal * LEASE_RENEWAL_MS) / nodes);
  };
  setInterval(() => {
    while (renewals < ((performance.now() - startMs) * nodes) / LEASE_RENEWAL_MS) void renew(renewals++);
  }, LEASE_RENEWAL_MS / RENEWAL_GROUPS);
}

const roles = {
  follower,
  store,
  apiserver,
  balancer,
  'controller-manager': controllerManager,
  scheduler,
  nodes: allNodes,
};
process.on('disconnect', () => process.exit());
await roles[process.argv[2] as Role]();
