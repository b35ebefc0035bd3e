export interface PortRange {
  readonly from: number;
  /** The range includes this port. */
  readonly to: number;
}

/** @throws Error unless the text is `from-to` */
export function parsePortRange(text: string): PortRange {
  const [from, to] = text.split('-').map(Number);
  if (Number(to) > 65_535) {
    throw new Error(`the port range cannot be greater than 65535: ${text}`);
  }
  if (Number(to) < Number(from)) {
    throw new Error(`end port cannot be less than start port: ${text}`);
  }
  if (from === undefined || to === undefined || !(from >= 1 && to <= 65_535 && from <= to)) {
    throw new Error(`Cannot use ${JSON.stringify(text)} as node port range: it must look like 30000-32767`);
  }
  return { from, to };
}

/** A set of ports of one range. */
export class PortBitmap {
  readonly range: PortRange;
  /** The lowest bit of the first byte is the first port of the range. */
  readonly bytes: Uint8Array;

  constructor(range: PortRange, initial: Uint8Array = new Uint8Array()) {
    this.range = range;
    this.bytes = new Uint8Array(Math.ceil((range.to - range.from + 1) / 8));
    this.bytes.set(initial.subarray(0, this.bytes.length));
  }

  has(port: number): boolean {
    const offset = port - this.range.from;
    return (((this.bytes[offset >> 3] ?? 0) >> (offset & 7)) & 1) === 1;
  }

  /** A port outside the range is ignored. */
  set(port: number, isAllocated: boolean): void {
    const offset = port - this.range.from;
    const byte = this.bytes[offset >> 3];
    if (byte === undefined) {
      return;
    }
    const bit = 1 << (offset & 7);
    this.bytes[offset >> 3] = isAllocated ? byte | bit : byte & ~bit;
  }

  /** Returns a bitmap for another range, with the allocated ports that lie in that range. */
  within(range: PortRange): PortBitmap {
    if (range.from === this.range.from) {
      return new PortBitmap(range, this.bytes);
    }
    const shifted = new PortBitmap(range);
    for (let port = range.from; port <= range.to; port++) {
      shifted.set(port, this.has(port));
    }
    return shifted;
  }
}
