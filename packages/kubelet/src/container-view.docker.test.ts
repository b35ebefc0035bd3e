// Users, capabilities, mounts and logs as a container on a real engine has them. The values are those of upstream on containerd.
import { readFileSync } from 'node:fs';
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import type { Container, PodSpec } from '@wherry/api';
import { readProgress, tarPieces } from '@wherry/images';
import Docker from 'dockerode';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { runCommand } from './host/commands.ts';
import type { LogOptions } from './runtime/runtime.ts';
import { DockerNode, onDocker, removeNodeRules, shareImage } from './testing/docker-node.ts';
import { putPod, statusOf, type TestKubelet, until } from './testing/test-kubelet.ts';

const image = 'wherry-test/accounts:1';

/** `USER app`, a member of group 50; /etc/group is a symlink. */
async function makeImage(): Promise<void> {
  const docker = new Docker();
  if ((await docker.listImages({ filters: { reference: [image] } })).length > 0) {
    return;
  }
  const file = (path: string, content: Uint8Array) => ({ kind: 'file', path, mode: 0o755, content }) as const;
  const pieces = await tarPieces([
    file('busybox', readFileSync((await runCommand('sh', ['-c', 'command -v busybox'])).trim())),
    file('etc/passwd', Buffer.from('root:x:0:0::/:/bin/sh\napp:x:1000:1001::/:/bin/sh\n')),
    file('store/group', Buffer.from('app:x:1001:\nextra:x:50:app\n')),
    { kind: 'link', path: 'etc/group', target: '../store/group' },
  ]);
  const options = { repo: image, changes: 'USER app' };
  await readProgress(await docker.importImage(Readable.from([Buffer.concat(pieces)]), options), () => undefined);
}

const run = (name: string, script: string, more: Partial<Container> = {}): Container => ({
  name,
  image,
  imagePullPolicy: 'Never',
  command: ['/busybox', 'sh', '-c', script],
  ...more,
});
const ids = 'echo $(id -u) $(id -G)';
const longLines = String.raw`printf '%016383d\303\251\ncaf\351\n%016384d\n%040000d' 0 0 0`;
const zeros = (count: number) => '0'.repeat(count);

const pods: Readonly<Record<string, Partial<PodSpec>>> = {
  merged: {
    securityContext: { runAsGroup: 3000 },
    containers: [
      run('user', ids),
      run(
        'rights',
        'awk "/CapEff/ { print \\$2 }" /proc/self/status; cat /proc/interrupts; for f in resolv.conf hosts; do (: >> /etc/$f) 2>/dev/null && echo $f; done; true',
        {
          securityContext: {
            runAsUser: 0,
            readOnlyRootFilesystem: true,
            capabilities: { add: ['ALL', 'NET_RAW', 'chown', 'NOPE'], drop: ['all', 'NET_RAW'] },
          },
        },
      ),
      run('long', longLines),
      run('terminal', longLines, { tty: true }),
    ],
  },
  strict: {
    // containerd 1.6 does not have the policy Strict.
    securityContext: { supplementalGroupsPolicy: onDocker ? 'Strict' : 'Merge', fsGroup: 2000 },
    volumes: [
      { name: 'c', configMap: { name: 'c', items: [{ key: 'a', path: 'sub/a' }] } },
      { name: 's', secret: { secretName: 's' } },
      { name: 'd', downwardAPI: { items: [{ path: 'name', fieldRef: { fieldPath: 'metadata.name' } }] } },
    ],
    containers: [
      run(
        'mounts',
        `${ids}; stat -c %a:%g /c /c/sub /c/sub/ /c/tls /x; stat -fc %T /x; cat /c/sub/a /c/tls/k /c/in/k /x/name /r:5000/k`,
        {
          volumeMounts: [
            { name: 's', mountPath: '/c/tls' },
            { name: 'c', mountPath: '/c/' },
            { name: 's', mountPath: '/c/in/k', subPath: 'k' },
            { name: 's', mountPath: '/x' },
            { name: 'd', mountPath: '/x/' },
            { name: 's', mountPath: '/r:5000' },
          ],
        },
      ),
    ],
  },
};

let node: DockerNode;
let test: TestKubelet;

beforeAll(async () => {
  await makeImage();
  await shareImage(image);
  node = await DockerNode.start();
  test = await node.kubelet();
  test.api.put('configmaps', { metadata: { name: 'c', namespace: 'default' }, data: { a: 'outer ' } });
  test.api.put('secrets', { metadata: { name: 's', namespace: 'default' }, data: { k: btoa('inner ') } });
  for (const [name, spec] of Object.entries(pods)) {
    putPod(test.api, { name, spec: { restartPolicy: 'Never', ...spec } });
  }
});

afterAll(async () => {
  await node.end(test);
  await node.cleanUp();
  await removeNodeRules();
});

async function ended(pod: string, container: string) {
  const status = () => statusOf(test.api, pod).containerStatuses?.find(({ name }) => name === container);
  await until(`${container} has ended`, () => status()?.state?.terminated !== undefined, 60_000);
  return status();
}

async function logOf(pod: string, container: string, options: Partial<LogOptions> = {}): Promise<string> {
  const id = (await ended(pod, container))?.containerID?.replace(`${node.runtime.name}://`, '') ?? '';
  const all = { follow: false, timestamps: false, tailLines: undefined, sinceMs: undefined, ...options };
  const bytes = await buffer(await node.runtime.logs(id, all, new AbortController().signal));
  return bytes.toString('latin1').replace(/\d{4}-\d\d-\d\dT[\d:.]{18}\S+ /g, '<time>');
}

it('runAsGroup alone keeps the image’s user and that user’s groups', async () => {
  expect(await logOf('merged', 'user')).toBe('1000 3000 50\n');
  expect((await ended('merged', 'user'))?.user).toEqual({
    linux: { uid: 1000, gid: 3000, supplementalGroups: [50, 3000] },
  });
});

it('a dropped capability stays dropped, /proc/interrupts is masked, and resolv.conf is read-only with the root', async () => {
  expect(await logOf('merged', 'rights')).toBe('0000000000000001\nhosts\n');
});

it('Strict leaves out the image’s groups; volumes nest, cover each other and belong to fsGroup', async () => {
  expect((await logOf('strict', 'mounts')).split('\n')).toEqual([
    onDocker ? '1000 1001 2000' : '1000 1001 50 2000',
    ...['2777:2000', '777:2000', '2755:2000', '3777:2000', '3777:2000'],
    'tmpfs',
    'outer inner inner strictinner ',
  ]);
});

it.each([
  ['long', '\n'],
  // containerd drops the carriage returns.
  ['terminal', onDocker ? '\r\n' : '\n'],
])('the log of "%s" is the bytes that were written, with one timestamp a line', async (name, end) => {
  const lines = [`${zeros(16_383)}\xc3\xa9${end}`, `caf\xe9${end}`, `${zeros(16_384)}${end}`, zeros(40_000)];
  expect(await logOf('merged', name)).toBe(lines.join(''));
  expect(await logOf('merged', name, { timestamps: true, follow: true })).toBe(`<time>${lines.join('<time>')}`);
  // As upstream, `tail` counts each 16 KiB of a long line. Docker stores the end of a line of just 16 KiB on its own.
  expect(await logOf('merged', name, { tailLines: 4 })).toBe((onDocker ? end : lines[2]) + zeros(40_000));
});
