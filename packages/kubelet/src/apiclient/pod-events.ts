// Records events about pods and their containers.

import type { ObjectReference, Pod } from '@wherry/api';
import { withoutUndefined } from '@wherry/formats';
import { fieldOfContainer } from '../podspec/pod-containers.ts';

export type EventType = 'Normal' | 'Warning';

/** The part of EventRecorder that the kubelet uses. */
export interface EventSink {
  event(regarding: ObjectReference, type: EventType, reason: string, message: string): void;
}

export interface PodEvents {
  pod(pod: Pod, type: EventType, reason: string, message: string): void;
  container(pod: Pod, name: string, type: EventType, reason: string, message: string): void;
}

function reference(pod: Pod, fieldPath?: string): ObjectReference {
  const { name, namespace, uid, resourceVersion } = pod.metadata ?? {};
  return { apiVersion: 'v1', kind: 'Pod', ...withoutUndefined({ name, namespace, uid, resourceVersion, fieldPath }) };
}

/** Upstream's kubelet puts the node's name in the UID field, and `kubectl describe node` searches for exactly that. */
export function nodeReference(name: string): ObjectReference {
  return { apiVersion: 'v1', kind: 'Node', name, uid: name };
}

export function podEvents(sink: EventSink): PodEvents {
  return {
    pod: (pod, type, reason, message) => sink.event(reference(pod), type, reason, message),
    container: (pod, name, type, reason, message) =>
      sink.event(reference(pod, fieldOfContainer(pod, name)), type, reason, message),
  };
}

/** `name_namespace(uid)`, as upstream names a pod in messages. */
export function podDescription(pod: Pod): string {
  const { name = '', namespace = '', uid = '' } = pod.metadata ?? {};
  return `${name}_${namespace}(${uid})`;
}
