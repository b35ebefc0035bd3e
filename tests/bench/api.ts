import { parseArgs } from 'node:util';
import { lists, memory } from './api/lists.ts';
import { apply, creates, gets, patch } from './api/requests.ts';
import { Comparison, comparisonFlags } from './plane/comparison.ts';
import type { Make } from './plane/measured-daemons.ts';

const parts = { creates, apply, patch, gets, lists, memory };
/** `lists` includes the rows of `memory`. */
const USUAL = 'creates,apply,patch,gets,lists';

const options = {
  ...comparisonFlags,
  only: { type: 'string', default: USUAL },
  /** Replaces the numbers of requests at once: `--clients 1,64`. */
  clients: { type: 'string' },
  /** The length of one measurement of a rate. V8 still optimizes code in the first seconds after the warm-up. */
  seconds: { type: 'string', default: '5' },
  /** Also measures Wherry's API server on etcd. */
  'on-etcd': { type: 'boolean', default: false },
} as const;

/**
 * Wherry's API server and store beside kube-apiserver and etcd, with durable writes, TLS and client certificates.
 * `npm run bench -- api [--only creates,apply] [--clients 1] [--profile apiserver]`
 */
export async function run(args: readonly string[]): Promise<void> {
  const { values } = parseArgs({ args: [...args], options });
  const names = values.only.split(',') as (keyof typeof parts)[];
  const unknown = names.find((name) => !Object.hasOwn(parts, name));
  if (unknown !== undefined) {
    throw new Error(`There is no part "${unknown}": ${Object.keys(parts).join(', ')}`);
  }
  const subjects: Make[] = ['wherry'];
  if (values['on-etcd']) {
    subjects.push('on-etcd');
  }
  await using comparison = await Comparison.of(subjects, 'official', values);
  const pace = { seconds: Number(values.seconds), clients: values.clients?.split(',').map(Number) };
  for (const name of names) {
    await parts[name](comparison, pace);
  }
}
