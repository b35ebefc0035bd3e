// Turns the saved runs and studies of earlier releases into today's. Up to 0.7.0, a command without `--failures` meant `mitigated`.
import { migrateFaultName, type Outage, type RunResult, type Study, type TimelineEvent } from '@wherry/lab';

const hasOption = (command: string, name: string): boolean => new RegExp(` --${name}[ =]`).test(command);

/** A command that names a cluster takes the mode from that cluster. */
function asMitigated(command: string): string {
  const hasMode = ['failures', 'cluster', 'kubeconfig'].some((name) => hasOption(command, name));
  if (hasMode) {
    return command;
  }
  return command.replace(/ lab run /, ' lab run --failures mitigated ');
}

/** A part of a record, of which some release has not saved these members. */
type Lacking<T, Key extends keyof T> = Omit<T, Key> & Partial<Pick<T, Key>>;

type Expectation = RunResult['expectations'][number];
type Invariant = RunResult['invariants'][number];
type Outcomes = RunResult['writes'];
type StoredExpectation = Lacking<Expectation, 'name' | 'measure'> & { readonly what?: string };
type StoredInvariant = Lacking<Invariant, 'id' | 'verdict'>;
type StoredOutcomes = Lacking<Outcomes, 'tookMs' | 'failedAfterMs'>;

interface StoredParts {
  /** Records of 0.7.0 and earlier have `description` under this name. */
  readonly learn?: string;
  readonly expectations: readonly StoredExpectation[];
  readonly invariants: readonly StoredInvariant[];
  readonly outages: readonly Lacking<Outage, 'kind'>[];
  readonly writes: StoredOutcomes;
  readonly traffic?: StoredOutcomes;
}

type LaterMember = 'description' | 'verdict' | 'effects' | 'faults' | 'timers' | 'observations' | 'exits';

/** A run as any release has saved it. */
export type StoredRun = Lacking<Omit<RunResult, keyof StoredParts>, LaterMember> & StoredParts;

export function migrateRun({ learn = '', traffic, ...stored }: StoredRun): RunResult {
  return withMode({
    description: learn,
    verdict: stored.held ? 'passed' : 'failed',
    effects: [],
    faults: [],
    timers: [],
    observations: [],
    exits: [],
    ...stored,
    expectations: stored.expectations.map(migrateExpectation),
    invariants: stored.invariants.map(migrateInvariant),
    outages: stored.outages.map(migrateOutage),
    writes: migrateOutcomes(stored.writes),
    ...(traffic && { traffic: migrateOutcomes(traffic) }),
    events: stored.events.map(withFields),
  });
}

/** Records of 0.7.0 and earlier have an expectation's name in `what`. */
function migrateExpectation({ what = '', ...stored }: StoredExpectation): Expectation {
  return { name: what, measure: 'time', ...stored };
}

/** The first release knew an invariant only by its text. */
function migrateInvariant(stored: StoredInvariant): Invariant {
  const { what, problems, unchecked } = stored;
  const withoutProblems = unchecked === undefined ? 'held' : 'not-checked';
  return { id: what, verdict: problems.length > 0 ? 'violated' : withoutProblems, ...stored };
}

function migrateOutage({ kind = 'unknown', ...stored }: Lacking<Outage, 'kind'>): Outage {
  return { ...stored, kind: migrateFaultName(kind) };
}

function migrateOutcomes(stored: StoredOutcomes): Outcomes {
  return { tookMs: [], failedAfterMs: [], ...stored };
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
