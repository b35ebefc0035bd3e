// Both servers store protobuf under one prefix. An update that changes nothing makes the official one write the object
// again, unless the store has exactly the bytes that it would write.
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { ControlPlane } from '../../harness/control-plane.ts';
import { officialApiServerProgram } from '../../harness/official-programs.ts';
import { type ApiAnswer, ApiClient } from './api-client.ts';
import { namespace } from './cases.ts';
import { sameApis, storingGates } from './official-apiserver.ts';
import { collectionPath, readResources } from './resources.ts';
import { readSamples } from './samples.ts';

const program = await officialApiServerProgram();
/** The API servers write their status. The first two are stored as JSON, whose fields Wherry has in another order. */
const leftOut = ['APIService', 'CustomResourceDefinition', 'FlowSchema'];
const flags = [
  '--storage-media-type=application/vnd.kubernetes.protobuf',
  '--service-cluster-ip-range=10.96.0.0/12',
  '--advertise-address=192.0.2.1',
  '--allow-privileged',
  // The samples of these must not affect the others.
  '--disable-admission-plugins=MutatingAdmissionWebhook,ValidatingAdmissionWebhook,MutatingAdmissionPolicy,ValidatingAdmissionPolicy,ResourceQuota,LimitRanger',
];

function objectOf({ status, body }: ApiAnswer) {
  expect(status, body.toString()).toBeLessThan(300);
  return JSON.parse(body.toString());
}

describe.skipIf(program === undefined)('two servers on one store', () => {
  let plane: ControlPlane;
  let officialPlane: ControlPlane;
  let wherry: ApiClient;
  let official: ApiClient;

  beforeAll(async () => {
    plane = await ControlPlane.start([...flags, '--runtime-config=api/all=true', `--feature-gates=${storingGates}`]);
    officialPlane = await ControlPlane.startOfficial(program, plane.store, [...flags, ...sameApis]);
    wherry = new ApiClient(plane.server, plane.credentials());
    official = new ApiClient(officialPlane.server, plane.credentials());
    await official.send({ method: 'POST', path: '/api/v1/namespaces', body: { metadata: { name: namespace } } });
    const path = `/api/v1/namespaces/${namespace}/serviceaccounts`;
    await official.send({ method: 'POST', path, body: { metadata: { name: 'default' } } });
  });
  afterAll(async () => {
    wherry?.close();
    official?.close();
    await officialPlane?.close();
    await plane?.close();
  });

  /** Creates each sample on one server, and returns those that an update without a change on the other rewrites. */
  async function rewritten(writer: ApiClient, other: ApiClient): Promise<readonly string[]> {
    await using store = await plane.store.client();
    const resources = await readResources(official);
    const found: string[] = [];
    let compared = 0;
    for (const sample of readSamples()) {
      const resource = resources.get(`${sample.apiVersion} ${sample.kind}`);
      if (!resource?.verbs.includes('update') || leftOut.includes(sample.kind)) {
        continue;
      }
      const collection = collectionPath(resource, namespace);
      const { metadata } = objectOf(await writer.send({ method: 'POST', path: collection, body: sample }));
      const path = `${collection}/${metadata.name}`;
      const body = objectOf(await other.send({ method: 'GET', path }));
      const { resourceVersion } = objectOf(await other.send({ method: 'PUT', path, body })).metadata;
      if (resourceVersion !== metadata.resourceVersion) {
        found.push(`${sample.kind} ${metadata.name}`);
      }
      compared++;

      // No controller runs that would remove the finalizers.
      objectOf(await official.send({ method: 'DELETE', path }));
      const { kvs } = await store.range({ key: Buffer.from('/registry/'), rangeEnd: Buffer.from('/registry0') });
      for (const { key, value } of kvs) {
        if (Buffer.from(value).includes(metadata.uid)) {
          await store.deleteRange({ key });
        }
      }
    }
    expect(compared).toBeGreaterThan(70);
    return found;
  }

  test('the official one would write the bytes that Wherry has written', async () => {
    expect(await rewritten(wherry, official)).toEqual([]);
  });

  test('Wherry finds no change in an object that the official one has written', async () => {
    expect(await rewritten(official, wherry)).toEqual([]);
  });
});
