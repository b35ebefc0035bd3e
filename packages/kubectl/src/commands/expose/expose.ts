// Upstream: k8s.io/kubectl/pkg/cmd/expose/expose.go.
import type { ApiObject, LabelSelector, PodSpec, ServicePort } from '@wherry/api';
import { withoutUndefined } from '@wherry/formats';
import type { Context } from '../../command-line/context.ts';
import { intOrString, parseInteger } from '../../command-line/integers.ts';
import { parseLabelPairs } from '../../command-line/label-pairs.ts';
import { CommandError } from '../../errors/command-error.ts';
import { distinctKind } from '../../objects/kinds.ts';
import { overridden } from '../../objects/patches.ts';
import { report } from '../../objects/report.ts';
import { fetchTarget, forEachTarget, type Target } from '../../objects/targets.ts';
import { createGenerated } from '../../objects/write.ts';
import type { Session } from '../../session/session.ts';
import type { ExposeFlags } from './command.ts';

/** The name of a Service is a DNS label. */
const SERVICE_NAME_LENGTH_MAX = 63;

const KINDS = ['Pod', 'Service', 'ReplicationController', 'Deployment', 'ReplicaSet'];

type Exposed = ApiObject & {
  readonly spec?: PodSpec & {
    readonly selector?: LabelSelector | Readonly<Record<string, string>>;
    readonly template?: { readonly spec?: PodSpec };
    readonly ports?: readonly ServicePort[];
  };
};

export function expose(context: Context, args: readonly string[], flags: ExposeFlags): Promise<void> {
  // Here --selector is that of the Service, and does not select what to expose.
  const { selector: _, ...others } = flags;
  return forEachTarget(context, args, others, (session, target) => exposeOne(session, target, flags));
}

async function exposeOne(session: Session, target: Target, flags: ExposeFlags): Promise<void> {
  if (!KINDS.includes(distinctKind(target.resource))) {
    throw new CommandError(`cannot expose a ${distinctKind(target.resource)}`);
  }
  const object = await fetchTarget<Exposed>(session, target);
  const { type, clusterIp, externalIp, sessionAffinity } = flags;
  const labels = flags.labels === undefined ? object.metadata?.labels : parseLabelPairs(flags.labels);
  const service = {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: {
      name: flags.name ?? target.name.slice(0, SERVICE_NAME_LENGTH_MAX),
      ...(labels === undefined ? {} : { labels }),
    },
    spec: {
      selector: serviceSelector(object, target, flags),
      ports: servicePorts(object, flags),
      ...withoutUndefined({
        type,
        clusterIP: clusterIp,
        sessionAffinity,
        loadBalancerIP: type === 'LoadBalancer' ? flags.loadBalancerIp : undefined,
      }),
      ...(externalIp === undefined ? {} : { externalIPs: [externalIp] }),
    },
  } as ApiObject;
  const scoped = { ...session, namespace: target.namespace ?? session.namespace };
  const created = await createGenerated(scoped, flags, overridden(service, flags), 'wherry-expose');
  await report(session, flags, created.resource, created.object, 'exposed');
}

function serviceSelector(
  object: Exposed,
  { resource, name }: Target,
  flags: ExposeFlags,
): Readonly<Record<string, string>> {
  if (flags.selector !== undefined) {
    return parseLabelPairs(flags.selector.split(','));
  }
  if (resource.kind === 'Pod') {
    const { labels } = object.metadata ?? {};
    if (labels === undefined) {
      throw new CommandError(`the pod has no labels and cannot be exposed`);
    }
    return labels;
  }
  const { selector } = object.spec ?? {};
  const hasMapSelector = resource.kind === 'Service' || resource.kind === 'ReplicationController';
  const labels = hasMapSelector
    ? (selector as Readonly<Record<string, string>> | undefined)
    : (selector as LabelSelector | undefined)?.matchLabels;
  const hasExpressions =
    !hasMapSelector && ((selector as LabelSelector | undefined)?.matchExpressions ?? []).length > 0;
  if (hasExpressions) {
    throw new CommandError(`couldn't convert expressions of ${resource.resource}/${name} to map-based selector format`);
  }
  if (labels === undefined || Object.keys(labels).length === 0) {
    throw new CommandError(`invalid ${resource.kind.toLowerCase()}: no selectors, therefore cannot be exposed`);
  }
  return labels;
}

function servicePorts(object: Exposed, flags: ExposeFlags): readonly Readonly<Record<string, unknown>>[] {
  const { port, targetPort, protocol } = flags;
  const { containers = [] } = object.spec?.template?.spec ?? object.spec ?? {};
  const declared =
    object.kind === 'Service'
      ? (object.spec?.ports ?? []).map((entry) => ({ port: entry.port, protocol: entry.protocol }))
      : containers.flatMap(({ ports = [] }) =>
          ports.map((entry) => ({ port: entry.containerPort, protocol: entry.protocol })),
        );
  const given = port?.split(',').map((text) => parseInteger('--port', text));
  const found = given ?? [...new Set(declared.map((entry) => entry.port))];
  if (found.length === 0 && flags.clusterIp !== 'None') {
    throw new CommandError(
      "couldn't find port via --port flag or introspection\nSee 'wherry expose -h' for help and examples",
    );
  }
  return found.flatMap((number, index) => {
    const ofPort = declared.filter((entry) => entry.port === number).map((entry) => entry.protocol ?? 'TCP');
    const protocols = protocol !== undefined || ofPort.length === 0 ? [protocol ?? 'TCP'] : [...new Set(ofPort)];
    const needsName = found.length > 1 || protocols.length > 1;
    const suffixOf = (one: string) => (protocols.length > 1 ? `-${one.toLowerCase()}` : '');
    return protocols.map((one) => ({
      ...(needsName && { name: `port-${index + 1}${suffixOf(one)}` }),
      port: number,
      protocol: one,
      targetPort: targetPort === undefined ? number : intOrString(targetPort),
    }));
  });
}
