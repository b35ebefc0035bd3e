import { createSocket } from 'node:dgram';
import { hasCode } from '@wherry/kubectl/failure';

/** The range for randomly chosen ports: above the default ports, below NodePorts and ephemeral ports. */
export const RANDOM_PORTS_FROM = 20_000;
export const RANDOM_PORTS_COUNT = 10_000;

/** Maps a TCP port to its UDP lock port. No server uses those, and the kernel skips bound ones when assigning ports. */
const OFFSET = 30_000;

/** This process's reservations, at most one per port of the range. */
const reservations = new Map<number, Promise<boolean>>();

/**
 * Keeps other wherry processes from choosing a port until this one exits, because seconds pass between choosing a port
 * and listening on it. The lock is a bound UDP socket, so it works across users and homes, and a crash releases it.
 * @returns false if another process has reserved the port; true for any port outside the random range
 */
export async function reservePort(port: number): Promise<boolean> {
  if (port < RANDOM_PORTS_FROM || port >= RANDOM_PORTS_FROM + RANDOM_PORTS_COUNT) return true;
  const reservation = reservations.get(port) ?? bind(port + OFFSET);
  reservations.set(port, reservation);
  if (await reservation) return true;
  reservations.delete(port);
  return false;
}

/** Reserves every number in a cluster's `ports`, skipping those that another process holds. */
export async function reservePorts(ports: unknown): Promise<void> {
  if (typeof ports === 'number') await reservePort(ports);
  else await Promise.all(Object.values(ports ?? {}).map(reservePorts));
}

function bind(port: number): Promise<boolean> {
  return new Promise((resolve, reject) => {
    const socket = createSocket('udp4').unref();
    socket.on('error', (error) => {
      socket.close();
      if (hasCode(error, 'EADDRINUSE', 'EACCES')) resolve(false);
      else reject(error);
    });
    socket.bind({ port, address: '127.0.0.1', exclusive: true }, () => resolve(true));
  });
}
