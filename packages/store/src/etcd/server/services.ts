import { authMethods } from './auth-service.ts';
import { clusterMethods } from './cluster-service.ts';
import { kvMethods } from './kv-service.ts';
import { leaseMethods } from './lease-service.ts';
import { maintenanceMethods } from './maintenance-service.ts';
import type { GrpcMethod } from './method.ts';
import type { ServiceParts } from './service-parts.ts';
import { watchMethod } from './watch-service.ts';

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
