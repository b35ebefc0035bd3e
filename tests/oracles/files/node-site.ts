// What the subjects of the kubelet and of the proxy share. Their probe is the values that hold once the files are read.
import { chmodSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { type CommandLine, configurationOf, type FlagSpec, type FlagValues } from '@wherry/daemon';
import { testAuthority } from '@wherry/daemon/testing';
import { isObject, type Json, messageOf } from '@wherry/formats';
import { readSettings } from '../../../packages/daemon/src/host/command-line.ts';
import { officialFolder } from '../../harness/official-programs.ts';
import { runOfficial } from './daemons.ts';
import { FILE_NAME, type Outcome, type Probe, type Side, type Site, type Subject } from './subject.ts';

/**
 * The official programs would change the host's rules, sysctls and cgroups. So they run as `nobody`, in a network of
 * their own and with empty folders below /var and an empty kernel log. Recording therefore needs root. A program that ends without an error has
 * started, so the shell then stays.
 */
const ISOLATED = ['unshare', '--net', '--mount', '--pid', '--fork', '--kill-child', '--mount-proc', 'sh', '-ec'];
const SCRIPT = `ip link set lo up
for folder in /var/lib /var/log; do mount -t tmpfs -o mode=1777 none $folder; done
mount --make-shared /var/lib
mount --bind /dev/null /dev/kmsg
cd "$0"
if setpriv --reuid=65534 --regid=65534 --clear-groups "$@" >output 2>&1; then sleep 60; fi
cat output >&2`;

/** Nothing listens there. */
const KUBECONFIG = `current-context: a
contexts: [{ name: a, context: { cluster: a, user: a } }]
clusters: [{ name: a, cluster: { server: "https://127.0.0.1:1" } }]
users: [{ name: a, user: { token: a } }]
`;

export interface NodeSubject<S extends FlagSpec> extends Omit<Subject, 'open'> {
  readonly daemon: CommandLine<S>;
  /** For both sides. */
  readonly flags: readonly string[];
  /** The path of the file in `$FOLDER`, if it is not `FILE_NAME`. */
  readonly path?: string;
  /** Other files of the folder, by path. */
  readonly files?: Readonly<Record<string, string>>;
  /** The paths of the fields whose values are compared. */
  readonly probed: readonly string[];
  /** What Wherry's daemon does with its flags before it serves: it reads files, and fills in defaults. */
  start(flags: FlagValues<S>): Promise<FlagValues<S>> | FlagValues<S>;
  readonly official: {
    readonly flags: readonly string[];
    /** Starts what the program needs beside it. */
    prepare?(folder: string): Promise<AsyncDisposable>;
    /** @returns the configuration that the program has reported; undefined until it has started */
    configuration(output: string, folder: string): Promise<Json | undefined> | Json | undefined;
  };
}

export function ofNodeDaemon<S extends FlagSpec>(subject: NodeSubject<S>): Subject {
  return { ...subject, open: (side) => open(subject, side) };
}

async function open<S extends FlagSpec>(subject: NodeSubject<S>, side: Side): Promise<Site> {
  await using parts = new AsyncDisposableStack();
  const folder = mkdtempSync(join(tmpdir(), 'wherry-files-'));
  parts.defer(() => rmSync(folder, { recursive: true }));
  chmodSync(folder, 0o777);
  const fill = (text: string): string => text.replaceAll('$FOLDER', folder);
  const write = (path: string, text: string): void => {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), fill(text));
  };
  const { cert, key } = await testAuthority();
  const files = { 'ca.crt': cert, 'ca.key': key, kubeconfig: KUBECONFIG, ...subject.files };
  for (const [path, text] of Object.entries(files)) {
    write(path, text);
  }
  const flags = subject.flags.map(fill);
  let start = () => readAsWherry(subject, flags);
  if (side === 'official') {
    const programs = await officialFolder(['kubelet', 'kube-proxy']);
    if (programs === undefined) {
      throw new Error(`Cannot record without the official ${subject.daemon.name}`);
    }
    const command = [join(programs, subject.daemon.name), ...flags, ...subject.official.flags.map(fill)];
    parts.use(await subject.official.prepare?.(folder));
    start = () => runIsolated(subject, command, folder);
  }
  const kept = parts.move();
  return {
    async run(text) {
      write(subject.path ?? FILE_NAME, text);
      return JSON.parse(JSON.stringify(await start()).replaceAll(folder, '$FOLDER'));
    },
    [Symbol.asyncDispose]: () => kept.disposeAsync(),
  };
}

function runIsolated<S extends FlagSpec>(subject: NodeSubject<S>, command: readonly string[], folder: string) {
  const output = join(folder, 'output');
  writeFileSync(output, '');
  let configuration: Json | undefined;
  return runOfficial([...ISOLATED, SCRIPT, folder, ...command], {
    async hasStarted() {
      configuration = await subject.official.configuration(readFileSync(output, 'utf8'), folder);
      return configuration !== undefined;
    },
    probe: () => probeOf(subject.probed, configuration ?? {}),
  });
}

async function readAsWherry<S extends FlagSpec>(subject: NodeSubject<S>, argv: readonly string[]): Promise<Outcome> {
  const { daemon } = subject;
  try {
    const settings = await readSettings(daemon, daemon.standIn, ['--stand-in', ...argv]);
    if (typeof settings === 'string' || daemon.configFormat === undefined) {
      throw new Error('It has read no file');
    }
    const configuration = configurationOf(daemon.configFormat, daemon.flags, await subject.start(settings.flags));
    return { kind: 'starts', probe: probeOf(subject.probed, configuration), warnings: settings.warnings?.join('\n') };
  } catch (error) {
    return { kind: 'exits', message: messageOf(error) };
  }
}

/** Keys are matched in any case, since the kubelet logs its fields by their names in Go. */
function probeOf(paths: readonly string[], configuration: Json): Probe {
  const child = (value: Json, key: string): Json =>
    (isObject(value) && Object.entries(value).find(([name]) => name.toLowerCase() === key.toLowerCase())?.[1]) ?? null;
  return Object.fromEntries(paths.map((path) => [path, textOf(path.split('.').reduce(child, configuration))]));
}

/** Go does not tell an absent value from an empty one, and its maps have no order. */
function textOf(value: Json): string {
  if (Array.isArray(value)) {
    return value.map(textOf).join();
  }
  if (value === null || typeof value !== 'object') {
    return value ? String(value) : '';
  }
  return Object.entries(value)
    .map(([key, inner = null]) => `${key}=${textOf(inner)}`)
    .sort()
    .join(' ');
}
