import { createSocket } from 'node:dgram';
import { hasCode } from '@wherry/kubectl/failure';

/** The ports that clusters choose at random: above the usual ones, below NodePorts and what kernels give to clients. */
export const RANDOM_PORTS_FROM = 20_000;
export const RANDOM_PORTS_COUNT = 10_000;

/** To UDP ports that no server is configured with, and that a kernel skips for clients while they are bound. */
const OFFSET = 30_000;

/** Of this process; at most one for each port of the range. */
const reservations = new Map<number, Promise<boolean>>();

/**
 * Keeps other wherry processes from choosing a port until this one exits: seconds pass between the choice and the
 * daemon that listens. The lock is a bound UDP socket, so it works across users and homes and no crash leaves it behind.
 * @returns false when another process has reserved the port; true also for ports outside of the random range
 */
export async function reservePort(port: number): Promise<boolean> {
  if (port < RANDOM_PORTS_FROM || port >= RANDOM_PORTS_FROM + RANDOM_PORTS_COUNT) return true;
  const reservation = reservations.get(port) ?? bind(port + OFFSET);
  reservations.set(port, reservation);
  if (await reservation) return true;
  reservations.delete(port);
  return false;
}

/** Reserves every number in a cluster's `ports`, as far as others have not. */
export async function reservePorts(ports: unknown): Promise<void> {
  if (typeof ports === 'number') await reservePort(ports);
  else await Promise.all(Object.values(ports ?? {}).map(reservePorts));
}

function bind(port: number): Promise<boolean> {
  return new Promise((resolve, reject) => {
    const socket = createSocket('udp4').unref();
    socket.on('error', (error) => {
      socket.close();
      if (hasCode(error, 'EADDRINUSE') || hasCode(error, 'EACCES')) resolve(false);
      else reject(error);
    });
    socket.bind({ port, address: '127.0.0.1', exclusive: true }, () => resolve(true));
  });
}
