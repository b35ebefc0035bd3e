import type { Course, ForeignCourse } from '../src/course/course.ts';
import type { Lesson } from '../src/course/lesson.ts';
import { builtInCourse } from '../src/course/lessons.ts';
import { namedScene } from '../src/link/link.ts';
import type { Scene } from '../src/protocol/recording.ts';
import { sceneOf } from './site-course.ts';

/** A lesson or a challenge that can be done here. */
export interface Part {
  readonly file: string;
  readonly title: string;
  /** The part's name in the student's progress. */
  readonly key: string;
  readonly scene: Scene;
  readonly lesson?: Lesson;
  readonly challenge?: Course['challenges'][number];
}

/** @param foreign undefined for the built-in course, whose links and stored progress have names in the place of files */
export function partsOf(foreign: ForeignCourse | undefined): readonly Part[] {
  const { lessons, challenges } = foreign ?? builtInCourse;
  const identify = (
    kind: 'experiment' | 'challenge',
    name: string,
    file: string,
  ): Pick<Part, 'file' | 'key' | 'scene'> =>
    foreign === undefined
      ? { file, key: name, scene: namedScene(kind, name) }
      : { file, key: file, scene: sceneOf(foreign, file) };
  const playable = challenges.filter(({ whyNot }) => whyNot === undefined);
  return [
    ...lessons.map((lesson) => ({
      ...identify('experiment', lesson.experiment, lesson.file),
      title: lesson.title,
      lesson,
    })),
    ...playable.map((challenge) => ({
      ...identify('challenge', challenge.name, challenge.file),
      title: challenge.title,
      challenge,
    })),
  ];
}

export function partOf(parts: readonly Part[], scene: Scene): Part | undefined {
  // An edited experiment is no lesson.
  if (scene.kind === 'application' || 'text' in scene) {
    return undefined;
  }
  const key = scene.kind === 'course' ? scene.file : scene.name;
  return parts.find((part) => part.scene.kind === scene.kind && part.key === key);
}
