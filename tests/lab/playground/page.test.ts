import { readFile } from 'node:fs/promises';
import { readExperiment } from '@wherry/lab';
import { simulate } from '@wherry/simulation/lab';
import { afterAll, afterEach, beforeAll, expect, onTestFinished, test } from 'vitest';
import { newRecording, toFragment } from '../../../packages/playground/src/link/link.ts';
import { startSite, VERSION } from './site.ts';

let site: Awaited<ReturnType<typeof startSite>>;
beforeAll(async () => {
  site = await startSite();
});
afterAll(() => site?.close());
afterEach(() => expect(site.mishaps.splice(0)).toEqual([]));

async function visit(fragment = '', options = {}) {
  const user = await site.open(site.url + fragment, options);
  onTestFinished(() => user.page.context().close());
  await user.shows('.service', 'kubernetes');
  return user;
}

const linkTo = async (changes) =>
  `#${await toFragment({ ...newRecording(VERSION, { kind: 'application' }), ...changes })}`;

async function dropFile(page, name, bytes) {
  const dataTransfer = await page.evaluateHandle(
    ([name, bytes]) => {
      const transfer = new DataTransfer();
      transfer.items.add(new File([new Uint8Array(bytes)], name));
      return transfer;
    },
    [name, [...bytes]],
  );
  await page.locator('.map').dispatchEvent('drop', { dataTransfer });
}

test("a chapter's link offers its commands one by one, and runs none by itself", async () => {
  const { page, shows } = await visit('#chapter=api-server');
  const terminal = page.locator('.xterm-rows');
  await shows('.xterm-rows', 'kubectl get pods --as alice');
  await shows('.course .command', 'kubectl get pods --as alice');
  expect(await terminal.textContent()).not.toContain('Forbidden');
  await page.keyboard.press('Enter');
  await shows('.xterm-rows', 'Forbidden');
  await shows('.xterm-rows', 'kubectl patch deployment echo');
  await page.keyboard.press('Control+c');
  await page.keyboard.type('kubectl get service kubernetes\n');
  await shows('.xterm-rows', /443\/TCP.*\$\s*$/);

  await page.evaluate("location.hash = 'chapter=nonsense'");
  await shows('.toast', 'The book has no such chapter');
});

test('a link opens on the same cluster in another browser, with its files and its terminal', async () => {
  const { page, enter, shows, share, press } = await visit();
  const manifest = 'apiVersion: v1\r\nkind: ConfigMap\r\nmetadata: { name: grüße }\r\n';
  await dropFile(page, 'my map.yaml', Buffer.from(`\ufeff${manifest.replace('grüße', 'hello')}`, 'utf16le'));
  await shows('.cm-content', 'name: hello');
  await press('Apply');
  await shows('.xterm-rows', 'configmap/hello created');
  await enter('fault add kill-node node-2 --for 10m', 'ends in');
  await press('Skip');
  await page.locator('.toast').waitFor();
  const { link, trace } = await share();

  const other = await visit(link.slice(link.indexOf('#')));
  await other.shows('.time-notice', 'Time is paused');
  await other.shows('.xterm-rows', 'configmap/hello created');
  await other.shows('.fault', 'node-2');
  expect(await other.share()).toEqual({ link, trace });
  await other.press('Editor');
  await other.page.getByLabel('File', { exact: true }).selectOption('my-map.yaml');
});

test('a bad manifest, file or experiment gives a message, and the cluster goes on', async () => {
  const { page, enter, shows, press } = await visit();
  await dropFile(page, 'bad.yaml', Buffer.from('kind: [Pod\n'));
  await shows('.cm-content', '[Pod');
  await press('Apply');
  await shows('.xterm-rows', /error.*bad\.yaml/);
  await dropFile(page, 'picture.png', Buffer.from([0x89, 0x50, 0xff, 0xfe]));
  await shows('.toast', 'picture.png is not text');
  await dropFile(page, 'test.yaml', Buffer.from('title: x\nsteps:\n  - wiat: 1s\n'));
  await press('Run on a new cluster');
  await shows('.toast', 'line 3');
  await enter('apply -f http://127.0.0.1:1/a.yaml', /URL/);
  await enter('apply -f eco.yaml', /echo\.yaml/);
  await enter('port-forward deploy/echo 8080', 'wherry up');
  await enter('get deploy echo', '3/3');
});

test.each([
  ['damaged', () => '#version=1&run=AAAA', 'damaged'],
  ['for an unknown experiment', () => '#experiment=none', '"none"'],
  ['for an experiment that needs real processes', () => '#experiment=flood', 'needs real processes'],
])('a link that is %s gives a message, and leaves a running cluster', async (_, fragment, message) => {
  const { page, enter, shows, press } = await visit(fragment());
  await shows('.toast', message);
  await press('Dismiss');
  await enter('create namespace kept', 'created');
  await page.evaluate((hash) => location.assign(`${hash}&again`), fragment());
  await shows('.toast', message);
  await enter('get namespace kept', 'Active');
});

test('a link is followed although the run writes its own into the URL just afterwards', async () => {
  const { page, shows } = await visit();
  await page.evaluate(() => {
    const { href } = location;
    const { state } = history;
    location.assign('#experiment=none');
    history.replaceState(state, '', href);
  });
  await shows('.toast', '"none"');
});

test('text from a link stays text, and another version is named', async () => {
  const markup = '<img src=x onerror=alert(1)>';
  const actions = [
    [0, { kind: 'command', line: `create configmap a --from-literal='a=${markup}' # \x1b]0;title\x07\x1b[2J` }],
    [0, { kind: 'console', path: 'fault', body: { kind: markup, targets: [], for: '1s' } }],
  ];
  const { page, shows } = await visit(await linkTo({ version: '0.0.1', actions, untilUs: 20e6 }));
  await shows('.toast', 'from Wherry 0.0.1');
  await shows('.xterm-rows', 'configmap/a created');
  await shows('.xterm-rows', '\ufffd]0;title');
  await shows('.xterm-rows', 'There is no fault "<img');
  expect(await page.locator('img').count()).toBe(0);
});

test('the Worker cannot connect to anything', async () => {
  const { page } = await visit();
  const outcome = await page.workers()[0].evaluate(
    (url) =>
      fetch(url).then(
        () => 'answered',
        () => 'refused',
      ),
    site.url,
  );
  expect(outcome).toBe('refused');
  site.mishaps.splice(0, Infinity, ...site.mishaps.filter((text) => !/Content Security Policy/.test(text)));
});

test('going back replays the run up to there, and what followed happens again', async () => {
  const actions = [[30e6, { kind: 'command', line: 'scale deployment echo --replicas 1' }]];
  const { page, shows, press } = await visit(await linkTo({ actions, untilUs: 60e6 }));
  await shows('.time-notice', 'Time is paused');
  await shows('.service', /echo.*1\/1 ready/);
  // The slider is drawn from a view that is polled, and may still end at an earlier time of the replay.
  const slider = page.getByRole('slider');
  const slideBack = async () => {
    await slider.fill(String(Number(await slider.getAttribute('max')) - 400));
    return page.locator('.elapsed').textContent();
  };
  await expect.poll(slideBack).toMatch(/0:00:(19|20)/);
  await press('Go back to here');
  await page.locator('main.past').waitFor({ state: 'detached' });
  await shows('.elapsed', /0:00:(19|20)/);
  await shows('.service', '3/3 ready');
  await page.getByLabel('Speed').selectOption('60');
  await press('Play');
  await shows('.service', /echo.*1\/1 ready/);
});

test('Back keeps the run, and a reload replays it', async () => {
  const { page, enter, shows, press } = await visit();
  await enter('create namespace first', 'first created');
  await page.waitForURL(/run=/);
  const first = page.url();
  await page.locator('.stores .card:has(.leader)').click();
  await press('Kill');
  await page.waitForURL(({ href }) => !href.startsWith(first));
  const second = page.url().replace(/&show=.*/, '');
  await page.goBack();
  await page.waitForURL(second);
  await page.reload();
  await shows('.fault', 'kill store');
  await shows('.xterm-rows', 'first created');
});

test('a lesson does not lose the run before it', async () => {
  const { page, enter, shows, press } = await visit();
  await enter('create namespace first', 'first created');
  await page.locator('.course .entry').first().click();
  await shows('.course [role=status]', 'Choose an answer');
  await press('Return to it');
  await shows('.xterm-rows', 'first created');
  await shows('.time-notice', 'Time is paused');
  await press('New cluster');
  await shows('.toast', 'earlier run is kept');
  await page.goBack();
  await shows('.xterm-rows', 'first created');
});

test('a here-document, a file, edit and a shell in a pod, and a link that replays them', async () => {
  const { page, enter, shows, press, share } = await visit();
  const pod = 'apiVersion: v1\nkind: Pod\nmetadata: {name: cache}\nspec:\n  containers: [{name: c, image: redis}]';
  await enter(`cat <<EOF | kubectl apply -f -\n${pod}\nEOF`, 'is not simulated');
  await shows('.pod', /cache.*not simulated/);
  await enter('kubectl get ns default -o name > name.txt; cat name.txt', 'namespace/default');
  await enter('kubectl edit deployment echo', 'edit deployment');
  await shows('.cm-content', 'Please edit the object below');
  await page
    .locator('.cm-line', { hasText: /^ {2}replicas: 3$/ })
    .first()
    .click();
  for (const key of ['End', 'Backspace', '2', 'Control+Enter']) {
    await page.keyboard.press(key);
  }
  await shows('.xterm-rows', 'deployment.apps/echo edited');
  await shows('.service', /echo2\/2 ready/);
  await enter('kubectl exec -it deploy/echo -- sh', /:\/app \$/);
  await enter('echo "on $NODE_NAME"; sleep 1h', /on node-\d/);
  await page.keyboard.press('Control+c');
  await enter('echo "code $?"', 'code 130');
  await enter('exit 4', 'command terminated with exit code 4');
  await press('Editor');
  await page.getByLabel('File', { exact: true }).selectOption('name.txt');
  await shows('.cm-content', 'namespace/default');
  const { link, trace } = await share();

  const other = await visit(link.slice(link.indexOf('#')));
  await other.shows('.time-notice', 'Time is paused');
  expect(await other.share()).toEqual({ link, trace });
});

test('a saved run is an experiment that passes', async () => {
  const { page, enter, shows, press } = await visit();
  await page.locator('.stores .card:has(.leader)').click();
  await press('Kill');
  await enter('apply -f echo.yaml', 'service/echo');
  await press('Undo');
  await enter('get pods', 'NAME');
  await enter(
    `delete pod ${await page.locator('.pod .name').filter({ hasText: 'echo' }).first().textContent()}`,
    'deleted',
  );
  await shows('.xterm-rows', /deleted.*\$\s*$/);
  await press('Share');
  const [download] = await Promise.all([page.waitForEvent('download'), press('Save as an experiment')]);
  const experiment = readExperiment('saved', await readFile(await download.path(), 'utf8'), true);
  const options = { seed: 5, nextTurn: setImmediate, profile: 'upstream', signal: new AbortController().signal };
  const { held, steps } = await simulate(experiment, { ...options, command: '', node: '', onStep: () => undefined });
  expect(steps.filter(({ problem }) => problem !== undefined)).toEqual([]);
  expect(held).toBe(true);
  expect(experiment.steps.filter(({ kind }) => kind !== 'wait').map(({ kind }) => kind)).toEqual([
    'apply',
    'until',
    'traffic',
    'until',
    'fault',
    'until',
    'apply',
    'stop',
    'until',
    'until',
    'run',
    'run',
  ]);
});

test('the editor runs an experiment, whose report opens', async () => {
  const { page, shows, press } = await visit();
  await press('Editor');
  await page.getByLabel('File', { exact: true }).selectOption('experiment.yaml');
  await press('Run on a new cluster');
  await shows('.run', 'experiment: passed');
  await page.getByText('Open the report').click();
  await page.frameLocator('dialog iframe').getByText("The store's leader freezes").first().waitFor();
});

test('the terminal has history, completion and Ctrl-C, and Tab leaves an empty line', async () => {
  const { page, enter, shows } = await visit();
  await page.locator('.xterm-helper-textarea').focus();
  for (const start of ['sca', 'deploy ec']) {
    await page.keyboard.type(start);
    await page.keyboard.press('Tab');
  }
  await enter('--replicas 2', 'deployment.apps/echo scaled');
  await enter('get pods -w', 'NAME');
  await page.keyboard.press('Control+c');
  await page.keyboard.press('ArrowUp');
  await page.keyboard.press('ArrowUp');
  await page.keyboard.press('Backspace');
  await enter('5', '--replicas 5');
  await shows('.service', '5/5 ready');
  await page.keyboard.press('Tab');
  expect(await page.evaluate(() => document.activeElement.closest('.xterm'))).toBeNull();
});

test('P pauses and S steps, but not in the terminal', async () => {
  const { page, shows, enter } = await visit();
  await enter('get pods', 'NAME');
  expect(await page.locator('.play').textContent()).toBe('Pause');
  await page.locator('h1').click();
  await page.keyboard.press('p');
  await shows('.time-notice', 'Time is paused');
  await page.keyboard.press('s');
  await page.locator('.message').first().waitFor();
  await page.keyboard.press('p');
  await shows('.play', 'Pause');
});

test("an election shows the followers' timeouts, and the votes between them", async () => {
  const { page, shows, press, share } = await visit();
  await press('Pause');
  await press('select the store’s leader');
  await press('Kill');
  while ((await page.locator('.dots button', { hasText: 'pre-vote?' }).count()) === 0) {
    await press('Step');
    // The dialog opens only when the step has ended.
    await share();
  }
  await shows('.member', 'has 1 of 3 pre-votes');
  await shows('.member', /times out in \d\.\d s/);
});

test.each([
  { width: 1440, height: 900 },
  { width: 390, height: 844 },
])('at $width pixels no banner or toast moves the map, or covers anything', async (viewport) => {
  const { page, press, shows } = await visit('', { viewport });
  const box = (selector) => page.locator(selector).boundingBox();
  const places = () => Promise.all(['.stores', '.servers'].map(box));
  await shows('.member', 'leader');
  const before = await places();
  await press('select the store’s leader');
  await press('Kill');
  await press('Close');
  await shows('.strip', 'Not running');
  await press('Pause');
  await page.evaluate(() => location.assign('#version=1&run=AAAA'));
  await shows('.toast', 'damaged');
  expect(await places()).toEqual(before);
  const toast = await box('.toast');
  for (const other of await Promise.all(['.console > main', 'aside', '.console > footer'].map(box))) {
    const isBeside = other.x + other.width <= toast.x;
    expect(isBeside || other.y + other.height <= toast.y || other.y >= toast.y + toast.height).toBe(true);
  }
});

test('at 1440 pixels the header has the whole names of four faults, and their buttons', async () => {
  const { page, enter, press, shows } = await visit('', { viewport: { width: 1440, height: 900 } });
  const links = ['store-1 store-2', 'store-1 store-3', 'scheduler-1 apiserver', 'kubelet-node-2 apiserver'];
  await enter(links.map((link) => `fault add partition ${link}`).join('; '), 'ends in');
  await shows('header .fault', 'kubelet-node-2');
  await press('Pause');
  await shows('.time-notice', 'Time is paused');
  const cut = await page
    .locator('.faults, .faults .name')
    .evaluateAll((all) =>
      all.filter((each) => each.scrollWidth > each.clientWidth).map(({ textContent }) => textContent),
    );
  expect(cut).toEqual([]);
});

test('a new cluster shows its progress in the place of the map, beside its lesson', async () => {
  const { page, press, shows } = await visit();
  await page.evaluate(() => {
    window.seen = new Set();
    const note = () => {
      const texts = ['.stage .starting', '.course h2'].map((each) => document.querySelector(each)?.textContent);
      window.seen.add(texts.join(' | '));
    };
    new MutationObserver(note).observe(document.body, { subtree: true, childList: true, characterData: true });
  });
  await press('Begin the course');
  await shows('.course [role=status]', 'Choose an answer');
  expect(await page.evaluate(() => [...window.seen].join('\n'))).toMatch(/^Loading the programs \| A pod is deleted/m);
});

test('a phone shows each part within its width', async () => {
  const { page, press, enter, shows } = await visit('', { viewport: { width: 375, height: 700 }, colorScheme: 'dark' });
  await page.locator('.stores .card:has(.leader)').click();
  await press('Kill');
  await press('Close');
  await shows('.stores .card', 'not running');
  await page.locator('.panes').getByText('Terminal').click();
  await enter('fault add kill-node node-3', 'ends in');
  await expect.poll(() => page.locator('.stage').evaluate(({ scrollTop }) => scrollTop)).toBeGreaterThan(0);
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(375);
});
