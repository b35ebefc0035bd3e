// With curl and tar, and a stand-in for the makers' sites.
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import {
  globSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { dirname, join, relative } from 'node:path';
import { requireProgram, systemClock } from '@wherry/daemon';
import { architectureOf } from '@wherry/images';
import { Progress } from '@wherry/kubectl';
import { describeError } from '@wherry/kubectl/failure';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { findOfficialPrograms } from '../../official/find-programs.ts';
import { releaseOf } from '../../official/outside-programs.ts';
import { findOutsidePrograms } from './find-programs.ts';
import { seriesOf } from './suitable-versions.ts';

const KUBEADM = '/dl.k8s.io/release/v1.37.3/bin/linux/arm64/kubeadm';
const COREDNS = '/github.com/coredns/coredns/releases/download/v1.14.6/coredns_1.14.6_linux_arm64.tgz';
const HELM = '/get.helm.sh/helm-v4.2.0-linux-arm64.tar.gz';
const ETCD = '/github.com/etcd-io/etcd/releases/download/v3.7.5';

let folder: string;
let files: Record<string, Buffer | string>;
let messages: string[];
const server = createServer((request, response) => {
  const file = files[request.url];
  response.writeHead(file === undefined ? 404 : 200).end(file);
});

const sha256 = (bytes) => createHash('sha256').update(bytes).digest('hex');
const elf = (text: string, machine = 183) =>
  Buffer.concat([Buffer.from('\x7fELF'.padEnd(18, '\0')), Buffer.from([machine, 0]), Buffer.from(text)]);

function put(path: string, content: Buffer | string) {
  mkdirSync(dirname(join(folder, path)), { recursive: true });
  writeFileSync(join(folder, path), content, { mode: 0o755 });
}

function archive(member: string, content: Buffer) {
  put(`archive/${member}`, content);
  return execFileSync('tar', ['-czC', join(folder, 'archive'), member]);
}

function contextOn(platform: string, laterMs = 0) {
  const terminal = { err: (line) => messages.push(line), status() {} };
  const environment = {
    PATH: `${folder}/bin:${folder}/tools`,
    BASH_ENV: join(folder, 'bash-env'),
    XDG_CACHE_HOME: join(folder, 'cache'),
    WHERRY_RELEASE_MIRROR: `http://127.0.0.1:${server.address().port}/`,
  };
  const clock = { now: () => systemClock.now() + laterMs };
  return { platform, clock, terminal, environment, signal: new AbortController().signal };
}

async function findPaths(platform: string, search: object, laterMs = 0): Promise<string[]> {
  const context = contextOn(platform, laterMs);
  const whole = { controlPlane: 'wherry', wanted: [], accepted: [], yes: true, ...search };
  const found = await findOutsidePrograms(context, whole, new Progress(context.terminal, systemClock));
  return [...found.values()];
}

/** By default as on a Mac, where micromamba would give programs that no machine can run. */
async function find(needed: string[], wanted: string[] = [], laterMs = 0, place = ['darwin', 'arm64']) {
  const [platform, architecture] = place;
  const paths = await findPaths(platform, { architecture, needed, wanted }, laterMs);
  return paths.map((path) => readFileSync(path, 'latin1').slice(20));
}

beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), 'wherry-releases-'));
  // The host's own PATH may have a kubectl or an etcd.
  mkdirSync(join(folder, 'tools'));
  for (const name of ['cat', 'curl', 'gzip', 'tar']) {
    symlinkSync(requireProgram(name, process.env), join(folder, 'tools', name));
  }
  messages = [];
  files = { [KUBEADM]: elf('released'), [`${KUBEADM}.sha256`]: sha256(elf('released')) };
  await once(server.listen(0, '127.0.0.1'), 'listening');
});

afterEach(async () => {
  await once(server.close(), 'close');
  rmSync(folder, { recursive: true });
});

test("each maker's form of release is downloaded, verified and kept", async () => {
  const coredns = archive('coredns', elf('dns'));
  const etcd = archive('etcd-v3.7.5-linux-arm64/etcdctl', elf('ctl'));
  files[COREDNS] = coredns;
  files[`${COREDNS}.sha256`] = `${sha256(coredns)}  coredns_1.14.6_linux_arm64.tgz\n`;
  files[`${ETCD}/etcd-v3.7.5-linux-arm64.tar.gz`] = etcd;
  files[`${ETCD}/SHA256SUMS`] =
    `${sha256('')}  etcd-v3.7.5-linux-amd64.tar.gz\n${sha256(etcd)}  etcd-v3.7.5-linux-arm64.tar.gz\n`;
  expect(await find(['kubeadm', 'coredns', 'etcdctl'])).toEqual(['released', 'dns', 'ctl']);
  files = {};
  expect(await find(['kubeadm', 'coredns', 'etcdctl'])).toEqual(['released', 'dns', 'ctl']);
});

test.each([
  ['another file', { [KUBEADM]: elf('changed') }, `and should have ${sha256(elf('released'))}`],
  ['a page in the place of the checksum', { [`${KUBEADM}.sha256`]: '<html>' }, 'has no checksum for kubeadm'],
  ['no checksum', { [`${KUBEADM}.sha256`]: undefined }, '404'],
])('%s is an error, and leaves no file', async (_, change, message) => {
  Object.assign(files, change);
  expect(await find(['kubeadm']).catch(describeError)).toContain(message);
  expect(globSync('cache/wherry/official/*/*', { cwd: folder })).toEqual([]);
});

test('a wanted program that cannot be had is reported once, and tried again after a day', async () => {
  const DAY_MS = 25 * 3_600_000;
  expect(await find(['kubeadm'], ['helm'])).toEqual(['released']);
  expect(await find(['kubeadm'], ['helm'], DAY_MS)).toEqual(['released']);
  expect(messages.filter((line) => line.includes('continuing without helm'))).toHaveLength(1);
  expect(readFileSync(join(folder, 'cache/wherry/official/helm-v4.2.0-linux-arm64.failed'), 'utf8')).toContain('404');

  files[HELM] = archive('linux-arm64/helm', elf('helm'));
  files[`${HELM}.sha256sum`] = `${sha256(files[HELM])}  helm-v4.2.0-linux-arm64.tar.gz\n`;
  expect(await find(['kubeadm'], ['helm'])).toEqual(['released']);
  expect(await find(['kubeadm'], ['helm'], DAY_MS)).toEqual(['released', 'helm']);
});

test('a program on PATH that cannot be asked for its version is not taken', async () => {
  put('bin/kubeadm', elf('own'));
  expect(await find(['kubeadm'])).toEqual(['released']);
});

test('an upgradable cluster gets the previous kubeadm, and the current one for its upgrade', async () => {
  const path = KUBEADM.replace('1.37.3', '1.36.4');
  Object.assign(files, { [path]: elf('previous'), [`${path}.sha256`]: sha256(elf('previous')) });
  const search = { architecture: 'arm64', controlPlane: 'upgradable', needed: ['kubeadm', 'kubeadm-1.37'] };
  const paths = await findPaths('darwin', search);
  expect(paths.map((each) => readFileSync(each, 'latin1').slice(20))).toEqual(['previous', 'released']);
});

describe.runIf(process.platform === 'linux')('for a machine like this host', () => {
  const architecture = architectureOf(process.arch);
  const machine = architecture === 'amd64' ? 62 : 183;

  /** A copy of bash is a real program, and BASH_ENV makes it print that text. */
  function putProgram(path: string, output: string): void {
    put(path, readFileSync('/bin/bash'));
    put(`${path}.output`, output);
    put('bash-env', 'cat "$BASH.output"; exit');
  }

  /** @returns where the program was found */
  async function origin(program: string, search: object = {}): Promise<string> {
    const { location, checksums, member } = releaseOf(program, architecture, seriesOf(search.controlPlane));
    const released = member === undefined ? elf('released', machine) : archive(member, elf('released', machine));
    files = { [`/${location}`]: released, [`/${checksums}`]: sha256(released) };
    const paths = await findPaths('linux', { architecture, needed: [program], ...search });
    return relative(realpathSync(folder), paths[0]).split('/')[0];
  }

  beforeEach(() => put('bin/micromamba', '#!/bin/sh\nexit 1\n'));

  test.each([
    ['kubectl', 'Client Version: v1.38.2\nKustomize Version: v5.7.1', 'wherry', 'bin'],
    ['kubectl', 'Client Version: v1.38.2', 'official', 'cache'],
    ['kubectl', 'Client Version: v1.39.0', 'wherry', 'cache'],
    ['kubectl', 'Client Version: v1.32.4-dispatcher', 'wherry', 'cache'],
    ['helm', 'v3.19.0+g3d8990f', 'wherry', 'cache'],
    ['helm', 'v4.0.1+g12500dd', 'wherry', 'bin'],
    ['helm', '', 'wherry', 'cache'],
    ['kubeadm', 'v1.37.1', 'wherry', 'bin'],
    ['kubeadm', 'v1.37.1', 'upgradable', 'cache'],
    ['kubeadm', 'v1.34.3', 'wherry', 'cache'],
    ['kubeadm-1.37', 'v1.36.4', 'upgradable', 'cache'],
  ])('%s on PATH prints %j, and the control plane is %s', async (program, output, controlPlane, expected) => {
    putProgram(`bin/${program}`, output);
    expect(await origin(program, { controlPlane })).toBe(expected);
    expect(messages.join().includes(`bin/${program} is not used: it `)).toBe(expected === 'cache');
  });

  test.each([
    ['a script', '#!/bin/sh\necho v1.37.3\n'],
    ['a program for another processor', elf('own', 62 + 183 - machine)],
    ['a copy of "false"', readFileSync('/bin/false')],
  ])('%s on PATH is not taken', async (_, content) => {
    put('bin/kubeadm', content);
    expect(await origin('kubeadm')).toBe('cache');
  });

  test('a link to a launcher is not taken for the program', async () => {
    putProgram('bin/snap', 'v1.37.3');
    put('bin/kubeadm.output', 'v1.37.3');
    symlinkSync('snap', join(folder, 'bin/kubeadm'));
    expect(await origin('kubeadm')).toBe('cache');
  });

  test('a version in --official-dir that does not suit is named, and taken', async () => {
    putProgram('named/helm', 'v3.19.0');
    expect(await origin('helm', { officialDir: join(folder, 'named') })).toBe('named');
    expect(messages.join()).toContain('named/helm is 3.19.0, and machines need 4. It is used');
  });

  describe('a fetched etcd', () => {
    const { location, checksums, member } = releaseOf('etcd', architecture);

    async function fetchEtcd() {
      put(`archive/${member}`, '#!/bin/sh\necho etcd Version: 3.7.5\n');
      for (const tool of ['ctl', 'utl']) {
        put(`archive/${member}${tool}`, `#!/bin/sh\necho '{"revision":7}'\n`);
      }
      const released = execFileSync('tar', ['-czC', join(folder, 'archive'), dirname(member)]);
      files = { [`/${location}`]: released, [`/${checksums}`]: sha256(released) };
      const context = contextOn('linux');
      const { etcd } = await findOfficialPrograms(context, { official: 'etcd' }, undefined, { say() {}, yes: true });
      return etcd.path;
    }

    test('comes with its tools', async () => {
      const etcd = await fetchEtcd();
      expect(readdirSync(dirname(etcd))).toEqual(['etcd', 'etcdctl', 'etcdutl']);
    });
  });
});

test.runIf(process.arch === 'x64')("conda-forge is asked only when the maker's release is out of reach", async () => {
  put('bin/micromamba', '#!/bin/sh\necho no "$9" >&2; exit 1\n');
  const problem = await find(['kubeadm'], [], 0, ['linux', 'amd64']).catch(describeError);
  expect(problem).toContain('no kubernetes-node=1.37');
  expect(messages.join()).toContain('cannot get kubeadm from its maker');
  const path = KUBEADM.replace('arm64', 'amd64');
  files = { [path]: elf('released', 62), [`${path}.sha256`]: sha256(elf('released', 62)) };
  expect(await find(['kubeadm'], [], 0, ['linux', 'amd64'])).toEqual(['released']);
});

test('a curl that may not write to the cache, as that of a snap, downloads too', async () => {
  put('bin/curl', '#!/bin/sh\ncase $* in *--output*) exit 23 ;; esac\nexec /usr/bin/curl "$@"\n');
  expect(await find(['kubeadm'])).toEqual(['released']);
});

test.each(['fails', 'is absent'])('"up --official" asks the maker when micromamba %s', async (state) => {
  const program = '#!/bin/sh\necho Kubernetes v1.37.3\n';
  for (const architecture of ['amd64', 'arm64']) {
    const path = `/dl.k8s.io/release/v1.37.3/bin/linux/${architecture}/kube-scheduler`;
    files[path] = program;
    files[`${path}.sha256`] = sha256(program);
  }
  put('bin/curl', '#!/bin/sh\nexec /usr/bin/curl "$@"\n');
  if (state === 'fails') {
    put('bin/micromamba', '#!/bin/sh\nexit 1\n');
  }
  const environment = {
    PATH: join(folder, 'bin'),
    XDG_CACHE_HOME: join(folder, 'cache'),
    WHERRY_RELEASE_MIRROR: `http://127.0.0.1:${server.address().port}`,
  };
  const context = { platform: 'linux', terminal: {}, environment, signal: new AbortController().signal };
  const found = await findOfficialPrograms(context, { official: 'scheduler' }, undefined, { say() {}, yes: true });
  expect(found.scheduler.version).toBe('1.37.3');
});
