import { changeScenarios } from '../../changes.ts';
import { containers, object, pod, service } from '../manifests.ts';
import {
  annotations,
  apart,
  brief,
  deleted,
  deletedEveryWay,
  each,
  fields,
  labels,
  last,
  reowned,
  specs,
  states,
  stranger,
} from './edits.ts';

/** Of a slice that a controller made. */
const sliceChanges = [
  ...labels('EndpointSlice/web-*', { extra: 'a' }),
  ...apart(
    labels('EndpointSlice/web-*', { 'kubernetes.io/service-name': each(null, 'other') }),
    'no-name',
    'other-name',
  ),
  ...apart(
    labels('EndpointSlice/web-*', { 'endpointslice.kubernetes.io/managed-by': each(null, 'other') }),
    'no-manager',
    'other-manager',
  ),
  ...brief(annotations('EndpointSlice/web-*', { note: 'c' })),
  ...fields('EndpointSlice/web-*', { endpoints: each([], [{ addresses: ['10.1.9.9'] }]), ports: [{ port: 9 }] }),
  ...apart(reowned('EndpointSlice/web-*'), 'no-owner', 'other-owner', 'absent-owner'),
  ...deleted('EndpointSlice/web-*'),
  ...apart([{ target: 'EndpointSlice/web-*', policy: 'Held' }], 'held'),
];

const selecting = (spec: object) => () => {
  const serving = containers('ready', { ports: [{ name: 'http', containerPort: 8080 }] });
  return {
    objects: [
      [
        stranger,
        pod('a', 'web', { ...serving, hostname: 'a', subdomain: 'web' }),
        pod('b', 'web', serving),
        pod('c', 'other'),
      ],
      [service('web', spec, { labels: { team: 'a' } })],
    ],
    until: ['Endpoints web:subsets.0.addresses.length=2'],
    changes: [
      ...specs('Service/web', {
        selector: each(null, { app: 'other' }, { extra: 'a' }),
        ports: each(
          [{ port: 80, targetPort: 'http' }],
          [{ port: 80, protocol: 'UDP', appProtocol: 'quic' }],
          [
            { name: 'a', port: 80 },
            { name: 'b', port: 81, targetPort: 'absent' },
          ],
        ),
        publishNotReadyAddresses: true,
        trafficDistribution: 'PreferSameNode',
      }),
      ...last(fields('Service/web', { spec: { type: 'ExternalName', externalName: 'example.com' } })),
      ...labels('Service/web', { team: each(null, 'b'), 'service.kubernetes.io/headless': 'a' }),
      ...deletedEveryWay('Service/web'),
      ...labels('Pod/a', { app: null, extra: 'a' }),
      ...labels('Pod/c', { app: 'web' }),
      ...states('Pod/a', 'unready', 'exit-0'),
      {
        target: 'Pod/b',
        subresource: 'status',
        patch: { status: { podIP: '10.1.7.7', podIPs: [{ ip: '10.1.7.7' }] } },
      },
      ...deleted('Pod/b', 'Held'),
      ...('clusterIP' in spec
        ? specs('Service/web', { ports: null })
        : [
            ...sliceChanges,
            ...fields('Endpoints/web', { subsets: null }),
            ...labels('Endpoints/web', { team: null, 'endpoints.kubernetes.io/managed-by': null }),
            ...annotations('Endpoints/web', { note: 'a', 'endpoints.kubernetes.io/over-capacity': 'truncated' }),
            ...deleted('Endpoints/web', 'Held'),
          ]),
    ],
  };
};

const mirrored = () => {
  const subset = (address: object, more = {}) => ({ addresses: [address], ports: [{ port: 80 }], ...more });
  const one = { ip: '10.1.0.1' };
  const metadata = { labels: { team: 'a' }, annotations: { note: 'a' } };
  return {
    objects: [
      [stranger, pod('a', 'web'), service('web', { selector: undefined })],
      [object('Endpoints', 'web', { subsets: [subset(one)] }, metadata)],
    ],
    until: ['EndpointSlice web-* #1:addressType=IPv4'],
    changes: [
      ...fields('Endpoints/web', {
        subsets: each(
          null,
          [subset({ ip: '10.1.0.2' })],
          [subset({ ip: 'fd00::1' })],
          [subset({ ...one, hostname: 'a', nodeName: 'shared' })],
          [subset(one, { ports: [{ port: 81 }] })],
          [subset(one, { addresses: null, notReadyAddresses: [one] })],
        ),
      }),
      ...labels('Endpoints/web', { team: each(null, 'b'), 'endpointslice.kubernetes.io/skip-mirror': 'true' }),
      ...annotations('Endpoints/web', { note: each(null, 'b'), 'control-plane.alpha.kubernetes.io/leader': 'a' }),
      ...deleted('Endpoints/web', 'Orphan', 'Held'),
      ...specs('Service/web', { selector: { app: 'web' } }),
      ...fields('Service/web', { spec: { type: 'ExternalName', externalName: 'example.com' } }),
      ...deleted('Service/web', 'Held'),
      ...sliceChanges,
    ],
  };
};

export const serviceChanges = {
  ...changeScenarios('service', selecting({})),
  ...changeScenarios('headless', selecting({ clusterIP: 'None' })),
  ...changeScenarios('mirroring', mirrored),
};
