import { Exit } from '@wherry/kubectl/failure';
import { type Context, columnsOf, fitTable, wrapAfter } from '@wherry/kubectl/portable';
import type { Cluster, ClusterStatus, DaemonStatus, StatusTable } from '@wherry/lab';
import { describeFailures, mitigatedNote, restartColumns, restartRows } from '@wherry/presets';
import { faultLines, faultStatuses } from './active-faults.ts';

const NOT_HEALTHY_CODE = 2;

/** @throws Exit unless everything is healthy or JSON is asked for */
export async function showStatus(context: Context, cluster: Cluster, output: 'json' | undefined): Promise<void> {
  const { terminal, clock } = context;
  const status = await cluster.status();
  const { failures, mitigations } = await cluster.setup();
  const { daemons, isIntact, resumeWith, hosts, notes = [], warnings = [] } = status;
  const healthy = isIntact && resumeWith === undefined && daemons.every((daemon) => daemon.healthy);
  for (const warning of warnings) {
    terminal.err(`Warning: ${warning}`);
  }
  if (output === 'json') {
    const faults = faultStatuses(cluster.faults, clock.now());
    terminal.out(JSON.stringify({ healthy, daemons, ...status.fields, failures, mitigations, faults }, undefined, 2));
    return;
  }

  const parts: (string | StatusTable)[] = [];
  if (resumeWith === undefined) {
    const exited = { header: restartColumns, rows: restartRows(daemons, clock.now()) };
    parts.push(hosts ?? '', daemonTable(status), exited, ...notes);
    const mode = failures === undefined ? [] : [describeFailures({ failures, mitigations })];
    parts.push([...mode, ...(failures === 'mitigated' ? [mitigatedNote(cluster)] : [])].join('\n'));
  } else {
    parts.push(`Cluster "${cluster.name}" is down: ${resumeWith} resumes it`, ...notes);
  }
  parts.push(faultLines(cluster.faults, clock.now()).join('\n'));
  const texts = parts.map((part) => draw(part, columnsOf(context)));
  terminal.out(texts.filter((text) => text !== '').join('\n\n'));
  if (!healthy) {
    throw new Exit(NOT_HEALTHY_CODE);
  }
}

/** @param width undefined for a pipe */
function draw(part: string | StatusTable, width: number | undefined): string {
  if (typeof part === 'string') {
    return wrapAfter('', part, width ?? Number.POSITIVE_INFINITY);
  }
  return part.rows.length === 0 ? '' : fitTable(part.header, part.rows, width, part.expendable);
}

function daemonTable({ daemons, columns = [] }: ClusterStatus): StatusTable {
  return {
    header: ['NAME', 'KIND', 'PID', 'STATUS', 'LEADER', 'ADDRESSES', ...columns.map(({ header }) => header)],
    rows: daemons.map((daemon, index) => [...rowOf(daemon), ...columns.map(({ cells }) => cells[index] ?? '-')]),
    expendable: columns.length === 0 ? ['KIND'] : ['KIND', 'PID', 'ADDRESSES'],
  };
}

function rowOf({ name, kind, pid, state, healthy, isUnanswered, leader, addresses }: DaemonStatus): readonly string[] {
  const ofRunning = isUnanswered ? 'no answer' : 'unhealthy';
  const problem = state === 'running' ? ofRunning : state;
  return [name, kind, String(pid || '-'), healthy ? 'healthy' : problem, leader ? 'yes' : '', addresses.join(',')];
}
