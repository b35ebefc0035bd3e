// The browser's history and the tab's storage, as `RunHistory` uses them.
import { FRAGMENT_KEYS } from '@wherry/console/page';
import type { Entry, Tab } from '../src/link/run-history.ts';

const [navigation] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];

export const browserTab: Tab = {
  isReloaded: navigation?.type === 'reload',
  entry: () => ({ id: typeof history.state === 'string' ? history.state : undefined, link: fragmentOf('run') }),
  push: (entry) => history.pushState(entry.id, '', urlOf(entry)),
  replace: (entry) => history.replaceState(entry.id, '', urlOf(entry)),
  newId: () => Math.random().toString(36).slice(2),
  storage: {
    get(key) {
      try {
        return sessionStorage.getItem(key) ?? undefined;
      } catch {
        // A browser that refuses its storage has nothing in it.
        return undefined;
      }
    },
    set(key, text) {
      try {
        write(key, text);
        return true;
      } catch {
        return false;
      }
    },
  },
};

/** @throws DOMException if the browser refuses its storage, or that is full */
function write(key: string, text: string | undefined): void {
  if (text === undefined) {
    sessionStorage.removeItem(key);
    return;
  }
  try {
    sessionStorage.setItem(key, text);
  } catch (error) {
    sessionStorage.removeItem(key);
    throw error;
  }
}

/** The console has its selection and its moment in the fragment. The rest names the run. */
function fragmentOf(owner: 'console' | 'run'): string {
  const isOfConsole = (part: string): boolean => FRAGMENT_KEYS.some((key) => part.startsWith(`${key}=`));
  const parts = location.hash.slice(1).split('&');
  return parts.filter((part) => isOfConsole(part) === (owner === 'console')).join('&');
}

function urlOf({ link }: Entry): string {
  const fragment = [link, fragmentOf('console')].filter(Boolean).join('&');
  return fragment === '' ? location.pathname + location.search : `#${fragment}`;
}
