import type { ComponentChildren } from 'preact';
import type { Prose } from '../src/course/lesson.ts';
import { usePlayground } from './context.ts';

/** A command that works in the terminal as it stands: not one of the lab's, and without a placeholder such as FILE. */
const isTypable = (text: string): boolean => /^(kubectl|wherry) (?!lab )/.test(text) && !/ [A-Z]{2,}\b|…/.test(text);

export function Text({ of }: { of: Prose }): ComponentChildren {
  return of.map((node, index) => {
    if (typeof node === 'string') return node;
    const { tag: Tag, href, children } = node;
    if (Tag === 'command') return <Command key={index} line={children.join('')} isBlock />;
    if (Tag === 'code' && isTypable(children.join(''))) return <Command key={index} line={children.join('')} />;
    return (
      <Tag key={index} {...(href !== undefined && { href, target: '_blank', rel: 'noopener' })}>
        <Text of={children} />
      </Tag>
    );
  });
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
