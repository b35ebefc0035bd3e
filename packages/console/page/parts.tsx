// Small components. All text from the cluster becomes text nodes; none becomes markup or a link.
import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { Item, Section, Some } from '../src/view/view.ts';
import { useAnswer, usePage } from './api.ts';

/** Formats the time of day in UTC, as the daemons log it. */
export const clockTime = (ms: number): string => new Date(ms).toISOString().slice(11, 19);
export const count = (number: number): string => number.toLocaleString('en');
export const counted = (number: number, noun: string): string => `${count(number)} ${noun}${number === 1 ? '' : 's'}`;
export const fullName = ({ namespace, name }: Item): string =>
  namespace === '' || namespace === 'default' ? name : `${namespace}/${name}`;

/** A button that opens an object or a daemon in the side panel. */
export function Pick(props: {
  id: string;
  class: string;
  title?: string;
  /** The `id` of its owner, from which a line leads to it. */
  'data-owner'?: string | undefined;
  children?: ComponentChildren;
}) {
  const { selected, select } = usePage();
  const { id, ...rest } = props;
  return <button type="button" data-id={id} aria-current={selected === id} onClick={() => select(id)} {...rest} />;
}

/** A button that sends a command, and takes no second click until it is answered. */
export function Act(props: {
  path: string;
  body?: object;
  class?: string;
  disabled?: boolean;
  /** A question to confirm first. */
  ask?: string;
  children: ComponentChildren;
}) {
  const { act } = usePage();
  const [isBusy, setBusy] = useState(false);
  const { path, body = {}, ask, ...rest } = props;
  const onClick = async () => {
    if (isBusy || (ask !== undefined && !confirm(ask))) {
      return;
    }
    setBusy(true);
    await act(path, body);
    setBusy(false);
  };
  return <button type="button" class="action" aria-busy={isBusy} onClick={onClick} {...rest} />;
}

/** A state such as `ContainerCreating`, which may be broken between its words. */
export const Breakable = ({ text }: { text: string }) =>
  text.split(/(?<=[a-z])(?=[A-Z])/).flatMap((word, index) => (index === 0 ? word : [<wbr key={index} />, word]));

export const More = ({ of: { items, total } }: { of: Some<unknown> }) =>
  total > items.length ? <p class="soft">and {count(total - items.length)} more</p> : null;

export const ItemRow = ({ item, note = item.status }: { item: Item; note?: string }) => (
  <Pick id={item.key} class={`row ${item.tone}`}>
    <span class="name dot">
      <span class="soft">{item.kind}</span> {fullName(item)}
    </span>
    <span class="soft">{note}</span>
  </Pick>
);

/** Says that there is nothing, unless the console may have missed it. */
export function Nothing({ text, isKnown }: { text: string; isKnown: boolean }) {
  return <p class="soft">{isKnown ? text : 'Not known: the console has no current answer from the API.'}</p>;
}

export const ItemList = ({ list, empty, isKnown }: { list: Some; empty: string; isKnown: boolean }) => (
  <>
    {list.items.map((item) => (
      <ItemRow key={item.key} item={item} />
    ))}
    {list.total === 0 && <Nothing text={empty} isKnown={isKnown} />}
    <More of={list} />
  </>
);

const lineClasses: Readonly<Record<string, string>> = { '+': 'added', '-': 'removed', '@': 'soft' };

export const Diff = ({ text }: { text: string }) => (
  <pre class="diff">
    {text.split('\n').map((line, index) => (
      <div key={index} class={lineClasses[line.charAt(0)]}>
        {line}
      </div>
    ))}
  </pre>
);

/** A log that stays scrolled to its end until the reader scrolls up. */
export function Log({ text }: { text: string }) {
  const element = useRef<HTMLPreElement>(null);
  const follows = useRef(true);
  useLayoutEffect(() => {
    if (follows.current) {
      element.current?.scrollTo({ top: element.current.scrollHeight });
    }
  }, [text]);
  const onScroll = ({ currentTarget: at }: { currentTarget: HTMLElement }) => {
    follows.current = at.scrollHeight - at.scrollTop - at.clientHeight < 8;
  };
  return (
    <pre class="log" ref={element} onScroll={onScroll}>
      {text === '' ? '(empty)' : text}
    </pre>
  );
}

export const Pending = ({ error }: { error: string | undefined }) =>
  error === undefined ? <p class="soft">Loading…</p> : <p class="notice bad">{error}</p>;

/** @param everyMs given for logs, which are read again and again */
export function Sections({ path, everyMs }: { path: string; everyMs?: number }) {
  const { data, error } = useAnswer<readonly Section[]>(path, everyMs);
  if (data === undefined) {
    return <Pending error={error} />;
  }
  return data.map(({ title, text }) => (
    <div key={title}>
      <h3>{title}</h3>
      {error !== undefined && <p class="notice busy">Not updated: {error}</p>}
      {everyMs === undefined ? <pre>{text}</pre> : <Log text={text} />}
    </div>
  ));
}

export function Tabs<Name extends string>(props: { names: readonly Name[]; shown: Name; show: (name: Name) => void }) {
  return (
    <div class="tabs">
      {props.names.map((name) => (
        <button key={name} type="button" aria-pressed={name === props.shown} onClick={() => props.show(name)}>
          {name}
        </button>
      ))}
    </div>
  );
}
