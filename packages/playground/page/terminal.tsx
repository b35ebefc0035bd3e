import { FitAddon } from '@xterm/addon-fit';
import { type ITheme, Terminal } from '@xterm/xterm';
import { useEffect, useRef } from 'preact/hooks';
import { Prompt } from './prompt.ts';
import type { Session } from './session.ts';

const SCROLLBACK_ROWS = 5_000;
const NARROW_WINDOW_PX = 700;

/** xterm.js takes no CSS variables, so the page's colours are read from an element. */
function themeOf(element: HTMLElement): ITheme {
  const colour = (name: string): string => {
    element.style.color = `var(--${name})`;
    return getComputedStyle(element).color;
  };
  const background = colour('ground');
  const foreground = colour('ink');
  const blue = colour('accent');
  const red = colour('bad');
  return {
    background,
    foreground,
    cursor: foreground,
    cursorAccent: background,
    blue,
    brightBlue: blue,
    red,
    selectionBackground: blue,
    selectionForeground: background,
  };
}

export default function TerminalPanel({ session }: { session: Session }) {
  const element = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const parent = element.current as HTMLDivElement;
    const terminal = new Terminal({
      fontFamily: 'ui-monospace, monospace',
      fontSize: innerWidth < NARROW_WINDOW_PX ? 11 : 12,
      convertEol: true,
      scrollback: SCROLLBACK_ROWS,
      screenReaderMode: true,
      theme: themeOf(parent),
    });
    const fit = new FitAddon();
    terminal.loadAddon(fit);
    terminal.open(parent);
    const prompt = new Prompt(terminal, session);
    const resize = (): void => {
      const size = fit.proposeDimensions();
      if (size !== undefined && size.rows > 1) {
        prompt.fit(size.cols, size.rows);
      }
    };
    resize();
    new ResizeObserver(resize).observe(parent);
    matchMedia('(prefers-color-scheme: dark)').addEventListener('change', () => {
      terminal.options.theme = themeOf(parent);
    });
    session.attachTerminal({
      show: (output) => prompt.show(output),
      input: (data) => prompt.input(data),
      isAtPrompt: () => prompt.isAtPrompt,
      offer: (lines) => prompt.offer(lines),
      focus: () => terminal.focus(),
    });
  }, [session]);
  return <div class="screen" ref={element} />;
}
