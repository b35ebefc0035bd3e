// Debian's WebKit and Firefox. Playwright drives only its own builds of them, so they get the W3C's two protocols.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { globSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { DEADLINE_MS } from '../../harness/deadline.ts';
import { eventually } from '../../harness/eventually.ts';
import { freePorts } from '../../harness/store-processes.ts';
import { testFolder } from '../../harness/test-folder.ts';

/** A browser with one tab. */
export interface Browser {
  visit(url: string): Promise<void>;
  /** @returns the expression's value, which must be text */
  evaluate(expression: string): Promise<string>;
  close(): Promise<void>;
}

/** Starts programs with an empty home folder. `close` ends them with their children, and removes it. */
function programs(name: string) {
  const home = testFolder(`${name}-home`);
  rmSync(home, { recursive: true, force: true });
  mkdirSync(home);
  const children = [];
  return {
    home,
    start(program: string, args: readonly string[], environment = {}) {
      const env = { PATH: process.env.PATH, HOME: home, ...environment };
      const child = spawn(program, args, { env, detached: true, stdio: ['ignore', 'pipe', 'ignore'] });
      children.push({ pid: child.pid, ended: once(child, 'close') });
      child.stdout.resume();
      return child;
    },
    async close() {
      for (const { pid, ended } of children.toReversed()) {
        process.kill(-pid, 'SIGTERM');
        await ended;
      }
      rmSync(home, { recursive: true, force: true });
    },
  };
}

/** WebKitGTK has Safari's engine. It has no headless mode, so it draws on a virtual display. */
export async function startWebKit(): Promise<Browser> {
  const { start, close } = programs('webkit');
  const [port] = await freePorts(1);
  const call = async (path: string, body: object) => {
    const response = await fetch(`http://127.0.0.1:${port}/${path}`, { method: 'POST', body: JSON.stringify(body) });
    const { value } = await response.json();
    if (!response.ok) {
      throw new Error(`WebKit: ${value.error}: ${value.message}`);
    }
    return value;
  };
  try {
    const display = start('Xvfb', ['-displayfd', '1', '-nolisten', 'tcp', '-screen', '0', '1400x1000x24']);
    const [number] = await once(createInterface(display.stdout), 'line');
    start('WebKitWebDriver', [`--port=${port}`], { DISPLAY: `:${number}`, WEBKIT_DISABLE_COMPOSITING_MODE: '1' });
    await eventually('WebKitWebDriver listens', () => fetch(`http://127.0.0.1:${port}/status`));
    const [binary] = globSync('/usr/lib/*/webkit2gtk-4.?/MiniBrowser');
    const alwaysMatch = { 'webkitgtk:browserOptions': { binary, args: ['--automation', '--geometry=1400x960'] } };
    const { sessionId } = await call('session', { capabilities: { alwaysMatch } });
    return {
      visit: (url) => call(`session/${sessionId}/url`, { url }),
      evaluate: (expression) => call(`session/${sessionId}/execute/sync`, { script: `return ${expression}`, args: [] }),
      close,
    };
  } catch (error) {
    await close();
    throw error;
  }
}

export async function startFirefox(): Promise<Browser> {
  const { home, start, close } = programs('firefox');
  const [port] = await freePorts(1);
  // Firefox would look up the hosts of its own services.
  writeFileSync(join(home, 'user.js'), 'user_pref("network.dns.disabled", true);\n');
  start('firefox-esr', ['--headless', '--profile', home, `--remote-debugging-port=${port}`]);
  try {
    const call = await eventually('Firefox listens', () => connectBidi(`ws://127.0.0.1:${port}/session`));
    await call('session.new', { capabilities: {} });
    const { context } = await call('browsingContext.create', { type: 'tab' });
    await call('browsingContext.setViewport', { context, viewport: { width: 1400, height: 880 } });
    return {
      visit: (url) => call('browsingContext.navigate', { context, url, wait: 'complete' }),
      async evaluate(expression) {
        const answer = await call('script.evaluate', { expression, target: { context }, awaitPromise: true });
        if (answer.type === 'exception') {
          throw new Error(`Firefox: ${answer.exceptionDetails.text}`);
        }
        return answer.result.value;
      },
      close,
    };
  } catch (error) {
    await close();
    throw error;
  }
}

/** @returns a function that sends a command of WebDriver BiDi, and resolves to its result */
async function connectBidi(url: string) {
  const socket = new WebSocket(url);
  await new Promise((resolve, reject) => {
    socket.onopen = resolve;
    socket.onerror = () => reject(new Error(`Cannot connect to ${url}`));
  });
  const waiting = new Map();
  socket.onmessage = ({ data }) => {
    const { id, type, result, message } = JSON.parse(data);
    if (type === 'success') {
      waiting.get(id).resolve(result);
    }
    if (type === 'error') {
      waiting.get(id).reject(new Error(`Firefox: ${message}`));
    }
  };
  return (method: string, params: object) =>
    new Promise((resolve, reject) => {
      const id = waiting.size + 1;
      waiting.set(id, { resolve, reject });
      const command = JSON.stringify({ id, method, params });
      setTimeout(() => reject(new Error(`Firefox has not answered ${command}`)), DEADLINE_MS).unref();
      socket.send(command);
    });
}
