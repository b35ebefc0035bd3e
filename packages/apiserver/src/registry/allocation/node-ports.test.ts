import { seededRandom, systemClock } from '@wherry/daemon';
import { createMemoryStore } from '@wherry/store/client';
import { describe, expect, it, onTestFinished } from 'vitest';
import { ClientStorage } from '../../storage/client-storage.ts';
import { NodePorts } from './node-ports.ts';
import { parsePortRange } from './port-bitmap.ts';

it.each([
  ['30000-32767', 86],
  ['30000-30015', 0],
  ['30000-30016', 16],
  ['30000-30511', 16],
  ['30000-34199', 128],
])('allocates all of %s, and its lowest %i ports last', async (text, band) => {
  const storage = new ClientStorage(createMemoryStore({ clock: systemClock }), systemClock);
  const range = parsePortRange(text);
  const ports = new NodePorts(storage, seededRandom(1), range);
  const given = [];
  for (let port = await ports.takeAny(); port !== undefined; port = await ports.takeAny()) {
    given.push(port);
  }
  await storage.close();

  const all = Array.from({ length: range.to - range.from + 1 }, (_, offset) => range.from + offset);
  expect(given.slice(0, all.length - band).sort()).toEqual(all.slice(band));
  expect(given.slice(all.length - band).sort()).toEqual(all.slice(0, band));
});

it('a repair restores a port at once, and frees one only if the repair before found no Service for it either', async () => {
  const storage = new ClientStorage(createMemoryStore({ clock: systemClock }), systemClock);
  onTestFinished(() => storage.close());
  const ports = new NodePorts(storage, seededRandom(1), parsePortRange('30000-32767'));
  const beingCreated = 30_001;
  const leaked = 30_002;
  const missing = 30_003;
  await ports.take(beingCreated);
  await ports.take(leaked);

  await ports.repair([missing]);
  expect(await Promise.all([beingCreated, leaked, missing].map((port) => ports.take(port)))).toEqual([
    false,
    false,
    false,
  ]);

  await ports.repair([beingCreated, missing]);
  expect(await Promise.all([beingCreated, leaked].map((port) => ports.take(port)))).toEqual([false, true]);

  // The port that was just taken again gets its own time.
  await ports.repair([beingCreated, missing]);
  expect(await ports.take(leaked)).toBe(false);
});

describe('the record', () => {
  const KEY = '/registry/ranges/servicenodeports';
  const range = '30000-30023';
  const record = (metadata, data, end = '') =>
    JSON.stringify({ kind: 'RangeAllocation', apiVersion: 'v1', metadata, range, data: base64(data) }) + end;
  const base64 = (bytes) => Buffer.from(bytes).toString('base64');

  async function start(values, ownRange = range) {
    const storage = new ClientStorage(createMemoryStore({ clock: systemClock }), systemClock);
    onTestFinished(() => storage.close());
    for (const [key, value] of Object.entries(values)) {
      await storage.create(key, Buffer.from(value));
    }
    const ports = new NodePorts(storage, seededRandom(1), parsePortRange(ownRange));
    return { ports, stored: async () => String((await storage.get(KEY)).value) };
  }

  it('is a big-endian integer without leading zeros', async () => {
    const { ports, stored } = await start({});
    await ports.take(30_001);
    await ports.take(30_010);
    expect(await stored()).toBe(record({}, [4, 2]));
    await ports.release([30_001, 30_010]);
    expect(await stored()).toBe(record({}, []));
  });

  it('of kube-apiserver before 1.34 with JSON keeps its ports, also one whose Service is still being created', async () => {
    const { ports, stored } = await start({ [KEY]: record({ creationTimestamp: null }, [2], '\n') });
    expect(await ports.repair([30_010])).toEqual(new Set([30_010]));
    expect(await stored()).toBe(record({}, [4, 2]));
  });

  it.each(['29990-30100', '30000-30100', '30005-30012'])('of another range keeps the ports in %s', async (ownRange) => {
    const { ports } = await start({ [KEY]: record({}, [4, 2]) }, ownRange);
    expect([await ports.take(30_010), await ports.take(30_011)]).toEqual([false, true]);
  });
});
