// What the queue's metric calls an event. Upstream: pkg/scheduler/framework/events.go.

import type { Node } from '@wherry/api';
import { jsonEqual } from '@wherry/formats';
import type { ClusterEvent } from '../framework/plugin.ts';

export function labelOf(event: ClusterEvent): string {
  switch (event.kind) {
    case 'node-added':
      return 'NodeAdd';
    case 'node-changed':
      return `NodeUpdateNode${changedPart(event.node, event.previous)}`;
    case 'node-removed':
      return 'NodeDelete';
    case 'pod-placed':
      return 'AssignedPodAdd';
    case 'pod-changed':
      return 'AssignedPodUpdate';
    case 'pod-left':
      return 'AssignedPodDelete';
    case 'volume-detached':
      return 'storage.k8s.io/VolumeAttachmentDelete';
    case 'claim-changed':
    case 'storage-changed':
    case 'devices-changed':
      return event.label;
  }
}

const actions = { added: 'Add', updated: 'Update', deleted: 'Delete' } as const;

/** @param resource a kind, after its group and a slash if it has one */
export const changeLabel = (resource: string, change: keyof typeof actions): string => resource + actions[change];

function changedPart(node: Node, previous: Node): string {
  if (!jsonEqual(node.spec, previous.spec)) {
    return 'Taint';
  }
  if (!jsonEqual(node.status?.allocatable, previous.status?.allocatable)) {
    return 'Allocatable';
  }
  return jsonEqual(node.metadata?.labels, previous.metadata?.labels) ? 'Condition' : 'Label';
}
