import { familyOf } from '@wherry/formats';
import { endpointsOf } from './difference.ts';
import { type Endpoint, endpointKey } from './endpoints.ts';
import type { ServiceRule } from './service-rules.ts';

/** Flows of the kernel's connection table that share destination and the endpoint that answers. */
export interface Flow {
  /** The address and port the client sent to. */
  readonly address: string;
  readonly port: number;
  /** Where answers come from: an endpoint, or the destination itself while nothing translated the flow. */
  readonly answeredBy: Endpoint;
}

/** Reads the lines of `conntrack -L`; each distinct flow once. */
export function parseFlows(text: string): readonly Flow[] {
  const flows = new Map<string, Flow>();
  for (const line of text.split('\n')) {
    const match = /^(?:udp|tcp)\s.*? src=\S+ dst=(\S+) sport=\d+ dport=(\d+) .*?src=(\S+) dst=\S+ sport=(\d+) /.exec(
      line,
    );
    if (match === null) continue;
    const [, address = '', port = '', ip = '', answerPort = ''] = match;
    const answeredBy = { ip, port: Number(answerPort) };
    flows.set(`${address} ${port} ${endpointKey(answeredBy)}`, { address, port: Number(port), answeredBy });
  }
  return [...flows.values()];
}

/**
 * The flows that must be forgotten. UDP has no close, and the kernel goes on with the first packet's translation as
 * long as the client keeps sending: to an endpoint that is gone or has another port, or to nowhere when the service had none yet. So it
 * does for two minutes with a TCP connection that was never answered, and with each new one from the same port.
 * @param rules of the flows' protocol
 * @param localAddresses this node's addresses: only there is a port number a NodePort
 */
export function staleFlows(
  flows: readonly Flow[],
  rules: Iterable<ServiceRule>,
  localAddresses: ReadonlySet<string>,
): readonly Flow[] {
  const doors = new Map<string, ReadonlySet<string>>();
  for (const rule of rules) {
    const inside = validEndpoints(rule, ['internal']);
    const outside = validEndpoints(rule, rule.keepsClientAddress ? ['external', 'shortcut'] : ['external']);
    doors.set(`${rule.clusterIp} ${rule.port}`, inside);
    for (const ip of [...rule.externalIps, ...rule.loadBalancerIps]) doors.set(`${ip} ${rule.port}`, outside);
    if (rule.nodePort === 0) continue;
    for (const ip of localAddresses) {
      if (familyOf(ip) === familyOf(rule.clusterIp)) doors.set(`${ip} ${rule.nodePort}`, outside);
    }
  }
  return flows.filter((flow) => {
    const endpoints = doors.get(`${flow.address} ${flow.port}`);
    // Without endpoints nothing is translated, and being refused is what the flow should meet.
    return (
      endpoints !== undefined &&
      !endpoints.has(endpointKey(flow.answeredBy)) &&
      !(endpoints.size === 0 && untranslated(flow))
    );
  });
}

function untranslated(flow: Flow): boolean {
  return flow.answeredBy.ip === flow.address && flow.answeredBy.port === flow.port;
}

/** Keys of the endpoints that flows through these targets may stay with. */
export function validEndpoints(
  rule: ServiceRule,
  targets: readonly ('internal' | 'external' | 'shortcut')[],
): ReadonlySet<string> {
  return new Set([...targets.flatMap((target) => endpointsOf(rule[target])), ...(rule.serving ?? [])].map(endpointKey));
}
