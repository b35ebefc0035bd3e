import { text } from '#built/course/chapter-texts';
import type { ChapterText } from '../src/course/lesson.ts';
import { Text } from './course-prose.tsx';

const chapters: readonly ChapterText[] = JSON.parse(text);

/** What the book says about the commands that a chapter's link offers. */
export function ChapterPage({ name, showList }: { name: string; showList: () => void }) {
  const chapter = chapters.find((each) => each.name === name);
  if (chapter === undefined) {
    return null;
  }
  return (
    <article>
      <div class="buttons">
        <button type="button" class="action" onClick={showList}>
          All lessons and challenges
        </button>
        <a href={chapter.href} target="_blank" rel="noopener">
          The whole chapter
        </a>
      </div>
      <h2 tabIndex={-1}>{chapter.title}</h2>
      <Text of={chapter.tryIt} />
    </article>
  );
}
