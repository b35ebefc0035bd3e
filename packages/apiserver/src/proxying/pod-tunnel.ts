// Connects to pods through their kubelets' port forwarding, for an API server outside the pod network.

import { Duplex } from 'node:stream';
import { resources, serviceUnavailable } from '@wherry/api';
import { TlsAgent, TlsClient } from '@wherry/daemon';
import { formatHostPort } from '@wherry/formats';
import { WebSocket } from 'ws';
import type { ObjectReader } from '../cache/object-reader.ts';
import { portForwardPath } from './kubelet-paths.ts';
import { type KubeletOptions, kubeletAddress, kubeletTls } from './kubelets.ts';
import type { PodName } from './outbound.ts';

const PROTOCOL = 'v4.channel.k8s.io';
const DATA = 0;
const ERROR = 1;
/** A channel's first message starts with the channel number and the two-byte port. */
const HEADER_BYTES = 3;

export interface TunnelOptions {
  readonly kubelets: KubeletOptions;
  readonly reader: ObjectReader;
}

export class PodTunnels {
  readonly #kubelets: KubeletOptions;
  readonly #reader: ObjectReader;
  readonly #tls: TlsClient;

  constructor({ kubelets, reader }: TunnelOptions) {
    this.#kubelets = kubelets;
    this.#reader = reader;
    this.#tls = new TlsClient(kubeletTls(kubelets));
  }

  /**
   * The stream emits `connect` after the handshake.
   * @throws StatusError ServiceUnavailable when the pod has no node
   */
  open({ namespace, name }: PodName, port: number): Duplex {
    const pod = this.#reader.read(resources.pods, namespace, name);
    const node = this.#reader.read(resources.nodes, '', pod?.spec?.nodeName ?? '');
    if (pod === undefined || node === undefined) {
      throw serviceUnavailable(`pod ${namespace}/${name} is on no node`);
    }
    const kubelet = kubeletAddress(node, this.#kubelets);
    // Port forwarding also reaches servers on the pod's loopback, which a connection to its address must not.
    const path = `${portForwardPath(pod, new URLSearchParams({ ports: String(port) }))}&podAddressOnly=true`;
    const options = { agent: new TlsAgent(this.#tls), perMessageDeflate: false };
    return new PodTunnel(
      new WebSocket(`wss://${formatHostPort(kubelet.host, kubelet.port)}${path}`, [PROTOCOL], options),
    );
  }
}

class PodTunnel extends Duplex {
  readonly #socket: WebSocket;
  readonly #begun = new Set<number>();

  constructor(socket: WebSocket) {
    // The protocol has no half-close.
    super({ allowHalfOpen: false });
    this.#socket = socket;
    socket.on('open', () => this.emit('connect'));
    socket.on('message', (data: Buffer) => this.#received(data));
    socket.on('error', (error) => this.destroy(error));
    socket.on('close', () => this.push(null));
  }

  #received(data: Buffer): void {
    const channel = data[0] ?? DATA;
    const payload = data.subarray(this.#begun.has(channel) ? 1 : HEADER_BYTES);
    this.#begun.add(channel);
    if (payload.length === 0) {
      return;
    }
    if (channel === ERROR) {
      this.destroy(new Error(payload.toString('utf8')));
    } else if (!this.push(payload)) {
      this.#socket.pause();
    }
  }

  override _read(): void {
    if (this.#socket.isPaused) {
      this.#socket.resume();
    }
  }

  override _write(chunk: Buffer, _encoding: BufferEncoding, done: (error?: Error | null) => void): void {
    const send = () => this.#socket.send(Buffer.concat([Buffer.of(DATA), chunk]), done);
    if (this.#socket.readyState === WebSocket.CONNECTING) {
      this.#socket.once('open', send);
    } else {
      send();
    }
  }

  override _destroy(error: Error | null, done: (error?: Error | null) => void): void {
    this.#socket.terminate();
    done(error);
  }
}
