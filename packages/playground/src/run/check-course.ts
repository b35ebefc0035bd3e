// Plays a course's lessons and challenges as the page does, with the seed that every student gets.
import { messageOf } from '@wherry/formats';
import type { NextTurn } from '@wherry/simulation';
import { builtInFiles } from '../course/built-in.ts';
import type { ChallengeEntry, CourseFiles, ReadCourse } from '../course/course.ts';
import { newRecording } from '../link/link.ts';
import type { Output } from '../protocol/calls.ts';
import { Run } from './run.ts';

const PORTION_US = 1e5;
const COMMAND_MINUTES_MAX = 30;
const OUTPUT_CHARACTERS_MAX = 4_000;

export interface CheckOptions {
  readonly nextTurn: NextTurn;
  readonly signal: AbortSignal;
}

export interface CheckedPart {
  readonly file: string;
  readonly verdict: 'passed' | 'failed' | 'skipped';
  /** What was seen. It may have several lines. */
  readonly text: string;
}

/** Gives the result of each lesson and challenge as soon as it has one. */
export async function* checkCourse(course: ReadCourse, options: CheckOptions): AsyncGenerator<CheckedPart> {
  const judge = async (file: string, play: (student: Student) => Promise<string>): Promise<CheckedPart> => {
    try {
      return { file, verdict: 'passed', text: await play(await Student.start(course, file, options)) };
    } catch (error) {
      options.signal.throwIfAborted();
      return { file, verdict: 'failed', text: messageOf(error) };
    }
  };
  for (const { file } of course.lessons) yield await judge(file, playLesson);
  for (const challenge of course.challenges) {
    const { file, name, whyNot } = challenge;
    if (whyNot !== undefined && isBuiltIn(challenge, course.files)) {
      yield { file, verdict: 'skipped', text: `only "wherry lab challenge start ${name}" plays it` };
    } else {
      yield await judge(file, playChallenge);
    }
  }
}

const isBuiltIn = ({ file }: ChallengeEntry, files: CourseFiles): boolean => builtInFiles[file] === files[file];

async function playLesson(student: Student): Promise<string> {
  const { run } = student;
  const { experiments } = run;
  // The experiment has ended already if its set-up has failed.
  if (experiments.status?.outcome === undefined) await student.act({ kind: 'experiment' });
  await student.until(() => experiments.status?.outcome !== undefined);
  const { verdict, expectations = [], violations = [] } = experiments.status?.outcome ?? {};
  if (verdict === 'passed') return 'its experiment passes';

  const steps = experiments.last?.result?.steps ?? [];
  const lines = [
    `its experiment ${verdict === 'failed' ? 'fails' : verdict}`,
    ...steps.flatMap(({ what, problem }) => (problem === undefined ? [] : `${what}: ${problem}`)),
    ...expectations.flatMap(({ name, observed, held }) => (held ? [] : `${name}: ${observed}`)),
    ...violations.map((what) => `violated: ${what}`),
  ];
  throw new Error(lines.join('\n'));
}

async function playChallenge(student: Student): Promise<string> {
  if ((await student.check()) === undefined) throw new Error('its check passes before any repair');
  for (const line of student.run.scene.challenge?.status.solution ?? []) await student.type(line);
  const symptom = await student.check();
  if (symptom !== undefined) throw new Error(`its check fails after its solution: ${symptom}\n${student.terminal}`);
  return 'its check fails before its solution, and passes after it';
}

/** Takes the page's actions, and lets time pass until each is done. */
class Student {
  readonly run: Run;
  readonly #files: Map<string, string>;
  readonly #output: Output[];
  readonly #signal: AbortSignal;

  static async start(course: ReadCourse, file: string, { nextTurn, signal }: CheckOptions): Promise<Student> {
    const files = new Map(course.editorFiles.map((path) => [path, course.files[path] ?? '']));
    const output: Output[] = [];
    const run = await Run.start(newRecording('check', { kind: 'course', file }), {
      nextTurn,
      courseFiles: course.files,
      write: (each) => output.push(each),
      onFile: ({ name, text }) => (text === undefined ? files.delete(name) : files.set(name, text)),
    });
    return new Student(run, files, output, signal);
  }

  private constructor(run: Run, files: Map<string, string>, output: Output[], signal: AbortSignal) {
    this.run = run;
    this.#files = files;
    this.#output = output;
    this.#signal = signal;
  }

  /** The end of what the terminal shows. */
  get terminal(): string {
    const texts = this.#output.map(({ kind, text }) => (kind === 'line' ? `$ ${text}\n` : text));
    return texts.join('').trimEnd().slice(-OUTPUT_CHARACTERS_MAX);
  }

  async act(action: Parameters<Run['act']>[0]): Promise<void> {
    const { result } = await this.run.act(action);
    let isDone = false;
    const done = result.finally(() => {
      isDone = true;
    });
    await Promise.all([done, this.until(() => isDone)]);
  }

  async until(isDone: () => boolean): Promise<void> {
    while (!isDone()) {
      this.#signal.throwIfAborted();
      await this.run.advanceTo(this.run.nowUs + PORTION_US);
    }
  }

  /** @returns the symptom that remains */
  async check(): Promise<string | undefined> {
    await this.act({ kind: 'check' });
    return this.run.scene.challenge?.status.symptom;
  }

  async type(line: string): Promise<void> {
    const { run } = this;
    const endUs = run.nowUs + COMMAND_MINUTES_MAX * 60e6;
    await this.act({ kind: 'command', line, files: Object.fromEntries(this.#files) });
    await this.until(() => !run.shell.isRunning || run.shell.isAsking || run.nowUs >= endUs);
    if (!run.shell.isRunning) return;
    const problem = run.shell.isAsking ? 'waits for input' : `has not ended after ${COMMAND_MINUTES_MAX} minutes`;
    throw new Error(`a command of its solution ${problem}\n${this.terminal}`);
  }
}
