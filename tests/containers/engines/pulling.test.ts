// A kubelet and its runtime against a real registry on loopback.
import Docker from 'dockerode';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { silentLogger, systemClock } from '../../../packages/daemon/src/index.ts';
import { hollowNetworkPlugin } from '../../../packages/kubelet/src/hollow/adapters.ts';
import { ImageGcManager } from '../../../packages/kubelet/src/images/image-gc-manager.ts';
import { DockerNode, onDocker } from '../../../packages/kubelet/src/testing/docker-node.ts';
import { containerOf, isReady, putPod, type TestKubelet } from '../../../packages/kubelet/src/testing/test-kubelet.ts';
import { succeed } from '../../harness/run.ts';
import { account, startRegistry } from './registry.ts';

let registry: Awaited<ReturnType<typeof startRegistry>>;
let node: DockerNode;
let api: TestKubelet['api'];
const patience = { timeout: 60_000 };

beforeAll(async () => {
  registry = await startRegistry();
  node = await DockerNode.start();
  ({ api } = await node.kubelet({ adapters: { networkPlugin: hollowNetworkPlugin } }));
  putSecret('right', { [registry.host]: account });
});

afterAll(async () => {
  await registry?.stop();
  await node?.cleanUp();
  for (const { id, names } of (await node?.runtime.images()) ?? []) {
    if (used.has(id) || names.some((name) => name.startsWith(`${registry.host}/`))) {
      await node.runtime.removeImage(id);
    }
  }
});

/** IDs of images that may have lost their tags. */
const used = new Set<string>();

function putSecret(name: string, auths: object | string): void {
  const data = { '.dockerconfigjson': btoa(typeof auths === 'string' ? auths : JSON.stringify({ auths })) };
  api.put('secrets', {
    metadata: { name, namespace: 'default', uid: name },
    type: 'kubernetes.io/dockerconfigjson',
    data,
  });
}

function start(name: string, image: string, secrets: string[], imagePullPolicy = 'IfNotPresent'): void {
  putPod(api, {
    name,
    container: { image, imagePullPolicy },
    spec: { imagePullSecrets: secrets.map((name) => ({ name })) },
  });
}

const runs = (name: string) =>
  expect.poll(() => isReady(api, name) || containerOf(api, name)?.state, patience).toBe(true);
const waiting = (name: string) => containerOf(api, name)?.state?.waiting;
const eventsOf = (name: string) =>
  api
    .list('events')
    .filter((event) => (event['involvedObject'] as { name: string }).name === name)
    .map(({ reason, message }) => `${reason}: ${message}`);

async function backsOff(name: string): Promise<string | undefined> {
  await expect.poll(() => waiting(name)?.reason, patience).toBe('ImagePullBackOff');
  return waiting(name)?.message;
}

it('pulls by tag, by digest and by both, and shows the digest', async () => {
  const [byTag, byDigest, both] = await Promise.all(['a', 'b', 'c'].map((name) => registry.push(name)));
  start('by-tag', byTag.name, ['right']);
  start('by-digest', byDigest.byDigest, ['right']);
  start('by-both', both.byDigest.replace('@', ':1@'), ['right']);
  const pods = ['by-tag', 'by-digest', 'by-both'];
  for (const name of pods) {
    await runs(name);
  }
  expect(pods.map((name) => containerOf(api, name)?.imageID)).toEqual(
    [byTag, byDigest, both].map((one) => one.byDigest),
  );
  await expect.poll(() => eventsOf('by-tag').join('\n')).toContain(`Pulled: Successfully pulled image "${byTag.name}"`);
});

it('tries each matching credential, the most specific first, until one works', async () => {
  const image = await registry.push('team/app');
  const wrong = (username: string) => ({ username, password: 'wrong' });
  putSecret('broken', 'hunter2');
  putSecret('stale', { [`http://${registry.host}/v2/`]: wrong('host'), [`${registry.host}/other`]: wrong('other') });
  putSecret('pattern', {
    [registry.host.replace('127', '*')]: { auth: btoa(`${account.username}:${account.password}`) },
  });
  putSecret('team', { [`${registry.host}/team`]: wrong('team') });
  const from = registry.logLength();
  start('several', image.name, ['broken', 'pattern', 'stale', 'team']);
  await runs('several');
  expect([...new Set(registry.refused(from))]).toEqual(['team', 'host']);
  expect(eventsOf('several').join('\n')).toContain('Image pull secret "broken" is not a valid Docker configuration');
  expect(JSON.stringify(api.list('events'))).not.toMatch(/hunter2|first-password/);
});

it('backs off without credentials, also for an image that another pod has pulled, and for an unknown image', async () => {
  const image = await registry.push('private');
  start('owner', image.name, ['right']);
  await runs('owner');
  start('stranger', image.name, []);
  start('unknown', `${registry.host}/private:2`, ['right']);
  expect(await backsOff('stranger')).toMatch(onDocker ? /no basic auth credentials/ : /401 Unauthorized/);
  expect(await backsOff('unknown')).toMatch(/not found|manifest unknown/);
});

it('Always: a failure in mid-stream never runs the stale image, and the next attempt gets the new one', async () => {
  const old = await registry.push('moving');
  start('old', old.name, ['right'], 'Always');
  await runs('old');
  const oldId = (await node.runtime.image(old.name))?.id ?? '';
  used.add(oldId);
  const next = await registry.push('moving');
  next.toggleDamage();
  start('new', next.name, ['right'], 'Always');
  expect(await backsOff('new')).toMatch(/verification failed|unexpected commit digest/);
  expect(eventsOf('new').filter((event) => /^(Pulled|Started)/.test(event))).toEqual([]);
  next.toggleDamage();
  await runs('new');
  expect(containerOf(api, 'new')?.imageID).toBe(next.byDigest);
  // The old one stays within reach of image garbage collection, which cannot take it while its pod runs.
  expect((await node.runtime.images()).map(({ id }) => id)).toContain(oldId);
  await expect(node.runtime.removeImage(oldId)).rejects.toThrow(onDocker ? /conflict/ : /uses image/);
});

it('removes an image with all its names', async () => {
  const image = await registry.push('named');
  await node.runtime.pullImage(image.name, { ...account, serveraddress: registry.host }, AbortSignal.timeout(60_000));
  const id = (await node.runtime.image(image.name))?.id ?? '';
  const repo = `${registry.host}/alias`;
  const socket = process.env.WHERRY_TEST_CRI_SOCKET;
  if (onDocker) {
    await new Docker().getImage(id).tag({ repo, tag: '2' });
  } else {
    await succeed('ctr', ['-a', socket, '-n', 'k8s.io', 'images', 'tag', image.name, `${repo}:2`]);
  }
  await expect.poll(async () => (await node.runtime.image(id))?.names, patience).toContain(`${repo}:2`);
  await node.runtime.removeImage(id);
  expect(await node.runtime.image(id)).toBeUndefined();
});

// It removes every unused image, so it must not run on an engine that others share.
if (!onDocker) {
  it('garbage collection keeps only the images of pods and sandboxes', async () => {
    const { runtime } = node;
    const kept = await registry.push('kept');
    const unused = await registry.push('unused');
    start('keeper', kept.name, ['right']);
    await runs('keeper');
    await runtime.pullImage(unused.name, { ...account, serveraddress: registry.host }, AbortSignal.timeout(60_000));
    await new ImageGcManager({
      limits: { high: 0.5, low: 0, ageMsMin: 0 },
      runtime,
      disk: async () => ({ usedBytes: 2 ** 40, capacityBytes: 2 ** 40 }),
      events: { event: () => undefined },
      nodeName: 'node',
      clock: systemClock,
      logger: silentLogger,
    }).collect();
    expect(await runtime.image(unused.name)).toBeUndefined();
    for (const name of [kept.name, ...runtime.pinnedImages]) {
      expect(await runtime.image(name), name).toBeDefined();
    }
  });
}
