// The one reader of courses: of the built-in one when the playground is built, and of a teacher's folder, site or link.
import { messageOf, sha256, withoutUndefined } from '@wherry/formats';
import { allSteps, type Challenge, type Experiment, readChallenge, readExperiment } from '@wherry/lab';
import { whyNotSimulated } from '@wherry/simulation/lab';
import { experimentCatalog } from './catalog.ts';
import { whyNotPlayable } from './challenges.ts';
import { BadCourse, type ChallengeEntry, type Course, type ForeignCourse, type ReadCourse } from './course.ts';
import { builtInText } from './experiments.ts';
import type { Folder } from './folder.ts';
import { beforeAnswer, filesOf, type Lesson, type Prose } from './lesson.ts';
import { NamedFiles, partKindOf } from './named-files.ts';
import { readLesson, type WrittenLesson } from './read-lesson.ts';
import { blocksOf, mistakeAt, readPlainText, readProse, textOf } from './read-prose.ts';

const README = /^readme\.md$/i;
const EXPERIMENT_FILE = /\.(ya?ml|json)$/i;

/** A lesson or a challenge, with what is played for it. */
export type Part =
  | { readonly kind: 'lesson'; readonly lesson: Lesson; readonly experiment: Experiment; readonly text: string }
  | { readonly kind: 'challenge'; readonly entry: ChallengeEntry; readonly challenge: Challenge };

/**
 * Reads all lessons and challenges of a folder, in the order of their paths.
 * @throws Error for the first mistake
 */
export function readCourse(folder: Folder): ReadCourse {
  const paths = folder.filesBelow('').toSorted(new Intl.Collator('en', { numeric: true }).compare);
  const partFiles = paths.filter((path) => partKindOf(path, folder) !== undefined);
  if (partFiles.length === 0) {
    throw new BadCourse('it has neither a lesson, with a section "## Predict", nor a challenge');
  }
  const named = new NamedFiles(folder, partFiles);
  const readme = paths.find((path) => README.test(path) && !partFiles.includes(path));
  const head = readme === undefined ? { introduction: [] } : readHead(readme, folder, named);
  const parts = partFiles.map((file) => readPart(file, folder, named));
  return { ...head, ...listsOf(parts), files: named.files, editorFiles: firstFiles(head.introduction, parts) };
}

/**
 * Reads one lesson or challenge, as a course of its own. Nothing else can have the `id` that its files give it.
 * @throws Error for the first mistake
 */
export function readAlone(folder: Folder, file: string): { readonly part: Part; readonly course: ForeignCourse } {
  const named = new NamedFiles(folder);
  const part = readPart(named.find('', file), folder, named);
  if (part.kind === 'challenge' && part.entry.whyNot !== undefined) {
    throw new BadCourse(`${file}: the playground cannot play it: ${part.entry.whyNot}`);
  }
  const { files } = named;
  const id = `link-${sha256(JSON.stringify(files)).toString('hex')}`;
  return { part, course: { id, introduction: [], ...listsOf([part]), files, editorFiles: firstFiles([], [part]) } };
}

function firstFiles(introduction: Prose, parts: readonly Part[]): readonly string[] {
  const shown = parts.flatMap((part) => (part.kind === 'lesson' ? beforeAnswer(part.lesson) : part.entry.complaint));
  return [...new Set(filesOf([...introduction, ...shown]))];
}

const listsOf = (parts: readonly Part[]): Pick<Course, 'lessons' | 'challenges'> => ({
  lessons: parts.flatMap((part) => (part.kind === 'lesson' ? part.lesson : [])),
  challenges: parts.flatMap((part) => (part.kind === 'challenge' ? part.entry : [])),
});

/** The title, and what stands before the first section. The rest is for the teacher's colleagues, and is not published. */
function readHead(file: string, folder: Folder, named: NamedFiles): Pick<Course, 'title' | 'introduction'> {
  const blocks = blocksOf(folder.read(file));
  const end = blocks.findIndex(({ tag }) => tag === 'h2');
  const head = end === -1 ? blocks : blocks.slice(0, end);
  const prose = readProse(file, head, named.namesFor(file));
  if (head[0]?.tag !== 'h1') {
    return { introduction: prose };
  }
  return { title: textOf(prose.slice(0, 1)), introduction: prose.slice(1) };
}

function readPart(file: string, folder: Folder, named: NamedFiles): Part {
  const kind = partKindOf(file, folder);
  if (kind === undefined) {
    throw new BadCourse(`${file} is neither a lesson nor a challenge`);
  }
  if (kind === 'challenge') {
    return readChallengePart(file, named);
  }

  const { run, result, ...written } = readLesson(file, named.read(file), named.namesFor(file));
  const { experiment, text } = experimentOf(file, run, named);
  const hasResult = allSteps(experiment.steps).some(
    ({ name, phase }) => name === result?.name || phase === result?.name,
  );
  if (result !== undefined && !hasResult) {
    throw mistakeAt(file, result.line, `no step of ${run.name} has the name or the phase "${result.name}"`);
  }
  const lesson = { ...written, experiment: experiment.name, ...(result && { result: result.name }) };
  return { kind, lesson, experiment, text };
}

function experimentOf(
  file: string,
  { name, line }: WrittenLesson['run'],
  named: NamedFiles,
): { readonly experiment: Experiment; readonly text: string } {
  const atLine = <T>(work: () => T): T => {
    try {
      return work();
    } catch (error) {
      throw mistakeAt(file, line, messageOf(error));
    }
  };
  const path = EXPERIMENT_FILE.test(name) ? atLine(() => named.find(file, name)) : undefined;
  const text = atLine(() => (path === undefined ? builtInText(name) : named.read(path)));
  const experiment =
    path === undefined
      ? readExperiment(name, text)
      : { ...readExperiment(path, text, true, {}, 'upstream', named.locateFor(path)), name: nameOf(path) };
  const reason = experimentCatalog.find((each) => each.name === name)?.whyNot ?? whyNotSimulated(experiment);
  if (reason !== undefined) {
    throw mistakeAt(file, line, `the playground cannot run ${name}: ${reason}`);
  }
  return { experiment, text };
}

function readChallengePart(file: string, named: NamedFiles): Part {
  const written = readChallenge(file, named.read(file), named.locateFor(file));
  const names = named.namesFor(file);
  const { title, difficulty, complaint, hints, solution } = written;
  refuseSavedValues(file, written);
  const name = nameOf(file);
  const commands = solution.commands.map(names.command);
  const challenge = { ...written, name, solution: { ...solution, commands: commands.map(({ line }) => line) } };
  const cause = readPlainText(solution.cause, names);
  const texts = {
    complaint: readPlainText(complaint, names),
    hints: hints.map((hint) => readPlainText(hint, names)),
    cause,
    solutionFiles: [...filesOf(cause), ...commands.flatMap(({ files }) => files)],
  };
  const entry = { file, name, title, difficulty, ...texts, ...withoutUndefined({ whyNot: whyNotPlayable(written) }) };
  return { kind: 'challenge', entry, challenge };
}

/** A student would see such a name in the place of its value. */
function refuseSavedValues(file: string, { setup, check, complaint, hints, solution }: Challenge): void {
  const steps = allSteps([...setup, ...check.flatMap(({ steps }) => steps)]);
  const saved = steps.flatMap((step) => ('saveAs' in step ? `{{${step.saveAs}}}` : []));
  const texts = [complaint, ...hints, solution.cause, ...check.map(({ symptom }) => symptom)];
  const used = saved.find((each) => texts.some((text) => text.includes(each)));
  if (used !== undefined) {
    throw new BadCourse(
      `${file}: ${used} gets its value only in steps and in the solution's commands, and not in a text`,
    );
  }
}

/** Returns a file's name without the folder, the number and the extension. */
const nameOf = (path: string): string => path.replace(/^(.*\/)?(\d+-(?=[^.]))?|\.\w+$/g, '');
