// Calls a CRI runtime through its Unix socket. Upstream: staging/src/k8s.io/cri-client/pkg/remote_runtime.go.

import type { Clock, Logger } from '@wherry/daemon';
import { messageOf } from '@wherry/formats';
import { GrpcClient } from '../../plugins/grpc-client.ts';
import { DialError, RpcError, rpcCodeName } from '../../plugins/rpc-error.ts';
import { failureFields, failureMessages } from '../plan/call-failures.ts';
import { RuntimeError, type RuntimeFailure } from '../runtime.ts';
import { type CriMethod, criMessages, criMethods, type ResponseOf } from './messages.ts';

/** The longest timer. A pod's grace period may be longer still. */
const TIMEOUT_MS_MAX = 2 ** 31 - 1;

/** Upstream's limit. */
const MESSAGE_BYTES_MAX = 16 << 20;

/** Upstream's events quote only the runtime's own text for these, and "rpc error: …" for the others. */
const plainErrors: readonly CriMethod[] = ['CreateContainer', 'StartContainer'];

/** The fields of a request that say what it is about. */
interface Subjects {
  readonly id?: string;
  readonly sandboxId?: string;
  readonly image?: { readonly image?: string };
  readonly command?: readonly string[];
}

/** The client connects at the first call, and again at the next one after the connection has broken. */
export class CriClient implements Disposable {
  readonly #connect: () => GrpcClient;
  readonly #logger: Logger;
  readonly timeoutMs: number;
  #grpc: GrpcClient | undefined;

  constructor(socketPath: string, timeoutMs: number, clock: Clock, logger: Logger) {
    const options = { 'grpc.max_receive_message_length': MESSAGE_BYTES_MAX };
    this.#connect = () => new GrpcClient(socketPath, criMessages, clock, options);
    this.#logger = logger;
    this.timeoutMs = timeoutMs;
  }

  /** @throws RuntimeError */
  async call<Method extends CriMethod>(
    name: Method,
    value: object = {},
    timeoutMs = this.timeoutMs,
    signal?: AbortSignal,
  ): Promise<ResponseOf<Method>> {
    const [request, response] = criMethods[name];
    const path = `runtime.v1.${name.includes('Image') ? 'Image' : 'Runtime'}Service/${name}`;
    let grpc: GrpcClient | undefined;
    try {
      this.#grpc ??= this.#connect();
      grpc = this.#grpc;
      return await grpc.call({ path, request, response }, value, Math.min(timeoutMs, TIMEOUT_MS_MAX), signal);
    } catch (error) {
      signal?.throwIfAborted();
      // After a failed dial, a channel fails all calls until its back-off has ended.
      if (error instanceof DialError && grpc === this.#grpc) {
        this[Symbol.dispose]();
      }
      throw this.#report(name, value, error);
    }
  }

  #report(name: CriMethod, request: Subjects, cause: unknown): RuntimeError {
    const failure = failureOf(name, cause);
    const message = failureMessages[name];
    // A container or sandbox may have been removed since it was listed.
    const isGone = failure === 'not-found' && name !== 'PullImage';
    const fields = failureFields(name, request.id ?? request.sandboxId ?? request.image?.image, request.command);
    if (message !== undefined && !isGone) {
      this.#logger.warn({ err: messageOf(cause), ...fields }, message);
    }
    const text = cause instanceof RpcError && plainErrors.includes(name) ? cause.details : messageOf(cause);
    return new RuntimeError(failure, text, { cause });
  }

  [Symbol.dispose](): void {
    this.#grpc?.destroy();
    this.#grpc = undefined;
  }
}

function failureOf(name: CriMethod, cause: unknown): RuntimeFailure {
  if (rpcCodeName(cause) === 'NotFound') {
    return 'not-found';
  }
  if (rpcCodeName(cause) === 'DeadlineExceeded') {
    return 'timeout';
  }
  return name === 'StartContainer' ? 'start' : 'refused';
}

/** A handler for `catch`: what the runtime does not have gives undefined. */
export function unlessNotFound(error: unknown): undefined {
  if (!(error instanceof RuntimeError && error.failure === 'not-found')) {
    throw error;
  }
}

/** A handler for `catch`: a method that the runtime is too old for gives undefined. */
export function unlessUnimplemented(error: RuntimeError): undefined {
  if (rpcCodeName(error.cause) !== 'Unimplemented') {
    throw error;
  }
}
