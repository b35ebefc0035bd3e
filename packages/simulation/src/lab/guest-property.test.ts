// Generated runs beside a second writer, on a simulated cluster with its controllers and its garbage collector.
import { resources, statusErrorOf } from '@wherry/api';
import { ApiClient, unlessNotFound } from '@wherry/client';
import { reasonsToRefuse, undoWrites, withJournal } from '@wherry/lab';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { startedCluster } from '../testing/started-cluster.ts';

const {
  configmaps,
  deployments,
  namespaces,
  nodes,
  persistentvolumeclaims: claims,
  persistentvolumes,
  pods,
} = resources;
const { customresourcedefinitions: definitions, replicasets, statefulsets } = resources;
const namespace = 'default';
const here = { namespace };
const NODE = 'hollow-node-1';
const widgets = { group: 'lab.example', version: 'v1', resource: 'widgets', kind: 'Widget', namespaced: true };
const podSpec = { terminationGracePeriodSeconds: 1, containers: [{ name: 'c', image: 'app:1' }] };
const claimSpec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
const named = (name, more = {}, metadata = {}) => ({ metadata: { name, namespace, ...metadata }, ...more });
const workload = (app, more = {}) => {
  const template = { metadata: { labels: { app } }, spec: podSpec };
  return named(app, { spec: { selector: { matchLabels: { app } }, template, ...more } });
};
const database = (whenDeleted) =>
  workload('db', {
    volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: claimSpec }],
    persistentVolumeClaimRetentionPolicy: { whenDeleted },
  });
const volume = {
  metadata: { name: 'disk' },
  spec: {
    accessModes: ['ReadWriteOnce'],
    capacity: { storage: '1Gi' },
    storageClassName: 'manual',
    persistentVolumeReclaimPolicy: 'Delete',
    hostPath: { path: '/tmp/disk' },
  },
};
const manualClaim = named('manual', { spec: { ...claimSpec, storageClassName: 'manual' } });
const definition = {
  metadata: { name: 'widgets.lab.example' },
  spec: {
    group: 'lab.example',
    scope: 'Namespaced',
    names: { plural: 'widgets', kind: 'Widget' },
    versions: [{ name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: { type: 'object' } } }],
  },
};

const patchWeb = (client, container) =>
  client.patch(
    deployments,
    'web',
    { spec: { template: { spec: { containers: [{ name: 'c', ...container }] } } } },
    { ...here, type: 'strategic' },
  );
const inData = (name, key) => ({
  read: async (client) => (await unlessNotFound(client.get(configmaps, name, here)))?.data?.[key],
  write: (client, value) => client.patch(configmaps, name, { data: { [key]: value } }, here),
});
const inEnvironment = (name) => ({
  read: async (client) => (await containerOfWeb(client)).env?.find((each) => each.name === name)?.value,
  write: (client, value) => patchWeb(client, { env: [{ name, value }] }),
});
const inTaints = (key) => ({
  read: async (client) => (await client.get(nodes, NODE)).spec.taints?.find((each) => each.key === key)?.value,
  async write(client, value) {
    const { metadata, spec } = await client.get(nodes, NODE);
    const taints = [
      ...(spec.taints ?? []).filter((each) => each.key !== key),
      { key, value, effect: 'PreferNoSchedule' },
    ];
    await client.patch(nodes, NODE, { metadata: { resourceVersion: metadata.resourceVersion }, spec: { taints } });
  },
});
const containerOfWeb = async (client) => (await client.get(deployments, 'web', here)).spec.template.spec.containers[0];

/** Both writers set these fields, to values of the same few. */
const fields = {
  'key a': inData('settings', 'a'),
  'key b': inData('settings', 'b'),
  'variable A': inEnvironment('A'),
  'variable B': inEnvironment('B'),
  'taint a': inTaints('a'),
  'taint b': inTaints('b'),
  image: {
    read: async (client) => (await containerOfWeb(client)).image,
    write: (client, image) => patchWeb(client, { image }),
  },
  replicas: {
    read: async (client) => String((await client.get(deployments, 'web', here)).spec.replicas),
    write: (client, value) =>
      client.patch(deployments, 'web', { spec: { replicas: Number(value) } }, { ...here, subresource: 'scale' }),
  },
};

/** What the run creates, and what of the user's could go with it. */
const pairs = {
  namespace: [
    [namespaces, { metadata: { name: 'own' } }],
    [configmaps, named('guest', { data: { a: '1' } }, { namespace: 'own' })],
  ],
  definition: [
    [definitions, definition],
    [widgets, named('widget')],
  ],
  'retained claim': [
    [statefulsets, database('Retain')],
    [claims, named('data-db-1', { spec: claimSpec })],
  ],
  'adopted claim': [
    [statefulsets, database('Delete')],
    [claims, named('data-db-0', { spec: claimSpec })],
  ],
  'adopted pod': [
    [replicasets, workload('api')],
    [pods, named('by-hand', { spec: podSpec }, { labels: { app: 'api' } })],
  ],
  'adopted ReplicaSet': [
    [deployments, workload('shop')],
    [replicasets, { ...workload('shop', { replicas: 0 }), ...named('old', {}, { labels: { app: 'shop' } }) }],
  ],
  volume: [
    [claims, manualClaim],
    [persistentvolumes, volume],
  ],
  namesake: [
    [configmaps, named('both', { data: { a: 'run' } })],
    [configmaps, named('both', { data: { a: 'user' } })],
  ],
};

const placeOf = ([resource, { metadata }]) => (resource.namespaced ? { namespace: metadata.namespace } : {});
const create = (client, entry) => client.create(...entry, placeOf(entry));
const find = (client, entry) => unlessNotFound(client.get(entry[0], entry[1].metadata.name, placeOf(entry)));

class World {
  entries = [];
  journal = {
    newId: () => String(this.entries.length),
    add: (entry) => this.entries.push(entry),
    entries: () => this.entries,
  };
  /** By field, the value that it must have in the end. */
  expected = new Map();
  /** The user's objects, and those of the run to which the user has written. */
  lasting = [];
  ofRun = [];

  constructor(cluster) {
    this.cluster = cluster;
    this.clock = cluster.world.clock;
    this.user = cluster.client;
  }

  /** A client of a process that dies at its nth write, before that is sent or before it is answered. */
  mortal(death) {
    const inner = this.cluster.transport();
    let writes = 0;
    const request = async (sent) => {
      writes += sent.method === 'GET' ? 0 : 1;
      if (death === undefined || writes < death.write) {
        return inner.request(sent);
      }
      if (writes === death.write && death.isSent && sent.method !== 'GET') {
        await inner.request(sent);
      }
      throw new Death();
    };
    return { request, close: () => inner.close() };
  }

  async act(lab, { by, field, value, pair, act }) {
    const [ofRun, ofUser] = pairs[pair];
    if (act === 'set' && by === 'run') {
      await fields[field].write(lab, value);
    } else if (act === 'set') {
      await this.setAsUser(field, value);
    } else if (by === 'run' && act === 'create') {
      this.ofRun.push(ofRun);
      await create(lab, ofRun);
    } else if (by === 'run') {
      const found = await find(this.user, ofRun);
      // To delete an object of the user's by name is a step that the user has allowed.
      if (this.entries.some(({ uid }) => found !== undefined && uid === found.metadata.uid)) {
        await lab.delete(ofRun[0], found.metadata.name, {
          ...placeOf(ofRun),
          propagationPolicy: value === '1' ? 'Orphan' : 'Background',
        });
      }
    } else if (act === 'create') {
      await this.keep(ofUser, await create(this.user, ofUser));
    } else {
      await this.dependOn(ofRun, value);
    }
  }

  async setAsUser(field, value) {
    const isSame = (await fields[field].read(this.user)) === value;
    // The API server keeps no trace of a write that changes nothing, nor of who has written one taint of a list.
    if (!isSame) {
      await fields[field].write(this.user, field.startsWith('taint') ? `user-${value}` : value);
      this.expected.set(field, await fields[field].read(this.user));
    }
  }

  async dependOn(ofRun, value) {
    const owner = await find(this.user, ofRun);
    if (owner === undefined || owner.metadata.deletionTimestamp !== undefined) {
      return;
    }
    const { name, uid } = owner.metadata;
    if (value === '1') {
      await this.keep(
        ofRun,
        await this.user.patch(ofRun[0], name, { metadata: { labels: { user: 'a' } } }, placeOf(ofRun)),
      );
      return;
    }
    const ownerReferences = [{ apiVersion: owner.apiVersion, kind: owner.kind, name, uid }];
    const dependent = [configmaps, named(`of-${uid}`, {}, { ownerReferences })];
    await this.keep(dependent, await create(this.user, dependent));
  }

  /** A controller may delete a pod or a ReplicaSet at once, which is no doing of the run's end. */
  async keep(entry, { metadata }) {
    await this.clock.sleep(3_000);
    if (await this.isAlive(entry, metadata.uid)) {
      this.lasting.push([entry, metadata.uid]);
    }
  }

  async isAlive(entry, uid) {
    const { metadata } = (await find(this.user, entry)) ?? {};
    return metadata?.uid === uid && metadata.deletionTimestamp === undefined;
  }
}

class Death extends Error {}

function unlessRefused(error) {
  if (statusErrorOf(error) === undefined) {
    throw error;
  }
}

async function play({ actions, death, deathOfUndo, meanwhile }) {
  const cluster = await startedCluster();
  const world = new World(cluster);
  const { clock, user, journal } = world;
  let remains = '';

  async function run() {
    await user.create(configmaps, named('settings', { data: { a: '0' } }));
    await user.create(deployments, workload('web'));
    for (const [field, { read }] of Object.entries(fields)) {
      world.expected.set(field, await read(user));
    }
    const lab = new ApiClient(withJournal(world.mortal(death), journal, clock));
    for (const action of actions) {
      await world.act(lab, action).catch((error) => error instanceof Death || unlessRefused(error));
      await clock.sleep(action.pauseMs ?? 2_000);
    }

    // The user also writes between a read of the run's end and its write.
    const undoing = new ApiClient(world.mortal(deathOfUndo)).intercepted(async (request, send) => {
      const next = request.method === 'GET' ? undefined : meanwhile.shift();
      if (next !== undefined) {
        await world.setAsUser(next.field, next.value);
      }
      return send(request);
    });
    meanwhile = [...meanwhile];
    const first = await undoWrites(undoing, journal, clock, deathOfUndo ? 5_000 : 120_000);
    const second = await undoWrites(user, journal, clock, 120_000);
    expect(second.failed).toEqual([]);
    remains = [...first.kept, ...second.kept].join('\n');
    await clock.sleep(30_000);

    for (const [entry, uid] of world.lasting) {
      expect(await world.isAlive(entry, uid), `${entry[0].kind} ${entry[1].metadata.name} is kept`).toBe(true);
    }
    for (const [field, value] of world.expected) {
      const now = await fields[field].read(user);
      const mayStay = remains.includes('whose result was not recorded') && death !== undefined;
      expect(mayStay && now !== value ? value : now, field).toBe(value);
    }
    for (const entry of world.ofRun) {
      const found = await find(user, entry);
      if (found !== undefined && !world.lasting.some(([, uid]) => uid === found.metadata.uid)) {
        expect(remains, 'what stays of the run is named').toContain(
          `${entry[0].resource}/${found.metadata.name} stays`,
        );
      }
    }
    if (world.lasting.length === 0 && actions.every(({ by, act }) => by === 'run' || act === 'set')) {
      expect(remains).not.toContain(' stays');
      expect((await user.list(claims)).items).toEqual([]);
      const { items } = await user.list(pods, here);
      expect(items.filter(({ metadata }) => metadata.labels.app !== 'web')).toEqual([]);
    }
  }
  await cluster.run(run());
  return remains;
}

const setting = { field: fc.constantFrom(...Object.keys(fields)), value: fc.constantFrom('1', '2') };
const death = fc.option(fc.record({ write: fc.integer({ min: 1, max: 5 }), isSent: fc.boolean() }), {
  nil: undefined,
  freq: 2,
});
/** A run has few fields and pairs, so that the two writers meet. */
const runs = fc
  .tuple(
    fc.subarray(Object.keys(fields), { minLength: 2, maxLength: 2 }),
    fc.subarray(Object.keys(pairs), { minLength: 2, maxLength: 2 }),
  )
  .chain(([someFields, somePairs]) => {
    const field = fc.constantFrom(...someFields);
    const action = fc.record({
      ...setting,
      field,
      by: fc.constantFrom('run', 'user'),
      act: fc.constantFrom('set', 'set', 'create', 'create', 'touch'),
      pair: fc.constantFrom(...somePairs),
      pauseMs: fc.constantFrom(2_000, 2_000, 20_000),
    });
    const meanwhile = fc.array(fc.record({ ...setting, field }), { maxLength: 2 });
    return fc.record({
      actions: fc.array(action, { minLength: 6, maxLength: 14 }),
      death,
      deathOfUndo: death,
      meanwhile,
    });
  });

test("however a run ends, none of a second writer's acknowledged writes is lost", { timeout: 600_000 }, async () => {
  await fc.assert(
    fc.asyncProperty(runs, async (run) => {
      await play(run);
    }),
    { numRuns: 12 },
  );
});

const step = (by, act, more) => ({ by, act, pair: 'namesake', value: '2', ...more });

test.each(['namespace', 'definition', 'adopted ReplicaSet', 'volume'])(
  'the run keeps and names its object if the user has come to depend on it: %s',
  async (pair) => {
    const actions = [step('run', 'create', { pair }), step('user', 'create', { pair, pauseMs: 20_000 })];
    expect(await play({ actions, meanwhile: [] })).toContain("depends on it, and is not the run's alone");
  },
);

test('a field stays if the user has given it the value of the run once more', async () => {
  const actions = [
    ['run', '2'],
    ['user', '1'],
    ['user', '2'],
  ].map(([by, value]) => step(by, 'set', { field: 'replicas', value }));
  expect(await play({ actions, meanwhile: [] })).toContain('keeps .spec.replicas');
});

test("an object that would take over one of the user's is refused, before the run and when it is sent", async () => {
  const cluster = await startedCluster();
  const { clock, user, journal } = new World(cluster);
  async function run() {
    const lab = new ApiClient(withJournal(cluster.transport(), journal, clock));
    for (const pair of ['retained claim', 'adopted pod', 'adopted ReplicaSet', 'volume']) {
      const [ofRun, ofUser] = pairs[pair];
      const manifests = [{ kind: ofRun[0].kind, ...ofRun[1] }];
      expect(await reasonsToRefuse(user, clock, manifests)).toEqual([]);
      await create(user, ofUser);
      await clock.sleep(2_000);
      const reason = `would take over ${ofUser[0].kind}`;
      expect(await reasonsToRefuse(user, clock, manifests)).toEqual([expect.stringContaining(reason)]);
      await expect(create(lab, ofRun)).rejects.toThrow(reason);
    }
  }
  await cluster.run(run());
});
