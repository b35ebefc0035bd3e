import type { ServiceSpec } from '@wherry/api';
import { fieldErrorText } from '@wherry/api';
import type { IpFamily } from '@wherry/formats';
import { describe, expect, it } from 'vitest';
import { resolveIpFamilies } from './families.ts';

const only4: readonly IpFamily[] = ['IPv4'];
const dual: readonly IpFamily[] = ['IPv4', 'IPv6'];
const dual6: readonly IpFamily[] = ['IPv6', 'IPv4'];
const prefer = 'PreferDualStack';
const require = 'RequireDualStack';
const single = 'SingleStack';
const at = (...clusterIPs: string[]): ServiceSpec => ({ clusterIP: clusterIPs[0] ?? '', clusterIPs });
const headless = at('None');

/** The resolved families and policy, or the errors. */
function resolution(cluster: readonly IpFamily[], spec: ServiceSpec, before?: ServiceSpec): readonly string[] {
  const result = resolveIpFamilies({ type: 'ClusterIP', ...spec }, before && { type: 'ClusterIP', ...before }, cluster);
  if (result.kind === 'invalid') {
    return result.errors.map(fieldErrorText);
  }
  const { clusterIPs = [], ipFamilies = [], ipFamilyPolicy = '' } = result.spec;
  return [ipFamilyPolicy, ipFamilies.join(), ...clusterIPs];
}

describe('a new Service', () => {
  it.each<[string, readonly IpFamily[], ServiceSpec, readonly string[]]>([
    ['without IP family settings', dual, {}, [single, 'IPv4']],
    ['without IP family settings, in an IPv6-primary cluster', dual6, {}, [single, 'IPv6']],
    ['that wants one family', dual, { ipFamilies: ['IPv6'] }, [single, 'IPv6']],
    ['that prefers two', dual, { ipFamilyPolicy: prefer }, [prefer, 'IPv4,IPv6']],
    ['that prefers two, and IPv6 first', dual, { ipFamilyPolicy: prefer, ipFamilies: ['IPv6'] }, [prefer, 'IPv6,IPv4']],
    ['that prefers two where there is one', only4, { ipFamilyPolicy: prefer }, [prefer, 'IPv4']],
    ['whose address implies its family', dual, at('fd00::7'), [single, 'IPv6', 'fd00::7']],
    ['with a selector and no address', dual, { ...headless, selector: { a: 'b' } }, [single, 'IPv4', 'None']],
    ['with neither, which has both everywhere', only4, headless, [require, 'IPv4,IPv6', 'None']],
  ])('%s', (_, cluster, spec, expected) => expect(resolution(cluster, spec)).toEqual(expected));

  it.each<[string, readonly IpFamily[], ServiceSpec, string]>([
    [
      'two families where there is one',
      only4,
      { ipFamilyPolicy: require },
      'spec.ipFamilyPolicy: Invalid value: "RequireDualStack": this cluster is not configured for dual-stack services',
    ],
    [
      'a family that is not there',
      only4,
      { ipFamilies: ['IPv6'] },
      'spec.ipFamilies[0]: Invalid value: "IPv6": not configured on this cluster',
    ],
    [
      'an address that is not there',
      only4,
      at('fd00::7'),
      'spec.clusterIPs[0]: Invalid value: ["fd00::7"]: IPv6 is not configured on this cluster',
    ],
    [
      'two addresses for one family',
      dual,
      { ...at('10.0.0.1', 'fd00::7'), ipFamilyPolicy: single },
      "spec.ipFamilyPolicy: Invalid value: \"SingleStack\": must be 'RequireDualStack' or 'PreferDualStack' when multiple cluster IPs are specified",
    ],
  ])('refuses %s', (_, cluster, spec, expected) => expect(resolution(cluster, spec)).toEqual([expected]));
});

describe('a Service with two addresses', () => {
  const both = { ...at('10.0.0.1', 'fd00::7'), ipFamilies: dual };
  const old = { ...both, ipFamilyPolicy: prefer };
  it.each<[string, readonly IpFamily[], ServiceSpec, readonly string[]]>([
    ['gives one back', dual, { ...both, ipFamilyPolicy: single }, [single, 'IPv4', '10.0.0.1']],
    ['keeps both when its client does not say', dual, both, [prefer, 'IPv4,IPv6', '10.0.0.1', 'fd00::7']],
    ['keeps both in a cluster that has lost one', only4, old, [prefer, 'IPv4,IPv6', '10.0.0.1', 'fd00::7']],
    [
      'does not give one back by leaving it out',
      dual,
      { ...old, ...at('10.0.0.1') },
      [
        'spec.ipFamilyPolicy: Invalid value: "PreferDualStack": must be \'SingleStack\' to release the secondary cluster IP',
      ],
    ],
  ])('%s', (_, cluster, next, expected) => expect(resolution(cluster, next, old)).toEqual(expected));
});

it('a PreferDualStack Service follows the cluster’s families only when it is changed', () => {
  const old = { ...at('10.0.0.1'), ipFamilies: only4, ipFamilyPolicy: prefer };
  expect(resolution(dual, old, old)).toEqual([prefer, 'IPv4', '10.0.0.1']);
  expect(resolution(dual, { ...old, ipFamilyPolicy: require }, old)).toEqual([require, 'IPv4,IPv6', '10.0.0.1']);
});
