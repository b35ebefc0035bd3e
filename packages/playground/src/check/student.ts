import type { NextTurn } from '@wherry/simulation';
import type { ReadCourse } from '../course/course.ts';
import { newRecording } from '../link/link.ts';
import type { Output } from '../protocol/calls.ts';
import type { Scene } from '../protocol/recording.ts';
import { Run } from '../run/run.ts';

const PORTION_US = 1e5;
const OUTPUT_CHARACTERS_MAX = 4_000;
const INTERRUPT_MINUTES_MAX = 30;

export interface StudentOptions {
  readonly nextTurn: NextTurn;
  readonly signal: AbortSignal;
}

/** What a line of the terminal has done. */
export interface Typed {
  /** A line that has not exited was ended as by Ctrl-C. */
  readonly end: 'exited' | 'asked' | 'late';
  readonly code: number;
  readonly stderr: string;
}

/** Takes the page's actions, and lets time pass until each is done. */
export class Student {
  readonly run: Run;
  readonly #course: ReadCourse;
  readonly #files: Map<string, string>;
  readonly #output: Output[];
  readonly #signal: AbortSignal;

  static async start(course: ReadCourse, scene: Scene, { nextTurn, signal }: StudentOptions): Promise<Student> {
    const files = new Map<string, string>();
    const output: Output[] = [];
    const run = await Run.start(newRecording('check', scene), {
      nextTurn,
      courseFiles: course.files,
      write: (each) => output.push(each),
      onFile: ({ name, text }) => (text === undefined ? files.delete(name) : files.set(name, text)),
    });
    const student = new Student(run, course, files, output, signal);
    student.reveal(course.editorFiles);
    return student;
  }

  private constructor(run: Run, course: ReadCourse, files: Map<string, string>, output: Output[], signal: AbortSignal) {
    this.run = run;
    this.#course = course;
    this.#files = files;
    this.#output = output;
    this.#signal = signal;
  }

  /** The end of what the terminal shows. */
  get terminal(): string {
    const texts = this.#output.map(({ kind, text }) => (kind === 'line' ? `$ ${text}\n` : text));
    return texts.join('').trimEnd().slice(-OUTPUT_CHARACTERS_MAX);
  }

  /** Puts files of the course into the editor, as the page does with those of a text that it shows. */
  reveal(paths: readonly string[]): void {
    for (const path of paths.filter((each) => !this.#files.has(each))) {
      this.#files.set(path, this.#course.files[path] ?? '');
    }
  }

  async act(action: Parameters<Run['act']>[0]): Promise<void> {
    const { result } = await this.run.act(action);
    let isDone = false;
    const done = result.finally(() => {
      isDone = true;
    });
    await Promise.all([done, this.until(() => isDone)]);
  }

  async until(isDone: () => boolean, minutesMax = Infinity): Promise<void> {
    const endUs = this.run.nowUs + minutesMax * 60e6;
    while (!isDone() && this.run.nowUs < endUs) {
      this.#signal.throwIfAborted();
      await this.run.advanceTo(this.run.nowUs + PORTION_US);
    }
  }

  /** @returns the symptom that remains */
  async check(): Promise<string | undefined> {
    await this.act({ kind: 'check' });
    return this.run.scene.challenge?.status.symptom;
  }

  /** @throws Error if not even Ctrl-C ends the line */
  async type(line: string, minutesMax: number): Promise<Typed> {
    const { shell } = this.run;
    const outputsBefore = this.#output.length;
    await this.act({ kind: 'command', line, files: Object.fromEntries(this.#files) });
    await this.until(() => !shell.isRunning || shell.isAsking, minutesMax);
    const unfinished = shell.isAsking ? 'asked' : 'late';
    const end = shell.isRunning ? unfinished : 'exited';
    if (shell.isRunning) {
      await this.act({ kind: 'interrupt' });
      await this.until(() => !shell.isRunning, INTERRUPT_MINUTES_MAX);
    }
    if (shell.isRunning) {
      throw new Error(`Ctrl-C does not end a command\n$ ${line}`);
    }
    const errors = this.#output.slice(outputsBefore).filter(({ kind }) => kind === 'stderr');
    const stderr = errors.map(({ text }) => text).join('');
    return { end, code: shell.exitCode, stderr: stderr.trimEnd().slice(-OUTPUT_CHARACTERS_MAX) };
  }
}
