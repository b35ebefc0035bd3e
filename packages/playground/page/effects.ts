// Effects that bring the right part of the page into view, and that take dropped files.
import { usePage } from '@wherry/console/page';
import { useEffect, useRef } from 'preact/hooks';

/** What a phone shows, one at a time. */
export const panes = ['Map', 'Panel', 'Terminal'] as const;
export type Pane = (typeof panes)[number];

/** The inspector covers the tabs, so it closes when a tab is asked for. */
export function Deselect({ on }: { on: unknown }) {
  const { select } = usePage();
  const first = useRef(on);
  useEffect(() => {
    if (on !== first.current) select('');
  }, [on]);
  return null;
}

/** On a small screen, what a new fault has hit may be out of view. So may the requests that an experiment sends. */
export function FollowFaults() {
  const { faults, otherRequests = [], probe } = usePage().view;
  const newest = faults.at(-1);
  const isFailing = otherRequests.some(({ failed }) => failed > 0);
  const hasRequests = otherRequests.some(({ service }) => service !== probe?.service);
  useEffect(() => {
    if (hasRequests || isFailing)
      document.querySelector('.map .service:has(.probe)')?.scrollIntoView({ block: 'nearest' });
  }, [hasRequests, isFailing]);
  useEffect(() => {
    const tag = [...document.querySelectorAll('.map .tag')].find(({ textContent }) => textContent === newest?.kind);
    tag?.closest('.card')?.scrollIntoView({ block: 'nearest' });
  }, [newest?.id]);
  return null;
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
    if (!isEditing) return undefined;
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
      if (!event.dataTransfer?.types.includes('Files')) return;
      event.preventDefault();
      if (event.type === 'drop') onFiles([...event.dataTransfer.files]);
    };
    addEventListener('dragover', take);
    addEventListener('drop', take);
  }, []);
}
