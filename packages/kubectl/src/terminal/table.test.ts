import { expect, test } from 'vitest';
import { fitTable, table } from './table.ts';

const header = ['NAME', 'KIND', 'PID', 'STATUS', 'LEADER', 'ADDRESSES'];
const rows = [
  ['store-1', 'store', '1234567', 'unhealthy', 'yes', '127.0.0.1:2379,127.0.0.1:2380,127.0.0.1:2381'],
  ['controller-manager-1', 'controller-manager', '1234568', 'healthy', 'yes', '127.0.0.1:10257'],
  ['dns', 'dns', '1234569', 'healthy', '', '172.30.0.1:10053,[fd00:172:30::1]:10053'],
];
const wordsOf = (text) => text.split(/[\s,]+/);

test('a pipe and a wide terminal get the plain table', () => {
  expect(fitTable(header, rows, undefined, ['KIND'])).toBe(table(header, rows));
  expect(fitTable(header, rows, 200, ['KIND'])).toBe(table(header, rows));
});

test('at 80 columns, addresses continue below, and the expendable column is left out', () => {
  expect(fitTable(header, rows, 80, ['KIND']).split('\n')).toEqual([
    'NAME                   PID       STATUS      LEADER   ADDRESSES',
    'store-1                1234567   unhealthy   yes      127.0.0.1:2379,',
    '                                                      127.0.0.1:2380,',
    '                                                      127.0.0.1:2381',
    'controller-manager-1   1234568   healthy     yes      127.0.0.1:10257',
    'dns                    1234569   healthy              172.30.0.1:10053,',
    '                                                      [fd00:172:30::1]:10053',
  ]);
});

test.each([40, 60, 80, 100])('at %i columns no line is too long, and every word is whole', (width) => {
  const text = fitTable(header, rows, width);
  expect(text.split('\n').filter((line) => line.length > width)).toEqual([]);
  expect(wordsOf(text)).toEqual(wordsOf(table(header, rows)));
});

test('a cell that fits nowhere gets a line of its own, and the other rows keep their columns', () => {
  const socket = `unix:///${'x'.repeat(60)}`;
  const lines = fitTable(header, [...rows, ['containerd', 'containerd', '7', 'healthy', '', socket]], 80, ['KIND']);
  expect(lines).toBe(`${fitTable(header, rows, 80, ['KIND'])}\ncontainerd             7         healthy\n${socket}`);
});

test('if one column cannot give enough, all of them continue, also in the header', () => {
  const row = ['Deployment default/web', '0 for 6m0s, stays at 1', '1, holds it up'];
  expect(fitTable(['WORKLOAD', 'THE DEAD NODE OF IT', 'DRAIN'], [row], 40).split('\n')).toEqual([
    'WORKLOAD      THE DEAD      DRAIN',
    '              NODE OF IT',
    'Deployment    0 for 6m0s,   1, holds it',
    'default/web   stays at 1    up',
  ]);
});
