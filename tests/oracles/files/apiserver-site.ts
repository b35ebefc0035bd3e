// What the subjects of the API server share: a store, a mock, users, and both servers' flags.
import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Host, parseFlags } from '@wherry/daemon';
import { flags } from '../../../packages/apiserver/src/boot/flags.ts';
import { nodePlatform } from '../../../packages/apiserver/src/boot/node-platform.ts';
import { startApiserver } from '../../../packages/apiserver/src/boot/start.ts';
import { officialApiServerProgram } from '../../harness/official-programs.ts';
import { etcdFlags } from '../../harness/real-etcd.ts';
import { freePorts, StoreProcesses } from '../../harness/store-processes.ts';
import { Api } from './api.ts';
import { runOfficial, runWherry } from './daemons.ts';
import { type Answer, type Mock, startMock } from './mock.ts';
import { Places } from './places.ts';
import type { Outcome, Probe, Side, Site, Subject } from './subject.ts';

/** Each one's token is its name. RBAC allows the group `staff` everything. */
const USERS = ['alice,staff', 'bob,staff', 'carol,staff', 'dave,guests'];

/** The official server starts sooner without the parts that no probe uses. */
const UNUSED_GROUPS = ['apps/v1', 'autoscaling/v1', 'autoscaling/v2', 'batch/v1', 'policy/v1'];
export const FASTER_START = [
  '--watch-cache=false',
  '--enable-priority-and-fairness=false',
  `--runtime-config=${UNUSED_GROUPS.map((group) => `${group}=false`).join(',')}`,
];

/** Otherwise each start of Wherry's server takes as long as the official one's. */
const NO_WAITS = '--max-startup-wait=0s';

export interface Server {
  readonly api: Api;
  readonly mock: Mock;
  readonly store: StoreProcesses;
  readonly folder: string;
}

export interface ServerSubject extends Omit<Subject, 'open'> {
  readonly flags: readonly string[];
  /** Other files of the folder, by name. */
  readonly files?: Readonly<Record<string, string>>;
  readonly answer?: Answer;
  /** Creates the objects that the probe needs, once. */
  prepare?(server: Server, places: Places): Promise<unknown>;
  probe(server: Server): Promise<Probe>;
}

/** A kubeconfig for a webhook at this path of the mock. */
export const webhookKubeconfig = (path: string): string => `
current-context: webhook
contexts: [{ name: webhook, context: { cluster: webhook } }]
clusters: [{ name: webhook, cluster: { server: "$MOCK${path}", certificate-authority: pki/ca.crt } }]
`;

export function ofApiserver(subject: ServerSubject): Subject {
  return { ...subject, open: (side) => open(subject, side) };
}

async function open(subject: ServerSubject, side: Side): Promise<Site> {
  await using parts = new AsyncDisposableStack();
  const program = side === 'official' ? await officialApiServerProgram() : undefined;
  if (side === 'official' && program === undefined) {
    throw new Error('Cannot record without the official kube-apiserver');
  }
  const store = parts.adopt(await StoreProcesses.make(1), (started) => started.close());
  store.startAll();
  await store.leader();
  const { folder } = store;
  const mock = parts.use(await startMock(join(folder, 'pki'), subject.answer ?? (() => undefined)));
  const places = new Places(folder, mock.url);
  const tokens = USERS.map((user) => user.replace(/^(.*),/, '$1,$1,$1,')).join('\n');
  for (const [name, text] of Object.entries({ 'tokens.csv': tokens, ...subject.files })) {
    writeFileSync(join(folder, name), places.fill(text));
  }
  const [port = 0] = await freePorts(1);
  const args = [...etcdFlags(store), ...commonFlags(port, subject.flags), ...subject.flags].map((flag) =>
    places.fill(flag),
  );

  async function run(text: string, probe: ServerSubject['probe']): Promise<Outcome> {
    writeFileSync(places.file, places.fill(text));
    rmSync(join(folder, 'audit.log'), { force: true });
    mock.calls.length = 0;
    await using api = new Api(`https://127.0.0.1:${port}`, join(folder, 'pki'));
    const observer = { hasStarted: () => api.isReady(), probe: () => probe({ api, mock, store, folder }) };
    const start = (host: Host) => startApiserver(parseFlags(flags, [...args, NO_WAITS]), host, nodePlatform(host));
    const outcome =
      program === undefined
        ? await runWherry(start, observer)
        : await runOfficial([program, ...args, ...FASTER_START], observer);
    return outcome.kind === 'exits' ? { ...outcome, message: places.hide(outcome.message) } : outcome;
  }

  const first = await run(subject.right, async (server) => {
    await server.api.must('POST', '/apis/rbac.authorization.k8s.io/v1/clusterrolebindings', {
      metadata: { name: 'staff' },
      roleRef: { kind: 'ClusterRole', name: 'cluster-admin' },
      subjects: [{ kind: 'Group', name: 'staff' }],
    });
    await subject.prepare?.(server, places);
    return {};
  });
  if (first.kind === 'exits') {
    throw new Error(`${subject.name}: the right file is refused: ${first.message}`);
  }
  const kept = parts.move();
  return { run: (text) => run(text, subject.probe), [Symbol.asyncDispose]: () => kept.disposeAsync() };
}

function commonFlags(port: number, own: readonly string[]): readonly string[] {
  const has = (prefix: string) => own.some((flag) => flag.startsWith(prefix));
  return [
    '--bind-address=127.0.0.1',
    '--advertise-address=127.0.0.1',
    '--endpoint-reconciler-type=none',
    `--secure-port=${port}`,
    '--client-ca-file=$FOLDER/pki/ca.crt',
    '--tls-cert-file=$FOLDER/pki/apiserver.crt',
    '--tls-private-key-file=$FOLDER/pki/apiserver.key',
    '--service-account-key-file=$FOLDER/pki/sa.pub',
    '--service-account-signing-key-file=$FOLDER/pki/sa.key',
    '--service-account-issuer=https://kubernetes.default.svc',
    '--service-cluster-ip-range=10.96.0.0/24',
    '--disable-admission-plugins=ServiceAccount',
    ...(has('--token-auth-file') ? [] : ['--token-auth-file=$FOLDER/tokens.csv']),
    ...(has('--authorization-') ? [] : ['--authorization-mode=RBAC']),
  ];
}
