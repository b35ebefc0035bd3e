import { text } from '#built/course/lessons';
import type { Lesson } from './lesson.ts';

export const lessons: readonly Lesson[] = JSON.parse(text);
