// Where each command runs for each kind of cluster, or what it says. The implementations only record their calls.
import { cpSync, mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { type ModuleHooks, registerHooks } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { writeLocation } from '@wherry/clusters/home';
import { nodeMachine } from '@wherry/kubectl';
import { Exit } from '@wherry/kubectl/failure';
import type { Command } from 'commander';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';

const implementations = `
  clusters/container-operations clusters/down clusters/up console/run-console container/forward
  joining/join joining/reset clusters/compose-project faults/fault-lifecycle lab/run-lab lab/watch-lab lifecycle/restart-exited machines/doctor
  machines/down machines/engine machines/installation machines/images machines/nodes machines/shell
  machines/up processes/process-cluster standalone/standalone-host operations/doctor operations/image
  pki/encryption-keys pki/init pki/kubeconfig pki/node pki/renew pki/rotate pki/store store/access
  supervisor/supervise`;

const lines = `
  up --nodes 1 --timeout 9s | up --kubeadm | up --bare | up --addons | down | down --delete | status -o json
  doctor -o json | console --port 81 | reset --force | join h:1 --token t | join h:1 --token t --out o
  daemon list | daemon logs d --tail 3 | daemon kill d --lose-data | daemon pause d | daemon resume d | daemon start d
  daemon exited d 3 | node kill n | node start n | node shell n ls
  image samples | image load i | image import f i --entrypoint e
  fault add kill d | fault list | fault clear f | fault keep | fault list --host | fault add kill d --compose
  lab watch | lab watch --browser | lab watch --browser --port 81
  pki init | pki node n | pki store m | pki kubeconfig admin --server s --file f | pki expiration | pki renew c
  pki rotate-ca | pki init --out o | pki expiration --out o | secrets-encrypt status | secrets-encrypt rotate-keys
  store env | store status | store hashkv | store move-leader m | store compact | store defrag | store alarm list
  store alarm disarm | store member list | store member add u | store member remove m | store member update m u
  store member promote m | store recover | store snapshot save f | store snapshot save f --keys-file k
  store snapshot restore f | store snapshot restore f --keys-file k | store snapshot restore f --data-dir o
  store recover --data-dir o | store status --endpoints u | store env --endpoints u
  container up {} | container tunnel | supervise
  lab run e --cluster c | why p | addons apply | store snapshot status f | fault kinds`
  .trim()
  .split(/\s*[|\n]\s*/);

const engine = { host: 'unix:///no-engine.sock' };
const ports = { apiserver: 1, stores: [], schedulers: [], controllerManagers: [] };
const subnet = { cidr: '192.0.2.0/24', gateway: '192.0.2.1' };
const host = { name: 'c', stores: 1, apiservers: 1, nodes: 0, runtime: 'hollow', profile: 'fast', ports };
const machines = { controlPlanes: 1, nodes: 0, bare: false, cni: 'ptp', official: [], published: [] };
const kinds = {
  host: ['cluster.json', host],
  container: ['container.json', { engine, container: 'box', prefix: 'p', home: '/h', port: 1, published: [] }],
  machines: ['machines.json', { ...machines, engine, prefix: 'p', image: 'i', subnet, port: 1 }],
};

let root: string;
let hooks: ModuleHooks;
let program: Command;
let commands: { path: string; hasName: boolean }[];
let calls: string[];
// Defining the commands takes most of the time, so all cases share one program and change its context.
const context = {
  root: '',
  home: '',
  words: [],
  environment: { WHERRY_CLUSTER: 'c' },
  terminal: { out() {}, err: (text) => calls.push(text) },
  machine: nodeMachine,
  checkClusterFormat() {},
};

/** With this query the modules of those folders are loaded anew, apart from those that other tests of the process use. */
const QUERY = '?recorded';
const ACTIONS =
  "data:text/javascript,export const actions = new Proxy({}, { get: (_, name) => name === 'then' ? undefined : recorder('actions', name) })";
const sources = ['..', '../../../clusters/src/'].map((folder) => new URL(folder, import.meta.url).href);

beforeAll(async () => {
  root = realpathSync(mkdtempSync(join(tmpdir(), 'wherry-kinds-')));
  vi.stubGlobal('recorder', recorder);
  vi.stubEnv('WHERRY_CLUSTER', 'c');
  hooks = registerHooks({
    resolve(specifier, from, next) {
      if (specifier === '@wherry/clusters' && from.parentURL?.endsWith(`select.ts${QUERY}`)) {
        return { url: ACTIONS, shortCircuit: true };
      }
      const found = next(specifier, from);
      const isOwn = from.parentURL?.endsWith(QUERY) && sources.some((folder) => found.url.startsWith(folder));
      return isOwn ? { ...found, url: found.url + QUERY } : found;
    },
    load(url, options, next) {
      const path = implementations
        .split(/\s+/)
        .find((each) => sources.some((folder) => url === `${folder}${each}.ts${QUERY}`));
      if (path === undefined) {
        return next(url, options);
      }
      const names = readFileSync(new URL(url), 'utf8').match(/(?<=^export (async function|function|const) )\w+/gm);
      const lines = names.map((name) => `export const ${name} = recorder('${path}', '${name}');`);
      return { format: 'module', source: lines.join('\n'), shortCircuit: true };
    },
  });
  const { createProgram } = await import(`../program.ts${QUERY}`);
  program = createProgram(context);
  commands = allCommands(program);
});

afterAll(() => {
  hooks.deregister();
  vi.unstubAllGlobals();
  vi.unstubAllEnvs();
  rmSync(root, { recursive: true });
});

function recorder(path: string, name: string) {
  return (...args) => {
    calls.push(`${path} ${name}(${args.flatMap(describeArgument).join(', ')})`);
    // There is no store to go on with.
    if (name === 'storeAccess' || name === 'forwardStatus') {
      throw new Exit(0);
    }
    return ['forward', 'runShell'].includes(name) ? 0 : name;
  };
}

/** Leaves out the context, the layout and the records. */
function describeArgument(value): string[] {
  if (value?.terminal) {
    return value.environment.WHERRY_TIMEOUT ? [`timeout ${value.environment.WHERRY_TIMEOUT}`] : [];
  }
  if (typeof value === 'function') {
    return [];
  }
  if (value === undefined || value.folder || value.layout || value.engine || value.host === engine.host) {
    return [];
  }
  const isObject = typeof value === 'object' && !Array.isArray(value);
  const sorted = isObject ? Object.fromEntries(Object.entries(value).sort()) : value;
  return [JSON.stringify(sorted).replaceAll('"', '')];
}

/** @returns a home with the cluster "c", which is all that `record` says */
async function homeWith(label: string, file: string, record: object, isCopy = false): Promise<string> {
  const home = join(root, label);
  const folder = join(home, isCopy ? 'original' : 'c');
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, file), JSON.stringify(record));
  writeFileSync(join(folder, 'kubeconfig'), '{}');
  await writeLocation(folder);
  if (isCopy) {
    cpSync(folder, join(home, 'c'), { recursive: true });
  }
  return home;
}

async function outcome(home: string, line: string): Promise<string> {
  calls = [];
  const words = line.split(' ');
  context.home = home;
  context.words = words;
  context.environment.KUBECONFIG = join(home, 'c/kubeconfig');
  try {
    await program.parseAsync(words, { from: 'user' });
  } catch (error) {
    if (!(error instanceof Exit && error.code === 0)) {
      calls.push(`fails: ${error.message}`);
    }
  }
  return calls
    .join('; ')
    .replaceAll(home, '~')
    .replace(`[${words}`, '[as typed')
    .replace(/--cacert \S+ --cert \S+ --key \S+/, '…')
    .replace(
      `"${commandPathOf(words)}" is not for a cluster of kubeadm. In "wherry node shell control-plane-1 --name c",`,
      'on a machine,',
    );
}

const commandPathOf = (words: string[]): string | undefined =>
  commands.map(({ path }) => path).findLast((path) => `${words.join(' ')} `.startsWith(`${path} `));

function allCommands(parent, prefix = '') {
  return parent.commands.flatMap((command) => [
    { path: prefix + command.name(), hasName: command.options.some(({ flags }) => flags === '--name <cluster>') },
    ...allCommands(command, `${prefix}${command.name()} `),
  ]);
}

test('every command with --name is in the list', () => {
  const listed = lines.map((line) => commandPathOf(line.split(' ')));
  const named = commands.filter(({ hasName }) => hasName);
  expect(named.filter(({ path }) => !listed.includes(path))).toEqual([]);
});

test('each kind of cluster runs a command, or says what to do instead', async () => {
  const usual = new Map<string, string>();
  const text: string[] = [];
  const homes = {};
  for (const [kind, [file, record]] of Object.entries(kinds)) {
    homes[kind] = await homeWith(kind, file, record);
  }
  for (const line of lines) {
    text.push(line);
    for (const kind of Object.keys(kinds)) {
      const found = await outcome(homes[kind], line);
      usual.set(`${kind} ${line}`, found);
      if (kind === 'host' || found !== usual.get(`host ${line}`)) {
        text.push(`  ${kind.padEnd(9)} ${found}`);
      }
    }
  }

  const compare = async (title: string, kind: string, home: string): Promise<void> => {
    const groups = new Map<string, string[]>();
    for (const line of lines) {
      const found = (await outcome(home, line)).replace(usual.get(`${kind} ${line}`), 'as usual');
      groups.set(found, [...(groups.get(found) ?? []), line]);
    }
    const most = Math.max(...[...groups.values()].map((group) => group.length));
    const rest = groups.size === 1 ? 'all' : 'the rest';
    text.push('', `# ${title}`);
    for (const [found, group] of groups) {
      text.push(group.length === most ? rest : group.join(' | '), `  ${found}`);
    }
  };
  for (const [kind, [file, record]] of Object.entries(kinds)) {
    await compare(`${kind}, a copy of the folder`, kind, await homeWith(`${kind}-copy`, file, record, true));
    await compare(`${kind}, a damaged record`, kind, await homeWith(`${kind}-damaged`, file, {}));
  }
  const hollow = { ...host, hollowReason: 'no engine' };
  await compare('no cluster', 'host', join(root, 'empty'));
  await compare('hollow nodes', 'host', await homeWith('hollow', 'cluster.json', hollow));
  await compare('hollow nodes, a copy', 'host', await homeWith('hollow-copy', 'cluster.json', hollow, true));
  await compare('a newer format', 'host', await homeWith('newer', 'cluster.json', { formatVersion: 99 }));
  const head = '# Without a line of its own, a kind of cluster does what the host does.';
  await expect(`${[head, ...text].join('\n')}\n`).toMatchFileSnapshot('kinds-of-cluster.txt');
});
