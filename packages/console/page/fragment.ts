// What is selected, and the moment that is shown. Both are in the URL's fragment, so that a reload keeps them.
import { useCallback, useEffect, useState } from 'preact/hooks';
import type { Moment, Page } from './api.ts';

/** The console's own keys. The rest of the fragment stays as it is. */
export const FRAGMENT_KEYS = ['show', 'revision', 'atMs'] as const;
type Key = (typeof FRAGMENT_KEYS)[number];

/** Browsers limit how often the URL may change, and a slider that is dragged would exceed that. */
const SETTLED_MS = 200;

const valueInUrl = (key: Key): string => new URLSearchParams(location.hash.slice(1)).get(key) ?? '';

/** @param values an empty one removes its key */
function urlWith(values: Partial<Record<Key, string>>): URL {
  const url = new URL(location.href);
  const isReplaced = (part: string) => Object.keys(values).some((key) => part.startsWith(`${key}=`));
  const others = url.hash.split(/^#|&/).filter((part) => part !== '' && !isReplaced(part));
  const own = new URLSearchParams(Object.entries(values).filter(([, value]) => value !== ''));
  url.hash = [...others, String(own)].filter((part) => part !== '').join('&');
  return url;
}

/** Back returns to the selection before. */
export function useSelection(): readonly [string, Page['select']] {
  const [selected, setSelected] = useState(() => valueInUrl('show'));
  const select = useCallback((id: string, entry?: 'replace') => {
    if (id !== valueInUrl('show')) {
      history[entry === 'replace' ? 'replaceState' : 'pushState'](history.state, '', urlWith({ show: id }));
    }
    setSelected(id);
  }, []);
  useEffect(() => {
    const gone = new AbortController();
    addEventListener('popstate', () => setSelected(valueInUrl('show')), gone);
    const onKeyDown = (event: KeyboardEvent) => {
      if (event.key === 'Escape' && !event.defaultPrevented) {
        select('');
      }
    };
    addEventListener('keydown', onKeyDown, gone);
    return () => gone.abort();
  }, [select]);
  return [selected, select];
}

function momentInUrl(): Moment {
  const revision = Number(valueInUrl('revision'));
  const atMs = Number(valueInUrl('atMs'));
  if (revision > 0) {
    return { revision };
  }
  return atMs > 0 ? { atMs } : {};
}

export function useMoment(): readonly [Moment, (moment: Moment) => void] {
  const [moment, setMoment] = useState(momentInUrl);
  const write = () => {
    const url = urlWith({ revision: String(moment.revision ?? ''), atMs: String(moment.atMs ?? '') });
    if (url.href !== location.href) {
      history.replaceState(history.state, '', url);
    }
  };
  useEffect(() => {
    const timer = setTimeout(write, moment.atMs === undefined ? 0 : SETTLED_MS);
    return () => clearTimeout(timer);
  }, [moment]);
  useEffect(() => {
    const gone = new AbortController();
    addEventListener('popstate', () => setMoment(momentInUrl()), gone);
    return () => gone.abort();
  }, []);
  return [moment, setMoment];
}
