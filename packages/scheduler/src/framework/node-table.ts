import { amounts, type Node, type Stored, zoneKeyOf } from '@wherry/api';
import { assert, getOrInsert, setNewest } from '@wherry/formats';
import { PlacedTerms } from './placed-terms.ts';
import { PodCounts } from './pod-counts.ts';
import { imageName, type PodInfo } from './pod-info.ts';
import { TopologyColumn } from './topology-column.ts';

const ROWS_START = 64;
/** Pods choose the keys. The column that was used least recently is dropped, and made again when it is needed. */
const TOPOLOGIES_MAX = 64;

/** A resource column, with one number for each node. CPU is in millicores, the others in base units. */
type Column = 'cpu' | 'memory' | 'ephemeralStorage' | 'pods';

/** An image's size and the number of nodes that have it. */
export interface ImageState {
  readonly sizeBytes: number;
  /** The nodes that have the image. */
  readonly rows: Set<number>;
}

/**
 * All nodes and their pods, including assumed ones (upstream's NodeInfo), stored in typed-array columns so that
 * filtering a node takes a few array reads. A node is a row. Rows are updated in place, and reused after a node is
 * deleted.
 */
export class NodeTable {
  allocatable = newColumns(ROWS_START);
  requested = newColumns(ROWS_START);
  nonZeroCpu = new Float64Array(ROWS_START);
  nonZeroMemory = new Float64Array(ROWS_START);
  /** Undefined for a node that has pods but has not been observed. */
  readonly nodes: (Stored<Node> | undefined)[] = [];
  readonly names: string[] = [];
  readonly extendedAllocatable: Map<string, number>[] = [];
  readonly extendedRequested: Map<string, number>[] = [];
  readonly pods: Map<string, PodInfo>[] = [];
  readonly hostPorts: Map<string, number>[] = [];
  readonly images = new Map<string, ImageState>();
  /** The affinity terms of the placed pods. */
  readonly affinity = { required: new PlacedTerms(), preferred: new PlacedTerms() };
  readonly antiAffinity = { required: new PlacedTerms(), preferred: new PlacedTerms() };
  /** The rows of tainted and of cordoned nodes. Reading each Node object instead would cost a CPU cache miss. */
  readonly tainted = new Set<number>();
  readonly cordoned = new Set<number>();
  readonly counts = new PodCounts(this);
  readonly #rows = new Map<string, number>();
  readonly #imagesOf: (readonly string[])[] = [];
  readonly #free: number[] = [];
  readonly #topologies = new Map<string, TopologyColumn>();
  #order: Int32Array | undefined;

  rowOf(name: string): number | undefined {
    const row = this.#rows.get(name);
    return row === undefined || this.nodes[row] === undefined ? undefined : row;
  }

  /**
   * The rows of known nodes, interleaved by zone like upstream's nodeTree, so that a partial search covers all zones.
   */
  get order(): Int32Array {
    this.#order ??= this.#interleaveZones();
    return this.#order;
  }

  get rowsEnd(): number {
    return this.names.length;
  }

  setNode(node: Stored<Node>): void {
    const name = node.metadata.name;
    const row = this.#rowFor(name);
    const known = this.nodes[row];
    this.nodes[row] = node;
    if (known === undefined || zoneKeyOf(known) !== zoneKeyOf(node)) {
      this.#order = undefined;
    }
    const allocatable = amounts(node.status?.allocatable);
    this.allocatable.cpu[row] = allocatable['cpu'] ?? 0;
    this.allocatable.memory[row] = allocatable['memory'] ?? 0;
    this.allocatable.ephemeralStorage[row] = allocatable['ephemeral-storage'] ?? 0;
    this.allocatable.pods[row] = allocatable['pods'] ?? 0;
    this.extendedAllocatable[row] = new Map(Object.entries(allocatable));
    mark(this.tainted, row, (node.spec?.taints?.length ?? 0) > 0);
    mark(this.cordoned, row, node.spec?.unschedulable === true);
    this.#setImages(row, node);
    for (const column of this.#topologies.values()) {
      column.set(row, node.metadata.labels);
    }
  }

  removeNode(name: string): void {
    const row = this.#rows.get(name);
    if (row === undefined || this.nodes[row] === undefined) {
      return;
    }
    this.nodes[row] = undefined;
    this.#order = undefined;
    this.tainted.delete(row);
    this.cordoned.delete(row);
    this.#dropImages(row);
    for (const column of this.#topologies.values()) {
      column.set(row, undefined);
    }
    this.#freeIfEmpty(row);
  }

  addPod(pod: PodInfo, nodeName: string): void {
    const row = this.#rowFor(nodeName);
    const pods = this.pods[row];
    assert(pods !== undefined && !pods.has(pod.key), () => `Pod ${pod.key} is counted twice on ${nodeName}`);
    pods.set(pod.key, pod);
    this.#count(pod, row, 1);
  }

  removePod(key: string, nodeName: string): PodInfo | undefined {
    const row = this.#rows.get(nodeName);
    const pod = row === undefined ? undefined : this.pods[row]?.get(key);
    if (row === undefined || pod === undefined) {
      return undefined;
    }
    this.pods[row]?.delete(key);
    this.#count(pod, row, -1);
    const ports = this.pods[row]?.size === 0 ? this.hostPorts[row]?.size : 0;
    assert(ports === 0, () => `Node ${nodeName} has no pods, but ${ports} host ports are in use`);
    this.#freeIfEmpty(row);
    return pod;
  }

  /** The topology domains of a label key. */
  topology(key: string): TopologyColumn {
    let column = this.#topologies.get(key);
    if (column === undefined) {
      column = new TopologyColumn(key);
      for (let row = 0; row < this.rowsEnd; row++) {
        column.set(row, this.nodes[row]?.metadata.labels);
      }
    }
    setNewest(this.#topologies, key, column, TOPOLOGIES_MAX);
    return column;
  }

  #count(pod: PodInfo, row: number, sign: 1 | -1): void {
    const { requested } = this;
    add(requested.cpu, row, sign * pod.cpu);
    add(requested.memory, row, sign * pod.memory);
    add(requested.ephemeralStorage, row, sign * pod.ephemeralStorage);
    add(requested.pods, row, sign);
    add(this.nonZeroCpu, row, sign * pod.nonZeroCpu);
    add(this.nonZeroMemory, row, sign * pod.nonZeroMemory);
    for (const [name, amount] of pod.extended) {
      addTo(this.extendedRequested[row], name, sign * amount);
    }
    for (const port of pod.hostPorts) {
      addTo(this.hostPorts[row], `${port.protocol}/${port.port}/${port.ip}`, sign);
    }
    this.counts.changed(pod, row, sign);
    this.affinity.required.changed(pod.affinity.required, row, sign);
    this.affinity.preferred.changed(pod.affinity.preferred, row, sign);
    this.antiAffinity.required.changed(pod.antiAffinity.required, row, sign);
    this.antiAffinity.preferred.changed(pod.antiAffinity.preferred, row, sign);
  }

  #rowFor(name: string): number {
    const known = this.#rows.get(name);
    if (known !== undefined) {
      return known;
    }
    const row = this.#free.pop() ?? this.names.length;
    if (row >= this.nonZeroCpu.length) {
      this.#grow();
    }
    this.#rows.set(name, row);
    this.names[row] = name;
    this.nodes[row] = undefined;
    this.pods[row] = new Map();
    this.extendedAllocatable[row] = new Map();
    this.extendedRequested[row] = new Map();
    this.hostPorts[row] = new Map();
    this.#imagesOf[row] = [];
    return row;
  }

  #freeIfEmpty(row: number): void {
    if (this.nodes[row] !== undefined || (this.pods[row]?.size ?? 0) > 0) {
      return;
    }
    this.#rows.delete(this.names[row] ?? '');
    this.#free.push(row);
  }

  #grow(): void {
    const size = this.nonZeroCpu.length * 2;
    this.allocatable = grown(this.allocatable, size);
    this.requested = grown(this.requested, size);
    this.nonZeroCpu = longer(this.nonZeroCpu, size);
    this.nonZeroMemory = longer(this.nonZeroMemory, size);
  }

  #setImages(row: number, node: Stored<Node>): void {
    this.#dropImages(row);
    const images = new Map<string, number>();
    for (const { names, sizeBytes = 0 } of node.status?.images ?? []) {
      for (const name of names ?? []) {
        images.set(imageName(name), Number(sizeBytes));
      }
    }
    this.#imagesOf[row] = [...images.keys()];
    for (const [name, sizeBytes] of images) {
      getOrInsert(this.images, name, () => ({ sizeBytes, rows: new Set<number>() })).rows.add(row);
    }
  }

  #dropImages(row: number): void {
    for (const name of this.#imagesOf[row] ?? []) {
      const rows = this.images.get(name)?.rows;
      rows?.delete(row);
      if (rows?.size === 0) {
        this.images.delete(name);
      }
    }
    this.#imagesOf[row] = [];
  }

  #interleaveZones(): Int32Array {
    const zones = new Map<string, number[]>();
    for (const row of this.#rows.values()) {
      const node = this.nodes[row];
      if (node === undefined) {
        continue;
      }
      const zone = zoneKeyOf(node);
      const rows = zones.get(zone);
      if (rows === undefined) {
        zones.set(zone, [row]);
      } else {
        rows.push(row);
      }
    }
    const order: number[] = [];
    const longest = Math.max(0, ...[...zones.values()].map((rows) => rows.length));
    for (let position = 0; position < longest; position++) {
      for (const rows of zones.values()) {
        const row = rows[position];
        if (row !== undefined) {
          order.push(row);
        }
      }
    }
    return Int32Array.from(order);
  }
}

function mark(rows: Set<number>, row: number, isMember: boolean): void {
  if (isMember) {
    rows.add(row);
  } else {
    rows.delete(row);
  }
}

function newColumns(size: number): Record<Column, Float64Array<ArrayBuffer>> {
  return {
    cpu: new Float64Array(size),
    memory: new Float64Array(size),
    ephemeralStorage: new Float64Array(size),
    pods: new Float64Array(size),
  };
}

function grown(columns: Record<Column, Float64Array>, size: number): Record<Column, Float64Array<ArrayBuffer>> {
  return {
    cpu: longer(columns.cpu, size),
    memory: longer(columns.memory, size),
    ephemeralStorage: longer(columns.ephemeralStorage, size),
    pods: longer(columns.pods, size),
  };
}

function longer(column: Float64Array, size: number): Float64Array<ArrayBuffer> {
  const result = new Float64Array(size);
  result.set(column);
  return result;
}

function add(column: Float64Array, row: number, amount: number): void {
  column[row] = (column[row] ?? 0) + amount;
}

function addTo(amountsByName: Map<string, number> | undefined, name: string, amount: number): void {
  const sum = (amountsByName?.get(name) ?? 0) + amount;
  if (sum === 0) {
    amountsByName?.delete(name);
  } else {
    amountsByName?.set(name, sum);
  }
}
