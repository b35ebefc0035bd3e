import type { ComponentChildren } from 'preact';
import type { Prose } from '../src/course/lesson.ts';
import { handWritten } from '../src/link/link.ts';
import { useLayout, usePlayground } from './context.ts';
import { partsOf } from './course-parts.ts';

/** A command that works in the terminal as it stands: not one of the lab's, and without a placeholder such as FILE. */
const isTypable = (text: string): boolean => /^(kubectl|wherry) (?!lab )/.test(text) && !/ [A-Z]{2,}\b|…/.test(text);

export function Text({ of }: { of: Prose }): ComponentChildren {
  return of.map((node, index) => {
    if (typeof node === 'string') return node;
    const { tag: Tag, href, start, children } = node;
    if (Tag === 'command') return <Command key={index} line={children.join('')} isBlock />;
    if (Tag === 'part') return <PartLink key={index} file={href} text={children} />;
    if (Tag === 'file') return <FileLink key={index} file={href} text={children} />;
    if (Tag === 'code' && isTypable(children.join(''))) return <Command key={index} line={children.join('')} />;
    return (
      <Tag
        key={index}
        {...(href !== undefined && { href, target: '_blank', rel: 'noopener' })}
        {...(start !== undefined && { start })}
      >
        <Text of={children} />
      </Tag>
    );
  });
}

/** It opens in another tab, so that the student's cluster stays. */
function PartLink({ file, text }: { file: string | undefined; text: Prose }) {
  const scene = partsOf(usePlayground().course).find((part) => part.file === file)?.scene;
  const fragment = scene && handWritten(scene);
  if (fragment === undefined) return <Text of={text} />;
  return (
    <a href={`#${fragment}`} target="_blank" rel="noopener">
      <Text of={text} />
    </a>
  );
}

function FileLink({ file = '', text }: { file: string | undefined; text: Prose }) {
  const { edit, showTab } = useLayout();
  const show = () => {
    edit(file);
    showTab('Editor');
  };
  return (
    <button type="button" class="link" onClick={show}>
      <Text of={text} />
    </button>
  );
}

/** The plain text of a challenge's file, whose commands are in double quotes or indented. */
export function PlainText({ of }: { of: string }): ComponentChildren {
  return of.split('\n\n').map((paragraph) =>
    paragraph.startsWith(' ') ? (
      <Command key={paragraph} line={paragraph.trim()} isBlock />
    ) : (
      <p key={paragraph}>
        {paragraph
          .replaceAll('\n', ' ')
          .split(/"((?:kubectl|wherry) [^"]*)"/)
          .map((text, index) => (index % 2 === 0 ? text : <Command key={index} line={text} />))}
      </p>
    ),
  );
}

export function Command({ line, isBlock = false }: { line: string; isBlock?: boolean }) {
  const { type } = usePlayground();
  return (
    <button
      type="button"
      class={isBlock ? 'command block' : 'command'}
      title="Put this into the terminal"
      onClick={() => type(line)}
    >
      {line}
    </button>
  );
}
