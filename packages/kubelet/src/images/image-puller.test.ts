import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Pod, Secret } from '@wherry/api';
import { silentLogger, VirtualClock } from '@wherry/daemon';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { stateFile } from '../host/files.ts';
import { type ImageInfo, type RegistryAuth, type Runtime, RuntimeError } from '../runtime/runtime.ts';
import { ImagePuller } from './image-puller.ts';
import { nodeCredentials } from './node-credentials.ts';
import { PullRecords } from './pull-records.ts';

const own = 'registry.test/private:1';
const open = 'registry.test/open:1';
const loaded = 'registry.test/loaded:1';

let folder: string;
let images: Map<string, ImageInfo>;
let secrets: Map<string, Secret>;
let pulls: string[];

const factsOf = (name: string) => ({ id: `id of ${name}`, reference: name, names: [name], sizeBytes: 1, user: '' });
const secretOf = (uid: string, password: string): Secret => {
  const config = { auths: { 'registry.test': { username: 'u', password } } };
  return {
    metadata: { uid },
    type: 'kubernetes.io/dockerconfigjson',
    data: { '.dockerconfigjson': Buffer.from(JSON.stringify(config)).toString('base64') },
  };
};

beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'wherry-images-'));
  images = new Map([[loaded, factsOf(loaded)]]);
  secrets = new Map([
    ['first', secretOf('1', 'right')],
    ['copy', secretOf('2', 'right')],
    ['wrong', secretOf('3', 'wrong')],
  ]);
  pulls = [];
});
afterEach(() => rm(folder, { recursive: true }));

/** A node whose registry requires a password for one of its images. */
function puller(options = {}): ImagePuller {
  const runtime = {
    image: async (name: string) => images.get(name),
    pullImage: async (name: string, auth: RegistryAuth | undefined) => {
      pulls.push(name);
      if (name === own && auth?.password !== 'right') {
        throw new RuntimeError('refused', 'denied');
      }
      images.set(name, factsOf(name));
    },
  } as unknown as Runtime;
  const references = { secret: async (_: string, name: string) => secrets.get(name), configMap: async () => undefined };
  const events = { pod: () => undefined, container: () => undefined };
  return new ImagePuller({
    runtime,
    references,
    events,
    clock: new VirtualClock(),
    keys: new PullRecords(stateFile(join(folder, 'keys'))),
    ...options,
  });
}

let pods = 0;
/**
 * Ensures the image for a new pod with these pull secrets.
 * @returns the failure's reason, or whether it was pulled
 */
async function wants(from: ImagePuller, image: string, imagePullPolicy: string, ...names: string[]): Promise<string> {
  const imagePullSecrets = names.map((name) => ({ name }));
  const pod: Pod = { metadata: { uid: String(pods++), namespace: 'ns' }, spec: { containers: [], imagePullSecrets } };
  const before = pulls.length;
  const request = { image, pullPolicy: imagePullPolicy, container: 'c' };
  const outcome = await from.ensure(pod, request, new AbortController().signal);
  if (outcome.kind === 'failed') {
    return outcome.failure.reason;
  }
  return pulls.length > before ? 'pulled' : 'there';
}

it('an image that was pulled with credentials needs those credentials, also after a restart', async () => {
  const first = puller();
  expect(await wants(first, own, 'IfNotPresent', 'first')).toBe('pulled');
  for (const node of [first, puller()]) {
    expect(await wants(node, own, 'IfNotPresent', 'first')).toBe('there');
    expect(await wants(node, own, 'IfNotPresent', 'wrong', 'copy')).toBe('there');
    expect(await wants(node, own, 'IfNotPresent')).toBe('ErrImagePull');
    expect(await wants(node, own, 'IfNotPresent', 'wrong')).toBe('ErrImagePull');
    expect(await wants(node, own, 'Never')).toBe('ErrImageNeverPull');
  }
  const again = { image: own, pullPolicy: 'IfNotPresent', container: 'c', hasRun: true };
  expect(await puller().ensure({ spec: { containers: [] } }, again, new AbortController().signal)).toMatchObject({
    kind: 'present',
  });
  // The password has changed, but it is the secret that pulled the image.
  secrets.set('first', secretOf('1', 'next'));
  expect(await wants(puller(), own, 'Never', 'first')).toBe('there');
});

it('public images and preloaded images are open to all pods', async () => {
  const node = puller();
  expect(await wants(node, loaded, 'Never')).toBe('there');
  expect(await wants(node, open, 'IfNotPresent', 'first')).toBe('pulled');
  // It is not known yet whether the credentials were needed.
  expect(await wants(node, open, 'IfNotPresent')).toBe('pulled');
  expect(await wants(node, open, 'IfNotPresent')).toBe('there');
  expect(await wants(puller(), open, 'Never', 'wrong')).toBe('there');
});

it.each([
  ['kubernetes.io/dockerconfigjson', { '.dockerconfigjson': 'right', '.dockercfg': 'wrong' }, 'pulled'],
  ['kubernetes.io/dockercfg', { '.dockerconfigjson': 'wrong', '.dockercfg': 'right' }, 'pulled'],
  ['kubernetes.io/dockercfg', { '.dockerconfigjson': 'right' }, 'ErrImagePull'],
  ['Opaque', { '.dockerconfigjson': 'right' }, 'ErrImagePull'],
])('a pull secret of type %s with %j: %s', async (type, passwords, expected) => {
  const data = Object.entries(passwords).map(([key, password]) => {
    const auths = { 'registry.test': { username: 'u', password } };
    return [key, btoa(JSON.stringify(key === '.dockercfg' ? auths : { auths }))];
  });
  secrets.set('typed', { metadata: { uid: '4' }, type, data: Object.fromEntries(data) });
  expect(await wants(puller(), own, 'IfNotPresent', 'typed')).toBe(expected);
});

it.each([
  ['NeverVerify', [], [own, open, loaded]],
  ['NeverVerifyPreloadedImages', [], [open, loaded]],
  ['NeverVerifyAllowlistedImages', ['registry.test/loaded'], [open, loaded]],
  ['NeverVerifyAllowlistedImages', ['registry.test/*'], [own, open, loaded]],
  ['NeverVerifyAllowlistedImages', ['other.test/*'], [open]],
  ['AlwaysVerify', [], [open]],
])('under %s %j, a pod without secrets may use %j', async (policy, allowlist, usable) => {
  const node = puller({ verification: { policy, allowlist } });
  await wants(node, own, 'Always', 'first');
  await wants(node, open, 'Always');
  const found = [];
  for (const image of [own, open, loaded]) {
    if ((await wants(node, image, 'Never')) !== 'ErrImageNeverPull') {
      found.push(image);
    }
  }
  expect(found).toEqual(usable);
});

const entries = (password) => ({ 'registry.test': { username: 'u', password } });

it.each([
  [{ 'root/config.json': { auths: entries('right') }, 'home/.docker/config.json': { auths: entries('wrong') } }, true],
  [{ 'root/config.json': '{', 'work/config.json': {}, 'home/.docker/config.json': { auths: entries('right') } }, true],
  [{ 'root/.dockercfg': entries('right'), 'home/.docker/config.json': { auths: entries('wrong') } }, false],
  [{ 'home/.dockercfg': entries('right') }, true],
  [{}, false],
])('the node’s files %j pull a private image for all pods: %s', async (files, isPulled) => {
  for (const name of ['root', 'work', 'home/.docker']) {
    await mkdir(join(folder, name), { recursive: true });
  }
  for (const [name, content] of Object.entries(files)) {
    await writeFile(join(folder, name), typeof content === 'string' ? content : JSON.stringify(content));
  }
  const places = { root: join(folder, 'root'), working: join(folder, 'work'), homes: [join(folder, 'home')] };
  await wants(puller({ nodeCredentials: () => nodeCredentials(places, silentLogger) }), own, 'Always', 'wrong');
  expect(images.has(own)).toBe(isPulled);
  expect((await wants(puller(), own, 'Never')) !== 'ErrImageNeverPull').toBe(isPulled);
});
