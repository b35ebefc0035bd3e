// Effects that bring the right part of the page into view, and that take keys and dropped files.
import { usePage } from '@wherry/console/page';
import { useEffect, useRef } from 'preact/hooks';

/** What a phone shows, one at a time. */
export const panes = ['Map', 'Panel', 'Terminal'] as const;
export type Pane = (typeof panes)[number];

/**
 * The inspector covers the tabs, so it closes when a tab is asked for. A replay may ask for one too, and a new entry of
 * the browser's history would then remove all that Forward leads to.
 */
export function Deselect({ on }: { on: unknown }) {
  const { select } = usePage();
  const first = useRef(on);
  useEffect(() => {
    if (on !== first.current) {
      select('', 'replace');
    }
  }, [on]);
  return null;
}

/** Commands and steps act on the present, so the map returns to it. */
export function LeavePast({ on }: { on: number }) {
  const { travel } = usePage();
  const first = useRef(on);
  useEffect(() => {
    if (on !== first.current) {
      travel(undefined);
    }
  }, [on]);
  return null;
}

/** On a small screen, what a new fault has hit may be out of view. A lesson's subject is in view from its start. */
export function FollowFaults() {
  const newest = usePage().view.faults.at(-1);
  useEffect(() => {
    const name = newest?.kind;
    const tag = [...document.querySelectorAll('.map.overview .tag')].find(({ textContent }) => textContent === name);
    tag?.closest('.card')?.scrollIntoView({ block: 'nearest' });
  }, [newest?.id]);
  return null;
}

/** Calls a function when a letter is typed anywhere but in a field, the terminal, the editor or a dialog. */
export function useKey(letter: string, onKey: () => void): void {
  const latest = useRef(onKey);
  latest.current = onKey;
  useEffect(() => {
    const gone = new AbortController();
    const onKeyDown = ({ key, target, ctrlKey, metaKey, altKey }: KeyboardEvent) => {
      const takesText = 'input:not([type=radio], [type=checkbox], [type=range]), textarea, select, .cm-editor, dialog';
      const isTyping = target instanceof Element && target.closest(takesText) !== null;
      if (key.toLowerCase() === letter && !ctrlKey && !metaKey && !altKey && !isTyping) {
        latest.current();
      }
    };
    addEventListener('keydown', onKeyDown, gone);
    return () => gone.abort();
  }, [letter]);
}

/** Shows the editor while a command waits for it, and afterwards what was shown before. */
export function useEditing(
  isEditing: boolean,
  tab: string,
  showTab: (name: string) => void,
  showPane: (pane: Pane) => void,
  focusTerminal: () => void,
): void {
  useEffect(() => {
    if (!isEditing) {
      return undefined;
    }
    showTab('Editor');
    showPane('Panel');
    return () => {
      showTab(tab);
      showPane('Terminal');
      requestAnimationFrame(focusTerminal);
    };
  }, [isEditing]);
}

/** A browser would leave the page for a dropped file, so all of the page takes it. */
export function useDrop(onFiles: (files: readonly File[]) => unknown): void {
  useEffect(() => {
    const take = (event: DragEvent) => {
      if (!event.dataTransfer?.types.includes('Files')) {
        return;
      }
      event.preventDefault();
      if (event.type === 'drop') {
        onFiles([...event.dataTransfer.files]);
      }
    };
    addEventListener('dragover', take);
    addEventListener('drop', take);
  }, []);
}
