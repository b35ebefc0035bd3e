import { defaultKeymap, history, historyKeymap, indentWithTab } from '@codemirror/commands';
import { yaml } from '@codemirror/lang-yaml';
import { HighlightStyle, syntaxHighlighting } from '@codemirror/language';
import { EditorState, StateEffect, StateField } from '@codemirror/state';
import { Decoration, type DecorationSet, EditorView, keymap, lineNumbers } from '@codemirror/view';
import { tags } from '@lezer/highlight';
import { useEffect, useRef, useState } from 'preact/hooks';
import type { FileProblem } from '../src/protocol/calls.ts';
import { useLayout } from './context.ts';
import { FILE_CHARACTERS_MAX } from './files.ts';

const colours = HighlightStyle.define([
  { tag: tags.propertyName, color: 'var(--accent)' },
  { tag: tags.string, color: 'var(--good)' },
  { tag: [tags.comment, tags.meta], color: 'var(--soft)' },
]);

/** A text is checked when no key has been typed for this long. */
const CHECK_AFTER_MS = 500;

const setProblems = StateEffect.define<readonly FileProblem[]>();
const problemLine = Decoration.line({ class: 'problem' });

const markedLines = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update(marks, { effects, changes, newDoc }) {
    const problems = effects.find((effect) => effect.is(setProblems))?.value as readonly FileProblem[] | undefined;
    if (problems === undefined) {
      return marks.map(changes);
    }
    const starts = problems.map(({ line }) => newDoc.line(Math.min(line, newDoc.lines)).from);
    return Decoration.set(
      starts.map((start) => problemLine.range(start)),
      true,
    );
  },
  provide: (field) => EditorView.decorations.from(field),
});

interface CodeProps {
  readonly name: string;
  /** What it begins with. Give it another `key` for another text. */
  readonly text: string;
  readonly takesFocus?: boolean;
  readonly onChange: (text: string) => void;
  /** This is called on Ctrl-Enter. */
  readonly onSubmit: () => void;
}

/** A text in CodeMirror, with its mistakes marked. */
export function Code(props: CodeProps) {
  const { session } = useLayout();
  const element = useRef<HTMLDivElement>(null);
  const latest = useRef(props);
  latest.current = props;
  const [problems, showProblems] = useState<readonly FileProblem[]>([]);
  useEffect(() => {
    let timer: number | undefined;
    const check = async () => {
      const { doc } = view.state;
      const found = await session.call('fileProblems', props.name, String(doc));
      if (doc !== view.state.doc) {
        return;
      }
      view.dispatch({ effects: setProblems.of(found) });
      showProblems(found);
    };
    const checkSoon = () => {
      clearTimeout(timer);
      timer = setTimeout(() => check().catch(session.complain), CHECK_AFTER_MS);
    };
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
        markedLines,
        syntaxHighlighting(colours),
        keymap.of([{ key: 'Mod-Enter', run: submit }, indentWithTab, ...defaultKeymap, ...historyKeymap]),
        EditorView.contentAttributes.of({ 'aria-label': props.name }),
        // The page takes a dropped file as a file of its own.
        EditorView.domEventHandlers({ drop: ({ dataTransfer }) => (dataTransfer?.files.length ?? 0) > 0 }),
        EditorState.changeFilter.of(({ newDoc }) => {
          if (newDoc.length > FILE_CHARACTERS_MAX) {
            session.say('A file has at most 256 KiB.', 'bad');
          }
          return newDoc.length <= FILE_CHARACTERS_MAX;
        }),
        EditorView.updateListener.of(({ docChanged, state }) => {
          if (!docChanged) {
            return;
          }
          latest.current.onChange(String(state.doc));
          checkSoon();
        }),
      ],
    });
    if (props.takesFocus) {
      requestAnimationFrame(() => view.focus());
    }
    checkSoon();
    return () => {
      clearTimeout(timer);
      view.destroy();
    };
  }, []);
  return (
    <div class={problems.length > 0 ? 'text has-problems' : 'text'}>
      <div ref={element} />
      <ul class="problems" aria-label="Mistakes" aria-live="polite">
        {problems.map(({ line, text }) => (
          <li key={`${line} ${text}`}>
            Line {line}: {text}
          </li>
        ))}
      </ul>
    </div>
  );
}
