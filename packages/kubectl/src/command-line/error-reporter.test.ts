import { StatusError } from '@wherry/api';
import { expect, it } from 'vitest';
import { CommandError } from '../errors/command-error.ts';
import { loadManifests } from '../objects/manifests.ts';
import { ErrorReporter } from './error-reporter.ts';

const invalid = new StatusError({
  reason: 'Invalid',
  message: 'Pod "web" is invalid: spec.a: bad',
  details: { kind: 'Pod', name: 'web', causes: [{ field: 'spec.a', message: 'bad' }] },
});

it.each([
  [[invalid], ['The Pod "web" is invalid: spec.a: bad']],
  [
    [invalid, new CommandError('resource name may not be empty')],
    [
      'Error from server (Invalid): error when creating "0.json": Pod "web" is invalid: spec.a: bad',
      'error when creating "1.json": resource name may not be empty',
    ],
  ],
])('names the file of each error if there are several (%#)', async (errors, expected) => {
  const lines = [];
  const context = { terminal: { err: (line) => lines.push(line) }, machine: { outcome: {} } };
  {
    using reporter = new ErrorReporter(context);
    for (const [index, error] of errors.entries()) {
      await reporter.attempt(() => Promise.reject(error), `when creating "${index}.json"`);
    }
  }
  expect([lines, context.machine.outcome.exitCode]).toEqual([expected, 1]);
});

it('names every file that cannot be parsed', async () => {
  const readSource = async () => [
    ['a.yaml', 'kind: ['],
    ['b.yaml', 'kind: Pod'],
  ];
  await expect(loadManifests({ readSource }, ['.'])).rejects.toThrow(/parsing a.yaml.*\n.*validating "b.yaml"/s);
});
