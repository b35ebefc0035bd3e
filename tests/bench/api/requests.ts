import type { Http2Client } from '../../harness/http2-client.ts';
import type { Comparison } from '../plane/comparison.ts';
import { type Load, load } from './load.ts';
import { fill, PODS, podText } from './pods.ts';

const goal = '≥ 5 ×';
/** Pods created before the measurement, which also warms the servers up. */
const THERE = 2_000;
let serial = THERE;

export const creation: Omit<Load, 'atOnce'> = {
  number: '12',
  what: 'create a Pod',
  goal,
  writes: true,
  request: (client) => client.request('POST', PODS, podText(serial++)),
};

export async function creates(comparison: Comparison): Promise<void> {
  await fill(comparison, THERE);
  for (const atOnce of [1, 16, 64]) await load(comparison, { ...creation, atOnce });
}

export async function changes(comparison: Comparison): Promise<void> {
  await fill(comparison, THERE);
  const kinds = [
    ['PUT', 16, put],
    ['merge patch', 16, patch('merge-patch+json')],
    ['strategic merge patch', 8, patch('strategic-merge-patch+json')],
    ['server-side apply', 8, patch('apply-patch+yaml', '?fieldManager=bench&force=true')],
  ] as const;
  for (const [what, atOnce, request] of kinds) {
    await load(comparison, { number: '12b', what, goal, atOnce, writes: true, request });
  }
}

export async function gets(comparison: Comparison): Promise<void> {
  await fill(comparison, THERE);
  const request = (client: Http2Client) => client.request('GET', `${PODS}/pod-${serial++ % THERE}`);
  for (const atOnce of [1, 64]) {
    await load(comparison, { number: '13', what: 'get a Pod', goal, atOnce, writes: false, request });
  }
}

function put(client: Http2Client): Promise<unknown> {
  const index = ++serial % THERE;
  return client.request('PUT', `${PODS}/pod-${index}`, podText(index, serial));
}

function patch(type: string, query = ''): Load['request'] {
  return (client) => {
    const name = `pod-${++serial % THERE}`;
    const body = { apiVersion: 'v1', kind: 'Pod', metadata: { name, annotations: { change: String(serial) } } };
    return client.request('PATCH', `${PODS}/${name}${query}`, JSON.stringify(body), `application/${type}`);
  };
}
