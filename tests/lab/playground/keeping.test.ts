// Back, Forward and a reload lose nothing, and the map, the terminal and the text show one moment.
import { afterAll, afterEach, beforeAll, expect, onTestFinished, test } from 'vitest';
import { startSite } from './site.ts';

let site: Awaited<ReturnType<typeof startSite>>;
beforeAll(async () => {
  site = await startSite();
});
afterAll(() => site?.close());
afterEach(() => expect(site.mishaps.splice(0)).toEqual([]));

async function visit(fragment = '') {
  const user = await site.open(site.url + fragment, { reducedMotion: 'reduce' });
  const { page, shows } = user;
  onTestFinished(() => page.context().close());
  await page.locator('.map').waitFor();
  return {
    ...user,
    async reload() {
      await page.reload();
      await shows('.time-notice', 'Time is paused');
    },
    async slideBack(steps) {
      const slider = page.getByRole('slider');
      await slider.fill(String(Number(await slider.getAttribute('max')) - steps));
      await page.locator('main.past').waitFor();
    },
  };
}

const fileNames = (page) => page.getByLabel('File', { exact: true }).locator('option').allTextContents();

async function write(page, text) {
  await page.locator('.cm-content').click();
  await page.keyboard.press('Control+a');
  await page.keyboard.insertText(text);
}

async function newFile(page, name, text) {
  await page.getByRole('button', { name: 'Editor', exact: true }).first().click();
  page.once('dialog', (dialog) => dialog.accept(name));
  await page.getByRole('button', { name: 'New', exact: true }).click();
  await page.getByRole('textbox', { name }).waitFor();
  await write(page, text);
}

const configMap = (name) => `apiVersion: v1\nkind: ConfigMap\nmetadata: { name: ${name} }\n`;

test('a reload keeps the moment after a skip, on the slider, and after going back', async () => {
  const { page, enter, press, shows, share, reload, slideBack } = await visit();
  await enter('fault add kill-node node-2 --for 10m', 'ends in');
  await press('Pause');
  for (let skips = 0; skips < 2; skips++) {
    await press('Skip');
    await press('Dismiss');
  }
  const clock = () => page.locator('.elapsed').textContent();
  const skippedTo = await clock();
  await reload();
  expect(await clock()).toBe(skippedTo);

  await shows('.fault', 'node-2');
  await slideBack(30);
  const past = await clock();
  expect(past).not.toBe(skippedTo);
  await page.waitForURL(/atMs=/);
  await reload();
  await page.locator('main.past').waitFor();
  expect(await clock()).toBe(past);

  await press('Go back to here');
  await page.locator('main.past').waitFor({ state: 'detached' });
  await shows('.time-notice', 'Time is paused');
  await reload();
  expect(await clock()).toBe(past);
  expect((await share()).link).not.toContain('atMs');
});

test('Back and Forward change the selection and not the run, also after a reload and after going back in time', async () => {
  const { page, enter, press, shows, reload, slideBack } = await visit();
  const selects = (name) => shows('.inspector h2', name);
  await page.locator('[data-id="nodes//node-1"]').first().click();
  await page.locator('[data-id="nodes//node-2"]').first().click();
  await selects('node-2');
  await press('Kill node');
  await enter('scale deployment echo --replicas 5; sleep 2; echo do"ne"', 'done');
  await reload();
  await page.goBack();
  await selects('node-1');
  await page.goBack();
  await reload();
  await shows('.fault', 'node-2');
  await shows('.xterm-rows', 'scaled');
  await page.goForward();
  await selects('node-1');
  await page.goForward();
  await selects('node-2');

  await slideBack(10);
  await press('Go back to here');
  await page.locator('main.past').waitFor({ state: 'detached' });
  await shows('.time-notice', 'Time is paused');
  await press('Play');
  await page.keyboard.press('Escape');
  await enter('create namespace later', 'later created');
  await page.goBack();
  await page.goBack();
  await selects('node-1');
  await reload();
  await shows('.xterm-rows', 'later created');
});

test('Back returns to a run with the values of its Secret, and Forward to the one after it', async () => {
  const { page, enter, press, shows } = await visit();
  await enter('create secret generic db --from-literal=user=postgres', 'db created');
  await page.locator('[data-id="nodes//node-1"]').first().click();
  await press('New cluster');
  await shows('.toast', 'earlier run is kept');
  await enter('create namespace second', 'second created');
  await page.goBack();
  await shows('.xterm-rows', 'user=postgres');
  await shows('.inspector h2', 'node-1');
  await page.goForward();
  await shows('.xterm-rows', 'second created');
});

test('a reload keeps what is typed at the prompt, and into the editor of a command', async () => {
  const { page, enter, press, shows, reload } = await visit();
  await enter('kubectl edit deployment echo', 'edit deployment');
  await shows('.cm-content', 'Please edit the object below');
  await page.keyboard.press('Control+Home');
  await page.locator('.cm-content').pressSequentially('# typed ');
  await page.reload();
  await shows('.cm-content', '# typed ');
  await press('Cancel');
  await press('Play');
  await shows('.xterm-rows', /cancelled.*\$\s*$/);
  await enter('cat <<EOF\nfirst line', /first line\s*>/);
  await page.keyboard.type('second');
  await reload();
  await shows('.xterm-rows', /cat <<EOF\s*> first line\s*> second\s*$/);
});

test('a link opens the text that its sender has applied, and says where it is', async () => {
  const { page, press, shows, share } = await visit();
  await press('Editor');
  await write(page, configMap('mine'));
  await press('Apply');
  await shows('.xterm-rows', 'configmap/mine created');
  const stranger = await visit(new URL((await share()).link).hash);
  await stranger.shows('.toast', 'echo.yaml as echo-2.yaml');
  await stranger.press('Editor');
  await stranger.shows('.cm-content', 'name: mine');
});

test('a command brings the map back from the past', async () => {
  const { page, enter, shows, slideBack } = await visit();
  await slideBack(10);
  await enter('scale deployment echo --replicas 1', 'scaled');
  await shows('.service', /echo.*1\/1 ready/);
  expect(await page.locator('main.past').count()).toBe(0);
});

test('a lesson stops with its result on the map, which a reload keeps with the prediction', async () => {
  const { page, press, shows, reload } = await visit('#experiment=namespace-deleted');
  await shows('.course [role=status]', 'Choose an answer');
  await page.locator('.course').getByRole('radio').first().check();
  await page.getByRole('button', { name: 'Run the experiment' }).dblclick();
  await press('Step');
  await shows('.course [role=status]', 'paused');
  await press('Play');
  const showsResult = async () => {
    await shows('.course [role=status]', 'Not this time. The answer is B.');
    await shows('.course .next', 'Next lesson');
    await shows('.namespace', /lab-doomed.*Terminating.*Service × 50/);
    await shows('.time-notice', 'Time is paused');
    expect(await page.locator('.toast').count()).toBe(0);
  };
  await showsResult();
  await reload();
  await showsResult();

  await press('Play the rest');
  await shows('.course h3', 'Try it');
  await reload();
  await shows('.course h3', 'Try it');
  await press('All lessons and challenges');
  await shows('.course h2', 'Lessons 1 of');
  await page.locator('.course .entry', { hasText: 'try again' }).click();
  await shows('.course [role=status]', 'Choose an answer');
});

test('the editor has the same files after a reload, and shares them with another tab', async () => {
  const { page, press, shows, enter, reload, share } = await visit();
  await newFile(page, 'secret.yaml', configMap('unused'));
  await newFile(page, 'my-secret.yaml', configMap('first'));
  await press('Apply');
  await shows('.xterm-rows', 'configmap/first created');
  await enter('get configmap first -o name > name.txt; cat name.txt', /configmap\/first\s*\$\s*$/);
  await write(page, configMap('second'));
  for (const name of ['name.txt', 'notes.yaml']) {
    await page.getByLabel('File', { exact: true }).selectOption(name);
    page.once('dialog', (dialog) => dialog.accept());
    await press('Delete');
  }
  const names = await fileNames(page);
  await reload();
  await press('Editor');
  await page.locator('.cm-content').waitFor();
  expect(await fileNames(page)).toEqual(names);

  const [tab] = await Promise.all([
    page.context().waitForEvent('page'),
    page.evaluate((url) => {
      open(url, '_blank', 'noopener');
    }, site.url),
  ]);
  await newFile(tab, 'other.yaml', configMap('other'));
  await tab.close();
  await newFile(page, 'last.yaml', configMap('last'));
  await reload();
  await press('Editor');
  await page.locator('.cm-content').waitFor();
  expect(await fileNames(page)).toEqual([...names, 'other.yaml', 'last.yaml']);

  const stranger = await visit(new URL((await share()).link).hash);
  await stranger.press('Editor');
  await stranger.page.getByLabel('File', { exact: true }).selectOption('my-secret.yaml');
  expect(await fileNames(stranger.page)).not.toContain('secret.yaml');
});

test('the editor marks a forgotten "---", and types nothing into a shell in a pod', async () => {
  const { page, press, shows, enter } = await visit();
  await enter('kubectl exec -it deploy/echo -- sh', /:\/app \$/);
  await newFile(page, 'two.yaml', configMap('a') + configMap('b'));
  await shows('.problems', 'Line 4: A line "---" is missing');
  await shows('.cm-line.problem', 'apiVersion');
  await press('Apply');
  await shows('.toast', 'The terminal is in use');
  expect(await page.locator('.xterm-rows').textContent()).not.toContain('two.yaml');
});
