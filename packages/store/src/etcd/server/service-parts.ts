import type { Clock, Logger } from '@wherry/daemon';
import type { Replica } from '../../replica/replica.ts';
import type { ClusterOperations } from '../../service/cluster-operations.ts';
import type { Requests } from '../../service/requests.ts';
import type { MethodContext } from './method.ts';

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
