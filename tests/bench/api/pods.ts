import type { Http2Client } from '../../harness/http2-client.ts';
import { each } from '../plane/each.ts';
import { samplePod } from '../sample-pod.ts';

export const PODS = '/api/v1/namespaces/default/pods';

// The sample Pod without cluster-specific fields, and with a spec that is the same after either server's admission.
const { metadata, spec: { nodeName: _, ...sample } = { containers: [] } } = samplePod(0);
const { labels, annotations } = metadata;
/** With these a request has 3 KiB, and the stored Pod with its managedFields 7 KB. */
const settings = Array.from({ length: 30 }, (_, index) => ({ name: `SETTING_${index}`, value: `value-of-${index}` }));
const containers = sample.containers.map((one) => ({ ...one, env: [...(one.env ?? []), ...settings] }));
const spec = { ...sample, containers };

const pod = JSON.stringify({ metadata: { name: '@name', labels, annotations }, spec });
const deployment = JSON.stringify({
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name: '@name', labels },
  spec: { replicas: 3, selector: { matchLabels: labels }, template: { metadata: { labels, annotations }, spec } },
});

/** Creates `pod-0` and so on. Its text is cheap to build, since the client shares two cores with the server. */
export function createPod(client: Http2Client, index: number): Promise<unknown> {
  return client.request('POST', PODS, pod.replace('@name', `pod-${index}`));
}

export const createPods = (client: Http2Client, count: number): Promise<void> =>
  each(count, (index) => createPod(client, index));

/** A Deployment of such Pods as JSON, with this tag of the image. */
export function deploymentText(name: string, tag: string): string {
  return deployment.replace('@name', name).replace('web:1.42.0', `web:${tag}`);
}
