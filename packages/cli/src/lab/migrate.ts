// Turns the saved runs and studies of earlier releases into today's. Up to 0.7.0, a command without `--failures` meant `mitigated`.
import { migrateFaultName, type Outage, type RunResult, type Study, type TimelineEvent } from '@wherry/lab';

type ExpectationResult = RunResult['expectations'][number];

const hasOption = (command: string, name: string): boolean => new RegExp(` --${name}[ =]`).test(command);

/** A command that names a cluster takes the mode from that cluster. */
function asMitigated(command: string): string {
  const hasMode = ['failures', 'cluster', 'kubeconfig'].some((name) => hasOption(command, name));
  if (hasMode) {
    return command;
  }
  return command.replace(/ lab run /, ' lab run --failures mitigated ');
}

/** A run as any release has saved it. */
export interface StoredRun extends Omit<RunResult, 'description' | 'expectations'> {
  readonly description?: string;
  readonly learn?: string;
  readonly expectations: readonly StoredExpectation[];
}

interface StoredExpectation extends Omit<ExpectationResult, 'name'> {
  readonly name?: string;
  readonly what?: string;
}

export function migrateRun({ learn = '', ...stored }: StoredRun): RunResult {
  const run = { description: learn, ...stored, expectations: stored.expectations.map(migrateExpectation) };
  return { ...withMode(run), events: run.events.map(withFields), outages: run.outages.map(migrateOutage) };
}

function migrateExpectation({ what = '', ...stored }: StoredExpectation): ExpectationResult {
  return { name: what, ...stored };
}

function migrateOutage(outage: Outage): Outage {
  return outage.kind === undefined ? outage : { ...outage, kind: migrateFaultName(outage.kind) };
}

/** Who has made a plan or a request, and how that was answered, stood only in the event's text. */
function withFields(event: TimelineEvent): TimelineEvent {
  const { kind, text, atMs, read } = event;
  // The plans of upstream's programs have read nothing, and name no controller.
  if (kind === 'plan' && read !== undefined && event.controller === undefined) {
    const [, controller, key] = /^(\S+) (.*?): /.exec(text) ?? [];
    return controller === undefined || key === undefined ? event : { ...event, controller, key };
  }
  const words = kind === 'request' ? /^(.*) \((.*)\): (\S+) (\S+?)(?:, answered with (\d+))?$/.exec(text) : null;
  if (words === null) {
    return event;
  }
  const [, user = '', program = '', verb = '', path = '', code] = words;
  const refused = code !== undefined && ({ isRefused: true, code: Number(code) } as const);
  return { ...event, request: { user, program, verb, path, receivedMs: atMs, ...refused, ...event.request } };
}

/** Up to 0.2 there was only the mitigated mode, and no record names it. The mode of another Kubernetes is unknown. */
function withMode(run: RunResult): RunResult {
  if (run.failures !== undefined || hasOption(run.command, 'kubeconfig')) {
    return run;
  }
  return { ...run, failures: 'mitigated', command: asMitigated(run.command) };
}

/** A study has its mode as text, and its commands as the user gave them. */
export function migrateStudy(study: Study): Study {
  if (!study.mode.split(', ').includes('failures mitigated')) {
    return study;
  }
  const runs = study.runs.map((run) => ({ ...run, command: asMitigated(run.command) }));
  return { ...study, command: asMitigated(study.command), runs };
}
