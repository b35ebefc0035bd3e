import { rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { isStoreError, type StoreClient } from '@wherry/store/client';
import { afterEach, describe, expect, it } from 'vitest';
import { daemonFile } from '../../harness/daemon-file.ts';
import { Etcdctl } from '../../harness/etcdctl.ts';
import { eventually } from '../../harness/eventually.ts';
import { succeed } from '../../harness/run.ts';
import { mountSmallDisk } from '../../harness/small-disk.ts';
import { StoreProcesses } from '../../harness/store-processes.ts';

const isRoot = process.getuid?.() === 0;
const DISK_MIB = 40;
const VALUE = 'x'.repeat(256 << 10);
const patient = { timeoutMs: 60_000, everyMs: 100 };

const opened: (() => Promise<void>)[] = [];
afterEach(async () => {
  for (const close of opened.splice(0).reverse()) {
    await close();
  }
});

/**
 * Writes until the store refuses.
 * @returns the acknowledged keys
 */
async function fill(client: StoreClient): Promise<string[]> {
  const written: string[] = [];
  for (;;) {
    const key = `/fill/${written.length}`;
    try {
      await client.put({ key, value: VALUE });
      written.push(key);
    } catch (error) {
      expect(isStoreError(error, 'noSpace')).toBe(true);
      expect(String(error)).toContain('etcdserver: mvcc: database space exceeded');
      return written;
    }
  }
}

/** Runs an alarm operation through the store's program, as `wherry store alarm …` does. */
async function alarms(store: StoreProcesses, kind: 'alarmList' | 'alarmDisarm'): Promise<object> {
  const pki = (file: string) => join(store.folder, 'pki', file);
  const connection = {
    endpoints: store.members.map(({ clientUrl }) => clientUrl),
    ca: pki('etcd/ca.crt'),
    cert: pki('etcd/healthcheck-client.crt'),
    key: pki('etcd/healthcheck-client.key'),
  };
  const program = await daemonFile('store');
  return JSON.parse(await succeed(process.execPath, [program, 'operate', JSON.stringify({ kind, connection })]));
}

describe.runIf(isRoot)('a member with full-disk-alarm whose disk is full', () => {
  it('keeps acknowledged writes, serves reads and deletes, and writes again once space is freed', async () => {
    const store = await StoreProcesses.make(1, ['--mitigation=full-disk-alarm']);
    opened.push(() => store.close());
    const disk = join(store.folder, 'store-1');
    opened.push(await mountSmallDisk(disk, DISK_MIB));
    // Cleanup order: the process, then its disk, then the folder.
    opened.push(async () => void (await store.stop(0, 'SIGKILL')));
    store.start(0);
    const client = await store.client();
    // A new member refuses a directory that has other files.
    await eventually('the member serves', () => client.range({ key: 'any' }), patient);
    const others = join(disk, 'of-others');
    await writeFile(others, Buffer.alloc(4 << 20));
    const written = await fill(client);
    expect(written.length).toBeGreaterThan(20);
    const ctl = await Etcdctl.of(store);
    expect(await ctl.lines('alarm', 'list')).toEqual([expect.stringMatching(/^memberID:\d+ alarm:NOSPACE/)]);

    // Another file fills the rest of the disk, and the member still restarts with all its data.
    await writeFile(others, Buffer.alloc(DISK_MIB << 20)).catch((error: NodeJS.ErrnoException) => {
      expect(error.code).toBe('ENOSPC');
    });
    await store.stop(0, 'SIGKILL');
    store.start(0);
    const { count } = await eventually(
      'the member serves again',
      () => client.range({ key: '/fill/', rangeEnd: '/fill0', countOnly: true }),
      patient,
    );
    expect(count).toBe(written.length);
    const raised = { alarms: [{ member: 'store-1', alarm: 'NOSPACE' }] };
    expect(await alarms(store, 'alarmDisarm')).toEqual(raised);
    // No space has been freed yet.
    await expect(client.put({ key: 'more', value: VALUE })).rejects.toThrow('database space exceeded');
    await eventually(
      'the alarm is back',
      async () => expect(await alarms(store, 'alarmList')).toEqual(raised),
      patient,
    );

    const { revision, deleted } = await client.deleteRange({ key: '/fill/', rangeEnd: '/fill0' });
    expect(deleted).toBe(written.length);
    await client.compact(revision);
    await rm(others);
    await eventually(
      'there is room again',
      async () => {
        await ctl.lines('alarm', 'disarm');
        await client.put({ key: 'more', value: VALUE });
      },
      patient,
    );
    expect(await ctl.lines('alarm', 'list')).toEqual(['']);
    for (let i = 0; i < 20; i++) {
      await client.put({ key: `again/${i}`, value: VALUE });
    }
  });
});
