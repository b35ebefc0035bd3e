// `wherry lab run` with several values or seeds.

import { basename, join } from 'node:path';
import { writeAtomically } from '@wherry/daemon';
import { getOrInsert, messageOf, pick, withoutUndefined } from '@wherry/formats';
import { columnsOf } from '@wherry/kubectl';
import {
  counted,
  crashOutcome,
  describeValues,
  type GivenValues,
  hasHeld,
  isFound,
  nextRound,
  outcomeOf,
  REDACTED,
  renderStudy,
  type Study,
  type StudyRun,
  sortRuns,
  studyCsv,
  studyRegressions,
  studyRows,
  withGiven,
} from '@wherry/lab';
import type { LabContext } from '../../lab-host/lab-context.ts';
import type { RunFlags } from '../../lab-host/run-flags.ts';
import { effectsOn, requireConsent } from '../guest/consent.ts';
import { withEveryEnding } from '../guest/endings.ts';
import { forPeople, MITIGATED_ADVICE } from '../prepare-run.ts';
import { recordFiles, writeRunFile } from '../run-folder.ts';
import { CHECK_FAILED, createFolder, PAGE_FILE, removeOldest, studyAssets } from '../runs.ts';
import { type CheckedStudy, checkStudy } from './check-study.ts';
import { estimateText, roughDuration } from './estimate.ts';
import { type Player, realPlayer, runCommand, simulatedPlayer } from './players.ts';
import { studyText } from './print-study.ts';

/** A study that is killed loses the runs of at most this long. */
const SAVE_EVERY_MS = 10_000;

export async function runStudy(context: LabContext, given: string, flags: RunFlags): Promise<void> {
  const checked = await checkStudy(context, given, flags);
  const host = await context.clusters.hostOf(context, flags);
  const effects = host === undefined ? [] : await effectsOn(context, host, checked.reach);
  if (host !== undefined) {
    await requireConsent(context, host, effects, flags.yes === true);
  }
  const allowed = { ...checked, flags: { ...flags, ...(effects.length > 0 && { yes: true as const }) } };
  await (flags.simulate ? playStudy(context, allowed) : withEveryEnding(context, (inner) => playStudy(inner, allowed)));
}

async function playStudy(context: LabContext, checked: CheckedStudy): Promise<void> {
  const { flags } = checked;
  const { terminal } = forPeople(context, flags);
  const session = new StudySession(context, checked);
  using player = flags.simulate
    ? simulatedPlayer(context, checked)
    : realPlayer(context, checked, (line) => session.showStatus(line.trim()));
  terminal.out(openingLines(checked).join('\n'));
  terminal.out(`${flags.simulate ? sizeText(checked, player) : await estimateText(context, checked)}\n`);

  await session.playAll(player);
  const { study } = session;
  if (study.runs.length === 0) {
    context.signal.throwIfAborted();
  }
  const name = basename(await session.save());
  terminal.out(studyText(study, name, columnsOf(context)));
  if (flags.output === 'csv') {
    await context.terminal.write(studyCsv(study));
  } else if (flags.output === 'json') {
    context.terminal.out(JSON.stringify(studyRows(study, name), undefined, 2));
  }
  context.signal.throwIfAborted();
  process.exitCode = exitCodeOf(study);
}

function openingLines({ study, isMitigated }: CheckedStudy): readonly string[] {
  const { title, mode, seeds } = study;
  const seedsText = seeds.length === 1 ? `seed ${seeds[0]}` : `seeds ${seeds[0]} to ${seeds.at(-1)}`;
  return [title, `Mode: ${mode}, ${seedsText}`, ...(isMitigated ? [MITIGATED_ADVICE] : [])];
}

function sizeText({ plan }: CheckedStudy, { parallel }: Player): string {
  const runs = plan.combinations.length * plan.seeds.length;
  const size = plan.range === undefined ? counted(runs, 'run') : `A search that begins with ${counted(runs, 'run')}`;
  return `${size}, ${Math.min(parallel, runs)} at a time.`;
}

/** A search is meant to find runs that fail, but not runs that cannot tell. */
export function exitCodeOf(study: Pick<Study, 'runs' | 'sought' | 'varied'>): number {
  const { runs, sought } = study;
  if (runs.every(({ verdict }) => verdict === 'crashed')) {
    return 1;
  }
  const isAmiss = (run: StudyRun) => (sought === undefined ? !hasHeld(run) : run.found === undefined);
  return runs.some(isAmiss) || studyRegressions(study)?.length ? CHECK_FAILED : 0;
}

/** Plays the runs of a study, shows the progress, and keeps the record. */
class StudySession {
  readonly #context: LabContext;
  readonly #checked: CheckedStudy;
  readonly #runs: StudyRun[] = [];
  readonly #secretNumbers = new Map<string, number>();
  #planned = 0;
  #isComplete = false;
  #startedMs = 0;
  #savedMs = Number.NEGATIVE_INFINITY;
  #folder: Promise<string> | undefined;
  /** Saves follow each other, so that an older record never replaces a newer one. */
  #saving: Promise<unknown> = Promise.resolve();

  constructor(context: LabContext, checked: CheckedStudy) {
    this.#context = context;
    this.#checked = checked;
  }

  get study(): Study {
    const { study, plan } = this.#checked;
    const runs = sortRuns(plan, this.#runs).map((run) => ({ ...run, values: this.#recordedValues(run.values) }));
    return { ...study, runs, isComplete: this.#isComplete };
  }

  /** Different values of a Secret get different numbers, so that the study still tells its runs apart. */
  #recordedValues(values: StudyRun['values']): StudyRun['values'] {
    const recorded = { ...values };
    for (const name of this.#checked.secretParameters) {
      const value = String(values[name]);
      const number = getOrInsert(this.#secretNumbers, value, () => this.#secretNumbers.size + 1);
      recorded[name] = `${REDACTED}-${number}`;
    }
    return recorded;
  }

  /** Returns early on Ctrl-C. */
  async playAll(player: Player): Promise<void> {
    const { clock, signal, terminal } = this.#context;
    const { plan } = this.#checked;
    this.#startedMs = clock.monotonicMs();
    let round = plan.combinations;
    while (round.length > 0 && !signal.aborted) {
      await this.#playRound(round, player);
      round = nextRound(plan, this.#runs);
    }
    this.#isComplete = round.length === 0 && this.#runs.length === this.#planned;
    terminal.status('');
  }

  /** @returns the study's folder */
  async save(): Promise<string> {
    const context = this.#context;
    this.#savedMs = context.clock.monotonicMs();
    this.#folder ??= createFolder(context, `${this.#checked.study.experiment}-study`, context.clock.now());
    const folder = await this.#folder;
    this.#saving = this.#saving.then(async () => {
      const { study } = this;
      await writeRunFile(folder, PAGE_FILE, renderStudy(study, studyAssets(context)));
      await writeAtomically(join(folder, recordFiles.study), JSON.stringify(study));
    });
    await this.#saving;
    await removeOldest(context);
    return folder;
  }

  showStatus(detail = ''): void {
    const { clock, terminal } = this.#context;
    const done = this.#runs.length;
    const parts = [`${done} of ${counted(this.#planned, 'run')}`];
    if (this.#checked.plan.range !== undefined) {
      parts.push('and the search may add more');
    } else if (done > 0) {
      const leftMs = ((clock.monotonicMs() - this.#startedMs) / done) * (this.#planned - done);
      parts.push(`about ${roughDuration(leftMs)} left`);
    }
    const line = [parts.join(', '), detail].filter(Boolean).join(': ');
    terminal.status(line.slice(0, (terminal.columns ?? 80) - 1));
  }

  /** Every combination gets its first seed before any gets a second, so that an interrupted study has them all. */
  async #playRound(combinations: readonly GivenValues[], player: Player): Promise<void> {
    const { clock, signal } = this.#context;
    const wanted = this.#checked.plan.seeds.flatMap((seed) => combinations.map((values) => ({ values, seed })));
    this.#planned += wanted.length;
    this.showStatus();
    const queue = wanted.values();
    const playInTurn = async () => {
      for (const { values, seed } of queue) {
        const run = signal.aborted ? undefined : await this.#play(values, seed, player);
        if (run === undefined) {
          return;
        }
        this.#runs.push(run);
        this.#showRun(run);
        // A saved run is safe from removal only once the record of its study names it.
        if (run.run !== undefined || clock.monotonicMs() - this.#savedMs >= SAVE_EVERY_MS) {
          await this.save();
        }
      }
    };
    await Promise.all(Array.from({ length: player.parallel }, playInTurn));
  }

  /** @returns undefined if it was interrupted */
  async #play(given: GivenValues, seed: number, player: Player): Promise<StudyRun | undefined> {
    const { study, defaults } = this.#checked;
    const identity = { values: withGiven(defaults, given), seed, command: runCommand(this.#checked, given, seed) };
    try {
      const result = await player.play(given, seed);
      const found = study.sought && isFound(study.sought, result);
      return { ...identity, ...outcomeOf(result), ...withoutUndefined({ found, run: result.run }) };
    } catch (error) {
      if (this.#context.signal.aborted) {
        return undefined;
      }
      return { ...identity, ...crashOutcome(messageOf(error), study.measurements) };
    }
  }

  /** A terminal has the status line instead, unless the runs take long. */
  #showRun({ values, seed, verdict }: StudyRun): void {
    const { terminal } = this.#context;
    const { flags, plan } = this.#checked;
    if (!terminal.interactive || !flags.simulate || flags.verbose) {
      const which = [describeValues(pick(this.#recordedValues(values), ...plan.varied)), `seed ${seed}`]
        .filter(Boolean)
        .join(', ');
      terminal.err(`  ${hasHeld({ verdict }) ? '✓' : '✗'} ${this.#runs.length}/${this.#planned} ${which}: ${verdict}`);
    }
    this.showStatus();
  }
}
