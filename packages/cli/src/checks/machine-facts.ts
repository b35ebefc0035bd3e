import { accessSync, constants, existsSync, readdirSync, readFileSync, statfsSync, watch } from 'node:fs';
import { dirname } from 'node:path';
import { type Context, unlessCode } from '@wherry/clusters/home';
import { findSystemProgram } from '@wherry/daemon';
import { describeError, Failure, hasCode } from '@wherry/kubectl/failure';
import { runProgram } from '../host/run-program.ts';
import type { Cgroups, Disk, Firewall, PacketFilters, Resolver } from './machine-checks.ts';

const CGROUP = '/sys/fs/cgroup';

export function readCgroups(): Cgroups {
  const unified = `${CGROUP}/cgroup.controllers`;
  if (existsSync(unified)) {
    return { version: 2, controllers: readOrEmpty(unified).trim().split(' ') };
  }
  return { version: 1, controllers: existsSync(CGROUP) ? readdirSync(CGROUP).flatMap((name) => name.split(',')) : [] };
}

/** @returns why no file can be watched, if so */
export function probeInotify(): 'EMFILE' | 'ENOSPC' | undefined {
  try {
    watch('/').close();
    return undefined;
  } catch (error) {
    if (hasCode(error, 'EMFILE')) {
      return 'EMFILE';
    }
    if (hasCode(error, 'ENOSPC')) {
      return 'ENOSPC';
    }
    throw error;
  }
}

export function readResolver(): Resolver {
  const serversIn = (path: string): readonly string[] =>
    [...readOrEmpty(path).matchAll(/^nameserver\s+(\S+)/gm)].map(([, server = '']) => server);
  return { servers: serversIn('/etc/resolv.conf'), uplinks: serversIn('/run/systemd/resolve/resolv.conf') };
}

/** Disk usage of the folder, or of its nearest existing ancestor. */
export function readDisk(folder: string): Disk {
  if (!existsSync(folder)) {
    return readDisk(dirname(folder));
  }
  const { bavail, blocks, bsize } = statfsSync(folder);
  return { folder, freeBytes: bavail * bsize, sizeBytes: blocks * bsize, isWritable: isWritable(folder) };
}

export const hasUfw = (): boolean => /^ENABLED=yes/m.test(readOrEmpty('/etc/ufw/ufw.conf'));

/** Only root can read the firewall's rules. */
export async function readFirewall(context: Context): Promise<Firewall> {
  if (context.userId !== 0) {
    return { hasUfw: hasUfw(), dropsInput: undefined };
  }
  const [nft = '', iptables = ''] = await Promise.all([
    tryProgram(context, 'nft', ['list', 'chains']),
    tryProgram(context, 'iptables', ['-w', '5', '-S', 'INPUT']),
  ]);
  return { hasUfw: hasUfw(), dropsInput: /hook input .*policy drop/.test(nft) || /^-P INPUT DROP/m.test(iptables) };
}

export async function readPacketFilters(context: Context): Promise<PacketFilters> {
  const [nft, iptables] = await Promise.all(
    ['nft', 'iptables'].map((name) => tryProgram(context, name, ['--version'])),
  );
  return { nft, iptables, hasConntrack: findSystemProgram('conntrack', context.environment) !== undefined };
}

/** @returns undefined if the program is missing; its error message if it fails */
async function tryProgram(context: Context, name: string, args: readonly string[]): Promise<string | undefined> {
  const program = findSystemProgram(name, context.environment);
  if (program === undefined) {
    return undefined;
  }
  try {
    return (await runProgram(program, args, context)).trim();
  } catch (error) {
    if (error instanceof Failure) {
      return describeError(error);
    }
    throw error;
  }
}

const readOrEmpty = (path: string): string => unlessCode(['ENOENT', 'EACCES'], () => readFileSync(path, 'utf8')) ?? '';

function isWritable(folder: string): boolean {
  try {
    accessSync(folder, constants.W_OK);
    return true;
  } catch (error) {
    if (hasCode(error, 'EACCES', 'EROFS', 'EPERM')) {
      return false;
    }
    throw error;
  }
}
