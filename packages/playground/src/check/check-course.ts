// Plays a course's lessons and challenges as the page does, with the seed that every student gets.
import { messageOf } from '@wherry/formats';
import { builtInFiles } from '../course/built-in.ts';
import type { ChallengeEntry, CourseFiles, ReadCourse } from '../course/course.ts';
import { afterAnswer, beforeAnswer, commandsOf, filesOf, type Lesson, type Prose } from '../course/lesson.ts';
import { Student, type StudentOptions, type Typed } from './student.ts';

const SOLUTION_MINUTES_MAX = 30;
/** Any other command may be one that watches, which a student ends with Ctrl-C. */
const OFFER_MINUTES_MAX = 1;

/** What the terminal says of a file that is not in the editor, and of a command or a flag that it does not know. */
const NO_FILE = /; (the files here are: |there are no files here)|^cat: .*No such file/m;
const NO_COMMAND = /unknown (command|option|flag|shorthand flag)|cluster has no command/;
/** The shell's exit code for a line that it cannot parse, or a program that it lacks. */
const MISUSE = 2;
/** Commands of `wherry` have that code too, and their messages begin otherwise. */
const OF_SHELL = /^(?!error|warning|wherry)[\w-]+: /i;

export interface CheckedPart {
  readonly file: string;
  readonly verdict: 'passed' | 'failed' | 'skipped';
  /** What was seen. It may have several lines. */
  readonly text: string;
}

/** Gives the result of each lesson and challenge as soon as it has one. */
export async function* checkCourse(course: ReadCourse, options: StudentOptions): AsyncGenerator<CheckedPart> {
  const judge = async (file: string, play: () => Promise<readonly string[]>): Promise<CheckedPart> => {
    try {
      return { file, verdict: 'passed', text: (await play()).join('\n') };
    } catch (error) {
      options.signal.throwIfAborted();
      return { file, verdict: 'failed', text: messageOf(error) };
    }
  };
  const start = (file: string) => Student.start(course, { kind: 'course', file }, options);
  if (commandsOf(course.introduction).length > 0) {
    yield await judge('README.md', async () => {
      const student = await Student.start(course, { kind: 'application' }, options);
      return ['its commands run', ...(await tryOffers(student, course.introduction))];
    });
  }
  for (const lesson of course.lessons) {
    yield await judge(lesson.file, () => playLesson(lesson, () => start(lesson.file)));
  }
  for (const challenge of course.challenges) {
    const { file, name, whyNot } = challenge;
    if (whyNot !== undefined && isBuiltIn(challenge, course.files)) {
      yield { file, verdict: 'skipped', text: `only "wherry lab challenge start ${name}" plays it` };
    } else {
      yield await judge(file, () => playChallenge(challenge, () => start(file)));
    }
  }
}

const isBuiltIn = ({ file }: ChallengeEntry, files: CourseFiles): boolean => builtInFiles[file] === files[file];

async function playLesson(lesson: Lesson, start: () => Promise<Student>): Promise<readonly string[]> {
  const student = await start();
  await passExperiment(student);
  const later = await tryOffers(student, afterAnswer(lesson));
  return ['its experiment passes', ...(await tryApart(start, [beforeAnswer(lesson)])), ...later];
}

async function passExperiment(student: Student): Promise<void> {
  const { experiments } = student.run;
  // The experiment has ended already if its set-up has failed.
  if (experiments.status?.outcome === undefined) {
    await student.act({ kind: 'experiment' });
  }
  await student.until(() => experiments.status?.outcome !== undefined);
  const { verdict, expectations = [], violations = [] } = experiments.status?.outcome ?? {};
  if (verdict === 'passed') {
    return;
  }

  const steps = experiments.last?.result?.steps ?? [];
  const lines = [
    `its experiment ${verdict === 'failed' ? 'fails' : verdict}`,
    ...steps.flatMap(({ what, problem }) => (problem === undefined ? [] : `${what}: ${problem}`)),
    ...expectations.flatMap(({ name, observed, held }) => (held ? [] : `${name}: ${observed}`)),
    ...violations.map((what) => `violated: ${what}`),
  ];
  throw new Error(lines.join('\n'));
}

async function playChallenge(challenge: ChallengeEntry, start: () => Promise<Student>): Promise<readonly string[]> {
  const student = await start();
  if ((await student.check()) === undefined) {
    throw new Error('its check passes before any repair');
  }
  student.reveal(challenge.solutionFiles);
  for (const line of student.run.scene.challenge?.status.solution ?? []) {
    const problem = problemOfSolution(await student.type(line, SOLUTION_MINUTES_MAX));
    if (problem !== undefined) {
      throw new Error(`a command of its solution ${problem}\n${student.terminal}`);
    }
  }
  const symptom = await student.check();
  if (symptom !== undefined) {
    throw new Error(`its check fails after its solution: ${symptom}\n${student.terminal}`);
  }
  return [
    'its check fails before its solution, and passes after it',
    ...(await tryApart(start, [challenge.complaint, ...challenge.hints])),
    ...(await tryOffers(student, challenge.cause)),
  ];
}

function problemOfSolution(typed: Typed): string | undefined {
  if (typed.end !== 'exited') {
    return typed.end === 'asked' ? 'waits for input' : `has not ended after ${SOLUTION_MINUTES_MAX} minutes`;
  }
  return typed.code !== 0 || isMistake(typed) ? 'fails' : undefined;
}

/** Runs the commands on a cluster of their own, since they may change what the experiment or the solution finds. */
async function tryApart(start: () => Promise<Student>, texts: readonly Prose[]): Promise<readonly string[]> {
  if (commandsOf(texts.flat()).length === 0) {
    return [];
  }
  const student = await start();
  const notes: string[] = [];
  for (const text of texts) {
    notes.push(...(await tryOffers(student, text)));
  }
  return notes;
}

/**
 * Runs the commands of a text. One may fail because of the cluster, since that can be what it is meant to show.
 * @returns a line for each of those
 * @throws Error for one that could work on no cluster
 */
async function tryOffers(student: Student, text: Prose): Promise<readonly string[]> {
  student.reveal(filesOf(text));
  const notes: string[] = [];
  for (const line of commandsOf(text)) {
    const typed = await student.type(line, OFFER_MINUTES_MAX);
    if (isMistake(typed)) {
      throw new Error(`the terminal refuses one of its commands\n$ ${line}\n${typed.stderr}`);
    }
    if (typed.end === 'exited' && typed.code !== 0) {
      const [reason = ''] = typed.stderr.split('\n');
      notes.push(`note: ${line} exits with ${typed.code}${reason && `: ${reason}`}`);
    }
  }
  return notes;
}

function isMistake({ code, stderr }: Typed): boolean {
  // Such an error is that of a program in a container.
  if (stderr.includes('command terminated with exit code')) {
    return false;
  }
  return NO_FILE.test(stderr) || NO_COMMAND.test(stderr) || (code === MISUSE && OF_SHELL.test(stderr));
}
