// The header's buttons, and the dialogs that they open.
import type { ComponentChildren } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { useLayout, usePlayground } from './context.ts';
import { download } from './files.ts';

export function Dialog(props: { title: string; class?: string; onClose: () => void; children: ComponentChildren }) {
  const element = useRef<HTMLDialogElement>(null);
  useEffect(() => element.current?.showModal(), []);
  return (
    <dialog ref={element} class={props.class} aria-label={props.title} onClose={props.onClose}>
      <button type="button" class="action close" onClick={() => element.current?.close()}>
        Close
      </button>
      <h2>{props.title}</h2>
      {props.children}
    </dialog>
  );
}

/** The sandbox gives the report an origin of its own. */
export const Report = ({ html, onClose }: { html: string; onClose: () => void }) => (
  <Dialog title="Report" class="report" onClose={onClose}>
    <button type="button" class="link" onClick={() => download('report.html', html)}>
      Download it as one file
    </button>
    <iframe title="Report" sandbox="allow-scripts allow-popups allow-popups-to-escape-sandbox" srcdoc={html} />
  </Dialog>
);

interface Shared {
  readonly link?: string;
  readonly problem?: string;
  readonly trace?: string | undefined;
}

export function HeaderButtons() {
  const { status, open, play } = usePlayground();
  const { session, addFiles } = useLayout();
  const [shared, setShared] = useState<Shared>();
  const [copied, setCopied] = useState('');
  const share = async () => {
    await session.call('pause');
    const made = await session.link().then(
      (link) => ({ link }),
      ({ message }: Error) => ({ problem: message }),
    );
    setCopied('');
    setShared({ ...made, trace: session.status?.trace });
  };
  const wasPlaying = useRef(false);
  const close = () => {
    setShared(undefined);
    if (wasPlaying.current) {
      play();
    }
  };
  const copy = async (link: string) => {
    try {
      await navigator.clipboard.writeText(link);
      setCopied('Copied.');
    } catch {
      setCopied('Select the link, and copy it.');
    }
  };
  const save = async () => {
    close();
    const text = await session.call('experimentFile');
    download('playground-run.yaml', text);
    await addFiles([new File([text], 'playground-run.yaml')]);
  };
  const onShare = () => {
    wasPlaying.current = status.speed > 0;
    share().catch(session.complain);
  };
  return (
    <nav aria-label="Playground">
      <button type="button" class="action" disabled={status.phase !== 'ready'} onClick={onShare}>
        Share
      </button>
      <button type="button" class="action" onClick={() => open({ kind: 'application' })}>
        New cluster
      </button>
      <a class="action" href="docs/learn/playground.html" target="_blank" rel="noreferrer">
        Manual
      </a>
      {shared !== undefined && (
        <Dialog title="Share this run" onClose={close}>
          <h3>As a link</h3>
          {shared.link === undefined ? (
            <p class="notice bad">{shared.problem}</p>
          ) : (
            <>
              <p>
                It replays all that you have done, with the files that you have used, up to this moment. The values of
                Secrets are replaced.
              </p>
              <div class="buttons">
                <input
                  readOnly
                  aria-label="Link"
                  value={shared.link}
                  onFocus={({ currentTarget }) => currentTarget.select()}
                />
                <button type="button" class="action primary" onClick={() => copy(shared.link ?? '')}>
                  Copy
                </button>
              </div>
              <p class="soft figures" role="status">
                {copied} Seed {status.seed}, trace <code>{shared.trace}</code>. <code>wherry playground --replay</code>{' '}
                takes it too.
              </p>
            </>
          )}
          <h3>As an experiment</h3>
          <p>
            <code>wherry lab run</code> repeats your faults and changes on real processes and containers.
          </p>
          <div class="buttons">
            <button type="button" class="action" onClick={() => save().catch(session.complain)}>
              Save as an experiment
            </button>
          </div>
        </Dialog>
      )}
    </nav>
  );
}
