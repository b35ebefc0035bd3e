import type { ControllerRevision, PersistentVolumeClaim, Pod, StatefulSet, StatefulSetSpec, Stored } from '@wherry/api';
import { describe, expect, it } from 'vitest';
import type { Owner } from '../../pods/ownership.ts';
import { asStored } from '../../testing/stored.ts';
import { buildPod } from './identity.ts';
import { planStatefulSet, type StatefulSetPlan } from './plan.ts';

const owner: Owner = {
  apiVersion: 'apps/v1',
  kind: 'StatefulSet',
  name: 'db',
  namespace: 'ns',
  uid: 'u',
  deleting: false,
};
const templateOf = (image: string) => ({
  metadata: { labels: { app: 'db' } },
  spec: { containers: [{ name: 'c', image }] },
});

function setOf(spec: Partial<StatefulSetSpec> & { image?: string } = {}, status?: StatefulSet['status']): StatefulSet {
  const { image = 'v1', ...rest } = spec;
  return {
    metadata: { name: 'db', namespace: 'ns', uid: 'u', generation: 1 },
    spec: {
      replicas: 3,
      serviceName: 'db',
      selector: { matchLabels: { app: 'db' } },
      template: templateOf(image),
      updateStrategy: { type: 'RollingUpdate', rollingUpdate: { partition: 0 } },
      ...rest,
    },
    ...(status !== undefined && { status }),
  };
}

const plan = (
  set: StatefulSet,
  pods: readonly Stored<Pod>[] = [],
  revisions: readonly Stored<ControllerRevision>[] = [],
  claims: readonly PersistentVolumeClaim[] = [],
  hasMaxUnavailable = false,
): StatefulSetPlan =>
  planStatefulSet({
    set,
    owner,
    pods,
    revisions,
    claimOf: (name) => claims.find(({ metadata }) => metadata?.name === name),
    hasMaxUnavailable,
    nowMs: 0,
  });

const v1 = asStored(plan(setOf()).revision.of);
const v2 = asStored({ ...plan(setOf({ image: 'v2' })).revision.of, revision: 2 });

type State = 'ready' | 'starting' | 'ending' | 'Failed';
const podOf = (ordinal: number, state: State = 'ready', revision = v1): Stored<Pod> => {
  const pod = buildPod(setOf(), owner, templateOf('v1'), revision.metadata?.name ?? '', ordinal);
  return asStored<Pod>({
    ...pod,
    metadata: { ...pod.metadata, uid: `u${ordinal}`, ...(state === 'ending' && { deletionTimestamp: 'x' }) },
    status: {
      phase: state === 'Failed' ? 'Failed' : 'Running',
      conditions: [{ type: 'Ready', status: state === 'starting' ? 'False' : 'True' }],
    },
  });
};
const told = (result: StatefulSetPlan) => [
  ...result.create.map(({ metadata }) => `+${metadata?.name}`),
  ...result.delete.map((pod) => `-${pod.metadata?.name}`),
];
const parallel = { podManagementPolicy: 'Parallel' };

describe('planStatefulSet, scaling', () => {
  const cases: readonly (readonly [string, Partial<StatefulSetSpec>, readonly Stored<Pod>[], readonly string[]])[] = [
    ['begins with the first', {}, [], ['+db-0']],
    ['waits for it', {}, [podOf(0, 'starting')], []],
    ['then takes the next', {}, [podOf(0)], ['+db-1']],
    ['in parallel: all', parallel, [podOf(1, 'starting')], ['+db-0', '+db-2']],
    ['fills a hole before it goes on', {}, [podOf(0), podOf(2)], ['+db-1']],
    ['waits while a pod is ending', {}, [podOf(0, 'ending'), podOf(1), podOf(2)], []],
    ['replaces an ended pod', {}, [podOf(0, 'Failed'), podOf(1), podOf(2)], ['-db-0']],
    ['goes down from the top, one by one', { replicas: 1 }, [podOf(0), podOf(1), podOf(2)], ['-db-2']],
    ['not while another is unwell', { replicas: 1 }, [podOf(0), podOf(1, 'starting'), podOf(2, 'ending')], []],
    ['unless the unwell one itself goes', { replicas: 1 }, [podOf(0), podOf(1, 'starting')], ['-db-1']],
    ['in parallel: all down at once', { ...parallel, replicas: 1 }, [podOf(0), podOf(1), podOf(2)], ['-db-2', '-db-1']],
    ['other first ordinal', { ordinals: { start: 5 } }, [], ['+db-5']],
  ];
  it.each(cases)('%s', (_, spec, pods, expected) => {
    expect(told(plan(setOf(spec), pods, [v1]))).toEqual(expected);
  });

  it('gives pods their identity', () => {
    expect(plan(setOf()).create[0]).toMatchObject({
      metadata: {
        name: 'db-0',
        labels: {
          app: 'db',
          'statefulset.kubernetes.io/pod-name': 'db-0',
          'apps.kubernetes.io/pod-index': '0',
          'controller-revision-hash': v1.metadata?.name,
        },
      },
      spec: { hostname: 'db-0', subdomain: 'db' },
    });
  });
});

describe('planStatefulSet, update', () => {
  const all = [podOf(0), podOf(1), podOf(2)];
  const status = { replicas: 3, currentRevision: v1.metadata?.name ?? '' };
  const unavailable = (maxUnavailable: number | string) => ({
    updateStrategy: { type: 'RollingUpdate', rollingUpdate: { maxUnavailable } },
  });
  const cases: readonly (readonly [string, Partial<StatefulSetSpec>, readonly Stored<Pod>[], readonly string[]])[] = [
    ['from the top', {}, all, ['-db-2']],
    ['not while one is unwell', {}, [podOf(0), podOf(1), podOf(2, 'starting', v2)], []],
    ['the next one', {}, [podOf(0), podOf(1), podOf(2, 'ready', v2)], ['-db-1']],
    [
      'down to the partition',
      { updateStrategy: { type: 'RollingUpdate', rollingUpdate: { partition: 2 } } },
      [podOf(0), podOf(1), podOf(2, 'ready', v2)],
      [],
    ],
    ['one at a time despite a stored maxUnavailable', unavailable(2), all, ['-db-2']],
    [
      'in parallel: from the top, despite broken ones below',
      parallel,
      [podOf(0, 'starting'), podOf(1), podOf(2)],
      ['-db-2'],
    ],
    ['in parallel: a broken one on top', parallel, [podOf(0), podOf(1, 'starting'), podOf(2, 'starting')], ['-db-2']],
    [
      'in parallel: none below a new broken one',
      parallel,
      [podOf(0, 'starting'), podOf(1), podOf(2, 'starting', v2)],
      [],
    ],
    ['in parallel: none below a terminating one', parallel, [podOf(0), podOf(1), podOf(2, 'ending')], []],
    ['only on deletion with OnDelete', { updateStrategy: { type: 'OnDelete' } }, all, []],
  ];
  it.each(cases)('%s', (_, spec, pods, expected) => {
    expect(told(plan(setOf({ image: 'v2', ...spec }, status), pods, [v1, v2]))).toEqual(expected);
  });

  it('with OnDelete, the update is complete once all pods are at its revision', () => {
    const set = setOf({ image: 'v2', updateStrategy: { type: 'OnDelete' } }, status);
    const updated = [0, 1, 2].map((ordinal) => podOf(ordinal, 'ready', v2));
    expect(plan(set, updated, [v1, v2]).status).toMatchObject({
      currentRevision: v2.metadata?.name,
      currentReplicas: 3,
    });
  });

  it.each([
    ['two at once', unavailable(2), all, ['-db-2', '-db-1']],
    [
      'in parallel, the broken ones outside the budget',
      parallel,
      [podOf(0, 'starting'), podOf(1, 'starting'), podOf(2)],
      ['-db-1', '-db-0'],
    ],
    ['a share of them, rounded down', unavailable('50%'), all, ['-db-2']],
    [
      'fewer available ones while one is broken',
      { ...parallel, ...unavailable(2) },
      [podOf(0, 'starting'), podOf(1), podOf(2)],
      ['-db-0', '-db-2'],
    ],
    ['none while too many new ones are', parallel, [podOf(0), podOf(1), podOf(2, 'starting', v2)], []],
  ])('with MaxUnavailableStatefulSet: %s', (_, spec, pods, expected) => {
    expect(told(plan(setOf({ image: 'v2', ...spec }, status), pods, [v1, v2], [], true))).toEqual(expected);
  });

  it('without rollingUpdate, pods below status.currentReplicas are recreated at the old revision', () => {
    const set = setOf(
      { image: 'v2', ...parallel, updateStrategy: { type: 'RollingUpdate' } },
      { ...status, currentReplicas: 1 },
    );
    const { create } = plan(set, [podOf(2, 'ready', v2)], [v1, v2]);
    expect(create.map(({ spec }) => spec?.containers[0]?.image)).toEqual(['v1', 'v2']);
  });

  it('no longer counts a pod as current that it deletes for the update', () => {
    expect(plan(setOf({ image: 'v2' }, status), all, [v1, v2]).status?.currentReplicas).toBe(2);
  });

  it('keeps all revisions if the limit is negative', () => {
    expect(
      plan(setOf({ revisionHistoryLimit: -1 }, status), all, [v2, { ...v1, revision: 3 }]).deleteRevisions,
    ).toEqual([]);
  });

  it('pods below the partition are recreated at the old revision', () => {
    const set = setOf(
      { image: 'v2', updateStrategy: { type: 'RollingUpdate', rollingUpdate: { partition: 2 } } },
      status,
    );
    expect(plan(set, [podOf(1), podOf(2, 'ready', v2)], [v1, v2]).create[0]?.spec?.containers[0]?.image).toBe('v1');
  });

  it('creates revisions, reuses an earlier one as the newest, and limits their number', () => {
    expect(plan(setOf({ image: 'v2' }, status), all, [v1]).revision).toMatchObject({
      kind: 'create',
      of: { revision: 2 },
    });
    expect(plan(setOf({}, status), all, [v1, v2]).revision).toMatchObject({ kind: 'renumber', number: 3 });
    const old = [3, 4, 5].map((revision) => ({
      ...v2,
      metadata: { name: `r${revision}` },
      data: { n: revision },
      revision,
    }));
    const result = plan(setOf({ image: 'v2', revisionHistoryLimit: 1 }, status), all, [
      v1,
      ...old.map(asStored),
      { ...v2, revision: 9 },
    ]);
    expect(result.deleteRevisions.map(({ metadata }) => metadata?.name)).toEqual(['r3', 'r4']);
  });

  it('counts, and is complete when all are updated and ready', () => {
    const half = plan(setOf({ image: 'v2' }, status), [podOf(0), podOf(1), podOf(2, 'starting', v2)], [v1, v2]);
    expect(half.status).toMatchObject({
      replicas: 3,
      readyReplicas: 2,
      currentReplicas: 2,
      updatedReplicas: 1,
      currentRevision: v1.metadata?.name,
    });
    const done = plan(
      setOf({ image: 'v2' }, status),
      [0, 1, 2].map((ordinal) => podOf(ordinal, 'ready', v2)),
      [v1, v2],
    );
    expect(done.status).toMatchObject({ currentReplicas: 3, updatedReplicas: 3, currentRevision: v2.metadata?.name });
  });
});

it('gives identity labels to pods that stay, not to those beyond the replicas', () => {
  const pods = [0, 7].map((ordinal) => ({ ...podOf(ordinal), metadata: { name: `db-${ordinal}` } }));
  expect(plan(setOf(), pods.map(asStored), [v1]).relabel.map(({ pod }) => pod.metadata?.name)).toEqual(['db-0']);
});

describe('planStatefulSet, claims', () => {
  const claims = { volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: { accessModes: ['ReadWriteOnce'] } }] };
  const claimOf = (ordinal: number): PersistentVolumeClaim => ({
    metadata: { name: `data-db-${ordinal}`, namespace: 'ns' },
  });
  it('creates the claim before its pod, once', () => {
    const result = plan(setOf(claims));
    expect(result.createClaims[0]?.metadata).toMatchObject({ name: 'data-db-0', labels: { app: 'db' } });
    expect(result.create[0]?.spec?.volumes).toEqual([
      { name: 'data', persistentVolumeClaim: { claimName: 'data-db-0' } },
    ]);
    expect(plan(setOf(claims), [], [v1], [claimOf(0)]).createClaims).toEqual([]);
  });
  it('sets claim owners by the retention policy', () => {
    const policy = { whenDeleted: 'Delete', whenScaled: 'Delete' };
    const set = setOf({ ...claims, replicas: 1, persistentVolumeClaimRetentionPolicy: policy });
    const owners = plan(set, [podOf(0), podOf(1)], [v1], [claimOf(0), claimOf(1)]).claimOwners;
    expect(owners.map(({ ownerReferences }) => ownerReferences.map(({ kind, name }) => `${kind} ${name}`))).toEqual([
      ['StatefulSet db'],
      ['Pod db-1'],
    ]);
    expect(plan(setOf(claims), [podOf(0)], [v1], [claimOf(0)]).claimOwners).toEqual([]);
  });
  it("gives a claim its template's finalizers and owners", () => {
    const metadata = { finalizers: ['example.com/backup'], ownerReferences: [operator], annotations: { a: 'b' } };
    const { createClaims } = plan(setOf({ volumeClaimTemplates: [{ metadata: { name: 'data', ...metadata } }] }));
    expect(createClaims[0]?.metadata).toMatchObject({ name: 'data-db-0', ...metadata });
  });
  const operator = { apiVersion: 'v1', kind: 'ConfigMap', name: 'operator', uid: 'o', controller: true };
  const plain = { ...operator, controller: false };
  const weak = { apiVersion: 'apps/v1', kind: 'StatefulSet', name: 'db', uid: 'u' };
  const ours = { ...weak, controller: true, blockOwnerDeletion: true };
  it.each([
    ['no owner', 'Delete', [], [ours], false],
    ['an owner that is no controller', 'Delete', [plain], [plain, ours], false],
    ['the set as controller, in any place', 'Delete', [ours, plain], undefined, false],
    ['the set as plain owner', 'Delete', [weak], [ours], false],
    ['another controller', 'Delete', [operator], undefined, true],
    ['another controller and the set', 'Delete', [operator, weak], [operator], true],
    ['an earlier set of the same name', 'Delete', [{ ...weak, uid: 'earlier' }], undefined, true],
    ['an earlier pod', 'Delete', [{ apiVersion: 'v1', kind: 'Pod', name: 'db-0', uid: 'earlier' }], undefined, true],
    ['another controller', 'Retain', [operator], undefined, false],
    ['the set as controller', 'Retain', [plain, ours], [plain], false],
  ])('a claim with %s, whenDeleted: %s', (_, whenDeleted, ownerReferences, expected, conflicts) => {
    const set = setOf({ ...claims, persistentVolumeClaimRetentionPolicy: { whenDeleted } });
    const result = plan(set, [podOf(0)], [v1], [{ metadata: { ...claimOf(0).metadata, ownerReferences } }]);
    expect(result.claimOwners[0]?.ownerReferences).toEqual(expected);
    expect(result.claimConflicts).toEqual(conflicts ? ['data-db-0'] : []);
  });
  it('does not use a claim that is being deleted', () => {
    const set = setOf({ ...claims, persistentVolumeClaimRetentionPolicy: { whenDeleted: 'Delete' } });
    const input = { set, pods: [podOf(0)], revisions: [v1], claimOf: () => claimOf(0), nowMs: 0 };
    expect(planStatefulSet({ ...input, owner: { ...owner, deleting: true } }).claimOwners).toEqual([]);
  });
  it('creates no pod whose claim is about to be deleted', () => {
    const going = { metadata: { ...claimOf(0).metadata, deletionTimestamp: 'x' } };
    const result = plan(setOf(claims), [], [v1], [going]);
    expect(told(result)).toEqual([]);
    expect(result.failures).toEqual([{ pod: 'db-0', error: 'pvc data-db-0 is being deleted' }]);
    const ownerReferences = [{ apiVersion: 'v1', kind: 'Pod', name: 'db-1', uid: 'scaled away' }];
    const left = [claimOf(0), { metadata: { ...claimOf(1).metadata, ownerReferences } }];
    const scaledUp = (whenScaled: string) =>
      told(plan(setOf({ ...claims, persistentVolumeClaimRetentionPolicy: { whenScaled } }), [podOf(0)], [v1], left));
    expect(scaledUp('Delete')).toEqual([]);
    expect(scaledUp('Retain')).toEqual(['+db-1']);
  });
});
