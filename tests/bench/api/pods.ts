import type { Comparison } from '../plane/comparison.ts';
import { each } from '../plane/each.ts';
import { samplePod } from '../sample-pod.ts';

export const PODS = '/api/v1/namespaces/default/pods';

/** The sample Pod without cluster-specific fields, and with a spec that is the same after either server's admission. */
function template(): string {
  const { metadata, spec } = samplePod(0);
  const { nodeName: _, ...rest } = spec ?? {};
  const annotations = { ...metadata.annotations, change: '@change' };
  return JSON.stringify({ metadata: { name: '@name', labels: metadata.labels, annotations }, spec: rest });
}

const text = template();

/** A Pod of 3 KiB as JSON. Cheap to build, since the client shares two cores with the server. */
export function podText(index: number, change = 0): string {
  return text.replace('@name', `pod-${index}`).replace('@change', String(change));
}

/** Stores `pod-0` and so on in all control planes. */
export async function fill({ planes }: Comparison, count: number): Promise<void> {
  for (const plane of planes) {
    const client = await plane.connect();
    await each(count, (index) => client.request('POST', PODS, podText(index)));
    client.close();
  }
}
