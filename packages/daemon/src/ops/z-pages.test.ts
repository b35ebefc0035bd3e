import { expect, it } from 'vitest';
import { VirtualClock } from '../clock/virtual-clock.ts';
import { versionInfo } from './version.ts';
import { ZPages } from './z-pages.ts';

function pages(gates = { ComponentFlagz: true, ComponentStatusz: true }) {
  const clock = new VirtualClock(Date.UTC(2026, 2, 4, 5, 6, 7));
  const options = { name: 'kubelet', flags: { v: '2', address: '::' }, version: versionInfo('linux/amd64', 'v24') };
  return { clock, zPages: new ZPages({ ...options, clock, gates: new Map(Object.entries(gates)) }) };
}
const structured = (kind) => `application/json;v=v1beta1;g=config.k8s.io;as=${kind}`;
const linesOf = ({ body }) => body.split('\n').filter((line) => !line.startsWith('Warning: '));

it('each page needs its own gate', () => {
  expect(pages({ ComponentFlagz: false, ComponentStatusz: false }).zPages.paths).toEqual([]);
  const { zPages } = pages({ ComponentFlagz: false });
  expect(zPages.answer('/flagz', undefined, [])).toBeUndefined();
  expect(zPages.answer('/statusz', undefined, []).status).toBe(200);
});

it('/flagz lists the flags by name', () => {
  const { zPages } = pages();
  expect(linesOf(zPages.answer('/flagz', undefined, []))).toEqual(['', 'kubelet flagz', 'address=::', 'v=2', '']);
  expect(JSON.parse(zPages.answer('/flagz', structured('Flagz'), []).body)).toEqual({
    kind: 'Flagz',
    apiVersion: 'config.k8s.io/v1beta1',
    metadata: { name: 'kubelet' },
    flags: { address: '::', v: '2' },
  });
});

it('/statusz tells the start, the versions and the paths', async () => {
  const { zPages, clock } = pages();
  await clock.advance(3_725_900);
  expect(linesOf(zPages.answer('/statusz', 'text/plain', ['/healthz'])).slice(3, -1)).toEqual([
    'Started: Wed Mar  4 05:06:07 UTC 2026',
    'Up: 1 hr 02 min 05 sec',
    'Go version: node v24',
    'Binary version: 1.37.0',
    'Emulation version: 1.37',
    'Paths: /flagz /healthz',
  ]);
  expect(JSON.parse(zPages.answer('/statusz', structured('Statusz'), []).body)).toMatchObject({
    kind: 'Statusz',
    startTime: '2026-03-04T05:06:07Z',
    uptimeSeconds: 3725,
  });
});

it.each([
  ['application/json, */*', 200, 'text/plain'],
  ['application/json', 406, 'application/json'],
  [structured('Statusz'), 406, 'application/json'],
  [`${structured('Flagz').replace('v1beta1', 'v2')}, text/plain`, 200, 'text/plain'],
  [`text/plain;q=0.5, ${structured('Flagz')}`, 200, 'application/json'],
  ['text/html', 406, 'application/json'],
])('Accept: %s gets %i and %s', (accept, status, type) => {
  const page = pages().zPages.answer('/flagz', accept, []);
  expect([page.status, page.contentType.split(';')[0]]).toEqual([status, type]);
});
