// The text tables under /debug/api_priority_and_fairness.
// Upstream: k8s.io/apiserver/pkg/util/flowcontrol/apf_controller_debug.go.

import { groupVersion } from '@wherry/api';
import type { Level, Levels } from './fairness/levels.ts';
import type { Ticket } from './fairness/queue-set.ts';

type Row = readonly (string | number | boolean)[];

export interface DumpMoment {
  /** The same instant on the queues' monotonic clock and on the wall clock. */
  readonly nowSeconds: number;
  readonly nowMs: number;
}

/** The table of this name; undefined if there is none. Waiting requests are listed, executing ones only counted. */
export function flowDump(name: string, levels: Levels, moment: DumpMoment, withDetails: boolean): string | undefined {
  const all = [...levels.byName].sort(([left], [right]) => (left < right ? -1 : 1));
  switch (name) {
    case 'dump_priority_levels':
      return table(levelHeader, all.map(levelRow));
    case 'dump_queues':
      return table(queueHeader, all.flatMap(queueRows));
    case 'dump_requests':
      return table(
        [...requestHeader, ...(withDetails ? detailsHeader : [])],
        all.flatMap((level) => requestRows(level, moment, withDetails)),
      );
    default:
      return undefined;
  }
}

const levelHeader = [
  'PriorityLevelName',
  'ActiveQueues',
  'IsIdle',
  'IsQuiescing',
  'WaitingRequests',
  'ExecutingRequests',
  'DispatchedRequests',
  'RejectedRequests',
  'TimedoutRequests',
  'CancelledRequests',
];

function levelRow([name, { queues, totals }]: readonly [string, Level]): Row {
  const { cancelled, dispatched, ended, rejected, timedOut } = totals;
  const waiting = queues?.waiting ?? 0;
  const executing = dispatched - ended;
  const active = queues?.lengths.filter((length) => length > 0).length ?? 0;
  const isIdle = waiting + executing === 0;
  // A deleted level is removed at once, so none is ever quiescing.
  return [name, active, isIdle, false, waiting, executing, dispatched, rejected, timedOut, cancelled];
}

const queueHeader = [
  'PriorityLevelName',
  'Index',
  'PendingRequests',
  'ExecutingRequests',
  'SeatsInUse',
  'NextDispatchR',
];

function queueRows([name, { queues }]: readonly [string, Level]): readonly Row[] {
  return (queues?.queues ?? []).map(({ waiting, running, seatsInUse, nextStart }, index) => [
    name,
    index,
    waiting.length,
    running,
    seatsInUse,
    `${nextStart.toFixed(8)}ss`,
  ]);
}

const requestHeader = [
  'PriorityLevelName',
  'FlowSchemaName',
  'QueueIndex',
  'RequestIndexInQueue',
  'FlowDistingsher',
  'ArriveTime',
  'InitialSeats',
];
const detailsHeader = ['UserName', 'Verb', 'APIPath', 'Namespace', 'Name', 'APIVersion', 'Resource', 'SubResource'];

function requestRows([name, { queues }]: readonly [string, Level], moment: DumpMoment, withDetails: boolean) {
  return (queues?.queues ?? []).flatMap(({ waiting }, queueIndex) =>
    waiting.map((ticket, index): Row => {
      const { flow, seats } = ticket.request;
      const cut = flow.indexOf('/');
      const arrivedMs = moment.nowMs - (moment.nowSeconds - ticket.arrivedSeconds) * 1000;
      const arrived = new Date(arrivedMs).toISOString();
      const row = [name, flow.slice(0, cut), queueIndex, index, flow.slice(cut + 1), arrived, seats];
      return withDetails ? [...row, ...detailsOf(ticket)] : row;
    }),
  );
}

function detailsOf({ request: { info, userName } }: Ticket): Row {
  return [
    userName,
    info.verb,
    info.path,
    info.namespace,
    info.name,
    groupVersion(info),
    info.resource,
    info.subresource,
  ];
}

/** Aligned, comma-separated columns, as upstream prints them. */
function table(header: readonly string[], rows: readonly Row[]): string {
  const cells = [header, ...rows].map((row) =>
    row.map((cell, index) => (index < row.length - 1 ? `${cell},` : `${cell}`)),
  );
  const widths = header.map((_, column) => Math.max(7, ...cells.map((row) => row[column]?.length ?? 0)));
  return cells
    .map((row) => `${row.map((cell, column) => cell.padEnd(widths[column] ?? 0)).join(' ')}`.trimEnd())
    .join('\n')
    .concat('\n');
}
