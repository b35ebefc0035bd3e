import { defaultKeymap, history, historyKeymap, indentWithTab } from '@codemirror/commands';
import { yaml } from '@codemirror/lang-yaml';
import { HighlightStyle, syntaxHighlighting } from '@codemirror/language';
import { EditorState } from '@codemirror/state';
import { EditorView, keymap, lineNumbers } from '@codemirror/view';
import { tags } from '@lezer/highlight';
import { useEffect, useRef } from 'preact/hooks';
import { useLayout } from './context.ts';
import { FILE_CHARACTERS_MAX } from './files.ts';

const colours = HighlightStyle.define([
  { tag: tags.propertyName, color: 'var(--accent)' },
  { tag: tags.string, color: 'var(--good)' },
  { tag: [tags.comment, tags.meta], color: 'var(--soft)' },
]);

interface CodeProps {
  readonly name: string;
  /** What it begins with. Give it another `key` for another text. */
  readonly text: string;
  readonly takesFocus?: boolean;
  readonly onChange: (text: string) => void;
  /** Ctrl-Enter. */
  readonly onSubmit: () => void;
}

/** A text in CodeMirror. */
export function Code(props: CodeProps) {
  const { session } = useLayout();
  const element = useRef<HTMLDivElement>(null);
  const latest = useRef(props);
  latest.current = props;
  useEffect(() => {
    const submit = (): boolean => {
      latest.current.onSubmit();
      return true;
    };
    const view = new EditorView({
      parent: element.current as HTMLDivElement,
      doc: props.text,
      extensions: [
        lineNumbers(),
        history(),
        yaml(),
        syntaxHighlighting(colours),
        keymap.of([{ key: 'Mod-Enter', run: submit }, indentWithTab, ...defaultKeymap, ...historyKeymap]),
        EditorView.contentAttributes.of({ 'aria-label': props.name }),
        // The page takes a dropped file as a file of its own.
        EditorView.domEventHandlers({ drop: ({ dataTransfer }) => (dataTransfer?.files.length ?? 0) > 0 }),
        EditorState.changeFilter.of(({ newDoc }) => {
          if (newDoc.length > FILE_CHARACTERS_MAX) session.say('A file has at most 256 KiB.', 'bad');
          return newDoc.length <= FILE_CHARACTERS_MAX;
        }),
        EditorView.updateListener.of(({ docChanged, state }) => {
          if (docChanged) latest.current.onChange(String(state.doc));
        }),
      ],
    });
    if (props.takesFocus) requestAnimationFrame(() => view.focus());
    return () => view.destroy();
  }, []);
  return <div class="text" ref={element} />;
}
