import { createSocket } from 'node:dgram';
import { hasCode } from '@wherry/kubectl/failure';

/** The range for randomly chosen ports: above the default ports, below NodePorts and ephemeral ports. */
export const RANDOM_PORTS_FROM = 20_000;
export const RANDOM_PORTS_COUNT = 10_000;

/** Maps a TCP port to its UDP lock port. No server uses those, and the kernel skips bound ones when assigning ports. */
const OFFSET = 30_000;

/** The UDP lock port of the first subnet. The lock ports of TCP ports end below it. */
const FIRST_SUBNET_LOCK = RANDOM_PORTS_FROM + RANDOM_PORTS_COUNT + OFFSET;

const FIRST_POD_RANGE_LOCK = FIRST_SUBNET_LOCK + 1_000;

/** This process's reservations, at most one per lock port. */
const reservations = new Map<number, Promise<boolean>>();

/**
 * Keeps other wherry processes from choosing a port until this one exits, because seconds pass between choosing a port
 * and listening on it. The lock is a bound UDP socket, so it works across users and homes, and a crash releases it.
 * @returns false if another process has reserved the port; true for any port above the random range
 */
export async function reservePort(port: number): Promise<boolean> {
  if (port >= RANDOM_PORTS_FROM + RANDOM_PORTS_COUNT) {
    return true;
  }
  return reserve(port + OFFSET);
}

/** Works like `reservePort`, but reserves one of the 768 subnets that clusters choose from. */
export const reserveSubnetNumber = (index: number): Promise<boolean> => reserve(FIRST_SUBNET_LOCK + index);

/** The same for one of the fewer than 256 ranges for pods. */
export const reservePodRangeNumber = (index: number): Promise<boolean> => reserve(FIRST_POD_RANGE_LOCK + index);

async function reserve(lockPort: number): Promise<boolean> {
  const reservation = reservations.get(lockPort) ?? bind(lockPort);
  reservations.set(lockPort, reservation);
  if (await reservation) {
    return true;
  }
  reservations.delete(lockPort);
  return false;
}

/** Reserves every number in a cluster's `ports`, skipping those that another process holds. */
export async function reservePorts(ports: unknown): Promise<void> {
  await Promise.all(portsIn(ports).map(reservePort));
}

/** All numbers in a structure of objects and arrays, such as a cluster's `Ports`. */
export function portsIn(ports: unknown): readonly number[] {
  if (typeof ports === 'number') {
    return [ports];
  }
  if (typeof ports !== 'object' || ports === null) {
    return [];
  }
  return Object.values(ports).flatMap(portsIn);
}

function bind(port: number): Promise<boolean> {
  return new Promise((resolve, reject) => {
    const socket = createSocket('udp4').unref();
    socket.on('error', (error) => {
      socket.close();
      if (hasCode(error, 'EADDRINUSE', 'EACCES')) {
        resolve(false);
      } else {
        reject(error);
      }
    });
    socket.bind({ port, address: '127.0.0.1', exclusive: true }, () => resolve(true));
  });
}
