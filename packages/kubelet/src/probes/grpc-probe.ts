// gRPC probes: one call of grpc.health.v1.Health/Check, on a connection of its own and without TLS.
import { KUBERNETES_MINOR } from '@wherry/formats';
import { GrpcClient, methodsOf } from '../plugins/grpc-client.ts';
import { MessageSet } from '../plugins/message-set.ts';
import type { CheckHealth } from './prober.ts';

const messages = new MessageSet({ Request: { service: [1, 'string'] }, Response: { status: [1, 'int32'] } });
const check = methodsOf('grpc.health.v1.Health')('Check', 'Request', 'Response');
const options = {
  'grpc.primary_user_agent': `kube-probe/1.${KUBERNETES_MINOR}`,
  'grpc.max_receive_message_length': 64 * 1024,
};

export const checkHealth: CheckHealth = async ({ host, port, service, timeoutMs }, clock, signal) => {
  const client = new GrpcClient({ host, port }, messages, clock, options);
  try {
    const request = service === '' ? {} : { service };
    const { status } = await client.call<{ readonly status: number }>(check, request, timeoutMs, signal);
    return status;
  } finally {
    client.destroy();
  }
};
