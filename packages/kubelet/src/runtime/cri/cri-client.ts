// Calls a CRI runtime through its Unix socket. Upstream: staging/src/k8s.io/cri-client/pkg/remote_runtime.go.

import type { Clock, Logger } from '@wherry/daemon';
import { rpcErrorMessage } from '../../plugins/rpc-error.ts';
import { failureMessages } from '../plan/call-failures.ts';
import { RuntimeError, type RuntimeFailure } from '../runtime.ts';
import { GrpcSocket, grpcCodes } from './grpc-socket.ts';
import { type CriMethod, criMessages, criMethods, type ResponseOf } from './messages.ts';

/** The longest timer. A pod's grace period may be longer still. */
const TIMEOUT_MS_MAX = 2 ** 31 - 1;

/** Upstream's events quote only the runtime's own text for these, and "rpc error: …" for the others. */
const plainErrors: readonly CriMethod[] = ['CreateContainer', 'StartContainer'];

export class CriClient implements Disposable {
  readonly #socket: GrpcSocket;
  readonly #logger: Logger;
  readonly timeoutMs: number;

  constructor(socketPath: string, timeoutMs: number, clock: Clock, logger: Logger) {
    this.#socket = new GrpcSocket(socketPath, clock);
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
    const answer = await this.#socket.call(
      path,
      criMessages.encode(request, value),
      Math.min(timeoutMs, TIMEOUT_MS_MAX),
      signal,
    );
    if (answer.kind === 'message') return criMessages.decode(response, answer.bytes);
    const { code, details } = answer;
    const message = failureMessages[name];
    // A container or sandbox may have been removed since it was listed.
    const isGone = code === grpcCodes.notFound && name !== 'PullImage';
    if (message !== undefined && !isGone) this.#logger.warn({ err: rpcErrorMessage(code, details) }, message);
    const text = plainErrors.includes(name) ? details : rpcErrorMessage(code, details);
    throw new RuntimeError(failureOf(name, code), text, { cause: { code } });
  }

  [Symbol.dispose](): void {
    this.#socket[Symbol.dispose]();
  }
}

function failureOf(name: CriMethod, code: number): RuntimeFailure {
  if (code === grpcCodes.notFound) return 'not-found';
  if (code === grpcCodes.deadlineExceeded) return 'timeout';
  return name === 'StartContainer' ? 'start' : 'refused';
}

/** For `catch`: what the runtime does not have gives undefined. */
export function unlessNotFound(error: unknown): undefined {
  if (!(error instanceof RuntimeError && error.failure === 'not-found')) throw error;
}

/** For `catch`: a method that the runtime is too old for gives undefined. */
export function unlessUnimplemented(error: RuntimeError): undefined {
  if ((error.cause as { readonly code: number } | undefined)?.code !== grpcCodes.unimplemented) throw error;
}
