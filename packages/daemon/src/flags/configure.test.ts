import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { readBytes } from '../files/read-file.ts';
import { configurationOf, featureGatesField } from './config-format.ts';
import { configure } from './configure.ts';
import { givenFlags } from './flags.ts';

const optional = (kind) => ({ kind, optional: true, help: '' });
const spec = {
  config: optional('string'),
  'config-dir': optional('string'),
  'feature-gates': optional('list'),
  ca: { kind: 'string', default: 'none', help: '' },
  'max-pods': { kind: 'integer', default: 110, min: 1, max: 1000, help: '' },
  port: { kind: 'integer', default: 10248, help: '' },
  period: { kind: 'duration', default: 10_000, help: '' },
  dns: optional('list'),
  reserved: optional('list'),
};
const configFormat = {
  apiVersion: 'example/v1',
  kind: 'Example',
  owner: 'kubelet',
  parse: (bytes) => ({ value: JSON.parse(bytes), repeatedKeys: undefined }),
  overrides: (flag) => flag === 'port',
  fields: {
    'x509.ca': { flag: 'ca', isPath: true },
    maxPods: { flag: 'max-pods' },
    port: { flag: 'port', keepsZero: true },
    period: { flag: 'period' },
    dns: { flag: 'dns' },
    reserved: { flag: 'reserved', separator: '=' },
    featureGates: featureGatesField,
    mode: { always: 'Webhook', choices: ['Webhook', 'AlwaysAllow', 'Deny'], isStricter: (text) => text === 'Deny' },
  },
};
const daemon = { name: 'kubelet', configFormat };
const run = (...argv) => configure(spec, givenFlags(spec, argv, {}), daemon, readBytes);

let folder = '';
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'configure-'));
});
afterEach(() => rmSync(folder, { recursive: true }));

function write(name, fields) {
  const path = join(folder, name);
  mkdirSync(dirname(path), { recursive: true });
  const head = { apiVersion: 'example/v1', kind: 'Example' };
  writeFileSync(path, typeof fields === 'string' ? fields : JSON.stringify({ ...head, ...fields }));
  return path;
}
const file = (fields) => `--config=${write('config.json', fields)}`;

describe('configuration files', () => {
  it('merges drop-ins by name: maps by key, lists as a whole, and null removes', () => {
    const config = file({ maxPods: 1, period: '1m', dns: ['a', 'b'], reserved: { cpu: '1', memory: '1Gi' } });
    write('d/9.conf', { maxPods: 9, reserved: { cpu: null, pid: '5' } });
    write('d/10.conf', { maxPods: 10, dns: ['c'], port: 10 });
    write('d/2/a.conf', { maxPods: 2, port: 2, period: null });
    const skipped = write('d/99.yaml', { maxPods: 99 });
    const { flags, warnings } = run(config, `--config-dir=${folder}/d`);
    expect(flags).toMatchObject({
      'max-pods': 9,
      port: 2,
      period: 10_000,
      dns: ['c'],
      reserved: ['memory=1Gi', 'pid=5'],
    });
    expect(warnings).toEqual([`${skipped} is skipped: the name of a drop-in must end in .conf`]);
  });

  it('lets flags win, except where the format says otherwise', () => {
    const { flags, warnings } = run(
      file({ maxPods: 5, port: 1, period: '60s' }),
      '--max-pods=7',
      '--port=2',
      '--period=1m',
    );
    expect(flags).toMatchObject({ 'max-pods': 7, port: 1 });
    expect(warnings).toEqual(['field "maxPods" has no effect: --max-pods=7 overrides it']);
  });

  it('resolves a relative path in --config, but not in a drop-in', () => {
    expect(run(file({ x509: { ca: 'ca.crt' } })).flags.ca).toBe(join(folder, 'ca.crt'));
    write('d/a.conf', { x509: { ca: 'ca.crt' } });
    expect(run(`--config-dir=${folder}/d`).flags.ca).toBe('ca.crt');
  });

  it("takes Go's zero values for defaults", () => {
    const { flags } = run(file({ maxPods: 0, port: 0, period: '0s', x509: { ca: '' } }));
    expect(flags).toMatchObject({ 'max-pods': 110, port: 0, period: 10_000, ca: 'none' });
  });

  it('names each field that has no effect', () => {
    expect(run(file({ mode: 'Webhook' })).warnings).toEqual([]);
    expect(run(file({ maxpods: 1, x509: { key: '' }, 'x509.ca': 'a', mode: 'AlwaysAllow' })).warnings).toEqual([
      'field "maxpods" has no effect: it is unknown or not supported',
      'field "x509.key" has no effect: it is unknown or not supported',
      `field "['x509.ca']" has no effect: it is unknown or not supported`,
      'field "mode" has no effect: it is always "Webhook"',
    ]);
  });

  it.each([
    ['', /failed to load kubelet config file, path: .*config.json, error: kubelet config file ".*" was empty/],
    ['{"apiVersion":"example/v1"}', "Object 'Kind' is missing"],
    [{ kind: 'Pod' }, 'no kind "Pod" is registered for version "example/v1"'],
    [{ maxPods: '5' }, 'json: cannot unmarshal string into Go struct field Example.maxPods of type int32'],
    [
      { reserved: { cpu: 1 } },
      'json: cannot unmarshal number into Go struct field Example.reserved[cpu] of type string',
    ],
    [{ dns: 'a' }, 'json: cannot unmarshal string into Go struct field Example.dns of type []string'],
    [{ maxPods: -1 }, 'invalid configuration: maxPods (--max-pods) is -1, must be from 1 to 1000'],
    [{ period: '5' }, /config.json, error: time: invalid duration "5" in Example.period/],
    [{ mode: 1 }, 'json: cannot unmarshal number into Go struct field Example.mode of type string'],
    [{ mode: 'webhook' }, /mode "webhook" must be one of .* \(in .*config.json\)/],
    [{ mode: 'Deny' }, /mode "Deny" is not implemented.* \(in .*config.json\)/],
    [{ featureGates: { QOSReserved: true } }, /QOSReserved=true is not implemented.*"featureGates" of .*config.json/],
    [{ featureGates: { Nope: true } }, 'unrecognized feature gate: Nope'],
  ])('refuses %j', (fields, problem) => {
    expect(() => run(file(fields))).toThrow(problem);
  });

  it('refuses a missing file', () => {
    const path = join(folder, 'none');
    expect(() => run(`--config=${path}`)).toThrow(
      `failed to read kubelet config file "${path}", error: open ${path}: no such`,
    );
  });

  it('refuses a missing folder of drop-ins', () => {
    expect(() => run(`--config-dir=${folder}/d`)).toThrow('failed to walk through kubelet dropin directory');
  });

  it('shows the flags as a file again, with the gates of both and those of the command line winning', () => {
    const fields = { period: '1m30s', reserved: { cpu: '1' }, featureGates: { WatchList: false, EventedPLEG: true } };
    const { flags } = run(file(fields), '--feature-gates=WatchList=T');
    expect(configurationOf(configFormat, spec, flags)).toEqual({
      ...fields,
      featureGates: { WatchList: true, EventedPLEG: true },
      x509: { ca: 'none' },
      maxPods: 110,
      port: 10248,
      mode: 'Webhook',
    });
  });
});

it("gives the format's rules the gates of both the file and the command line", () => {
  const validate = (_file, _values, { gates }) => [JSON.stringify([...gates])];
  const argv = [file({ featureGates: { NodeLogQuery: true, WatchList: true } }), '--feature-gates=NodeLogQuery=F'];
  const own = { ...daemon, configFormat: { ...configFormat, validate } };
  expect(() => configure(spec, givenFlags(spec, argv, {}), own, readBytes)).toThrow(
    '[["NodeLogQuery",false],["WatchList",true]]',
  );
});

it('reads a format whose fields have shapes', () => {
  const item = { on: 'boolean', share: 'float', waits: { '*': 'nullableDuration' } };
  const fields = {
    items: { always: null, shape: [item] },
    wait: { always: '1s', shape: 'validDuration' },
    period: { flag: 'period', shape: 'nullableDuration' },
  };
  const own = { ...daemon, configFormat: { ...configFormat, fields } };
  const read = (content) => configure(spec, givenFlags(spec, [file(content)], {}), own, readBytes);
  const items = [{ on: true, share: 0.5, waits: { a: null }, off: true }];
  expect(read({ items, wait: '1000ms', period: null }).warnings).toEqual([
    'field "items[0].off" has no effect: it is unknown or not supported',
    'field "items" has no effect: it is not supported',
  ]);
  expect(() => read({ items: [{ on: 1 }] })).toThrow('Example.items.on of type bool');
  expect(() => read({ wait: null })).toThrow('invalid duration "" in Example.wait');
});
