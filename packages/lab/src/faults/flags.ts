import { didYouMean, ownValue, parseDuration } from '@wherry/formats';
import { REQUESTS_MAX } from './client-faults.ts';
import { formerFaultNames } from './migrate.ts';
import { allFaultNames, checkRequest, type FaultRequest, isFaultName } from './request.ts';

/** The flags of `fault add`, not yet parsed. */
export interface FaultFlags {
  readonly for: string;
  readonly delay?: string;
  readonly jitter?: string;
  readonly percent?: string;
  readonly skew?: string;
  readonly rate?: string;
  readonly oneWay?: true;
  readonly field?: string;
  readonly memory?: string;
  readonly resource?: string;
  readonly verb?: string;
  readonly status?: string;
  readonly times?: string;
  readonly after?: string;
  readonly expire?: true;
}

export const FAULT_MS_MAX = 3_600_000;

/** @throws Error for an unknown kind or invalid flags */
export function parseFaultFlags(kind: string, targets: readonly string[], flags: FaultFlags): FaultRequest {
  const newName = ownValue(formerFaultNames, kind);
  if (newName !== undefined) {
    throw new Error(`There is no fault "${kind}": it is now called "${newName}"`);
  }
  if (!isFaultName(kind)) {
    const advice = didYouMean(kind, allFaultNames) ?? `: there are ${allFaultNames.join(', ')}`;
    throw new Error(`There is no fault "${kind}"${advice}`);
  }
  const forMs = parseDurationFlag('--for', flags.for);
  if (forMs <= 0 || forMs > FAULT_MS_MAX) {
    throw new Error('--for must be more than 0 and at most 1h');
  }
  const request: FaultRequest = {
    kind,
    targets,
    forMs,
    ...(flags.delay === undefined ? {} : { delayMs: parseDurationFlag('--delay', flags.delay) }),
    ...(flags.jitter === undefined ? {} : { jitterMs: parseDurationFlag('--jitter', flags.jitter) }),
    ...(flags.percent === undefined ? {} : { percent: parseNumberFlag('--percent', flags.percent, 0, 100) }),
    ...(flags.skew === undefined ? {} : { skewMs: parseDurationFlag('--skew', flags.skew) }),
    ...(flags.rate === undefined ? {} : { rate: parseNumberFlag('--rate', flags.rate, 0.01, 100) }),
    ...(flags.oneWay === undefined ? {} : { oneWay: true }),
    ...(flags.field === undefined ? {} : { field: flags.field }),
    ...(flags.memory === undefined ? {} : { memory: flags.memory }),
    ...(flags.resource === undefined ? {} : { resource: flags.resource }),
    ...(flags.verb === undefined ? {} : { verb: flags.verb }),
    ...(flags.status === undefined ? {} : { status: parseCountFlag('--status', flags.status, 400, 599) }),
    ...(flags.times === undefined ? {} : { times: parseCountFlag('--times', flags.times, 1, REQUESTS_MAX) }),
    ...(flags.after === undefined ? {} : { after: parseCountFlag('--after', flags.after, 0, REQUESTS_MAX) }),
    ...(flags.expire === undefined ? {} : { expire: true }),
  };
  checkRequest(request);
  return request;
}

function parseDurationFlag(flag: string, text: string): number {
  const ms = parseDuration(text);
  if (ms === undefined) {
    throw new Error(`${flag} is "${text}", must be a duration such as 200ms, 10s or 1m30s`);
  }
  return ms;
}

function parseNumberFlag(flag: string, text: string, min: number, max: number): number {
  const value = Number(text);
  if (text.trim() === '' || !(value >= min && value <= max)) {
    throw new Error(`${flag} is "${text}", must be from ${min} to ${max}`);
  }
  return value;
}

function parseCountFlag(flag: string, text: string, min: number, max: number): number {
  const value = parseNumberFlag(flag, text, min, max);
  if (!Number.isInteger(value)) {
    throw new Error(`${flag} is "${text}", must be a whole number`);
  }
  return value;
}
