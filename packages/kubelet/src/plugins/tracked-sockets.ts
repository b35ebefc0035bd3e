// grpc-js closes a connection only together with the server, so each client of a hung server would leave a socket open.
// Credentials are the one place where it hands out its sockets.
import type { Socket } from 'node:net';
import { CallCredentials, ChannelCredentials, type experimental } from '@grpc/grpc-js';

/** Credentials without TLS, which can destroy the sockets of their channel. */
export class TrackedSockets extends ChannelCredentials {
  readonly #sockets = new Set<Socket>();
  #isDestroyed = false;

  /** Destroys the sockets, including those that connect later. */
  destroy(): void {
    this.#isDestroyed = true;
    for (const socket of this.#sockets) {
      socket.destroy();
    }
  }

  _isSecure(): boolean {
    return false;
  }

  _equals(other: ChannelCredentials): boolean {
    return other === this;
  }

  _createSecureConnector(): experimental.SecureConnector {
    return {
      connect: async (socket) => {
        this.#sockets.add(socket);
        socket.once('close', () => this.#sockets.delete(socket));
        if (this.#isDestroyed) {
          socket.destroy();
        }
        return { socket, secure: false };
      },
      waitForReady: () => Promise.resolve(),
      getCallCredentials: () => CallCredentials.createEmpty(),
      destroy: () => undefined,
    };
  }
}
