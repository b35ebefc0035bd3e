import { createContext } from 'preact';
import { useContext, useEffect, useRef, useState } from 'preact/hooks';
import type { View } from '../src/view/view.ts';

/** Where the page's requests go. */
export interface Backend {
  /**
   * @param path a route of `consoleApi`, with its query
   * @param body makes it a POST
   */
  request<T>(path: string, body?: object): Promise<T>;
  /** If this method is absent, the page shows a link to the report. */
  openReport?(): void;
  /** While a cluster starts, no answer counts as late. */
  isStarting?(): boolean;
}

/** The moment that is asked for. Without either field it is the present. */
export type Moment = { readonly revision?: number | undefined; readonly atMs?: number };

/** What every part of the page needs. */
export interface Page {
  readonly backend: Backend;
  readonly view: View;
  /** An object's key, a daemon's name, or empty. */
  readonly selected: string;
  /** @param entry `replace` adds no entry to the browser's history */
  readonly select: (id: string, entry?: 'replace') => void;
  /** Shows a past revision, or the present. */
  readonly travel: (revision: number | undefined) => void;
  /** Shows a past time. */
  readonly travelToTime: (atMs: number) => void;
  /** Sends a command, and shows its error if it fails. */
  readonly act: (path: string, body: object) => Promise<void>;
}

export const PageContext = createContext<Page | undefined>(undefined);
export const usePage = (): Page => useContext(PageContext) as Page;

export function query(path: string, values: Readonly<Record<string, string | number | undefined>>): string {
  const given = Object.entries(values).flatMap(([name, value]) => (value === undefined ? [] : [[name, `${value}`]]));
  return `${path}?${new URLSearchParams(given)}`;
}

/** After this long without an answer, the last one no longer counts as current. */
const LATE_MS = 5_000;

type Answer<T> = { readonly data?: T; readonly error?: string };

/**
 * The last answer to a GET, and the error if the request after it failed or is late. One request is in flight at a
 * time, so dragging the slider skips moments instead of queueing them.
 * @param everyMs absent to ask once
 * @param version asks again when it changes
 */
export function useAnswerOf<T>(backend: Backend, path: string, everyMs?: number, version = ''): Answer<T> {
  const [state, setState] = useState<Answer<T>>({});
  const last = useRef(Promise.resolve());
  const latestBackend = useRef(backend);
  latestBackend.current = backend;
  useEffect(() => {
    let isCurrent = true;
    let timer: number | undefined;
    const fail = (error: string) => setState((before) => ({ ...before, error }));
    const late = () => {
      if (latestBackend.current.isStarting?.()) {
        timer = setTimeout(late, LATE_MS);
      } else {
        setState((before) => (before.data === undefined ? before : { ...before, error: 'The answer is late.' }));
      }
    };
    const ask = () => {
      timer = setTimeout(late, LATE_MS);
      last.current = last.current.then(async () => {
        if (!isCurrent) {
          return;
        }
        await latestBackend.current.request<T>(path).then(
          (data) => setState({ data }),
          ({ message }: Error) => fail(message),
        );
        clearTimeout(timer);
        if (isCurrent && everyMs !== undefined) {
          timer = setTimeout(ask, everyMs);
        }
      });
    };
    ask();
    return () => {
      isCurrent = false;
      clearTimeout(timer);
    };
  }, [path, everyMs, version]);
  return state;
}

export const useAnswer = <T>(path: string, everyMs?: number): Answer<T> =>
  useAnswerOf(usePage().backend, path, everyMs);
