/** What the store needs of a connection. Node's sockets have it, and so have the simulation's. */
export interface ByteStream {
  readonly writable: boolean;
  readonly destroyed: boolean;
  /** Bytes written and not yet sent. */
  readonly writableLength: number;
  /** @returns false if the writer should wait for `drain` */
  write(bytes: Buffer): boolean;
  /** Writes the last bytes, and closes. */
  end(bytes: Buffer): unknown;
  destroy(error?: Error): unknown;
  pause(): unknown;
  resume(): unknown;
  on(event: 'data', listener: (chunk: Buffer) => void): unknown;
  on(event: 'error', listener: (error: Error) => void): unknown;
  /** `connect` follows the TCP handshake, and `secureConnect` that of TLS. */
  on(event: 'connect' | 'secureConnect' | 'drain' | 'close', listener: () => void): unknown;
}
