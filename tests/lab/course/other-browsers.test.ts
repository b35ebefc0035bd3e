// A sample of the course in the engines of Safari and Firefox. page.test.ts does it in Chromium, and looks at the details.

import { replayLink } from '@wherry/playground';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { challengeCatalog, lessons } from '../../../packages/playground/src/course/lessons.ts';
import { someOf } from '../../harness/some-of.ts';
import { serveSite, VERSION } from '../playground/site.ts';
import { type Browser, startFirefox, startWebKit } from './other-browsers.ts';

let site: Awaited<ReturnType<typeof serveSite>>;
beforeAll(async () => {
  site = await serveSite();
});
afterAll(() => site?.close());

describe.each([
  ['WebKit', startWebKit],
  ['Firefox', startFirefox],
])('%s', (_, startBrowser) => {
  let browser: Browser;
  beforeAll(async () => {
    browser = await startBrowser();
  });
  afterAll(() => browser?.close());

  /** Calls a function in the page with the elements that match. */
  const withAll = async (selector, fn, ...args) => {
    const elements = `[...document.querySelectorAll(${JSON.stringify(selector)})]`;
    return JSON.parse(
      await browser.evaluate(`JSON.stringify((${fn})(${elements}, ...${JSON.stringify(args)}) ?? null)`),
    );
  };
  const textOf = (selector) => withAll(selector, (all) => all.map((each) => each.textContent).join('\n'));
  const shows = (selector, text) => expect.poll(() => textOf(selector), { interval: 300 }).toMatch(text);
  const says = (text) => shows('.course [role=status]', text);
  async function press(name) {
    await shows('button:enabled', name);
    await withAll('button', (all, wanted) => all.find((each) => each.textContent === wanted).click(), name);
  }
  async function visit(fragment) {
    await browser.visit('about:blank');
    await browser.visit(site.url + fragment);
  }
  const hurry = () =>
    withAll('select[aria-label=Speed]', ([select]) => {
      select.value = 'Infinity';
      select.dispatchEvent(new Event('change'));
    });
  async function paste(text) {
    await shows('.xterm-rows', /\$\s*$/);
    const send = ([area], pasted) => {
      const clipboardData = { getData: () => pasted };
      area.dispatchEvent(Object.assign(new Event('paste'), { clipboardData }));
    };
    await withAll('.xterm-helper-textarea', send, `${text}\n`);
  }

  test.each(someOf(lessons, 1))('lesson $title', async ({ experiment, right }) => {
    await visit(`#experiment=${experiment}`);
    await says('Choose an answer');
    await withAll('.course input', (all, index) => all[index].click(), right);
    await press('Run the experiment');
    await says(/Watch|predicted right|did not go/);
    await hurry();
    await says(/predicted right|did not go/);
    expect(await textOf('.course')).toContain('You predicted right');
  });

  const challenges = challengeCatalog.filter(({ whyNot }) => !whyNot);
  test.each(someOf(challenges, 1))('challenge $name', async ({ name }) => {
    await visit(`#challenge=${name}`);
    await says('Any repair counts');
    await hurry();
    const solution = await textOf('.course details .command.block');
    await paste(`${solution}\necho the-"end"`);
    await shows('.xterm-rows', 'the-end');
    await press('Check');
    await says(/^Repaired|^Not repaired/);
    expect(await textOf('.course [role=status]')).toMatch(/^Repaired/);
  });

  test('a link has the same trace in Node.js', async () => {
    await visit('');
    await paste('kubectl run web --image nginx && fault add kill store-leader --for 5s && sleep 9 && curl echo');
    await shows('.xterm-rows', 'Hello from echo-');
    await press('Share');
    await shows('dialog code', /./);
    const link = await withAll('dialog input', ([input]) => input.value);
    const trace = await withAll('dialog code', ([code]) => code.textContent);
    const options = { version: VERSION, nextTurn: setImmediate, write() {}, signal: new AbortController().signal };
    expect(await replayLink(link, options)).toEqual({ version: VERSION, trace });
    expect(site.mishaps).toEqual([]);
  });
});
