// Upstream: pkg/controller/replication/replication_controller.go.
import { type ReplicationController, resources } from '@wherry/api';
import type { ControllerContext } from '../../runtime/context.ts';
import { startReplicaController } from '../replica-set/controller.ts';

/** ReplicationControllers are ReplicaSets with a plain map as their selector. */
export function startReplicationControllers(context: ControllerContext): void {
  startReplicaController<ReplicationController>(context, {
    component: 'replication-controller',
    resource: resources.replicationcontrollers,
    countsTerminating: false,
    selector: ({ spec }) => ({ matchLabels: spec?.selector ?? spec?.template?.metadata?.labels ?? {} }),
    related: ({ metadata }) => [metadata.uid],
  });
}
