// The parameters of `own-service`, as its code needs them.
import { milliValue, quantityValue } from '@wherry/api';
import { parseDuration } from '@wherry/formats';
import { type GivenValues, type ParameterValues, quoted } from '../experiments/parameters.ts';
import { BadExperiment } from '../experiments/read-file.ts';
import { type Bounds, parseBounds } from '../workloads/bounds.ts';

export interface Settings {
  readonly manifests: string;
  readonly service: string;
  /** Absent unless the user has set it. */
  readonly namespace?: string;
  /** The number of nodes, not counting node-1. */
  readonly workers: number;
  readonly zones: number;
  /** The room on each node, with `cpu` in millicores and `memory` in bytes. */
  readonly room: { readonly cpu: number; readonly memory: number };
  readonly volumes: 'zonal' | 'local';
  readonly rebootMs: number;
  readonly patienceMs: number;
  readonly bounds: Bounds;
}

/** A fault ends after an hour. */
const PATIENCE_MS_MAX = 55 * 60_000;

/** @throws BadExperiment for a value that does not fit */
export function readSettings(values: ParameterValues, given: GivenValues): Settings {
  const textOf = (name: string) => String(values[name]);
  const read = <T>(name: string, wanted: string, parse: (text: string) => T | undefined): T => {
    const value = parse(textOf(name));
    if (value === undefined) {
      throw new BadExperiment(`own-service: ${name} is ${quoted(textOf(name))}, must be ${wanted}`);
    }
    return value;
  };
  const timeWithin = (msMin: number, msMax: number) => (text: string) => {
    const ms = parseDuration(text);
    return ms !== undefined && ms >= msMin && ms <= msMax ? ms : undefined;
  };
  const quantity = (amountOf: (text: string) => number) => (text: string) =>
    /^\d+(\.\d+)?([mkMGT]|[KMGT]i)?$/.test(text) ? amountOf(text) : undefined;
  const anyTime = timeWithin(0, Number.POSITIVE_INFINITY);
  return {
    manifests: textOf('manifests'),
    service: textOf('service'),
    ...('namespace' in given && { namespace: textOf('namespace') }),
    workers: read('nodes', '2 or more, since node-1 gets no pods', (text) => (+text >= 2 ? +text - 1 : undefined)),
    zones: Number(values['zones']),
    room: {
      cpu: read('cpu', 'a quantity such as 4', quantity(milliValue)),
      memory: read('memory', 'a quantity such as 8Gi', quantity(quantityValue)),
    },
    volumes: read('volumes', 'zonal or local', (text) => (text === 'zonal' || text === 'local' ? text : undefined)),
    rebootMs: read('reboot', 'a time such as 1m', anyTime),
    patienceMs: read('patience', 'a time from 1s to 55m', timeWithin(1_000, PATIENCE_MS_MAX)),
    bounds: read(
      'bound',
      'a time such as 30s, times for workloads as in "30s web:10s cache:none", first, or none',
      parseBounds,
    ),
  };
}
