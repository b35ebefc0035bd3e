import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { readBody } from '@wherry/client';
import { systemClock } from '@wherry/daemon';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { renameContext, setContext } from '../commands/config/config.ts';
import { nodeMachine } from '../machine/node-machine.ts';
import { readKubeconfigFile } from './kubeconfig.ts';
import { resolveKubeconfig } from './resolve-kubeconfig.ts';
import { withSession } from './session.ts';

const folder = mkdtempSync(join(tmpdir(), 'wherry-kubeconfig-'));
const server = createServer({ keepAliveTimeout: 0 }, ({ url, headers }, response) => {
  if (url.startsWith('/silent')) {
    return;
  }
  response.writeHead(url === '/expired' ? 401 : 200).end(headers.authorization);
});
beforeAll(() => once(server.listen(0, '127.0.0.1'), 'listening'));
afterAll(() => {
  server.close();
  server.closeAllConnections();
  rmSync(folder, { recursive: true });
});

function write(name, content) {
  const path = join(folder, name);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, typeof content === 'string' ? content : JSON.stringify(content), { mode: 0o700 });
  return path;
}

const logged = [];
const contextOf = (...paths) => ({
  home: folder,
  environment: { KUBECONFIG: paths.join(':'), PATH: process.env.PATH },
  machine: nodeMachine,
  terminal: { out() {}, err: (line) => logged.push(line) },
  clock: systemClock,
  signal: new AbortController().signal,
});

it('merges files: the first entry of a name wins whole, and paths and changes go to its own file', async () => {
  write('b/token', 'from-b\n');
  const a = write('a/config', { clusters: [{ name: 'c', cluster: { server: 'https://a' } }], contexts: null });
  const b = write('b/config', {
    'current-context': 'x',
    clusters: [{ name: 'c', cluster: { server: 'https://b', 'insecure-skip-tls-verify': true } }],
    users: [{ name: 'u', user: { tokenFile: 'token' } }],
    contexts: [{ name: 'x', context: { cluster: 'c', user: 'u' } }],
  });
  const context = contextOf(join(folder, 'missing'), a, b, write('c/config', { 'current-context': 'other' }));
  expect(resolveKubeconfig(context, {}).connection).toEqual({ server: 'https://a', token: 'from-b' });
  await setContext(context, undefined, { current: true, namespace: 'web' });
  await renameContext(context, 'x', 'y', {});
  expect(readKubeconfigFile(a)).toEqual({
    apiVersion: 'v1',
    kind: 'Config',
    users: null,
    clusters: [expect.anything()],
    contexts: null,
    'current-context': 'y',
  });
  expect(readKubeconfigFile(b).contexts).toEqual([
    { name: 'y', context: { cluster: 'c', user: 'u', namespace: 'web' } },
  ]);
  expect(() => resolveKubeconfig(contextOf(write('bad', 'users: 3')), {})).toThrow('must be lists');
});

const apiVersion = 'client.authentication.k8s.io/v1';

function requests(user, paths, flags = {}) {
  const kubeconfig = write('plugin/config', {
    'current-context': 'x',
    clusters: [{ name: 'c', cluster: { server: `http://127.0.0.1:${server.address().port}` } }],
    users: [{ name: 'u', user }],
    contexts: [{ name: 'x', context: { cluster: 'c', user: 'u' } }],
  });
  return withSession(contextOf(kubeconfig), flags, async ({ client }) => {
    const answers = [];
    for (const path of paths) {
      const refused = (error) => error.status?.code ?? Promise.reject(error);
      answers.push(String(await client.raw({ method: 'GET', path }).then(readBody, refused)));
    }
    return answers;
  });
}

/** Its token counts its runs. */
function counting(expiry) {
  const calls = write('plugin/calls', '');
  const count = 'while read -r line; do runs=$((runs + 1)); done <"$1"';
  const status = `{token: $PREFIX$runs, expirationTimestamp: '${expiry}'}`;
  write(
    'plugin/login',
    `#!/bin/sh\necho "$KUBERNETES_EXEC_INFO" >>"$1"\n${count}\necho "{apiVersion: ${apiVersion}, status: ${status}}"`,
  );
  const env = [{ name: 'PREFIX', value: 't' }];
  return {
    exec: { apiVersion, command: './login', args: [calls], env, interactiveMode: 'Never', provideClusterInfo: true },
  };
}

it('runs an exec plugin again only after expiry or 401, and not beside --token', async () => {
  expect(await requests(counting('2999-01-01T00:00:00Z'), ['/', '/', '/expired', '/'])).toEqual([
    'Bearer t1',
    'Bearer t1',
    '401',
    'Bearer t2',
  ]);
  expect(JSON.parse(readFileSync(join(folder, 'plugin/calls'), 'utf8').split('\n')[0])).toEqual({
    apiVersion,
    kind: 'ExecCredential',
    spec: { interactive: false, cluster: { server: expect.stringContaining('127.0.0.1'), config: null } },
  });
  expect(await requests(counting('2001-01-01T00:00:00Z'), ['/', '/'])).toEqual(['Bearer t1', 'Bearer t2']);
  expect(await requests(counting(''), ['/'], { token: 'mine' })).toEqual(['Bearer mine']);
});

const printing = (status) => ({ command: 'sh', args: ['-c', 'echo "$0"', JSON.stringify({ apiVersion, status })] });
it.each([
  [{ command: './absent', installHint: 'Install it.' }, 'executable ./absent not found\n\nInstall it.'],
  [{ command: 'sh', args: ['-c', 'exit 1'] }, 'executable sh failed with exit code 1'],
  [{ command: 'true', interactiveMode: undefined }, 'interactiveMode must be specified'],
  [{ command: 'true', interactiveMode: 'Always' }, 'standard input is not a terminal'],
  [{ command: 'true', apiVersion: `${apiVersion}alpha1` }, 'invalid apiVersion'],
  [{ ...printing({ token: 't' }), apiVersion: `${apiVersion}beta1` }, `plugin returned version ${apiVersion}`],
  [printing({}), "didn't return a token or cert/key pair"],
  [printing({ clientKeyData: 'k' }), 'only certificate or key'],
])('refuses the plugin %j', async (exec, message) => {
  await expect(requests({ exec: { apiVersion, interactiveMode: 'Never', ...exec } }, ['/'])).rejects.toThrow(message);
});

it('-v logs neither the token nor the body of a Secret or a TokenRequest', async () => {
  await requests({ token: 'hunter2' }, ['/api/v1/secrets?limit=1', '/api/v1/namespaces/a/serviceaccounts/b/token'], {
    v: '9',
  });
  expect(logged.join('\n')).toMatch(/authorization: <masked>.*secrets\?limit=1" status="200 OK"/s);
  expect(logged.join('\n')).not.toContain('hunter2');
});

it('--request-timeout ends a request that gets no response', async () => {
  await expect(requests({}, ['/silent'], { requestTimeout: '50ms' })).rejects.toThrow('Client.Timeout exceeded');
});

it.each([
  ['apiVersion: v1\nkind: ConfigMap\n', 'no kind "ConfigMap" is registered for version "v1"'],
  ['apiVersion: v2\nname: chart\n', 'no kind "Config" is registered for version "v2"'],
  ['kind: Config\n---\nkind: Pod\n', 'more than one document'],
  ['{"name":"package"}', 'unknown field "name"'],
  ['users: [{ name: ann, shell: bash }]\n', 'shell'],
  ['kind: Config\nusers: [{ name: a }, { name: a }]\n', 'duplicate name "a"'],
  ['kind: Config\ncurrent-context: 3\n', 'current-context'],
])('leaves the file %j alone', async (text, problem) => {
  const path = write('other', text);
  await expect(setContext(contextOf(path), 'x', { namespace: 'web' })).rejects.toThrow(problem);
  expect(readFileSync(path, 'utf8')).toBe(text);
});

it.each(['', '# a comment\n', 'apiVersion: v1\n', '---\nkind: Config\nfuture: 1\n---\n'])(
  'edits the file %j',
  async (text) => {
    const path = write('bare', text);
    await setContext(contextOf(path), 'x', { namespace: 'web' });
    expect(readKubeconfigFile(path).contexts).toMatchObject([{ name: 'x' }]);
  },
);
