import { describe, expect, it } from 'vitest';
import { fillTemplate, valuesAt } from './json-path.ts';

const list = {
  kind: 'List',
  items: [
    { metadata: { name: 'a', labels: { 'app.kubernetes.io/name': 'x' } }, status: { phase: 'Running', restarts: 3 } },
    { metadata: { name: 'b' }, status: { phase: 'Pending', restarts: 0 } },
  ],
};

describe('fillTemplate', () => {
  it.each([
    ['{.kind}', 'List'],
    ['{.items[*].metadata.name}', 'a b'],
    ['{.items[0].metadata.name}', 'a'],
    ['{.items[-1:].metadata.name}', 'b'],
    ['{.items[0:1].metadata.name}', 'a'],
    ["{.items[1].metadata['name','labels']}", 'b'],
    ["{.items[0]['metadata','status'].name}", 'a'],
    ['{range.items[*]}{.metadata.name};{end}', 'a;b;'],
    ["{.items[0].metadata.labels['app.kubernetes.io/name']}", 'x'],
    ['{.items[0].metadata.labels.app\\.kubernetes\\.io/name}', 'x'],
    ['{.items[?(@.status.phase=="Running")].metadata.name}', 'a'],
    ['{.items[?(@.status.restarts>1)].metadata.name}', 'a'],
    ['{.items[?(@.metadata.labels)].metadata.name}', 'a'],
    ['{range .items[*]}{.metadata.name}{"\\t"}{.status.phase}{"\\n"}{end}', 'a\tRunning\nb\tPending\n'],
    ['{..name}', 'a b'],
    ['{.items[0].status}', '{"phase":"Running","restarts":3}'],
    ['name={.items[1].metadata.name}!', 'name=b!'],
    ['{.nothing.here}', ''],
    ['{.items[].metadata.name}', 'a'],
    ['{ $.items[-1] .metadata .name }', 'b'],
    ["{.items[*]['metadata.name', 'status.phase']}", 'a b Running Pending'],
    ['{.items[::2].metadata.name}{.items[1:1]}', 'a'],
    ['{.items[?(@.status.phase != "())(")].metadata.name}', 'a b'],
    ['{.items[?(@..restarts >= 0.5)].metadata.name}', 'a'],
    ['{...name}', 'a b'],
    ['{range .items[*]}{.metadata.name};', 'a;b;;'],
    ['{range .items[*].status.restarts}{}{@}{end}', '3300'],
    ['{"{\\033\\u00e4\\xc3\\xa4\\U0001F6A4"}{1.5}{true}', '{\x1bää🚤1.5true'],
    ['{.nothing}{.}', ''],
  ])('%s', (template, text) => expect(fillTemplate(template, list)).toBe(text));

  it('prints null', () => expect(fillTemplate('{.a}', { a: null })).toBe('null'));

  it.each([
    ['{.kind', 'unclosed action'],
    ['{.items[*', 'unterminated array'],
    ['{.items[?(@.a]}', 'unterminated filter'],
    ['{*}', "unrecognized character in action: U+002A '*'"],
    ['{+1.2.3}', 'cannot parse number +1.2.3'],
    ['{....a}', 'invalid multiple recursive descent'],
    ['{end}', 'not in range, nothing to end'],
    ['{kind}', 'unrecognized identifier kind'],
    ['{.items[x]}', 'invalid array index x'],
    ['{.kind[0]}', 'string is not array or slice'],
    ['{.items[0:3]}', 'array index out of bounds: index 2, length 2'],
    ['{.items[-1:0]}', 'starting index 1 is greater than ending index 0'],
    ['{.items[::0]}', 'step must be > 0'],
    ['{.items[?(@.status.restarts<>1)]}', 'unrecognized filter operator <>'],
    ['{.items[?(@.status.restarts=="3")]}', 'incompatible types for comparison'],
    ['{.items[?(@.status.*==3)]}', 'can only compare one element at a time'],
  ])('refuses %s', (template, message) => expect(() => fillTemplate(template, list)).toThrow(message));
});

describe('valuesAt', () => {
  it('accepts bare and braced paths', () => {
    expect(valuesAt('.kind', list)).toEqual(['List']);
    expect(valuesAt('{.items[*].metadata.name}', list)).toEqual(['a', 'b']);
    expect(valuesAt('kind', list)).toEqual(['List']);
    expect(valuesAt('{kind}', list)).toEqual(['List']);
  });
});
