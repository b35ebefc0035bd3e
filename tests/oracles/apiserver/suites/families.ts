import type { ApiRequest } from '../api-client.ts';
import { type Case, namespace, type Suite } from '../cases.ts';

const services = `/api/v1/namespaces/${namespace}/services`;

interface Spec {
  readonly [field: string]: unknown;
}

const policies = [undefined, 'SingleStack', 'PreferDualStack', 'RequireDualStack'];
const families = [undefined, ['IPv4'], ['IPv6'], ['IPv4', 'IPv6'], ['IPv6', 'IPv4'], ['IPv4', 'IPv4'], ['IPv5']];
/** The kinds of Service to which different rules apply. */
const shapes: Readonly<Record<string, Spec>> = {
  plain: {},
  headless: { clusterIP: 'None', selector: { app: 'a' } },
  'headless without selector': { clusterIP: 'None' },
  external: { type: 'ExternalName', externalName: 'a.example' },
};
/** In the static bands, where no other Service gets them by chance. */
const addresses: readonly (readonly string[])[] = [
  ['10.96.0.101'],
  ['fd00:10:96::71'],
  ['10.96.0.102', 'fd00:10:96::72'],
  ['fd00:10:96::73', '10.96.0.103'],
  ['10.96.0.104', '10.96.0.105'],
  ['None', '10.96.0.106'],
  ['10.96.0.107', 'fd00:10:96::77', '10.96.0.108'],
  ['fd00:77::1'],
  ['FD00:10:96:0::007A'],
  ['10.96.0.109', 'nonsense'],
];
/** Updates that turn one kind of Service into another. */
const changes: readonly Spec[] = [
  { ipFamilyPolicy: 'SingleStack' },
  { ipFamilyPolicy: 'PreferDualStack' },
  { ipFamilyPolicy: 'RequireDualStack' },
  { ipFamilyPolicy: null },
  { ipFamilies: ['IPv4'] },
  { ipFamilies: ['IPv6'] },
  { ipFamilies: ['IPv6', 'IPv4'] },
  { ipFamilyPolicy: 'SingleStack', ipFamilies: ['IPv4'] },
  { ipFamilyPolicy: 'SingleStack', ipFamilies: ['IPv6'] },
  { ipFamilyPolicy: 'PreferDualStack', ipFamilies: ['IPv4', 'IPv6'] },
  { ipFamilyPolicy: 'RequireDualStack', ipFamilies: ['IPv6', 'IPv4'] },
  { clusterIPs: null },
  { clusterIP: null, clusterIPs: null },
  { clusterIP: 'None' },
  { clusterIP: 'None', clusterIPs: ['None'] },
  { type: 'ExternalName', externalName: 'a.example' },
  { type: 'NodePort' },
  { selector: { app: 'other' } },
];

function* created(): Iterable<readonly [string, Spec]> {
  for (const [shape, spec] of Object.entries(shapes)) {
    for (const ipFamilyPolicy of policies) {
      for (const ipFamilies of families) {
        yield [`${shape}, ${ipFamilyPolicy}, ${ipFamilies}`, { ...spec, ipFamilyPolicy, ipFamilies }];
      }
    }
  }
  yield ['one address, the old way', { clusterIP: 'fd00:10:96::79' }];
  yield ['addresses without the first', { clusterIPs: ['10.96.0.110'] }];
  yield ['other families than its addresses', { clusterIP: '10.96.0.111', ipFamilies: ['IPv6'] }];
}

const named = (index: number): string => `families-${index}`;
const remove = (name: string): ApiRequest => ({ method: 'DELETE', path: `${services}/${name}` });
const create = (name: string, spec: Spec): ApiRequest => ({
  method: 'POST',
  path: services,
  body: { metadata: { name }, spec: { ports: [{ port: 80 }], ...spec } },
});
const patch = (name: string, spec: Spec): ApiRequest => ({
  method: 'PATCH',
  path: `${services}/${name}`,
  headers: { 'content-type': 'application/merge-patch+json' },
  body: { spec },
});

/** Which IP families and addresses Services have, in a cluster of one or two of them. */
export const serviceFamilies: Suite = {
  *cases(): Iterable<Case> {
    let count = 0;
    for (const [text, spec] of created()) {
      const name = named(count++);
      yield { name: `create ${text}`, before: [remove(name)], steps: [create(name, spec), remove(name)] };
    }
    // Sequential, because the Services request the same addresses.
    for (const clusterIPs of addresses) {
      const name = named(count++);
      const steps = policies.flatMap((ipFamilyPolicy) => [
        create(name, { clusterIP: clusterIPs[0], clusterIPs, ipFamilyPolicy }),
        remove(name),
      ]);
      yield { name: `create at ${clusterIPs}`, before: [remove(name)], steps };
    }
    for (const [shape, spec] of Object.entries(shapes)) {
      for (const ipFamilyPolicy of policies.slice(1)) {
        if (shape === 'external' && ipFamilyPolicy !== 'SingleStack') {
          continue;
        }
        const old = shape === 'external' ? spec : { ...spec, ipFamilyPolicy };
        for (const change of changes) {
          const name = named(count++);
          yield {
            name: `${shape}, ${ipFamilyPolicy}, then ${JSON.stringify(change)}`,
            before: [remove(name)],
            steps: [create(name, old), patch(name, change), remove(name)],
          };
        }
      }
    }
  },
};
