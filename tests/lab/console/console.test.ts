// `wherry console` in Chromium, on one cluster with a hollow node. The tests run in order and share a page.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { resources } from '@wherry/api';
import { type ApiClient, createClient } from '@wherry/client';
import type { Browser, Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import { launchChromium } from '../../harness/chromium.ts';
import { Cluster } from '../../harness/cluster.ts';
import { DEADLINE_MS } from '../../harness/deadline.ts';
import { longTimers } from '../../harness/long-timers.ts';
import { repository } from '../../harness/repository.ts';

const cluster = new Cluster({
  name: 'console-test',
  nodes: 0,
  port: 17_591,
  // Without the mitigation, chance decides whether a cut follower fails reads before a second fault does.
  flags: ['--hollow-nodes=1', '--stores=3', '--enable-fault-injection', '--mitigation=leader-only', ...longTimers],
});
const MARKUP = '<img src=x onerror=alert(1)>';
const namespace = 'default';
const servers = [];
/** Exceptions, violations of the content security policy, and requests to other hosts. */
const mishaps = [];
let browser: Browser;
let page: Page;
let client: ApiClient;
let firstRevision = 0;

/**
 * Starts a command that serves a page.
 * @returns the link, which is its first line
 */
async function serve(...words) {
  const child = spawn('sh', [join(repository, 'wherry'), ...words, '--name', cluster.name], {
    env: { ...process.env, WHERRY_HOME: cluster.home },
    stdio: ['ignore', 'pipe', 'inherit'],
    timeout: 900_000,
  });
  servers.push({ child, closed: once(child, 'close') });
  for await (const line of createInterface({ input: child.stdout })) {
    return line;
  }
  throw new Error(`wherry ${words.join(' ')} printed no link`);
}

const press = (name, within = page) => within.getByRole('button', { name, exact: true }).first().click();
const select = (id) => page.locator(`[data-id="${id}"]`).first().click();
const shows = (selector, text) => page.locator(selector).filter({ hasText: text }).first().waitFor();

/** Presses a button, and waits until the console has carried out the command that it sends to this route. */
async function command(route, name, within = page) {
  const [response] = await Promise.all([page.waitForResponse(`**/api/${route}`), press(name, within)]);
  expect(response.status(), await response.text()).toBe(200);
}

async function find(words, key) {
  await page.keyboard.press('Escape');
  await press('Objects');
  await page.getByLabel('Find objects').fill(words);
  await select(key);
}

async function travel(revision) {
  await page.getByRole('spinbutton').fill(String(revision));
  await page.keyboard.press('Enter');
}

beforeAll(async () => {
  await cluster.up();
  client = createClient(cluster.credentials());
  // All this happens before the console starts.
  const first = await client.create(resources.configmaps, {
    metadata: { name: 'note', namespace },
    data: { a: 'old' },
  });
  firstRevision = Number(first.metadata.resourceVersion);
  await client.update(resources.configmaps, { ...first, data: { a: MARKUP } });
  await client.create(resources.secrets, { metadata: { name: 'key', namespace }, stringData: { word: 'hunter2' } });
  await cluster.wherryOk(['run', 'web', '--image=any']);
  const link = await serve('console');
  browser = await launchChromium();
  const context = await browser.newContext({ viewport: { width: 1280, height: 800 }, reducedMotion: 'reduce' });
  context.setDefaultTimeout(DEADLINE_MS);
  context.on('weberror', (event) => mishaps.push(event.error().message));
  context.on('console', (line) => line.text().includes('Content Security Policy') && mishaps.push(line.text()));
  context.on(
    'request',
    (request) => /^(http:\/\/127\.0\.0\.1:|data:)/.test(request.url()) || mishaps.push(request.url()),
  );
  page = await context.newPage();
  await page.goto(link);
});
afterEach(() => expect(mishaps.splice(0)).toEqual([]));
afterAll(async () => {
  await browser?.close();
  await client?.close();
  for (const { child } of servers) {
    child.kill('SIGTERM');
  }
  await Promise.all(servers.map(({ closed }) => closed));
  await cluster.down();
});

test('shows the Raft members, and a pod on its node with its events, log and causes', async () => {
  await shows('.stores .card', /leader, term \d+.*last \d+ · commit \d+ · applied \d+/);
  await shows('.stores .card', /follower, term \d+/);
  await shows('.node', /heartbeat \d+ s ago/);
  await shows('.unowned .replica', /web.*Running.*hollow-node-1/);
  await shows('.node:has([data-id="nodes//hollow-node-1"]) .pod.good', 'web');
  await select('pods/default/web');
  await shows('.inspector pre', 'nodeName: hollow-node-1');
  await shows('.inspector', 'Only a pod on a real node');
  await press('Events');
  await shows('.inspector', 'Successfully assigned default/web to hollow-node-1');
  await press('Logs');
  await shows('.inspector .log', /started/i);
  await press('Why');
  await shows('.inspector pre', /is on hollow-node-1.*create pods\/default\/web/s);
});

test('shows a revision from before its start, with a diff in which markup stays text', async () => {
  await find('configmap note', 'configmaps/default/note');
  await travel(firstRevision);
  await shows('.inspector pre', 'a: old');
  expect(await page.locator('.map .pod').count()).toBe(0);
  await press('Changes');
  await shows('.inspector .added', MARKUP);
  expect(await page.locator('img').count()).toBe(0);
  await press('Live');
  await shows('.map .pod', 'web');
});

test("shows a Secret's values only on request", async () => {
  const value = Buffer.from('hunter2').toString('base64');
  await find('secret key', 'secrets/default/key');
  await shows('.inspector pre', 'word: (hidden)');
  await press('Show values');
  await shows('.inspector pre', `word: ${value}`);
});

test('runs an experiment with a fault on a cluster of its own, and opens its report', async () => {
  await page.keyboard.press('Escape');
  await press('Experiments');
  await page.getByText('leader-kill', { exact: true }).click();
  await page.locator('details[open]').getByRole('button', { name: 'Run on a cluster of its own' }).click();
  await shows('.run .log', 'kill store-leader');
  const opened = page.context().waitForEvent('page');
  await page.getByRole('link', { name: 'Open the report' }).click();
  const report = await opened;
  await report.getByRole('heading', { name: "The store's leader dies" }).waitFor();
  await report
    .getByText(/is the Raft leader of term/)
    .first()
    .waitFor();
  await report.close();
});

test('cuts a member off, says that the quorum is lost, still shows objects, and undoes it all', async () => {
  // A member notices a cut only by its election timeout. Nothing is written while that is short.
  await cluster.wherryOk(['up', '--etcd-arg=election-timeout=1000']);
  await select('store-1');
  // The card may still say "preCandidate" from the restart, and a cut fails if one of its ends is killed meanwhile.
  await command('fault', 'Cut link');
  await shows('[data-id="store-1"]', 'preCandidate');
  // If store-1 was the leader, the cut alone stops reads until the others have elected one.
  await shows('main .notice', 'Select anything');
  await select('store-2');
  await command('fault', 'Kill');
  await shows('main .notice', /no leader.*Not running: store-2.*has not served a read/);
  expect(await cluster.wherryOk(['fault', 'list', '--name', cluster.name])).toMatch(/kill store-2 +wherry console/);
  await select('pods/default/web');
  await shows('.inspector pre', 'nodeName: hollow-node-1');
  for (const fault of ['partition', 'kill']) {
    await command('undo', 'Undo', page.locator('header .fault', { hasText: fault }));
  }
  await shows('main .notice', 'Select anything');
  await page.keyboard.press('Escape');
  await press('Activity');
  await shows('.fault-story', /store-2 is killed.*no consistent read.*The API serves reads again/s);
  await page.locator('.band-outage').last().click();
  await shows('main.past .notice', 'has not served a read');
  await press('Live');
  await select('pods/default/web');
  await cluster.wherryOk(['up', ...longTimers]);
  await client.delete(resources.pods, 'web', { namespace, gracePeriodSeconds: 0 });
  await shows('.inspector', 'It has been deleted');
});

test('a console that starts without the API says that the objects are not known', async () => {
  await cluster.wherryOk(['daemon', 'kill', 'apiserver', '--name', cluster.name]);
  await page.goto(await serve('console'));
  for (const part of ['.nodes', '.services', '.workloads']) {
    await shows(part, 'Not known');
  }
  await cluster.wherryOk(['daemon', 'start', 'apiserver', '--name', cluster.name]);
  await shows('.workloads', 'There is no Deployment, and no pod.');
});

test('fits a phone', async () => {
  await page.setViewportSize({ width: 360, height: 740 });
  expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(360);
});

test('draws the live page of "lab watch" under its content security policy', async () => {
  await page.goto(await serve('lab', 'watch', '--browser'));
  await shows('main', 'Live.');
});
