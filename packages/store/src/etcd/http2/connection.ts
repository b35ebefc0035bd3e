import type { Duplex } from 'node:stream';
import { ByteWriter, MalformedBytes } from '@wherry/formats';
import { GRPC_CALLS_MAX } from '../../schema/limits.ts';
import { FrameWriter } from './frame-writer.ts';
import {
  ConnectionError,
  errorCodes,
  FRAME_BYTES_MAX,
  FRAME_HEADER_BYTES,
  frameFlags,
  frameTypes,
  PREFACE,
  settingIds,
  WINDOW_BYTES_INITIAL,
  WINDOW_BYTES_MAX,
} from './frames.ts';
import { HEADER_LIST_BYTES_MAX, HeaderReader } from './hpack.ts';
import { Stream } from './stream.ts';

/** Receive windows of a stream and of the connection. */
const STREAM_WINDOW_BYTES = 1 << 20;
const CONNECTION_WINDOW_BYTES = 8 << 20;
/** Limit on the buffered bytes of a connection's incomplete messages. */
const HELD_BYTES_MAX = 128 << 20;
/** Burst and rate limit of RST_STREAM frames, against the rapid reset attack. */
const RESETS_MAX = 1000;
const RESETS_PER_SECOND_MAX = 100;

export interface ConnectionParts {
  /** A new request. The callback must set the stream's `events` before it returns. */
  readonly onStream: (stream: Stream) => void;
  /** @returns false if the client pings too often */
  readonly onPing: (busy: boolean) => boolean;
  readonly onError: (error: Error) => void;
  readonly nowMs: () => number;
}

/** The server side of HTTP/2 (RFC 9113), as far as gRPC needs it. DESIGN.md says why node:http2 is not used. */
export class Connection {
  readonly #socket: Duplex;
  readonly #parts: ConnectionParts;
  readonly #out: FrameWriter;
  readonly #headers = new HeaderReader();
  readonly #streams = new Map<number, Stream>();
  #rest: Buffer = Buffer.alloc(0);
  #prefaceReceived = false;
  #lastStream = 0;
  /** A header block that awaits CONTINUATION frames. */
  #block: { readonly stream: number; readonly end: boolean; bytes: Buffer } | undefined;
  sendWindow = WINDOW_BYTES_INITIAL;
  #receiveWindow = CONNECTION_WINDOW_BYTES;
  #unacknowledged = 0;
  #heldBytes = 0;
  #initialSendWindow = WINDOW_BYTES_INITIAL;
  #resets = { count: 0, sinceMs: 0 };
  #closed = false;

  constructor(socket: Duplex, parts: ConnectionParts) {
    this.#socket = socket;
    this.#parts = parts;
    this.#out = new FrameWriter(socket);
    this.#resets.sinceMs = parts.nowMs();
    socket.on('data', (chunk: Buffer) => this.#receive(chunk));
    socket.on('drain', () => this.#drained());
    socket.on('error', (error) => parts.onError(error));
    socket.on('close', () => this.#close());
    this.#sendSettings();
  }

  get out(): FrameWriter {
    return this.#out;
  }

  forget(stream: Stream): void {
    this.#streams.delete(stream.id);
    this.#heldBytes -= stream.heldBytes;
    stream.heldBytes = 0;
  }

  #sendSettings(): void {
    const settings = new ByteWriter(32);
    for (const [id, value] of [
      [settingIds.maxConcurrentStreams, GRPC_CALLS_MAX],
      [settingIds.initialWindowSize, STREAM_WINDOW_BYTES],
      [settingIds.maxHeaderListSize, HEADER_LIST_BYTES_MAX],
    ] as const) {
      settings.u8(0);
      settings.u8(id);
      settings.u32(value);
    }
    this.#out.frame(frameTypes.settings, 0, 0, settings.finish());
    this.#out.window(0, CONNECTION_WINDOW_BYTES - WINDOW_BYTES_INITIAL);
  }

  #drained(): void {
    this.#socket.resume();
    for (const stream of [...this.#streams.values()]) if (stream.flush()) stream.events?.drained();
  }

  #close(): void {
    if (this.#closed) return;
    this.#closed = true;
    for (const stream of [...this.#streams.values()]) stream.close();
  }

  #receive(chunk: Buffer): void {
    if (this.#closed) return;
    let bytes = this.#rest.length === 0 ? chunk : Buffer.concat([this.#rest, chunk]);
    try {
      if (!this.#prefaceReceived) {
        if (!bytes.subarray(0, PREFACE.length).equals(PREFACE.subarray(0, bytes.length))) {
          throw new ConnectionError(errorCodes.protocol, 'invalid HTTP/2 connection preface');
        }
        if (bytes.length >= PREFACE.length) {
          this.#prefaceReceived = true;
          bytes = bytes.subarray(PREFACE.length);
        }
      }
      if (this.#prefaceReceived) bytes = this.#frames(bytes);
      this.#rest = bytes;
    } catch (error) {
      if (error instanceof ConnectionError) this.#fail(error);
      else if (error instanceof MalformedBytes) this.#fail(new ConnectionError(errorCodes.compression, error.message));
      else throw error;
    }
  }

  /** Handles the complete frames. @returns the remaining partial frame */
  #frames(bytes: Buffer): Buffer {
    let at = 0;
    while (bytes.length - at >= FRAME_HEADER_BYTES && !this.#closed) {
      const head = bytes.readUInt32BE(at);
      const length = head >>> 8;
      if (length > FRAME_BYTES_MAX) throw new ConnectionError(errorCodes.frameSize, `a frame of ${length} bytes`);
      const end = at + FRAME_HEADER_BYTES + length;
      if (end > bytes.length) break;
      const stream = bytes.readUInt32BE(at + 5) & 0x7fff_ffff;
      const payload = bytes.subarray(at + FRAME_HEADER_BYTES, end);
      this.#onFrame(head & 255, bytes[at + 4] as number, stream, payload);
      at = end;
    }
    return at === bytes.length ? EMPTY : bytes.subarray(at);
  }

  #onFrame(type: number, flags: number, stream: number, payload: Buffer): void {
    if (this.#block !== undefined && (type !== frameTypes.continuation || stream !== this.#block.stream)) {
      throw new ConnectionError(errorCodes.protocol, 'expected a CONTINUATION frame');
    }
    switch (type) {
      case frameTypes.data:
        this.#onData(flags, stream, payload);
        return;
      case frameTypes.headers:
        this.#onHeaders(flags, stream, payload);
        return;
      case frameTypes.continuation:
        this.#onContinuation(flags, payload);
        return;
      case frameTypes.reset:
        this.#onReset(stream, payload);
        return;
      case frameTypes.settings:
        this.#onSettings(flags, payload);
        return;
      case frameTypes.ping:
        this.#onPing(flags, payload);
        return;
      case frameTypes.windowUpdate:
        this.#onWindowUpdate(stream, payload);
        return;
      case frameTypes.pushPromise:
        throw new ConnectionError(errorCodes.protocol, 'a client cannot push');
      default:
        // Ignore PRIORITY, GOAWAY (the client closes the socket afterwards) and unknown frame types.
        return;
    }
  }

  #onData(flags: number, id: number, payload: Buffer): void {
    this.#receiveWindow -= payload.length;
    if (this.#receiveWindow < 0) throw new ConnectionError(errorCodes.flowControl, 'more data than the window allows');
    this.#unacknowledged += payload.length;
    if (this.#unacknowledged >= CONNECTION_WINDOW_BYTES / 2) {
      this.#out.window(0, this.#unacknowledged);
      this.#receiveWindow += this.#unacknowledged;
      this.#unacknowledged = 0;
    }
    const stream = this.#findStream(id);
    if (stream === undefined) return;
    if (stream.remoteEnded) {
      stream.reset(errorCodes.streamClosed);
      return;
    }
    stream.receiveWindow -= payload.length;
    if (stream.receiveWindow < 0) {
      stream.reset(errorCodes.flowControl);
      return;
    }
    this.#hold(stream, stream.events?.data(unpadded(flags, payload)) ?? 0);
    if ((flags & frameFlags.endStream) !== 0) this.#endRemote(stream);
    else this.#acknowledge(stream, payload.length);
  }

  #hold(stream: Stream, bytes: number): void {
    if (stream.closed) return;
    this.#heldBytes += bytes - stream.heldBytes;
    stream.heldBytes = bytes;
    if (this.#heldBytes > HELD_BYTES_MAX) stream.reset(errorCodes.enhanceYourCalm);
  }

  #acknowledge(stream: Stream, bytes: number): void {
    stream.unacknowledged += bytes;
    if (stream.closed || stream.unacknowledged < STREAM_WINDOW_BYTES / 2) return;
    this.#out.window(stream.id, stream.unacknowledged);
    stream.receiveWindow += stream.unacknowledged;
    stream.unacknowledged = 0;
  }

  #endRemote(stream: Stream): void {
    stream.remoteEnded = true;
    if (!stream.closed) stream.events?.ended();
  }

  #onHeaders(flags: number, id: number, payload: Buffer): void {
    let block = unpadded(flags, payload);
    if ((flags & frameFlags.priority) !== 0) {
      if (block.length < 5) throw new ConnectionError(errorCodes.frameSize, 'truncated priority fields');
      block = block.subarray(5);
    }
    const end = (flags & frameFlags.endStream) !== 0;
    if ((flags & frameFlags.endHeaders) !== 0) this.#request(id, end, block);
    else this.#block = { stream: id, end, bytes: Buffer.from(block) };
  }

  #onContinuation(flags: number, payload: Buffer): void {
    const block = this.#block;
    if (block === undefined) throw new ConnectionError(errorCodes.protocol, 'unexpected CONTINUATION frame');
    block.bytes = Buffer.concat([block.bytes, payload]);
    if (block.bytes.length > HEADER_LIST_BYTES_MAX) {
      throw new ConnectionError(errorCodes.enhanceYourCalm, 'header block too large');
    }
    if ((flags & frameFlags.endHeaders) === 0) return;
    this.#block = undefined;
    this.#request(block.stream, block.end, block.bytes);
  }

  /** Every header block must be decoded, even a rejected one, because it updates the HPACK table. */
  #request(id: number, end: boolean, block: Buffer): void {
    const headers = this.#headers.read(block);
    if (id <= this.#lastStream) {
      const stream = this.#findStream(id);
      if (stream !== undefined && end && !stream.remoteEnded) this.#endRemote(stream);
      else stream?.reset(errorCodes.protocol);
      return;
    }
    if (id % 2 === 0) throw new ConnectionError(errorCodes.protocol, `stream ${id} cannot be a client's`);
    this.#lastStream = id;
    if (this.#streams.size >= GRPC_CALLS_MAX) {
      this.#out.reset(id, errorCodes.refusedStream);
      return;
    }
    const windows = { send: this.#initialSendWindow, receive: STREAM_WINDOW_BYTES };
    const stream = new Stream(this, id, headers, windows, end);
    this.#streams.set(id, stream);
    this.#parts.onStream(stream);
    if (end && !stream.closed) stream.events?.ended();
  }

  #onReset(id: number, payload: Buffer): void {
    if (payload.length !== 4) throw new ConnectionError(errorCodes.frameSize, `a reset of ${payload.length} bytes`);
    const nowMs = this.#parts.nowMs();
    const refilled = ((nowMs - this.#resets.sinceMs) / 1000) * RESETS_PER_SECOND_MAX;
    this.#resets = { count: Math.max(0, this.#resets.count - refilled) + 1, sinceMs: nowMs };
    if (this.#resets.count > RESETS_MAX) {
      throw new ConnectionError(errorCodes.enhanceYourCalm, 'too many RST_STREAM frames');
    }
    this.#findStream(id)?.close();
  }

  #onSettings(flags: number, payload: Buffer): void {
    if ((flags & frameFlags.ack) !== 0) return;
    if (payload.length % 6 !== 0)
      throw new ConnectionError(errorCodes.frameSize, `settings of ${payload.length} bytes`);
    for (let at = 0; at < payload.length; at += 6) {
      if (payload.readUInt16BE(at) !== settingIds.initialWindowSize) continue;
      const size = payload.readUInt32BE(at + 2);
      if (size > WINDOW_BYTES_MAX) throw new ConnectionError(errorCodes.flowControl, `a window of ${size} bytes`);
      for (const stream of this.#streams.values()) stream.sendWindow += size - this.#initialSendWindow;
      this.#initialSendWindow = size;
    }
    this.#out.frame(frameTypes.settings, frameFlags.ack, 0, EMPTY);
    this.#flushStreams();
  }

  #onPing(flags: number, payload: Buffer): void {
    if (payload.length !== 8) throw new ConnectionError(errorCodes.frameSize, `a ping of ${payload.length} bytes`);
    if ((flags & frameFlags.ack) !== 0) return;
    if (this.#parts.onPing(this.#streams.size > 0)) this.#out.frame(frameTypes.ping, frameFlags.ack, 0, payload);
    else throw new ConnectionError(errorCodes.enhanceYourCalm, 'too_many_pings');
  }

  #onWindowUpdate(id: number, payload: Buffer): void {
    if (payload.length !== 4) throw new ConnectionError(errorCodes.frameSize, `a window of ${payload.length} bytes`);
    const bytes = payload.readUInt32BE(0) & 0x7fff_ffff;
    if (id === 0) {
      this.sendWindow += bytes;
      if (bytes === 0 || this.sendWindow > WINDOW_BYTES_MAX) {
        throw new ConnectionError(bytes === 0 ? errorCodes.protocol : errorCodes.flowControl, 'invalid WINDOW_UPDATE');
      }
      this.#flushStreams();
      return;
    }
    const stream = this.#findStream(id);
    if (stream === undefined) return;
    stream.sendWindow += bytes;
    if (bytes === 0 || stream.sendWindow > WINDOW_BYTES_MAX) {
      stream.reset(bytes === 0 ? errorCodes.protocol : errorCodes.flowControl);
    } else if (stream.flush()) stream.events?.drained();
  }

  #flushStreams(): void {
    for (const stream of [...this.#streams.values()]) {
      if (this.sendWindow <= 0) return;
      if (stream.flush()) stream.events?.drained();
    }
  }

  /** Undefined if the stream is closed. */
  #findStream(id: number): Stream | undefined {
    if (id === 0 || id > this.#lastStream) throw new ConnectionError(errorCodes.protocol, `there is no stream ${id}`);
    return this.#streams.get(id);
  }

  #fail(error: ConnectionError): void {
    this.#parts.onError(error);
    const goAway = new ByteWriter(64);
    goAway.u32(this.#lastStream);
    goAway.u32(error.code);
    goAway.bytes(Buffer.from(error.message, 'latin1'));
    this.#out.frame(frameTypes.goAway, 0, 0, goAway.finish());
    this.#out.flush();
    this.#close();
    this.#socket.end();
  }
}

const EMPTY: Buffer = Buffer.alloc(0);

function unpadded(flags: number, payload: Buffer): Buffer {
  if ((flags & frameFlags.padded) === 0) return payload;
  const padding = payload[0];
  if (padding === undefined || padding + 1 > payload.length) {
    throw new ConnectionError(errorCodes.protocol, 'more padding than frame');
  }
  return payload.subarray(1, payload.length - padding);
}
