import type { Clock, Logger } from '@wherry/daemon';
import type { Replica } from '../../replica/replica.ts';
import type { ClusterOperations } from '../../service/cluster-operations.ts';
import type { Requests } from '../../service/requests.ts';
import { authMethods } from './auth-service.ts';
import { clusterMethods } from './cluster-service.ts';
import { kvMethods } from './kv-service.ts';
import { leaseMethods } from './lease-service.ts';
import { maintenanceMethods } from './maintenance-service.ts';
import type { GrpcMethod, MethodContext } from './method.ts';
import { watchMethod } from './watch-service.ts';

export interface ServiceParts {
  readonly replica: Replica;
  readonly requests: Requests;
  readonly cluster: ClusterOperations;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly context: MethodContext;
  /** Streaming calls to notify when the member has been without a leader for too long. */
  readonly watches: Set<{ leaderLost(): void }>;
}

/** Every method of etcd's v3 API, by its path. */
export function etcdMethods(parts: ServiceParts): ReadonlyMap<string, GrpcMethod> {
  const services: Readonly<Record<string, Readonly<Record<string, GrpcMethod>>>> = {
    KV: kvMethods(parts),
    Watch: { Watch: watchMethod(parts) },
    Lease: leaseMethods(parts),
    Cluster: clusterMethods(parts),
    Maintenance: maintenanceMethods(parts),
    Auth: authMethods(parts),
  };
  return new Map(
    Object.entries(services).flatMap(([service, methods]) =>
      Object.entries(methods).map(([name, method]) => [`/etcdserverpb.${service}/${name}`, method] as const),
    ),
  );
}
