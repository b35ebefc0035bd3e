// What the terminal adds to a command's output, where the simulation differs from the cluster that its user expects.
import { type ApiObject, allContainers, type Pod, type Service } from '@wherry/api';
import { type ApiRequest, type ApiResponse, WholeBody } from '@wherry/client';
import { ownValue } from '@wherry/formats';
import { hasHollowBehaviour } from '@wherry/kubelet';
import { whatIsNotSimulated } from '../containers/foresee.ts';
import { standIn } from '../nodes/runtime.ts';

const CONTROL_PLANE =
  'Note: etcd, the API server, the scheduler, the controller-manager, DNS and kube-proxy run as processes here, and not as pods.\n"wherry status" lists them.';
const USAGE = "Note: usage is simulated. It is half of a container's requests, unless the container runs stress.";

const withoutEffect = {
  NetworkPolicy: 'the simulation enforces no NetworkPolicy',
  Ingress: 'the simulation has no ingress controller',
  Gateway: 'the simulation has no gateway controller',
  HorizontalPodAutoscaler: "requests to a simulated pod cause no load: its usage is half of its containers' requests",
};

/** @param hasMachines whether any node runs programs */
export function notesOn(
  { method, path, body: sent }: ApiRequest,
  response: ApiResponse,
  hasMachines: boolean,
): readonly string[] {
  if (response.status >= 300) {
    return [];
  }
  if (/^\/api\/v1\/namespaces\/kube-system\/pods(\?|$)/.test(path) && method === 'GET') {
    return [CONTROL_PLANE];
  }
  if (/^\/apis\/metrics\.k8s\.io\/.*\/(pods|nodes)/.test(path)) {
    return [USAGE];
  }
  const isJson = response.headers['content-type'] === 'application/json';
  if (!['POST', 'PUT', 'PATCH'].includes(method) || !isJson || !(response.body instanceof WholeBody)) {
    return [];
  }
  const object: ApiObject = JSON.parse(Buffer.from(response.body.bytes).toString());
  const subject = `Warning: ${object.kind?.toLowerCase()}/${object.metadata?.name}`;
  const request = Buffer.from(sent ?? '').toString();
  const effect = ownValue<string>(withoutEffect, object.kind ?? '');
  if (effect !== undefined) {
    return [`${subject}: ${effect}`];
  }
  if ((object as Service).spec?.type === 'LoadBalancer' && request.includes('LoadBalancer')) {
    return [`${subject}: the simulation has no load balancer, so its external IP stays pending`];
  }
  // A change of the labels or the replicas would only repeat the warning.
  if (!/\b(image|command|args)\b/.test(request)) {
    return [];
  }
  const pod = podOf(object) ?? {};
  return allContainers(pod.spec).flatMap((container) => {
    // Whoever writes these annotations knows that no program runs.
    if (hasHollowBehaviour(pod, container.name)) {
      return [];
    }
    const what = hasMachines ? whatIsNotSimulated(container) : 'a program on a hollow node';
    if (what === undefined) {
      return [];
    }
    return `${subject}, container "${container.name}": ${standIn(what, '\n  ')}`;
  });
}

interface Workload {
  readonly spec?: { readonly jobTemplate?: Workload; readonly template?: Pod };
}

/** A pod, or a workload's template. */
function podOf(object: ApiObject): Pod | undefined {
  if (!/^(apps\/|batch\/)?v1$/.test(object.apiVersion ?? '')) {
    return undefined;
  }
  const { spec } = object as Workload;
  return object.kind === 'Pod' ? (object as Pod) : (spec?.jobTemplate?.spec ?? spec)?.template;
}
