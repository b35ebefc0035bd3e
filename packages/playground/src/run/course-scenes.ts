// The scenes of lessons and challenges. Their code is loaded with the first one.
import { builtInFiles, challengeFileOf, lessonFileOf } from '../course/built-in.ts';
import { challengeSettings, type StartedChallenge, startChallenge } from '../course/challenges.ts';
import type { CourseFiles } from '../course/course.ts';
import { textFolder } from '../course/folder.ts';
import { type Part, readAlone } from '../course/read-course.ts';
import type { Scene } from '../protocol/recording.ts';
import type { ChallengeStatus } from '../protocol/status.ts';
import { withFlagsAtStart } from './lesson-experiment.ts';
import { withResult } from './lesson-result.ts';
import { withNarration } from './narration.ts';
import { letConsoleFollow, type PreparedScene } from './prepared-scene.ts';

/** @returns undefined if no lesson of the built-in course runs this experiment */
export function builtInLessonScene(experiment: string): PreparedScene | undefined {
  const file = lessonFileOf(experiment);
  return file === undefined ? undefined : partScene(builtInFiles, file).prepared;
}

export const builtInChallengeScene = (name: string): PreparedScene =>
  partScene(builtInFiles, challengeFileOf(name)).prepared;

/** @param ofSite the files of the site's course, if it has one */
export function teachersScene(
  scene: Extract<Scene, { kind: 'course' }>,
  ofSite: CourseFiles | undefined,
): PreparedScene {
  const files = scene.files ?? ofSite;
  if (files === undefined) {
    throw new Error(`This link is to "${scene.file}" of a course that this playground does not have.`);
  }
  const { prepared, course } = partScene(files, scene.file);
  return scene.files === undefined ? prepared : { ...prepared, linked: course };
}

function partScene(files: CourseFiles, file: string) {
  const { part, course } = readAlone(textFolder(files), file);
  const prepared = part.kind === 'lesson' ? lessonScene(part, course.files) : challengeScene(part, course.files);
  return { prepared, course };
}

function lessonScene(part: Extract<Part, { kind: 'lesson' }>, files: CourseFiles): PreparedScene {
  const experiment = withResult(withNarration(withFlagsAtStart(part.experiment)), part.lesson.result);
  return {
    settings: experiment.cluster,
    experiment,
    text: part.text,
    files,
    subject: part.lesson.subject,
    async set(stage) {
      await stage.experiments.setUp(experiment);
      await letConsoleFollow(stage);
    },
  };
}

function challengeScene(part: Extract<Part, { kind: 'challenge' }>, files: CourseFiles): PreparedScene {
  let started: StartedChallenge;
  const challenge = {
    status: { check: 'none', solution: [] } as ChallengeStatus,
    async check(): Promise<void> {
      if (this.status.check === 'running') {
        throw new Error('The check is still running.');
      }
      const { solution } = started;
      this.status = { check: 'running', solution };
      try {
        const symptom = await started.check();
        this.status = symptom === undefined ? { check: 'solved', solution } : { check: 'unsolved', symptom, solution };
      } catch (error) {
        this.status = { check: 'none', solution };
        throw error;
      }
    },
  };
  return {
    settings: challengeSettings(part.challenge),
    challenge,
    async set(stage) {
      started = await startChallenge(stage.cluster, part.challenge, new AbortController().signal, files);
      await letConsoleFollow(stage);
      challenge.status = { check: 'none', solution: started.solution };
    },
  };
}
