import type { Node, Pod, VolumeAttachment } from '@wherry/api';
import { expect, it } from 'vitest';
import { volume } from '../../testing/storage-objects.ts';
import { asStored } from '../../testing/stored.ts';
import { type AttachInput, planAttachments } from './plan.ts';

const disk = volume('pv', { csi: { driver: 'd', volumeHandle: 'h' } });
const name = 'kubernetes.io/csi/d^h';
const pod = (phase = 'Running'): Pod => ({ metadata: { name: 'p' }, spec: { containers: [] }, status: { phase } });
const node = (status: Node['status'] = {}): Node => ({ metadata: { name: 'n' }, status });
const attachment = (on: string, attached: boolean, error?: string) =>
  asStored<VolumeAttachment>({
    metadata: { name: `pv on ${on}` },
    spec: { attacher: 'd', nodeName: on, source: { persistentVolumeName: 'pv' } },
    status: { attached, ...(error !== undefined && { attachError: { message: error } }) },
  });
const foreign = asStored<VolumeAttachment>({ ...attachment('n', true), metadata: { name: 'not-ours' } });
const told = { volumesAttached: [{ name, devicePath: '' }] };
const outOfService = { key: 'node.kubernetes.io/out-of-service', effect: 'NoExecute' } as const;
const nowMs = Date.parse('2026-01-01T01:00:00Z');
/** The volume is mounted on a node whose Ready condition has had this status for an hour. */
const mounted = (status: string, unneededSeconds?: number): Partial<AttachInput> => ({
  attachments: [attachment('n', true)],
  node: node({
    ...told,
    volumesInUse: [name],
    conditions: [{ type: 'Ready', status, lastTransitionTime: '2026-01-01T00:00:00Z' }],
  }),
  unneededSinceMs: new Map(unneededSeconds === undefined ? [] : [['pv on n', nowMs - unneededSeconds * 1000]]),
});

const planOf = (given: Partial<AttachInput>) =>
  planAttachments({
    node: node(),
    uses: [],
    attachments: [],
    volume: () => disk,
    usersOf: () => [],
    nameOf: (one, on) => `${one.metadata?.name} on ${on}`,
    unneededSinceMs: new Map(),
    nowMs,
    ...given,
  });

function plan(given: Partial<AttachInput>): string {
  const { create, remove, attached, events } = planOf(given);
  return [
    ...create.map(({ metadata }) => `attach ${metadata?.name}`),
    ...remove.map(({ metadata }) => `detach ${metadata?.name}`),
    ...(attached === undefined ? [] : [`tell ${attached.length}`]),
    ...events.map(({ message }) => message.trim()),
  ].join(', ');
}

const used = [{ pod: pod(), volume: disk }];

it.each<readonly [string, Partial<AttachInput>, string]>([
  ['attaches a volume that a pod needs', { uses: used }, 'attach pv on n'],
  ['waits for the attacher', { uses: used, attachments: [attachment('n', false)] }, ''],
  [
    'reports an attached volume on the node and the pod',
    { uses: used, attachments: [attachment('n', true)] },
    'tell 1, AttachVolume.Attach succeeded for volume "pv"',
  ],
  ['is content then', { uses: used, attachments: [attachment('n', true)], node: node(told) }, ''],
  [
    'reports why a volume cannot be attached',
    { uses: used, attachments: [attachment('n', false, 'no slot')] },
    'AttachVolume.Attach failed for volume "pv" : no slot',
  ],
  [
    'does not attach to two nodes at once',
    { uses: used, attachments: [attachment('other', true)] },
    'Multi-Attach error for volume "pv" Volume is already exclusively attached to one node and can\'t be attached to another',
  ],
  [
    'names the pods that have it on another node',
    {
      uses: used,
      attachments: [attachment('other', true)],
      usersOf: () => [pod(), { metadata: { name: 'first' }, spec: { containers: [], nodeName: 'other' } }],
    },
    'Multi-Attach error for volume "pv" Volume is already used by pod(s) first',
  ],
  [
    'detaches a volume that no pod needs',
    { attachments: [attachment('n', true)], node: node(told) },
    'detach pv on n, tell 0',
  ],
  [
    'detaches from a pod that has ended',
    { uses: [{ pod: pod('Succeeded'), volume: disk }], attachments: [attachment('n', true)] },
    'detach pv on n',
  ],
  [
    'leaves a volume that is still mounted',
    { attachments: [attachment('n', true)], node: node({ ...told, volumesInUse: [name] }) },
    '',
  ],
  ['begins to wait when the pod is gone, however long its node has been silent', mounted('Unknown'), ''],
  ['waits six minutes for a silent node', mounted('Unknown', 360), ''],
  ['then detaches by force', mounted('Unknown', 361), 'detach pv on n, tell 0'],
  ['never detaches by force from a ready node', mounted('True', 3_600), ''],
  [
    'does not wait for a node that is out of service',
    {
      attachments: [attachment('n', true)],
      node: { ...node({ volumesInUse: [name] }), spec: { taints: [outOfService] } },
    },
    'detach pv on n',
  ],
  ['leaves attachments of other controllers alone', { attachments: [foreign] }, ''],
])('%s', (_, given, expected) => {
  expect(plan(given)).toBe(expected);
});

it('remembers since when a mounted volume is unneeded, until a pod needs it again', () => {
  const sinceMs = (given) => planOf(given).unneededSinceMs.get('pv on n');
  expect(sinceMs(mounted('Unknown'))).toBe(nowMs);
  expect(sinceMs(mounted('Unknown', 100))).toBe(nowMs - 100_000);
  expect(sinceMs({ ...mounted('Unknown', 100), uses: used })).toBeUndefined();
});
