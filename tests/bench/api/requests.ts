import type { Http2Client } from '../../harness/http2-client.ts';
import type { Comparison } from '../plane/comparison.ts';
import { each } from '../plane/each.ts';
import { type Load, load, type Pace } from './load.ts';
import { createPod, createPods, deploymentText, PODS } from './pods.ts';

const DEPLOYMENTS = '/apis/apps/v1/namespaces/default/deployments';
/** More than requests at once, so that no two meet at one object. */
const OBJECTS = 200;

export const creation: Load = {
  what: 'create a Pod',
  goals: { 1: '≥ 3 ×', 16: '≥ 5 ×', 64: '≥ 5 ×' },
  writes: true,
  warmUps: 2_000,
  request: createPod,
};

export function creates(comparison: Comparison, pace: Pace): Promise<void> {
  return load(comparison, creation, pace);
}

const change = {
  goals: { 8: '≥ 5 ×' },
  writes: true,
  warmUps: 800,
  prepare: (client: Http2Client) => each(OBJECTS, (index) => applied(client, index, 'first')),
};

/** The whole manifest, with a new image each time. */
export function apply(comparison: Comparison, pace: Pace): Promise<void> {
  const request = (client: Http2Client, serial: number) => applied(client, serial % OBJECTS, String(serial));
  return load(comparison, { ...change, what: 'server-side apply of a Deployment', request }, pace);
}

/** As `kubectl set image` sends it. */
export function patch(comparison: Comparison, pace: Pace): Promise<void> {
  const request = (client: Http2Client, serial: number) => {
    const body = `{"spec":{"template":{"spec":{"containers":[{"name":"web","image":"web:${serial}"}]}}}}`;
    const path = `${DEPLOYMENTS}/web-${serial % OBJECTS}`;
    return client.request('PATCH', path, body, 'application/strategic-merge-patch+json');
  };
  return load(comparison, { ...change, what: 'strategic merge patch of a Deployment', request }, pace);
}

export function gets(comparison: Comparison, pace: Pace): Promise<void> {
  const reading: Load = {
    what: 'get a Pod',
    goals: { 1: '≥ 3 ×', 64: '≥ 8 ×' },
    writes: false,
    warmUps: 3_000,
    prepare: (client) => createPods(client, OBJECTS),
    request: (client, serial) => client.request('GET', `${PODS}/pod-${serial % OBJECTS}`),
  };
  return load(comparison, reading, pace);
}

function applied(client: Http2Client, index: number, tag: string): Promise<unknown> {
  const path = `${DEPLOYMENTS}/web-${index}?fieldManager=bench&force=true`;
  return client.request('PATCH', path, deploymentText(`web-${index}`, tag), 'application/apply-patch+yaml');
}
