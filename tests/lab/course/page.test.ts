// The whole course in the playground's page, as a student does it.
import { afterAll, afterEach, beforeAll, expect, onTestFinished, test } from 'vitest';
import { challengeCatalog, lessons } from '../../../packages/playground/src/course/lessons.ts';
import { cutTexts, startSite } from '../playground/site.ts';

let site: Awaited<ReturnType<typeof startSite>>;
beforeAll(async () => {
  site = await startSite();
});
afterAll(() => site?.close());
afterEach(() => expect(site.mishaps.splice(0)).toEqual([]));

async function visit(fragment = '', options = {}) {
  const user = await site.open(site.url + fragment, { reducedMotion: 'reduce', ...options });
  const { page, press, shows } = user;
  onTestFinished(() => page.context().close());
  return {
    ...user,
    says: (text) => shows('.course [role=status]', text),
    focused: () => page.evaluate(() => document.activeElement.textContent),
    async predict(index) {
      await page.locator('.course').getByRole('radio').nth(index).check();
      await press('Run the experiment');
    },
  };
}

/** What the story or the steps of each run show, and only the right answer predicts. */
const evidence = {
  'pod-deleted': /a pod with a new name.*Nothing has replaced lab-single/,
  'container-crashes': /reaction · 3\d(\.\d)?sThe third restart/,
  'rollout-stuck': /detection · 3\d(\.\d)?sThe Deployment reports ProgressDeadlineExceeded.*answered all/,
  'herd-after-restart': /each watch gets 410/,
  'retry-storm': /most informers get no list/,
  'retry-storm-with-fairness': /Every informer has had its turn/,
  'machine-cut-off': /Its controller-manager has exited.*another machine leads/,
  'leader-kill': /The API acknowledged no write for 7.*Raft leader of term [2-9]/,
  'leader-cut-off': /^(?=.*steps down as the Raft leader).*wins the election/,
  'follower-returns': /\d writes? of the lab failed.*follows the leader of term 1\./,
  'apiserver-kill': /longest time without an acknowledged write: \d+ms.*having lasted ([5-9]|1\d|2[0-5])(\.\d)?s/,
  'manager-kill': /detection · (1\d|2[0-4])(\.\d)?scontroller-manager-\d finds the Lease/,
  'leader-frozen': /refuses a Binding for pod default\/lab-contested-\d+ with 409/,
  'node-dies': /recovery · (5m[3-5]\d|6m[12]?\d)(\.\d)?sThe new pod is ready on node-1/,
  'node-cut-off': /evicts 1 pod.*Terminating, and is not replaced/,
  'namespace-deleted': /The pod is Terminating, and the Services stay/,
  'quorum-lost': /The API acknowledged no write.*The application answered all/,
};

/** What the map shows while each lesson is paused at its result. */
const onMap = {
  'pod-deleted': /lab-web2 of 2 ready/,
  'container-crashes': /3 restarts/,
  'rollout-stuck': /ProgressDeadlineExceeded/,
  'herd-after-restart': /200 of 200 clients are served/,
  'retry-storm':
    /(?<!\d)\d\d? of 150 clients are served.*Queue.*up to 1[45]\d.*Latency[56](\.\d)?s.*CPU(19|20) % of a core/,
  'retry-storm-with-fairness': /150 of 150 clients are served/,
  'machine-cut-off': /controller-manager-\dleader/,
  'leader-kill': /^(?=.*not running).*leader, term [2-9]/,
  'leader-cut-off': /^(?=.*partition).*leader, term [2-9]/,
  'follower-returns': /leader, term 1/,
  'apiserver-kill': /not running.*kubernetes1\/1 ready/,
  'manager-kill': /not running.*made-meanwhile/,
  'leader-frozen': /scheduler-1leader.*scheduler-2leader.*lab-node/,
  'node-dies': /lab-web4\/\d ready.*NotReady.*Terminating/,
  'node-cut-off': /NotReady.*Terminating/,
  'namespace-deleted': /Terminating.*Service × 50/,
  'quorum-lost': /None of the last.*not running.*not running/,
};

test.each(lessons)('lesson $title', async ({ title, experiment, right }) => {
  const { page, predict, says, press, shows } = await visit(`#experiment=${experiment}`);
  await says('Choose an answer');
  await page.locator('.map.focused').waitFor();
  await predict(right);
  await says(/predicted right|did not go/);
  await shows('.map', onMap[experiment]);
  expect(await cutTexts(page)).toEqual([]);
  await press('Play the rest');
  await shows('.course', 'Open the report');
  const told = await page.locator('.narration li > :last-child').allTextContents();
  expect(told.length).toBeGreaterThan(2);
  for (const sentence of told) {
    expect(sentence).toMatch(/^(?!The fault begins|until |wherry )[^{|]*\.$/);
  }
  const text = await page.locator('.course').textContent();
  expect(text).toContain('You predicted right');
  expect(text).toMatch(evidence[experiment]);
  await expect.poll(() => page.getByLabel('Speed').inputValue()).toBe('1');
  await press('All lessons and challenges');
  await shows('.course .entry', new RegExp(`${title}.*predicted right`));
});

test.each(challengeCatalog.filter(({ whyNot }) => !whyNot))('challenge $name', async ({ name, title }) => {
  const { page, press, says, shows } = await visit(`#challenge=${name}`);
  await shows('.course h2', title);
  await press('Check');
  await says('Not repaired');
  await page.getByText('Solution', { exact: true }).click();
  await page.getByLabel('Speed').selectOption('10');
  const commands = page.locator('.course details .command.block');
  for (const command of await commands.all()) {
    await command.click();
    await expect.poll(() => page.evaluate(() => document.activeElement.closest('.xterm') !== null)).toBe(true);
    await page.keyboard.press('Enter');
    // The terminal keeps the line until the command has ended.
    await shows('.xterm-rows', /\$\s*$/);
  }
  await press('Check');
  await says(/^Repaired/);
  await press('All lessons and challenges');
  await shows('.course .entry', new RegExp(`${title}.*solved`));
});

test.each([
  [
    'connection-refused',
    `kubectl patch service web -n shop -p '{"spec":{"selector":{"tier":null}}}'`,
    ['does not lead to them', 'they refuse the connections'],
  ],
  [
    'pipeline-fails',
    'kubectl create rolebinding half -n staging --role deployer --serviceaccount ci:deployer',
    ['has been given no rights', 'not the one that its last step needs'],
  ],
])('after half a repair of %s, the check says what is left', async (name, line, [before, after]) => {
  const { press, says, enter } = await visit(`#challenge=${name}`);
  await says('Any repair counts');
  await press('Check');
  await says(before);
  await enter(line, /patched|created/);
  await press('Check');
  await says(after);
});

test('a lesson by keyboard, with a wrong prediction; the progress outlasts the page until it is reset', async () => {
  const { page, says, shows, press, focused } = await visit();
  await page.locator('.course .entry').nth(3).press('Enter');
  await says('Choose an answer');
  expect(await focused()).toBe(lessons[3].title);
  for (const key of ['Tab', 'Space', 'Tab', 'Enter']) {
    await page.keyboard.press(key);
  }
  await says(/^Not this time\. The answer is B\.$/);
  expect(await focused()).toBe('Run the experiment');
  const source = page.getByRole('link', { name: 'The election' });
  expect(await source.getAttribute('href')).toBe('docs/source/packages/store/src/raft/election.ts.html');
  await press('Play the rest');
  await press('Open the report');
  await page.frameLocator('dialog iframe').getByText("The store's leader dies").first().waitFor();
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: 'Next lesson' }).press('Enter');
  await says('Choose an answer');
  expect(await focused()).toBe(lessons[4].title);

  await page.goto('about:blank');
  await page.goto(site.url);
  await shows('.course .entry', /Raft and its leader.*try again/);
  await shows('.course h2', 'Lessons 1 of 17');
  page.once('dialog', (dialog) => dialog.accept());
  await press('Reset progress');
  await shows('.course .entry', /Raft and its leader\s*$/);
});

test('the button after a result is whole on a small screen, and neither it nor a reload undoes a reset', async () => {
  const { page, predict, says, press, shows } = await visit('#experiment=leader-cut-off', {
    viewport: { width: 1280, height: 800 },
  });
  await predict(2);
  await says('You predicted right');
  const [button, panel] = await Promise.all(
    [page.getByRole('button', { name: 'Play the rest' }), page.locator('aside')].map((each) => each.boundingBox()),
  );
  expect(button.y + button.height).toBeLessThanOrEqual(panel.y + panel.height);
  await press('All lessons and challenges');
  await shows('.course h2', 'Lessons 1 of 17');
  page.once('dialog', (dialog) => dialog.accept());
  await press('Reset progress');
  await shows('.course h2', 'Lessons 0 of 17');
  await page.reload();
  await says('You predicted right');
  await press('Play the rest');
  await shows('.course', 'Open the report');
  await press('All lessons and challenges');
  expect(await page.locator('.course h2').first().textContent()).toBe('Lessons 0 of 17 done');
});

test('a pause is not overruled, and the prediction outlasts other tabs', async () => {
  const { page, predict, says, press, shows } = await visit('#experiment=manager-kill');
  await predict(1);
  await shows('.course .narration', 'controller-manager is killed');
  await press('Pause');
  await says('The experiment is paused');
  await press('Editor');
  await press('Course');
  await page.getByLabel('Speed').selectOption('10');
  await says('The experiment is paused');
  await press('Play');
  await says('You predicted right');
  expect(await page.getByLabel('Speed').inputValue()).toBe('10');
});

test('a silent node says so while it is Ready, and its Service is not green while requests fail', async () => {
  const { predict, shows } = await visit('#experiment=node-dies');
  await predict(2);
  await shows('.node.silent', /node-2.*Ready, but silent.*no heartbeat for \d+ s/);
  await shows('.service.bad', /lab-web4\/4 ready.*[1-9]\d* of the last 40 requests failed/);
});

const phone = { viewport: { width: 375, height: 700 } };

test("a phone has a rollout's revisions on its first screen, and the rest of the cluster on request", async () => {
  const { page, predict, shows, press } = await visit('#experiment=rollout-stuck', {
    viewport: { width: 390, height: 844 },
  });
  await predict(2);
  await shows('.group', /new ReplicaSetrevision 20 of 2 ready/);
  await press('Pause');
  await shows('.group', /old ReplicaSetrevision 1/);
  const [trees, stage] = await Promise.all(['.trees', '.stage'].map((each) => page.locator(each).boundingBox()));
  expect(trees.y + trees.height).toBeLessThan(stage.y + stage.height);
  expect(await page.locator('.member').count()).toBe(0);
  await press('Show the whole cluster');
  await shows('.member', 'store-1');
});

test('a phone without storage shows the map during the run, and then the answer', async () => {
  const { page, predict, says, press, shows } = await visit('#experiment=leader-cut-off', phone);
  await page.addInitScript(() => {
    Storage.prototype.getItem = Storage.prototype.setItem = () => {
      throw new DOMException('denied', 'SecurityError');
    };
  });
  await page.reload();
  await predict(2);
  await shows('.stores .leader', 'term 2');
  await says('You predicted right');
  expect(await page.locator('aside').evaluate((aside) => aside.scrollWidth)).toBe(375);
  await press('All lessons and challenges');
  await shows('.course h2', 'Lessons 1 of 17');
  await shows('.course', 'does not store your progress');
});
