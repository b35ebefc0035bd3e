// Upstream: etcd, server/etcdserver/api/v3rpc/maintenance.go.

import { isRefusal, type Refusal } from '../../mvcc/refusal.ts';
import { ETCD_VERSION } from '../../schema/limits.ts';
import type { Revision } from '../../schema/messages.ts';
import type { Alarm, AlarmAction } from '../../service/cluster-operations.ts';
import { Backup } from '../bolt/backup.ts';
import { hashKv } from '../bolt/kv-hash.ts';
import {
  type AlarmRequest,
  alarmRequest,
  alarmResponse,
  type DowngradeRequest,
  downgradeRequest,
  type Empty,
  empty,
  type GrpcStatusResponse,
  grpcStatusResponse,
  type HashResponse,
  hashRequest,
  hashResponse,
  memberIdRequest,
  nothing,
} from '../protocol/codecs.ts';
import { type GrpcMethod, settle, unary } from './method.ts';
import type { ServiceParts } from './service-parts.ts';
import { snapshotMethod } from './snapshot-method.ts';

export function maintenanceMethods(parts: ServiceParts): Readonly<Record<string, GrpcMethod>> {
  const { cluster, context, logger, replica, clock } = parts;
  const yieldToLoop = () => clock.sleep(0);
  const hash = async (revision: number): Promise<HashResponse | Refusal> => {
    const hashed = await hashKv(replica.mvcc, revision, yieldToLoop);
    return isRefusal(hashed) ? hashed : { revision: replica.mvcc.revision, ...hashed };
  };
  return {
    Status: unary(context, nothing, grpcStatusResponse, (_, answer) => answer(memberStatus(parts))),
    Alarm: unary(context, alarmRequest, alarmResponse, (request, answer) => {
      const act = async () => {
        const action = alarmAction(request);
        const alarms = isRefusal(action) ? action : await cluster.alarm(action);
        return isRefusal(alarms) ? alarms : { revision: replica.mvcc.revision, alarms: alarms as readonly Alarm[] };
      };
      return settle(act(), answer, logger);
    }),
    Defragment: unary(context, nothing, empty, (_, answer) => {
      const defragment = async () => {
        logger.info({ 'current-db-size-bytes': replica.database.bytes }, 'starting defragment');
        await replica.database.defragment();
        logger.info({ 'current-db-size-bytes': replica.database.bytes }, 'finished defragment');
        return { revision: replica.mvcc.revision };
      };
      return settle(defragment(), answer, logger);
    }),
    Hash: unary(context, nothing, hashResponse, (_, answer) => settle(hash(0), answer, logger)),
    HashKV: unary(context, hashRequest, hashResponse, ({ revision }, answer) => settle(hash(revision), answer, logger)),
    MoveLeader: unary(context, memberIdRequest, empty, ({ id }, answer) => {
      const move = async () => (await cluster.moveLeader(id)) ?? { revision: replica.mvcc.revision };
      return settle(move(), answer, logger);
    }),
    Downgrade: unary<DowngradeRequest, Empty>(context, downgradeRequest, empty, (request, answer) =>
      answer(refusedDowngrade(request)),
    ),
    Snapshot: snapshotMethod(parts, (mvcc, backupMeta) => Backup.take(mvcc, backupMeta, yieldToLoop)),
  };
}

function memberStatus({ cluster, replica }: ServiceParts): GrpcStatusResponse {
  const { version, dbSizeBytes, ...status } = cluster.status();
  const revision: Revision = replica.mvcc.revision;
  const { alarms } = replica.cluster;
  const others = status.errors.filter((error) => !alarms.some(({ alarm }) => alarm === error));
  return {
    ...status,
    errors: [...others, ...alarms.map(({ memberId, alarm }) => `memberID:${memberId} alarm:${alarm} `)],
    revision,
    version: `${ETCD_VERSION}+wherry.${version}`,
    dbSizeBytes,
    dbSizeInUseBytes: replica.mvcc.sizeBytes,
  };
}

/** Downgrades are always refused: no version of etcd can read this data directory. */
function refusedDowngrade({ action, version }: DowngradeRequest): Refusal {
  if (action === 'cancel') {
    return { refused: 'noDowngrade' };
  }
  return { refused: /^\d+\.\d+(\.\d+)?$/.test(version) ? 'noDowngradeTo' : 'badDowngradeVersion' };
}

function alarmAction({ action, memberId, alarm }: AlarmRequest): AlarmAction | Refusal {
  if (action === 'get') {
    return { action };
  }
  if (alarm === 'NONE') {
    return { refused: 'invalidArgument', detail: 'name an alarm' };
  }
  return { action, memberId, alarm };
}
