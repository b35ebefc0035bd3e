import { familyOf } from '@wherry/formats';
import { endpointsOf } from './difference.ts';
import { type Endpoint, endpointKey } from './endpoints.ts';
import { externalAddresses, type ServiceRule } from './service-rules.ts';

/** The conntrack entries that have the same original destination and the same reply source. */
export interface Flow {
  /** The original destination. */
  readonly address: string;
  readonly port: number;
  /** The reply source: an endpoint, or the original destination if the flow was not translated. */
  readonly answeredBy: Endpoint;
}

/** Parses the output of `conntrack -L`, without duplicates. */
export function parseFlows(text: string): readonly Flow[] {
  const flows = new Map<string, Flow>();
  for (const line of text.split('\n')) {
    const match = /^(?:udp|tcp)\s.*? src=\S+ dst=(\S+) sport=\d+ dport=(\d+) .*?src=(\S+) dst=\S+ sport=(\d+) /.exec(
      line,
    );
    if (match === null) {
      continue;
    }
    const [, address = '', port = '', ip = '', answerPort = ''] = match;
    const answeredBy = { ip, port: Number(answerPort) };
    flows.set(`${address} ${port} ${endpointKey(answeredBy)}`, { address, port: Number(port), answeredBy });
  }
  return [...flows.values()];
}

/**
 * The flows to delete. UDP has no close, and conntrack keeps the first packet's DNAT as long as the client sends: to an
 * endpoint that was removed or changed its port, or no DNAT if the Service had no endpoints. An unanswered TCP
 * connection keeps it for two minutes, also for new connections from the same source port.
 * @param rules those with the flows' protocol
 * @param localAddresses the node's addresses, the only ones on which a port is a NodePort
 */
export function staleFlows(
  flows: readonly Flow[],
  rules: Iterable<ServiceRule>,
  localAddresses: ReadonlySet<string>,
): readonly Flow[] {
  const frontends = new Map<string, ReadonlySet<string>>();
  for (const rule of rules) {
    const inside = validEndpoints(rule, ['internal']);
    const outside = validEndpoints(rule, rule.keepsClientAddress ? ['external', 'shortcut'] : ['external']);
    frontends.set(`${rule.clusterIp} ${rule.port}`, inside);
    for (const ip of externalAddresses(rule)) {
      frontends.set(`${ip} ${rule.port}`, outside);
    }
    if (rule.nodePort === 0) {
      continue;
    }
    for (const ip of localAddresses) {
      if (familyOf(ip) === familyOf(rule.clusterIp)) {
        frontends.set(`${ip} ${rule.nodePort}`, outside);
      }
    }
  }
  return flows.filter((flow) => {
    const endpoints = frontends.get(`${flow.address} ${flow.port}`);
    // Without endpoints an untranslated flow is correct: it is rejected.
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

/** Keys of the endpoints that existing flows to these targets may keep using. */
export function validEndpoints(
  rule: ServiceRule,
  targets: readonly ('internal' | 'external' | 'shortcut')[],
): ReadonlySet<string> {
  return new Set([...targets.flatMap((target) => endpointsOf(rule[target])), ...(rule.serving ?? [])].map(endpointKey));
}
