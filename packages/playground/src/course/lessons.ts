import type { Lesson } from './lesson.ts';
import { text } from '#built/course/lessons';

export const lessons: readonly Lesson[] = JSON.parse(text);
