import { textOfHeader } from '@wherry/formats';
import { expect, it } from 'vitest';
import { callerHeaders } from './extension-client.ts';

const user = { name: 'Łukasz', uid: '', groups: ['é'], extra: { 'a/(b)': ['ü'] } };

it('passes a user as UTF-8', () => {
  const texts = Object.entries(callerHeaders(user)).map(([name, values]) => [name, ...values.map(textOfHeader)]);
  expect(texts).toEqual([
    ['X-Remote-User', 'Łukasz'],
    ['X-Remote-Group', 'é'],
    ['X-Remote-Extra-a%2F%28b%29', 'ü'],
  ]);
  expect(callerHeaders(user)['X-Remote-Group']).toEqual(['\xc3\xa9']);
});

it.each(['system:masters ', '\tsystem:masters', 'a\r\nX-Remote-Group: system:masters'])(
  'refuses the group %j, which would arrive as another',
  (group) => {
    expect(() => callerHeaders({ ...user, groups: [group] })).toThrow(
      'invalid header field value for "X-Remote-Group"',
    );
  },
);
