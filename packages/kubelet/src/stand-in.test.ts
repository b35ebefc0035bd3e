import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { getCondition } from '@wherry/api';
import { createMetrics, seededRandom, silentLogger } from '@wherry/daemon';
import { expect, it, onTestFinished } from 'vitest';
import { HollowRuntime } from './hollow/runtime/hollow-runtime.ts';
import { StaticPods } from './pods/static-pods.ts';
import { FakeApi } from './testing/fake-api.ts';
import { hollowClock, isReady, podOf, putPod, startTestKubelet, until } from './testing/test-kubelet.ts';

function newRuntime() {
  const runtime = new HollowRuntime({ clock: hollowClock, random: seededRandom(1) });
  return Object.defineProperty(runtime, 'follow', { value: undefined });
}

it('leaves the network to the runtime, and is not ready until that is', async () => {
  const sent = [];
  const runtime = Object.assign(newRuntime(), {
    networkProblem: 'reason:NetworkPluginNotReady',
    setPodCidrs: async (cidrs) => void sent.push(cidrs),
  });
  await using node = await startTestKubelet({ runtime, adapters: { networkPlugin: undefined } });
  const { api } = node;
  const ready = () => getCondition(api.get('nodes', '', 'n1')?.status?.conditions, 'Ready');
  putPod(api, { name: 'own' });
  putPod(api, { name: 'host', spec: { hostNetwork: true } });
  await until('the pod on the host network runs', () => isReady(api, 'host') && ready());
  expect((await runtime.list()).map(({ name }) => name)).toEqual(['host']);
  expect(ready()).toMatchObject({ status: 'False', message: 'reason:NetworkPluginNotReady' });
  runtime.networkProblem = undefined;
  await until('the node is ready', () => ready()?.status === 'True');
  expect(sent).toEqual([['10.251.7.0/24']]);
});

it('keeps a mirror pod when it lists the API before it has read the manifests', async () => {
  const path = await mkdtemp(join(tmpdir(), 'wherry-manifests-'));
  onTestFinished(() => rm(path, { recursive: true }));
  const manifest = 'apiVersion: v1\nkind: Pod\nmetadata: {name: a}\nspec: {containers: [{name: c, image: "x:1"}]}';
  await writeFile(join(path, 'a.yaml'), manifest);
  const runtime = newRuntime();
  await using first = await startTestKubelet({ runtime, config: { manifestPath: path } });
  const { api } = first;
  await until('the mirror is ready', () => isReady(api, 'a-n1'));
  const writes = api.requests.filter((line) => /^(POST|PATCH) .*\/pods/.test(line));
  expect(writes[0], 'no status is sent before the mirror exists').toMatch(/^POST/);
  await first.stop();
  const { uid } = podOf(api, 'a-n1').metadata;
  const statics = new StaticPods({ path, nodeName: 'n1', clock: hollowClock, logger: silentLogger });
  statics.run = () => hollowClock.sleep(200).then(() => statics.read());
  await using _second = await startTestKubelet({ runtime, api, adapters: { statics } });
  await statics.synced;
  expect(podOf(api, 'a-n1')?.metadata.uid).toBe(uid);
});

it('logs why a static pod has no mirror', async () => {
  const path = await mkdtemp(join(tmpdir(), 'wherry-manifests-'));
  onTestFinished(() => rm(path, { recursive: true }));
  const manifest = 'apiVersion: v1\nkind: Pod\nmetadata: {name: a}\nspec: {containers: [{name: c, image: "x:1"}]}';
  await writeFile(join(path, 'a.yaml'), manifest);
  const api = new FakeApi();
  const answer = api.request.bind(api);
  api.request = (request) =>
    request.method === 'POST' && request.path.includes('/pods') ? Promise.reject(new Error('denied')) : answer(request);
  const lines = [];
  const logger = { ...silentLogger, warn: ({ err }, message) => lines.push(`${message}: ${err}`) };
  await using _node = await startTestKubelet({ runtime: newRuntime(), api, logger, config: { manifestPath: path } });
  await until('it is logged', () => lines.length > 0);
  expect(lines[0]).toMatch(/^Failed creating a mirror pod: .*denied/);
});

it('logs and counts why a container does not start', async () => {
  const lines = [];
  const logger = { ...silentLogger, warn: ({ err }, message) => lines.push(`${message}: ${err}`) };
  const runtime = newRuntime();
  runtime.image = async () => undefined;
  const metrics = createMetrics();
  await using node = await startTestKubelet({ runtime, logger, adapters: { metrics } });
  putPod(node.api, { name: 'a', container: { imagePullPolicy: 'Never' } });
  await until('it is logged', () => lines.length > 0);
  expect(lines[0]).toMatch(/^Unhandled Error: container c start failed in pod a_default\(.*\): ErrImageNeverPull: /);
  expect(lines[1]).toContain(
    'Error syncing pod, skipping: failed to "StartContainer" for "c" with ErrImageNeverPull: "',
  );
  expect(await metrics.registry.metrics()).toContain(
    'kubelet_started_containers_errors_total{code="ErrImageNeverPull",container_type="container"}',
  );
});
