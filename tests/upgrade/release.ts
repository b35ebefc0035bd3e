// The cluster folder and the backup that a release wrote, moved to this machine: its path, other ports, fresh certificates.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, globSync, mkdirSync, openSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { identify } from '../../packages/clusters/src/host/process-identity.ts';
import { folderId } from '../../packages/clusters/src/host/same-folder.ts';
import { Cluster } from '../harness/cluster.ts';
import { longTimers } from '../harness/long-timers.ts';
import { repository } from '../harness/repository.ts';
import { succeed } from '../harness/run.ts';
import { testFolder } from '../harness/test-folder.ts';

/** WHERRY_HOME of release/make.ts. */
const recordedHome = '/tmp/wherry-release';
/** Of about twenty in a row. They are below the range where `up` looks for ports, so no other cluster takes one meanwhile. */
const FIRST_PORT = 18_600;
const home = testFolder('upgrade');

/** Loopback only: the keys of this cluster are in the repository. */
export const up = ['up', '--bind-address', '127.0.0.1', ...longTimers];

export const backup = join(home, 'backup.db');

export const cluster = new Cluster({
  name: 'default',
  nodes: 0,
  port: FIRST_PORT,
  home,
  environment: {
    WHERRY_CLUSTER: undefined,
    KUBECONFIG: undefined,
    // The cluster is named "default": keep `down --delete` away from the engine of the person who runs the tests.
    DOCKER_HOST: `unix://${home}/no-engine.sock`,
  },
});

/** @returns the objects that the release's API server listed last, and the records of its daemons by their names */
export async function unpack(fixture: string) {
  await remove();
  mkdirSync(home, { mode: 0o700 });
  const archive = join(import.meta.dirname, 'release', `${fixture}.tar.gz`);
  await succeed('tar', ['-xzf', archive, '--no-same-owner', '-C', home]);
  relocate();
  const records = globSync('run/*.json', { cwd: cluster.path() }).map((file) => JSON.parse(cluster.read(file)));
  // The certificates lasted a year. The authorities that signed them stay.
  await cluster.wherryOk(['pki', 'renew']);
  return {
    objects: JSON.parse(readFileSync(join(home, 'objects.json'), 'utf8')),
    records: new Map(records.map((record) => [record.spec.name, record])),
  };
}

/**
 * Starts today's program with the release's flags, and records it as the release did.
 * @returns its process
 */
export async function startAsReleased(record) {
  const { name, kind, flags } = record.spec;
  for (const part of ['logs', 'run']) {
    mkdirSync(cluster.path(part), { recursive: true });
  }
  const log = openSync(cluster.path('logs', `${name}.jsonl`), 'a');
  // The changelog's step for those who start the daemons themselves, and use alpha or beta versions.
  const versions = kind === 'apiserver' ? ['--runtime-config=api/all=true'] : [];
  const child = spawn('sh', [join(repository, 'wherry'), 'daemon', 'exec', kind, ...flags, ...versions], {
    stdio: ['ignore', log, log],
  });
  closeSync(log);
  await once(child, 'spawn');
  const identity = identify(child.pid);
  const origin = record.folderId === undefined ? {} : { folderId: folderId(cluster.path()) };
  writeFileSync(cluster.path('run', `${name}.json`), JSON.stringify({ ...record, ...origin, process: identity }));
  return identity;
}

/** Also removes what a killed run left. */
export async function remove(): Promise<void> {
  await cluster.down();
  rmSync(home, { recursive: true, force: true });
}

function relocate(): void {
  const { ingress: _, ...used } = JSON.parse(cluster.read('cluster.json')).ports;
  // Hollow nodes use the next port too.
  const recorded = [...JSON.stringify(used).match(/\d+/g).map(Number), used.hollowNodes + 1, used.hollowProcess + 1];
  const ports = recorded.sort((a, b) => a - b);
  const anyPort = new RegExp(`(?<=[:= ])(${ports.join('|')})\\b`, 'g');
  const files = ['cluster.json', 'cluster.json.copy', 'location.json', 'kubeconfig', 'kubeconfigs/*', 'run/*'];
  for (const file of globSync(files, { cwd: cluster.path() })) {
    const moved = cluster.read(file).replace(anyPort, (port) => String(FIRST_PORT + ports.indexOf(Number(port))));
    writeFileSync(cluster.path(file), moved.replaceAll(recordedHome, home));
  }
}
