// Raft messages and watch events on their way: as a list, and as dots on the map.
import { pointOn, usePage, wireBetween } from '@wherry/console/page';
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { MESSAGES_SPEED_MAX, type MessageView } from '../src/protocol/status.ts';
import { useLayout, usePlayground } from './context.ts';

const losses = {
  raft: 'Raft expects losses: its sender will try again.',
  watch: 'A real watch never loses an event. This client’s cache stays wrong until the object changes again.',
};

function hintFor(speed: number, messageCount: number): string {
  if (speed > MESSAGES_SPEED_MAX) {
    return 'Step, or play at 1/100, to see single Raft messages and watch events on their way. Each can be opened and dropped. Try it: pause, kill the store’s leader, and step through the election.';
  }
  if (messageCount === 0) {
    return 'No message is on its way. Step goes to the next one.';
  }
  return 'These are on their way. Step goes on until the next one is sent.';
}

export function MessageList() {
  const { messages, speed } = usePlayground().status;
  const { session } = useLayout();
  return (
    <div class="messages">
      <p class="soft">{hintFor(speed, messages.length)}</p>
      <label>
        <input
          type="checkbox"
          defaultChecked={session.skipsRoutine}
          onChange={({ currentTarget }) => {
            session.skipsRoutine = currentTarget.checked;
          }}
        />{' '}
        Step passes over heartbeats and reads
      </label>
      {messages.map((message) => (
        <MessageRow key={message.id} message={message} />
      ))}
    </div>
  );
}

function MessageRow({ message: { id, kind, from, to, summary } }: { message: MessageView }) {
  const { session, message: opened, openMessage } = useLayout();
  const { pause } = usePlayground();
  const isOpen = opened === id;
  const [text, setText] = useState('');
  useEffect(() => {
    if (isOpen) {
      session.call('message', id).then(setText, ({ message }: Error) => setText(message));
    }
  }, [isOpen]);
  const toggle = () => {
    pause();
    openMessage(isOpen ? undefined : id);
  };
  const drop = () =>
    session.act({ kind: 'drop', message: id }).then(() => session.say(`Dropped. ${losses[kind]}`), session.complain);
  return (
    <div class={`message ${kind}`}>
      <button type="button" aria-expanded={isOpen} onClick={toggle}>
        <b class="dot">
          {from} → {to}
        </b>
        <span>{summary}</span>
      </button>
      <button type="button" class="action" aria-label={`Drop ${summary} to ${to}`} onClick={drop}>
        Drop
      </button>
      {isOpen && <pre class="scrolls">{text}</pre>}
    </div>
  );
}

/** The list has the same messages for the keyboard. */
export function MessageDots() {
  const { status, pause } = usePlayground();
  const { openMessage, showTab } = useLayout();
  const { view } = usePage();
  const messages = view.past === undefined ? status.messages : [];
  const layer = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const map = layer.current?.parentElement as HTMLElement;
    for (const [index, { from, to, progress }] of messages.entries()) {
      const points = wireBetween(map, from, to);
      const dot = layer.current?.children[index] as HTMLElement;
      dot.hidden = points === undefined;
      if (points === undefined) {
        continue;
      }
      // The message keeps clear of the cards at the ends of its line.
      const share = 0.2 + 0.6 * progress;
      const [x, y] = pointOn(points, share);
      const [nextX, nextY] = pointOn(points, share + 0.01);
      dot.style.translate = `${x}px ${y}px`;
      dot.style.setProperty('--angle', `${Math.atan2(nextY - y, nextX - x)}rad`);
    }
  });
  const open = (id: number) => {
    pause();
    showTab('Messages');
    openMessage(id);
  };
  return (
    <div class="dots" ref={layer}>
      {messages.map(({ id, kind, from, to, summary, label }) => (
        <button
          key={id}
          type="button"
          tabIndex={-1}
          class={label === 'yes' ? 'good' : kind}
          title={`${from} → ${to}: ${summary}`}
          onClick={() => open(id)}
        >
          <i>➤</i>
          {label}
        </button>
      ))}
    </div>
  );
}
