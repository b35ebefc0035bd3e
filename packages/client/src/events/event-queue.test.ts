import { notFound, resources, StatusError } from '@wherry/api';
import { Scope, silentLogger } from '@wherry/daemon';
import { expect, it, vi } from 'vitest';
import { EventQueue } from './event-queue.ts';

const forbidden = (reason: string) =>
  new StatusError({ status: 'Failure', code: 403, reason: 'Forbidden', details: { causes: [{ reason }] } });

it.each([
  ['a namespace that ends', forbidden('NamespaceTerminating'), 0],
  ['a namespace that is gone', notFound(resources.namespaces, 'ns'), 0],
  ['another refusal', forbidden('Other'), 1],
])('warnings for an event lost to %s', async (_, error, expected) => {
  await using scope = new Scope('test', silentLogger);
  const warn = vi.fn();
  const queue = new EventQueue(scope, Object.assign(Object.create(silentLogger), { warn }));
  queue.add(() => Promise.reject(error));
  await new Promise<void>((resolve) => queue.add(async () => resolve()));
  expect(warn).toHaveBeenCalledTimes(expected);
});
