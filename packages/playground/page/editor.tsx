import { useRef, useState } from 'preact/hooks';
import { filesOfExperiment, isExperiment } from '../src/files/file-names.ts';
import type { RunStatus } from '../src/protocol/status.ts';
import { Code } from './code.tsx';
import { useLayout, usePlayground } from './context.ts';
import { download } from './files.ts';

export default function Editor() {
  const { status, course } = usePlayground();
  const { editing } = status;
  const { run } = useLayout().session;
  if (editing === undefined) {
    return <FileEditor key={course?.id} />;
  }
  return <CommandEditor key={`${run?.id} ${editing.count}`} {...editing} />;
}

/** The text that `kubectl edit` or `vi` waits for. */
function CommandEditor({ name, text: original, count }: NonNullable<RunStatus['editing']>) {
  const { act } = usePlayground();
  const { session } = useLayout();
  const typed = (): string => {
    const edited = session.run?.screen.edited;
    // After a step back, another command may ask under the same count.
    return edited?.count === count && edited.original === original ? edited.text : original;
  };
  const save = () => act({ kind: 'answer', text: typed() });
  return (
    <div class="editor">
      <div class="buttons">
        <b>{name}</b>
        <button type="button" class="action primary" onClick={save}>
          Save and close
        </button>
        <button type="button" class="action" onClick={() => act({ kind: 'answer' })}>
          Cancel
        </button>
      </div>
      <Code
        name={name}
        text={typed()}
        takesFocus
        onChange={(text) => session.keep({ edited: { count, original, text } })}
        onSubmit={save}
      />
      <p class="soft figures">The terminal’s command waits for this text. Ctrl-Enter saves and closes.</p>
    </div>
  );
}

function FileEditor() {
  const { session, file, edit, addFiles } = useLayout();
  const { files } = session;
  const text = files.texts.get(file) ?? '';
  const [, redraw] = useState<unknown>();
  const picker = useRef<HTMLInputElement>(null);
  const submit = useSubmit(file);
  const save = (changed: string) => {
    files.save(file, changed);
    redraw(changed);
  };
  const create = () => {
    const name = prompt('The name of the new file', 'new.yaml');
    if (name !== null) {
      void addFiles([new File([], name)]);
    }
  };
  const remove = () => {
    if (!confirm(`Delete ${file} from this browser?`)) {
      return;
    }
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
        <button type="button" class="action primary" disabled={!files.texts.has(file)} onClick={submit}>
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
      {files.texts.has(file) && (
        <Code key={`${file} ${files.written}`} name={file} text={text} onChange={save} onSubmit={submit} />
      )}
      <p class="soft figures">Drop files here. Ctrl-Enter applies or runs. Escape, then Tab, leaves the editor.</p>
    </div>
  );
}

function forShell(name: string): string {
  const escaped = name.replaceAll("'", "'\\''");
  return /^[\w./-]+$/.test(name) ? name : `'${escaped}'`;
}

function useSubmit(file: string): () => void {
  const { session, enter, showTab } = useLayout();
  const { act } = usePlayground();
  const runExperiment = async (text: string) => {
    const files = filesOfExperiment(file, session.files.texts);
    if (!(await session.open({ kind: 'experiment', name: file.replace(/\.\w+$/, ''), text, files }))) {
      return;
    }
    showTab('Experiments');
    await act({ kind: 'experiment' });
  };
  return () => {
    const text = session.files.texts.get(file) ?? '';
    if (isExperiment(text)) {
      void runExperiment(text);
    } else {
      enter(`apply -f ${forShell(file)}`);
    }
  };
}
