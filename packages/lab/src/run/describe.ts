import { formatDuration } from '@wherry/formats';
import type { ApiLoadRequest } from '../clients/request.ts';
import { CHOSEN_NODES, type Condition, type NodeChoice, type Step, timeFor } from '../experiments/experiment.ts';
import { redactCommand, redactDocument } from '../experiments/redact.ts';
import type { FaultRequest } from '../faults/request.ts';
import { rowOf } from '../steps/conditions.ts';

/** A one-line description of a step, for the terminal and the report. It lacks the values of Secrets. */
export function describeStep(step: Step): string {
  switch (step.kind) {
    case 'wait':
      return step.fromMs === step.toMs
        ? `wait ${formatDuration(step.fromMs)}`
        : `wait ${formatDuration(step.fromMs)} to ${formatDuration(step.toMs)}`;
    case 'fault': {
      const targets = step.request.targets.map((each) => (each === CHOSEN_NODES ? describeNodes(step.nodes) : each));
      return describeFault({ ...step.request, targets });
    }
    case 'load':
      return `load ${step.path}`;
    case 'drain':
      return `drain ${describeNodes(step)}, one by one`;
    case 'stop':
      return `end "${step.step}"`;
    case 'apply':
      return `apply ${shortList(step.objects.map(({ kind, metadata }) => `${kind} ${metadata?.name}`))}${step.fails ? ', until one is refused' : ''}`;
    case 'run':
      return `wherry ${redactCommand(step.command.trim())}${step.fails ? ' (is refused)' : ''}`;
    case 'clients':
      return describeClients(step.request);
    case 'traffic':
      return `send requests to Service ${step.service}`;
    case 'certificate':
      return `issue a certificate for Service ${step.service}`;
    case 'delete':
      return `delete ${step.object}`;
    case 'until':
      return `until ${describeCondition(step.condition)}`;
    case 'assert': {
      const forMs = timeFor(step.forMs, 'upstream');
      return `${forMs === 0 ? 'check' : `for ${formatDuration(forMs)}`}: ${describeCondition(step.condition)}`;
    }
    case 'parallel':
      return `${step.branches.length} branches in parallel`;
  }
}

function describeCondition(given: Condition): string {
  const condition = redactDocument(given) as Condition;
  return rowOf(condition).text(condition);
}

function describeNodes({ selector, count, worst }: NodeChoice = {}): string {
  const which = `${count === undefined ? 'all' : `${count} of the`} nodes${selector === undefined ? '' : ` with ${selector}`}`;
  return worst === undefined ? which : `the worst ${worst} among ${which}`;
}

function describeClients({
  clients,
  path,
  slowRead,
  method,
  rate,
  pattern,
  everyMs = 0,
  timeoutMs,
  retryMs,
}: ApiLoadRequest): string {
  const subject = (one: string, many: string) => `${clients} ${clients === 1 ? one : many}`;
  const timeout = timeoutMs === undefined ? '' : `, giving up after ${formatDuration(timeoutMs)}`;
  const retry = retryMs === undefined ? '' : `, retrying after ${formatDuration(retryMs)}`;
  if (pattern === undefined) {
    const who =
      method === undefined
        ? subject('client requests', 'clients request')
        : `${subject('client sends', 'clients send')} ${method}`;
    const pace = rate === undefined ? '' : `, ${clients === 1 ? '' : 'each '}${howOften(rate)} a second`;
    return `${who} ${path}${pace}${slowRead ? ', reading slowly' : ''}`;
  }
  switch (pattern) {
    case 'informer':
      return `${subject('informer follows', 'informers follow')} ${path}${timeout}${retry}`;
    case 'poller':
      return `${subject('client lists', 'clients list')} ${path} every ${formatDuration(everyMs)}${timeout}${retry}`;
    case 'heartbeat':
      return `${subject('node sends', 'nodes send')} heartbeats${timeout}${retry}`;
  }
}

const NAMED_MAX = 4;

const shortList = (names: readonly string[]): string =>
  names.length <= NAMED_MAX ? names.join(', ') : `${names.slice(0, 2).join(', ')} … ${names.at(-1)} (${names.length})`;

export function describeFault({ kind, targets, ...rest }: FaultRequest): string {
  const {
    delayMs,
    jitterMs,
    percent,
    skewMs,
    rate,
    oneWay,
    field,
    memory,
    resource,
    verb,
    status,
    times,
    after,
    expire,
  } = rest;
  const details = [
    delayMs === undefined ? '' : ` ${formatDuration(delayMs)}`,
    jitterMs === undefined ? '' : ` ±${formatDuration(jitterMs)}`,
    percent === undefined ? '' : ` ${percent} %`,
    skewMs === undefined ? '' : ` by ${formatDuration(skewMs)}`,
    rate === undefined ? '' : ` × ${rate}`,
    field === undefined ? '' : ` ${field}`,
    memory === undefined ? '' : ` ${memory}`,
    verb === undefined ? '' : ` ${verb}`,
    resource === undefined ? '' : ` ${resource}`,
    status === undefined ? '' : ` with ${status}`,
    times === undefined ? '' : `, ${howOften(times)}`,
    after === undefined ? '' : ` after ${after} ${after === 1 ? 'write' : 'writes'}`,
    expire === true ? ', then 410' : '',
  ];
  return `${kind} ${targets.join(oneWay === true ? ' → ' : ' ')}${details.join('')}`;
}

const howOften = (times: number): string => (times === 1 ? 'once' : `${times} times`);
