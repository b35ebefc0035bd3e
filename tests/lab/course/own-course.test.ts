// A teacher's course in the playground's page: from a site, and from a link.
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, expect, onTestFinished, test } from 'vitest';
import { textFolder } from '../../../packages/playground/src/course/folder.ts';
import { diskFolder, pageWithCourse, partFragment, readCourse } from '../../../packages/playground/src/index.ts';
import { fromLink } from '../../../packages/playground/src/link/link.ts';
import { startSite, VERSION } from '../playground/site.ts';

const example = readCourse(diskFolder(join(import.meta.dirname, '../../../examples/course'), () => false));
const LESSON = '1-no-scheduler.md';

let site: Awaited<ReturnType<typeof startSite>>;
const publish = (course) =>
  site.files.set('class.html', pageWithCourse(site.files.get('index.html'), { ...course, id: 'site' }));

beforeAll(async () => {
  site = await startSite();
});
afterAll(() => site?.close());
afterEach(() => expect(site.mishaps.splice(0)).toEqual([]));

async function visit(path, viewport = { width: 1280, height: 800 }) {
  const user = await site.open(site.url + path, { reducedMotion: 'reduce', viewport });
  const { page, press, shows } = user;
  onTestFinished(() => page.context().close());
  const says = (text) => shows('.course [role=status]', text);
  return {
    ...user,
    says,
    stored: () => page.evaluate(() => ({ ...localStorage })),
    async predict(index) {
      await says('Choose an answer');
      await page.locator('.course').getByRole('radio').nth(index).check();
      await press('Run the experiment');
    },
  };
}

test("a site opens on its course, whose lesson and challenge can be played on a phone, and a reload shows the teacher's edit", async () => {
  publish(example);
  const { page, shows, press, says, predict } = await visit('class.html', { width: 390, height: 844 });
  await shows('.course h2', 'Where pods come from');
  expect(await page.title()).toBe('Where pods come from');
  await press('The scheduler is down');
  await predict(1);
  await says('You predicted right');
  expect(await page.locator('.course h3').allTextContents()).toEqual(['Predict', 'What happened']);
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);

  await page.getByRole('button', { name: 'Next challenge' }).click();
  await says('Any repair counts');
  await press('Check');
  await says('Not repaired');
  await page.getByText('Solution', { exact: true }).click();
  await page.locator('.course .command.block').click();
  await shows('.xterm-rows', 'uncordon');
  await page.keyboard.press('Enter');
  await shows('.xterm-rows', /3 uncordoned/);
  await press('Course');
  await press('Check');
  await says(/^Repaired/);

  const edited = { ...example.files, 'web.yaml': `# Edited\n${example.files['web.yaml']}` };
  publish(readCourse(textFolder({ ...edited, 'README.md': '# Second edition' })));
  await page.reload();
  await says(/^Repaired/);
  await press('All lessons and challenges');
  await shows('.course h2', 'Second edition');
  await shows('.course .entry', /The scheduler is down.*predicted right/);
  await press('Editor');
  await shows('.cm-content', '# Edited');
});

test("a hint's command is whole, and a solution's file is in the editor only once the solution is shown", async () => {
  const CHALLENGE = '2-after-maintenance.yaml';
  const patch = `kubectl patch node hollow-node-1 -p '{"spec":{"unschedulable":false}}'`;
  const challenge = example.files[CHALLENGE].replace(/Ask the scheduler.*/, `Try "${patch}".`);
  const fixed = {
    'fixed.yaml': example.files['web.yaml'],
    [CHALLENGE]: `${challenge}    - kubectl apply -f fixed.yaml\n`,
  };
  publish(readCourse(textFolder({ ...example.files, ...fixed })));
  const { page, shows, press, says, enter } = await visit(`class.html#course=${CHALLENGE}`);
  const editorFiles = async () => {
    await press('Editor');
    await shows('.cm-content', 'kind: Deployment');
    const names = await page.getByLabel('File', { exact: true }).locator('option').allTextContents();
    await press('Course');
    return names;
  };
  await says('Any repair counts');
  await page.getByText('Hint 1 of 2').click();
  await press(patch);
  await shows('.xterm-rows', 'unschedulable');
  await page.keyboard.press('Enter');
  await shows('.xterm-rows', 'node/hollow-node-1 patched');
  expect(await editorFiles()).toEqual(['web.yaml']);
  await page.getByText('Solution', { exact: true }).click();
  await expect.poll(editorFiles).toEqual(['web.yaml', 'fixed.yaml']);
  await enter('kubectl apply -f fixed.yaml', /deployment.apps\/web (unchanged|configured)/);
});

test("a link opens on its lesson, which stays text, and leaves the student's files and progress alone", async () => {
  const markup = '<script>document.title = "run"</script>\n\n<img src="a.png"> [a](javascript:document.title="run")';
  // The names of a built-in lesson and of one of the student's files.
  const lesson = example.files[LESSON]
    .replace('\n', `\n\n${markup}\n`)
    .replace('no-scheduler.yaml', 'pod-deleted.yaml');
  const files = {
    [LESSON]: lesson,
    'pod-deleted.yaml': example.files['no-scheduler.yaml'],
    'web.yaml': example.files['web.yaml'],
  };
  const { page, shows, press, says, predict, stored } = await visit('');
  const own = {
    'wherry-course': JSON.stringify({ lessons: { 'pod-deleted': 'right' }, challenges: {} }),
    'wherry-playground-files': JSON.stringify([['web.yaml', 'mine: true']]),
  };
  await page.evaluate((items) => Object.assign(localStorage, items) && undefined, own);
  await page.goto('about:blank');
  await page.goto(`${site.url}#${await partFragment(VERSION, LESSON, files)}`);

  await shows('.course h2', 'The scheduler is down');
  await shows('.course', '<script>document.title = "run"</script>');
  expect(await page.locator('.course :is(script, img, a)').count()).toBe(0);
  await predict(0);
  await says('Not this time');
  await press('Its manifest');
  await shows('.cm-content', 'kind: Deployment');
  await page.locator('.cm-content').pressSequentially('# Changed');
  await page.reload();
  await says('Not this time');
  await press('Editor');
  await shows('.cm-content', '# Changed');
  expect(await stored()).toMatchObject(own);

  await press('New cluster');
  await page
    .getByLabel('File', { exact: true })
    .locator('option', { hasText: 'echo.yaml' })
    .waitFor({ state: 'attached' });
  await page.getByLabel('File', { exact: true }).selectOption('web.yaml');
  await shows('.cm-content', 'mine: true');
  await press('Course');
  await shows('.course h2', 'Lessons 1 of 17');
});

test("the texts of a lesson's experiment stay text, on the page and in its report", async () => {
  const markup = '</script><img src="a.png">';
  const [from, to] = [`from ${markup}`, `to ${markup}`];
  const experiment = {
    title: markup,
    summary: markup,
    description: markup,
    steps: [
      { load: 'web.yaml', name: from, note: `${markup}.` },
      { until: { pods: 'app=web', ready: 3 } },
      { run: `annotate deployment web 'a=${markup}'` },
      { wait: '2s', name: to },
    ],
    expect: [
      { name: `time ${markup}`, from, to },
      { name: `curve ${markup}`, measure: 'most', count: { resource: 'pods' }, from, to },
      { name: `table ${markup}`, measure: 'workloads', from, to },
    ],
  };
  const files = { ...example.files, 'no-scheduler.yaml': JSON.stringify(experiment) };
  const { page, shows, press, says, predict } = await visit(`#${await partFragment(VERSION, LESSON, files)}`);
  await predict(1);
  await says('You predicted right');
  await shows('.narration', markup);
  await press('Play the rest');
  await press('Open the report');
  const report = page.frameLocator('dialog iframe');
  await report.getByRole('heading', { name: 'Over time' }).waitFor();
  expect(await report.locator('h1').textContent()).toContain(markup);
  expect([await page.locator('img').count(), await report.locator('img').count()]).toEqual([0, 0]);
});

test("an experiment loads the editor's files, from the editor and from the terminal, and its link holds only those", async () => {
  const { page, shows, press, enter, share } = await visit('');
  await shows('.course h2', 'Lessons');
  const text = 'title: Mine\nsteps:\n  - load: web.yaml\n  - until: { pods: app=web, ready: 3 }\n';
  const files = { 'web.yaml': example.files['web.yaml'], 'mine.yaml': text };
  await press('Editor');
  await page
    .locator('.editor input[type=file]')
    .setInputFiles(
      Object.entries(files).map(([name, each]) => ({ name, mimeType: 'text/yaml', buffer: Buffer.from(each) })),
    );
  await shows('.cm-content', 'title: Mine');
  await page.getByLabel('Speed').selectOption('10');
  await enter('lab run mine.yaml', /passed|failed/);
  await shows('.xterm-rows', /passed\s*\$\s*$/);
  await press('Run on a new cluster');
  await shows('aside', /ok +load web.yaml/);
  const { scene } = await fromLink((await share()).link, VERSION);
  expect(scene.files).toEqual({ 'web.yaml': files['web.yaml'] });
});
