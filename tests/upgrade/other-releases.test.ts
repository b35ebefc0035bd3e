// The releases that brought no new format of a cluster's folder.
import { afterAll, describe, it } from 'vitest';
import { checkKilledCluster, expectLinkPlayed } from './checks.ts';
import { remove } from './release.ts';

afterAll(remove);

describe.each([
  { fixture: 'a9a5644c', formatVersion: 1, isEncrypted: false },
  { fixture: 'a9a5644c-encrypted', formatVersion: 2, isEncrypted: true },
  { fixture: '6a494236', formatVersion: 1, isEncrypted: false },
  // Also with --failures upstream.
  { fixture: '6a494236-encrypted', formatVersion: 2, isEncrypted: true },
  { fixture: '2e5bc7a8', formatVersion: 1, isEncrypted: false },
  { fixture: '2e5bc7a8-encrypted', formatVersion: 2, isEncrypted: true },
  { fixture: '44011726-encrypted', formatVersion: 2, isEncrypted: true },
  { fixture: 'e2bffffb-encrypted', formatVersion: 2, isEncrypted: true },
])('what $fixture left when it was killed', checkKilledCluster);

it.each(['6a494236', '2e5bc7a8', '44011726', 'e2bffffb'])(
  'a playground link of %s is played with its commands and files',
  expectLinkPlayed,
);
