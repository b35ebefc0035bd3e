import type { Logger } from '@wherry/daemon';
import { ByteReader } from '@wherry/formats';
import { isRefusal, type Refusal } from '../../mvcc/refusal.ts';
import type { Answer } from '../../replica/waiters/waiters.ts';
import type { Codec, HeaderFields } from '../../schema/codec.ts';
import { REQUEST_BYTES_MAX } from '../../schema/limits.ts';
import type { Call, CallHandler } from './call.ts';
import { grpcCodes, toGrpcStatus } from './status.ts';

/** Creates the handler of one call. */
export type GrpcMethod = (call: Call) => CallHandler;

/** What methods need from their member. */
export interface MethodContext {
  /** The current fields of a response header. */
  (): HeaderFields;
  /** Calls back once there is a leader, or after the request timeout. */
  onceLeaderKnown(then: () => void): void;
}

/**
 * A unary method. Like etcd, it waits for a leader if there is none.
 * @param handle receives `encoded`, the raw request, to put in the log
 */
export function unary<Q, R extends object>(
  context: MethodContext,
  request: Codec<Q>,
  response: Codec<R>,
  handle: (request: Q, answer: Answer<R>, encoded: Buffer) => void,
): GrpcMethod {
  return (call) => {
    let received = false;
    let hasWaited = false;
    const answer: Answer<R> = (outcome) => {
      if (isRefusal(outcome)) {
        call.finish(toGrpcStatus(outcome));
      } else {
        call.reply((writer) => response.write(writer, outcome, context()));
      }
    };
    const execute = (bytes: Buffer): void => {
      const retryWithLeader: Answer<R> = (outcome) => {
        if (hasWaited || !isRefusal(outcome) || outcome.refused !== 'noLeader') {
          return answer(outcome);
        }
        // `noLeader` means that nothing was proposed, so one retry is safe.
        hasWaited = true;
        context.onceLeaderKnown(() => call.open && execute(bytes));
      };
      handle(request.read(new ByteReader(bytes)), retryWithLeader, bytes);
    };
    return {
      message(bytes) {
        if (received) {
          call.finish({ code: grpcCodes.internal, message: 'this method takes one message, not several' });
          return;
        }
        received = true;
        if (bytes.length > REQUEST_BYTES_MAX) {
          answer({ refused: 'requestTooLarge' });
        } else {
          execute(bytes);
        }
      },
      halfClosed() {
        if (!received) {
          call.finish({ code: grpcCodes.internal, message: 'this method takes one message, not none' });
        }
      },
    };
  };
}

/**
 * Answers with a promise's result. A rejection is a bug, since expected failures are refusals; it is logged and fails
 * the call.
 */
export async function settle<T extends object>(
  promise: Promise<T | Refusal>,
  answer: Answer<T>,
  logger: Logger,
): Promise<void> {
  try {
    answer(await promise);
  } catch (error) {
    logger.error({ err: error }, 'request failed');
    answer({ refused: 'unhealthy' });
  }
}
