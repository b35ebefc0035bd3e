import type { Item } from '../objects.ts';
import type { Play, Scenario } from '../play.ts';
import { node, object, pod } from './manifests.ts';

const DRIVER = 'driver.example.com';
const cel = (expression: string) => ({ selectors: [{ cel: { expression } }] });
const attribute = (name: string) => `device.attributes["${DRIVER}"].${name}`;
const opaque = (value: string) => ({ opaque: { driver: DRIVER, parameters: { value } } });
const using = (name: string, claimName = name, spec = {}) =>
  pod(name, name, { resourceClaims: [{ name: 'c', resourceClaimName: claimName }], ...spec });
const fromTemplate = (name: string) => ({ resourceClaims: [{ name: 'c', resourceClaimTemplateName: name }] });
const runs = (name: string) => `Pod ${name}:status.phase=Running`;
const waits = (name: string, reason = 'Unschedulable') => `Pod ${name}:status.conditions.PodScheduled.reason=${reason}`;

/** The scenario's nodes `a` and `b`, its class, and builders of its slices and claims. */
async function begin(p: Play, classSpec = {}) {
  const [a, b, deviceClassName] = ['a', 'b', 'class'].map((name) => `${p.name}.${name}`);
  await p.create(
    node(a, {}, { zone: 'a' }),
    node(b, {}, { zone: 'b' }),
    object('DeviceClass', deviceClassName, { spec: classSpec }),
  );
  const exactly = (name: string, more = {}) => ({ name, exactly: { deviceClassName, ...more } });
  const claim = (name: string, requests = [exactly('r')], more = {}) =>
    object('ResourceClaim', name, { spec: { devices: { requests, ...more } } });
  const slice = (name: string, indexes: readonly number[], where: object, pool = {}) => {
    const devices = indexes.map((index) => ({
      name: `gpu-${index}`,
      attributes: { index: { int: index }, numa: { int: index % 2 } },
    }));
    const spec = { driver: DRIVER, ...where, pool: { name, generation: 1, resourceSliceCount: 1, ...pool }, devices };
    return object('ResourceSlice', `${p.name}.${name}`, { spec });
  };
  /** The pod comes after the scheduler has seen the claim. */
  const tryClaim = async (one: Item, until: (name: string) => string) => {
    await p.create(one, using(one.metadata.name));
    await p.settle(until(one.metadata.name));
  };
  await p.settle();
  return { a, b, deviceClassName, exactly, claim, slice, tryClaim };
}

export const devices: Record<string, Scenario> = {
  'devices-templates': {
    alone: true,
    async play(p) {
      const { a, exactly, slice } = await begin(p);
      await p.create(
        slice('a', [0], { nodeName: a }),
        pod('first', 'a', { ...fromTemplate('t'), restartPolicy: 'Never' }),
      );
      await p.settle();
      const metadata = { labels: { a: 'b' }, annotations: { c: 'd' } };
      await p.create(
        object('ResourceClaimTemplate', 't', { spec: { metadata, spec: { devices: { requests: [exactly('r')] } } } }),
      );
      await p.settle(runs('first'));
      const long = 'second-with-a-name-that-is-too-long-for-the-name-of-a-claim';
      await p.create(pod(long, 'a', fromTemplate('t')));
      await p.settle(waits(long));
      await p.setPods(/^first$/, 1, 'exit-0');
      await p.settle(runs(long));
      await p.delete(`Pod/${long}`);
      await p.settle(`Pod ${long}`);
    },
  },
  'devices-shared': {
    alone: true,
    async play(p) {
      const { a, b, claim, slice, tryClaim } = await begin(p);
      await p.create(slice('a', [0, 1], { nodeName: a }), using('missing'));
      await p.settle();
      await tryClaim(claim('one'), runs);
      await p.create(using('two', 'one'));
      await p.settle(runs('two'));
      await p.create(using('by-hand', 'one', { nodeName: a }), using('far', 'one', { nodeSelector: { zone: 'b' } }));
      await p.settle(runs('by-hand'), waits('far'));
      await p.delete('Pod/far');
      await p.delete('ResourceClaim/one');
      await p.delete('Pod/one');
      await p.settle('Pod one');
      await p.delete('Pod/two');
      await p.delete('Pod/by-hand');
      await p.settle('ResourceClaim one');
      // A claim whose devices are on a node that the pod cannot use is allocated anew.
      const results = [{ request: 'r', driver: DRIVER, pool: 'b', device: 'gone' }];
      const nodeSelector = {
        nodeSelectorTerms: [{ matchFields: [{ key: 'metadata.name', operator: 'In', values: [b] }] }],
      };
      await p.create({ ...claim('stale'), status: { allocation: { devices: { results }, nodeSelector } } });
      await p.settle();
      await p.create(using('stale', 'stale', { nodeSelector: { zone: 'a' } }));
      await p.settle(runs('stale'));
    },
  },
  'devices-taints': {
    alone: true,
    async play(p) {
      const { a, exactly, claim, slice, tryClaim } = await begin(p);
      const rule = (name: string, device: string, effect: string) =>
        object('DeviceTaintRule', `${p.name}.${name}`, {
          spec: { deviceSelector: { driver: DRIVER, device }, taint: { key: 'worn', effect } },
        });
      const reported = (name: string, reason: string) =>
        `DeviceTaintRule ${p.name}.${name}:status.conditions.EvictionInProgress.reason=${reason}`;
      const on = (index: number, more = {}) => [exactly('r', { ...cel(`${attribute('index')} == ${index}`), ...more })];
      const tolerating = (more = {}) => ({
        tolerations: [{ key: 'worn', operator: 'Exists', effect: 'NoExecute', ...more }],
      });
      await p.create(slice('a', [0, 1, 2, 3], { nodeName: a }), rule('kept-away', 'gpu-0', 'NoSchedule'));
      await p.settle(reported('kept-away', 'OtherEffect'));
      await tryClaim(claim('late', on(0)), waits);
      await p.delete(`DeviceTaintRule/${p.name}.kept-away`);
      await p.settle(runs('late'));
      await tryClaim(claim('tolerant', on(1, tolerating())), runs);
      await tryClaim(claim('patient', on(2, tolerating({ tolerationSeconds: 3600 }))), runs);
      await p.create(
        rule('tried', 'gpu-0', 'None'),
        rule('tolerated', 'gpu-1', 'NoExecute'),
        rule('slow', 'gpu-2', 'NoExecute'),
      );
      await p.settle(
        reported('tried', 'NoEffect'),
        reported('tolerated', 'NotStarted'),
        reported('slow', 'PodsPendingEviction'),
      );
      await p.delete(`DeviceTaintRule/${p.name}.slow`);
      await p.settle();
      await p.create(rule('evicting', 'gpu-0', 'NoExecute'));
      await p.settle('Pod late', reported('evicting', 'Completed'));
    },
  },
  'devices-requests': {
    alone: true,
    async play(p) {
      const { a, deviceClassName, exactly, claim, slice, tryClaim } = await begin(p, { config: [opaque('class')] });
      await p.patch(`Namespace/${p.name}`, { metadata: { labels: { 'resource.kubernetes.io/admin-access': 'true' } } });
      await p.create(slice('a', [0, 1, 2, 3, 4, 5, 6, 7], { nodeName: a }));
      await p.settle();
      const constraints = [{ matchAttribute: `${DRIVER}/numa` }];
      await tryClaim(
        claim('matched', [exactly('x'), exactly('y', cel(`${attribute('index')} == 3`))], { constraints }),
        runs,
      );
      const firstAvailable = [9, 2].map((count) => ({ name: `n${count}`, deviceClassName, count }));
      const config = ['r/n9', 'r/n2', 'r'].map((name) => ({ requests: [name], ...opaque(name) }));
      await tryClaim(claim('fallback', [{ name: 'r', firstAvailable }], { config }), runs);
      const from = (index: number) => ({ allocationMode: 'All', ...cel(`${attribute('index')} >= ${index}`) });
      await tryClaim(claim('all', [exactly('r', from(6))]), runs);
      await tryClaim(claim('admin', [exactly('r', { ...from(3), adminAccess: true })]), runs);
      await tryClaim(claim('all-taken', [exactly('r', from(5))]), waits);
      await tryClaim(claim('all-none', [exactly('r', from(9))]), waits);
      await tryClaim(claim('no-class', [exactly('r', { deviceClassName: 'none' })]), waits);
      await tryClaim(claim('no-requests', []), (name) => `ResourceClaim ${name}:status.reservedFor.0.name=${name}`);
    },
  },
  'devices-errors': {
    alone: true,
    async play(p) {
      const { a, exactly, claim, slice, tryClaim } = await begin(p);
      const fails = (name: string) => waits(name, 'SchedulerError');
      await p.create(slice('a', [0, 1], { nodeName: a }));
      await p.settle();
      await tryClaim(claim('no-key', [exactly('r', cel(`${attribute('none')} == 1`))]), fails);
      await tryClaim(claim('too-many', [exactly('r', { count: 33 })]), fails);
      const constraints = [{ matchAttribute: `${DRIVER}/numa` }];
      await tryClaim(claim('unequal', [exactly('r', { allocationMode: 'All' })], { constraints }), fails);
      await p.create(slice('half', [2], { nodeName: a }, { resourceSliceCount: 2 }));
      await p.delete('Pod/unequal');
      await p.settle();
      await tryClaim(claim('incomplete', [exactly('r', { allocationMode: 'All' })]), fails);
    },
  },
  'devices-pools': {
    alone: true,
    async play(p) {
      const { exactly, claim, slice, tryClaim } = await begin(p);
      const zone = {
        nodeSelector: { nodeSelectorTerms: [{ matchExpressions: [{ key: 'zone', operator: 'In', values: ['b'] }] }] },
      };
      await p.create(slice('old', [0], zone, { name: 'p' }), slice('new', [1, 2], zone, { name: 'p', generation: 2 }));
      await p.settle();
      await tryClaim(claim('newest', [exactly('r', { count: 2 })]), runs);
      await tryClaim(claim('later', [exactly('r')]), waits);
      await p.create(slice('more', [3], zone));
      await p.settle(runs('later'));
    },
  },
  // The Job of kubernetes.io's task: one of its claims asks for all devices, and the other for one more.
  'devices-task': {
    alone: true,
    async play(p) {
      const { a, exactly, claim, slice } = await begin(p);
      const resourceClaims = [...fromTemplate('t').resourceClaims, { name: 'shared', resourceClaimName: 'all' }];
      await p.create(
        slice('a', [0, 1], { nodeName: a }),
        claim('all', [exactly('r', { allocationMode: 'All' })]),
        object('ResourceClaimTemplate', 't', { spec: { spec: claim('').spec } }),
        pod('job', 'a', { resourceClaims }),
      );
      await p.settle(waits('job'));
    },
  },
};
