// A container's log as the bytes that it wrote. Docker stores a line of more than 16 KiB in pieces, each with a timestamp.

import { join } from 'node:path';
import { PassThrough, type Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import type { Clock } from '@wherry/daemon';
import { hasCode } from '@wherry/formats';
import type Docker from 'dockerode';
import type { ContainerInspectInfo, HostConfig } from 'dockerode';
import { readTail } from '../../host/files.ts';
import type { LogLimits, LogOptions } from '../runtime.ts';
import { followLog } from './follow-log.ts';
import { logPieces, logText, type UnterminatedCheck } from './log-pieces.ts';

/** Upstream's default limits. With less, a burst could be gone before the kubelet has copied it. */
const FILES_MIN = 5;
const TOTAL_BYTES_MIN = 50 << 20;
/** More than any disk holds. */
const TOTAL_BYTES_MAX = 2 ** 50;

/**
 * Lets the engine keep at least what the limits allow. The driver `local` keeps bytes; `json-file` replaces whatever is
 * not UTF-8.
 */
export function logConfig({ bytesMax, filesMax }: LogLimits): HostConfig['LogConfig'] {
  const files = Math.max(filesMax, FILES_MIN);
  const allowedBytes = bytesMax < 0 ? TOTAL_BYTES_MAX : Math.min(bytesMax * filesMax, TOTAL_BYTES_MAX);
  const fileBytes = Math.ceil(Math.max(allowedBytes, TOTAL_BYTES_MIN) / files);
  return { Type: 'local', Config: { 'max-size': String(fileBytes), 'max-file': String(files), compress: 'false' } };
}

/** @param dataRoot the engine's data directory */
export function logFile(info: ContainerInspectInfo, dataRoot: string): string {
  return info.LogPath || join(dataRoot, 'containers', info.Id, 'local-logs', 'container.log');
}

interface LogReaderParts {
  readonly docker: Docker;
  readonly dataRoot: string;
  readonly clock: Clock;
  readonly isRunning: () => Promise<boolean>;
}

export async function readLogs(
  { docker, dataRoot, clock, isRunning }: LogReaderParts,
  info: ContainerInspectInfo,
  options: LogOptions,
  signal: AbortSignal,
): Promise<Readable> {
  if (options.follow && !info.LogPath) {
    const followed = await followLog({ path: logFile(info, dataRoot), isRunning, clock }, options, signal);
    if (followed !== undefined) {
      return followed;
    }
  }
  const chunks = await logStream(docker, info.Id, options, signal);
  // The driver `json-file`, which has a `LogPath`, loses no line ends.
  const isUnterminated = info.LogPath ? async () => true : unterminatedIn(logFile(info, dataRoot));
  const output = new PassThrough();
  const text = logText(logPieces(chunks, info.Config.Tty), options.timestamps, isUnterminated);
  pipeline(text, output, { signal }).catch((error: Error) => output.destroy(error));
  return output;
}

/** dockerode's own `logs` reads everything into memory unless it follows; a log may be 50 MB. */
function logStream(docker: Docker, id: string, options: LogOptions, signal: AbortSignal): Promise<Readable> {
  const request = {
    path: `/containers/${id}/logs?`,
    method: 'GET',
    isStream: true,
    options: {
      stdout: true,
      stderr: true,
      follow: options.follow,
      timestamps: true,
      ...(options.tailLines !== undefined && { tail: options.tailLines }),
      ...(options.sinceMs !== undefined && { since: options.sinceMs / 1000 }),
    },
    abortSignal: signal,
    statusCodes: { 200: true, 404: 'no such container', 409: 'dead or marked for removal', 500: 'server error' },
  };
  return new Promise((resolve, reject) => {
    docker.modem.dial(request, (error: unknown, stream: unknown) => {
      if (error) {
        reject(error);
      } else {
        resolve(stream as Readable);
      }
    });
  });
}

/** Enough for the last entry of standard output and that of standard error. */
const TAIL_BYTES = 40 << 10;

/** Looks for the piece at the end of the driver's file, whose entries are protobuf messages (moby's logdriver.LogEntry). */
function unterminatedIn(path: string): UnterminatedCheck {
  return async ({ timestamp, content }) => {
    const tail = await tailOf(path);
    if (tail === undefined) {
      return undefined;
    }
    const wholeSeconds = timestamp.trim().replace(/\.\d+/, '');
    const nanos = BigInt(Date.parse(wholeSeconds)) * 1_000_000n + BigInt(timestamp.slice(20, 29));
    // time_nano, line, partial = true and the tag of partial_log_metadata.
    const head = Buffer.from([0x10, ...varint(nanos), 0x1a, ...varint(BigInt(content.length))]);
    const entry = Buffer.concat([head, content, Buffer.from([0x20, 0x01, 0x2a])]);
    const at = tail.lastIndexOf(entry);
    // After its length, the metadata of a line's last piece begins with `last = true`.
    return at >= 0 && tail[at + entry.length + 1] !== 0x08;
  };
}

function varint(value: bigint): readonly number[] {
  return value < 0x80n ? [Number(value)] : [Number(value & 0x7fn) | 0x80, ...varint(value >> 7n)];
}

/** undefined where this process does not see the engine's files. */
function tailOf(path: string): Promise<Buffer | undefined> {
  return readTail(path, TAIL_BYTES).catch((error: unknown): undefined => {
    if (!hasCode(error, 'ENOENT', 'EACCES')) {
      throw error;
    }
  });
}
