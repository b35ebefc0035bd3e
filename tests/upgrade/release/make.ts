// Makes <name>.tar.gz with the code of a release. It needs root, and is run once for each format that the release writes:
//   unshare --net --uts node scripts/node.mjs tests/upgrade/release/make.ts <checkout of the release> <name> [flags of up]
// The namespaces keep this machine's name and addresses out of the fixture.
import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { networkInterfaces } from 'node:os';
import { join, resolve } from 'node:path';
import { clientOf } from '../../harness/acknowledged-writer.ts';
import { succeed } from '../../harness/run.ts';
import { storedObjects } from '../stored-objects.ts';

const [path, fixture, ...upFlags] = process.argv.slice(2);
if (fixture === undefined) {
  throw new Error('Give the checkout of the release, and a name for the fixture');
}
const checkout = resolve(path);
const home = '/tmp/wherry-release';
const folder = join(home, 'default');
if (Object.keys(networkInterfaces()).length > 0) {
  throw new Error('Run this under "unshare --net --uts"');
}
if (existsSync(home)) {
  throw new Error(`${home} exists: remove it`);
}
await succeed('ip', ['link', 'set', 'lo', 'up']);
await succeed('hostname', ['release']);

const environment = { WHERRY_HOME: home, KUBECONFIG: undefined };
const wherry = (command: string, input = '') =>
  succeed('sh', [join(checkout, 'wherry'), ...command.split(' ')], { environment, input, timeoutMs: 600_000 });
const apply = (object: object) => wherry('apply --server-side -f -', JSON.stringify(object));
const widget = (name: string, spec: object, metadata = {}) =>
  apply({ apiVersion: 'example.com/v1', kind: 'Widget', metadata: { name, namespace: 'shop', ...metadata }, spec });

/** Authorities that are valid from 2020 for a century; the test renews the other certificates. */
async function makeAuthorities() {
  const { authorities } = await import(join(checkout, 'packages/pki/src/certificate-specs.ts'));
  const { issue } = await import(join(checkout, 'packages/pki/src/issue.ts'));
  const { writePair } = await import(join(checkout, 'packages/pki/src/files.ts'));
  for (const spec of authorities) {
    const pair = await issue(spec, undefined, Date.UTC(2020, 0), 36_500 * 86_400_000);
    await writePair(join(folder, 'pki'), spec.name, pair);
  }
}

async function fill() {
  await wherry(`apply -f ${join(import.meta.dirname, 'objects.yaml')}`);
  await wherry('wait --for=condition=Established crd/widgets.example.com');
  await widget('plain', {});
  await widget('odd', { size: 100, free: { list: [1, 1.5, null, 'ü', true], empty: {}, big: 2 ** 53 - 1 } });
  await widget('terminating', {}, { finalizers: ['example.com/keep'] });
  await widget('deleted', {});
  await wherry('delete -n shop widget/terminating widget/deleted --wait=false');
  await wherry('set image -n shop deployment/web web=web:2');
  for (const name of ['deployment/web', 'daemonset/agent', 'statefulset/db']) {
    await wherry(`rollout status -n shop ${name}`);
  }
  await wherry('token create --ttl 0');
}

mkdirSync(folder, { recursive: true, mode: 0o700 });
try {
  await makeAuthorities();
  const flags = ['--etcd-arg snapshot-count=300 --kube-apiserver-arg bind-address=127.0.0.1', ...upFlags].join(' ');
  await wherry(`up --nodes 1 --runtime hollow --hollow-nodes 2 ${flags}`);
  await fill();
  // Nothing may write between the listing and the backup.
  const { daemons } = JSON.parse(await wherry('status -o json'));
  for (const { name, kind } of daemons) {
    if (kind !== 'store' && kind !== 'apiserver') {
      await wherry(`daemon kill ${name}`);
    }
  }
  await wherry('patch -n shop configmap/settings -p {"data":{"mode":"only-in-the-wal"}}');
  const client = clientOf(join(folder, 'kubeconfig'));
  writeFileSync(join(home, 'objects.json'), JSON.stringify(await storedObjects(client)));
  await client.close();
  await wherry('daemon kill apiserver');
  await wherry(`store snapshot save ${join(home, 'backup.db')}`);
  // Killed, so that the folder has a WAL to replay, and the records of its daemons.
  await wherry('daemon kill store');
  const archive = join(import.meta.dirname, `${fixture}.tar.gz`);
  await succeed('tar', ['-czf', archive, '-C', home, '--exclude=default/logs', 'default', 'backup.db', 'objects.json']);
} finally {
  await wherry('down --delete');
  rmSync(home, { recursive: true, force: true });
}
