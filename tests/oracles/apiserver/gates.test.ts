// What feature gates change in the API server. Each program runs twice on the same objects, with the gates off and on.
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { connect } from 'node:http2';
import { gateTable, obeysGate, omit } from '@wherry/formats';
import { loadAll } from 'js-yaml';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { ControlPlane } from '../../harness/control-plane.ts';
import { eventually } from '../../harness/eventually.ts';
import { officialApiServerProgram } from '../../harness/official-programs.ts';
import { ApiClient } from './api-client.ts';

const program = await officialApiServerProgram();
const objectsText = readFileSync(new URL('gated-objects.yaml', import.meta.url), 'utf8');
const objects = loadAll(objectsText).map((object, index) => ({ ...object, name: `object-${index}` }));

const gatesOfFields = [
  'ClusterTrustBundleProjection',
  'ContainerStopSignals',
  'CoordinatedLeaderElection',
  'DRAConsumableCapacity',
  'DRADeviceBindingConditions',
  'DRADeviceTaints',
  'DRAExtendedResource',
  'DRAPartitionableDevices',
  'MaxUnavailableStatefulSet',
  'PodCertificateRequest',
  'ResourceHealthStatus',
];
const allOn = [...gatesOfFields, 'ClusterTrustBundle', 'ComponentFlagz', 'ComponentStatusz'];
const common = [
  '--advertise-address=192.0.2.1',
  '--disable-admission-plugins=ServiceAccount',
  '--runtime-config=resource.k8s.io/v1beta1=true,coordination.k8s.io/v1beta1=true,certificates.k8s.io/v1beta1=true',
];
const switched = (gates: string[], isOn: boolean) =>
  `--feature-gates=${gates.map((gate) => `${gate}=${isOn}`).join(',')}`;
const off = [
  ...common,
  switched(
    allOn.filter((gate) => obeysGate('kube-apiserver', gate)),
    false,
  ),
];
const on = [...common, switched(allOn, true)];

test('the objects have each field of those gates, and no gate whose fields can be stored is left out', () => {
  const fields = gatesOfFields.flatMap((gate) => gateTable[gate].fields);
  expect(fields.filter((field) => !objectsText.includes(` ${field.split('.')[1]}:`))).toEqual([]);
  const storable = Object.keys(gateTable).filter((gate) => {
    const { isStored, fields, notice } = gateTable[gate];
    return isStored && fields !== undefined && notice === undefined;
  });
  expect(gatesOfFields).toEqual(expect.arrayContaining(storable));
});

function without(object: object, isLeftOut: (key: string, value) => boolean) {
  return JSON.parse(JSON.stringify(object, (key, value) => (isLeftOut(key, value) ? undefined : value)));
}

describe.skipIf(program === undefined)('both servers', () => {
  const planes: ControlPlane[] = [];
  const sides: { off: ApiClient; on: ApiClient; server: string }[] = [];

  beforeAll(async () => {
    planes.push(await ControlPlane.start(off));
    const [{ store }] = planes;
    planes.push(await ControlPlane.startOn(store, on));
    for (const flags of [off, on]) {
      planes.push(await ControlPlane.startOfficial(program, store, ['--etcd-prefix=/official', ...flags]));
    }
    const clients = planes.map((plane) => new ApiClient(plane.server, plane.credentials()));
    for (const first of [2, 0]) {
      sides.push({ off: clients[first], on: clients[first + 1], server: planes[first].server });
    }
  });
  afterAll(async () => {
    for (const side of sides) {
      side.off.close();
      side.on.close();
    }
    for (const plane of planes.reverse()) {
      await plane.close();
    }
  });

  /** Asks the official side and then Wherry's, and requires the same result. */
  async function same(ask: (side) => Promise<unknown>): Promise<unknown> {
    const official = await ask(sides[0]);
    expect(await ask(sides[1])).toEqual(official);
    return official;
  }

  async function write(client: ApiClient, method: string, path: string, body: object) {
    const headers = method === 'PATCH' ? { 'content-type': 'application/merge-patch+json' } : {};
    const answer = await client.send({
      method,
      path: `${path}?fieldValidation=Strict&fieldManager=test`,
      body,
      headers,
    });
    expect(answer.status, answer.body.toString()).toBeLessThan(300);
    const { metadata, spec, status } = JSON.parse(answer.body.toString());
    const owners = metadata.managedFields?.map((entry) => omit(entry, 'time'));
    // As in the other suites, `null` equals `[]`.
    const stored = without({ spec, status }, (_, value) => value === null || value?.length === 0);
    return { ...stored, owners, generation: metadata.generation, warning: answer.headers.warning };
  }

  async function writeWhole(client: ApiClient, { path, spec, status }, name: string) {
    const answers = [await write(client, 'POST', path, { metadata: { name }, spec })];
    if (status !== undefined) {
      answers.push(await write(client, 'PATCH', `${path}/${name}/status`, { status }));
    }
    return answers;
  }

  test.each(objects)('drop the same fields of $name at $path', async (object) => {
    await same((side) => writeWhole(side.off, object, `${object.name}-dropped`));
  });

  test.each(objects.filter((object) => !object.isValidOnlyWhenDropped))(
    'keep the fields that $name at $path was stored with',
    async (object) => {
      const name = `${object.name}-kept`;
      await same(async ({ on, off }) => {
        const created = await writeWhole(on, object, name);
        await eventually('the other server has it', async () => {
          expect((await off.send({ method: 'GET', path: `${object.path}/${name}` })).status).toBe(200);
        });
        const { spec } = await write(off, 'PATCH', `${object.path}/${name}`, { metadata: { labels: { by: 'off' } } });
        expect(spec).toEqual(created[0].spec);
        return created;
      });
    },
  );

  test.each(['/flagz', '/statusz'])('serve %s only with its gate, and let system:monitoring read it', async (path) => {
    const [, heading] = await same(async ({ on, off }) => {
      const request = { method: 'GET', path, headers: { accept: 'text/plain' } };
      const { status, headers, body } = await on.send(request);
      const spec = { user: 'u', groups: ['system:monitoring'], nonResourceAttributes: { verb: 'get', path } };
      const review = await on.send({
        method: 'POST',
        path: '/apis/authorization.k8s.io/v1/subjectaccessreviews',
        body: { spec },
      });
      const isAllowed = JSON.parse(review.body.toString()).status.allowed;
      const lines = body.toString().split('\n');
      return [status, lines[1], lines[2], headers['content-type'], isAllowed, (await off.send(request)).status];
    });
    expect(heading).toContain(path.slice(1));
  });

  test('write lists, durations and booleans alike in /flagz', async () => {
    await same(async ({ on }) => {
      const { body } = await on.send({ method: 'GET', path: '/flagz', headers: { accept: 'text/plain' } });
      const flags = ['disable-admission-plugins', 'event-ttl', 'request-timeout', 'enable-priority-and-fairness'];
      return flags.map((flag) => new RegExp(`^${flag}[:= ]+(.*)$`, 'm').exec(body.toString())[1]);
    });
  });

  test.each([{}, { authorization: 'Bearer wrong' }])(
    'close an HTTP/2 connection after a request with %j',
    async (headers) => {
      await same(async ({ server }) => {
        const session = connect(server, { ca: planes[0].credentials().ca });
        const closing = once(session, 'goaway');
        const [response] = await once(session.request({ ':path': '/healthz', ...headers }).resume(), 'response');
        const [code] = await closing;
        session.destroy();
        return [response[':status'], code];
      });
    },
  );
});
