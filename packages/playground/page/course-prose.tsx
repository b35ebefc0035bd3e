import type { ComponentChildren } from 'preact';
import type { Prose } from '../src/course/lesson.ts';
import { handWritten } from '../src/link/link.ts';
import { useLayout, usePlayground } from './context.ts';
import { partsOf } from './course-parts.ts';

export function Text({ of }: { of: Prose }): ComponentChildren {
  return of.map((node, index) => {
    if (typeof node === 'string') {
      return node;
    }
    const { tag: Tag, href, start, isInline, children } = node;
    if (Tag === 'command') {
      return <Command key={index} line={children.join('')} isBlock={!isInline} />;
    }
    if (Tag === 'part') {
      return <PartLink key={index} file={href} text={children} />;
    }
    if (Tag === 'file') {
      return <FileLink key={index} file={href} text={children} />;
    }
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

/** The link opens in another tab, so that the student's cluster stays. */
function PartLink({ file, text }: { file: string | undefined; text: Prose }) {
  const scene = partsOf(usePlayground().course).find((part) => part.file === file)?.scene;
  const fragment = scene && handWritten(scene);
  if (fragment === undefined) {
    return <Text of={text} />;
  }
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
