import { expect, test } from 'vitest';
import { describeHits, lookedFor, sumHits } from './hits.ts';
import { beginLoss, lostPackets } from './packet-loss.ts';

const inject = { act: 'inject', member: 'a', fault: { kind: 'link' } };
const lose = { act: 'lose', member: 'b', loss: { fault: 'f' } };

test.each([
  ['daemons that were killed', [{ act: 'kill' }, { act: 'kill' }], {}, 2],
  ['a daemon that has counted nothing', [inject], {}, 0],
  ['a daemon and nftables', [inject, lose], { 'f.0': 3, 'f.1': 4 }, 7],
  ['rules whose counters were not read', [inject, lose], { 'f.0': 3 }, undefined],
  ['a disconnected container', [{ ...lose, loss: { device: 'eth0' } }], {}, 1],
  ['hollow nodes', [{ ...inject, fault: { kind: 'nodes', numbers: [1, 5] } }], {}, 2],
])('the hits of %s', (_, steps, tallies, hits) => {
  expect(sumHits({ id: 'f', steps: steps.map((step) => ({ step })) }, (id) => tallies[id])).toBe(hits);
});

test('hits are told with their unit', () => {
  const told = [1, 2, undefined].map((hits) => describeHits({ hits, unit: 'watch' }));
  expect(told).toEqual(['1 watch', '2 watches', 'not known']);
});

test.each([
  [{ kind: 'partition', targets: ['a', 'b'], oneWay: true }, 'traffic from a to b'],
  [
    { kind: 'lag-watch', targets: ['agent/a'], resource: 'pods' },
    'a watch of a client whose User-Agent contains "a" for pods',
  ],
  [{ kind: 'cut-off', targets: ['user/a'], after: 2 }, 'a request of the user "a" after 2 writes'],
  [
    { kind: 'lose-response', targets: ['user/a,user/b'], verb: 'create' },
    'a successful write of the user "a" or the user "b" with the verb create',
  ],
  [
    { kind: 'corrupt-field', targets: ['apiserver'], field: 'pods/a/b:spec.x=1' },
    'a write of pods/a/b through apiserver in which spec.x can be set',
  ],
])('%j looks for %s', (request, text) => {
  expect(lookedFor(request)).toBe(text);
});

test("the dropped packets of one official program are read from nft's listing", () => {
  const loss = { fault: 'f', connections: { group: 60_601, peers: ['127.0.0.1:2379'], directions: ['in', 'out'] } };
  expect(beginLoss(loss, 1_000).match(/counter drop/g)).toHaveLength(2);
  const rule = (mark, end, packets) =>
    `ct mark ${mark} ip ${end}addr 127.0.0.1 tcp ${end}port 2379 meta nfproto @lasting counter packets ${packets} bytes 60 drop`;
  const listing = [rule('0x0000ecb9', 's', 2), rule('0x0000ecb9', 'd', 5), rule('0x0000ecba', 'd', 9)].join('\n');
  expect([lostPackets(listing, loss), lostPackets('', loss)]).toEqual([7, undefined]);
});
