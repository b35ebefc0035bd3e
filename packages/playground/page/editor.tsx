import { defaultKeymap, history, historyKeymap, indentWithTab } from '@codemirror/commands';
import { yaml } from '@codemirror/lang-yaml';
import { HighlightStyle, syntaxHighlighting } from '@codemirror/language';
import { EditorState } from '@codemirror/state';
import { EditorView, keymap, lineNumbers } from '@codemirror/view';
import { tags } from '@lezer/highlight';
import { useEffect, useRef, useState } from 'preact/hooks';
import { useLayout, usePlayground } from './context.ts';
import { download, FILE_CHARACTERS_MAX } from './files.ts';

const colours = HighlightStyle.define([
  { tag: tags.propertyName, color: 'var(--accent)' },
  { tag: tags.string, color: 'var(--good)' },
  { tag: [tags.comment, tags.meta], color: 'var(--soft)' },
]);

const isExperiment = (text: string): boolean => /^steps:/m.test(text) && !/^kind:/m.test(text);

export default function Editor() {
  const { session, file, edit, addFiles } = useLayout();
  const { files } = session;
  const text = files.texts.get(file) ?? '';
  const [, redraw] = useState<unknown>();
  const element = useRef<HTMLDivElement>(null);
  const picker = useRef<HTMLInputElement>(null);
  const submit = useRef(() => undefined);
  submit.current = useSubmit(file);
  useEffect(() => {
    if (!files.texts.has(file)) return undefined;
    const view = new EditorView({
      parent: element.current as HTMLDivElement,
      doc: text,
      extensions: [
        lineNumbers(),
        history(),
        yaml(),
        syntaxHighlighting(colours),
        keymap.of([
          { key: 'Mod-Enter', run: () => !submit.current() },
          indentWithTab,
          ...defaultKeymap,
          ...historyKeymap,
        ]),
        EditorView.contentAttributes.of({ 'aria-label': file }),
        // The page takes a dropped file as a file of its own.
        EditorView.domEventHandlers({ drop: ({ dataTransfer }) => (dataTransfer?.files.length ?? 0) > 0 }),
        EditorState.changeFilter.of(({ newDoc }) => {
          if (newDoc.length > FILE_CHARACTERS_MAX) session.say('A file has at most 256 KiB.', 'bad');
          return newDoc.length <= FILE_CHARACTERS_MAX;
        }),
        EditorView.updateListener.of(({ docChanged, state }) => {
          if (!docChanged) return;
          files.save(file, String(state.doc));
          redraw(state.doc);
        }),
      ],
    });
    return () => view.destroy();
  }, [file]);
  const create = () => {
    const name = prompt('The name of the new file', 'new.yaml');
    if (name !== null) void addFiles([new File([], name)]);
  };
  const remove = () => {
    if (!confirm(`Delete ${file} from this browser?`)) return;
    files.save(file, undefined);
    edit([...files.texts.keys()][0] ?? '');
  };
  const button = (label: string, onClick: () => void, needsFile = true) => (
    <button type="button" class="action" onClick={onClick} disabled={needsFile && !files.texts.has(file)}>
      {label}
    </button>
  );
  return (
    <div class="editor">
      <div class="buttons">
        <select aria-label="File" value={file} onChange={({ currentTarget }) => edit(currentTarget.value)}>
          {[...files.texts.keys()].map((name) => (
            <option key={name}>{name}</option>
          ))}
        </select>
        <button type="button" class="action primary" disabled={!files.texts.has(file)} onClick={() => submit.current()}>
          {isExperiment(text) ? 'Run on a new cluster' : 'Apply'}
        </button>
        {button('New', create, false)}
        {button('Open', () => picker.current?.click(), false)}
        {button('Download', () => download(file, files.texts.get(file) ?? ''))}
        {button('Delete', remove)}
        <input
          ref={picker}
          type="file"
          multiple
          hidden
          onChange={({ currentTarget }) => {
            void addFiles([...(currentTarget.files ?? [])]);
            currentTarget.value = '';
          }}
        />
      </div>
      <div class="text" ref={element} />
      <p class="soft figures">Drop files here. Ctrl-Enter applies or runs. Escape, then Tab, leaves the editor.</p>
    </div>
  );
}

function useSubmit(file: string): () => undefined {
  const { session, enter, showTab } = useLayout();
  const { act } = usePlayground();
  const runExperiment = async (text: string) => {
    if (!(await session.open({ kind: 'experiment', name: file.replace(/\.\w+$/, ''), text }))) return;
    showTab('Experiments');
    await act({ kind: 'experiment' });
  };
  return () => {
    const text = session.files.texts.get(file) ?? '';
    if (isExperiment(text)) void runExperiment(text);
    else enter(`apply -f ${file}`);
    return undefined;
  };
}
