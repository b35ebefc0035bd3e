import { expect, it } from 'vitest';
import { LoopbackAddresses } from './loopback-addresses.ts';

/** As iproute2 prints them. */
const LISTED = [
  'inet 127.0.0.1/8 scope host lo',
  'inet 192.0.2.1/32 scope global lo',
  'inet 10.96.0.1/32 scope global lo:wherry',
  'inet6 fd00::1/128 scope global deprecated ',
  'inet6 fd00::2/128 metric 8787 scope global deprecated ',
]
  .map((address) => `1: lo    ${address}\\       valid_lft forever preferred_lft forever\n`)
  .join('');

async function commandsOf(change) {
  const commands = [];
  const run = async (_, input) => {
    if (input !== undefined) {
      commands.push(...input.trim().split('\n'));
    }
    return { code: 0, stdout: LISTED, stderr: '' };
  };
  const addresses = new LoopbackAddresses(run);
  await addresses.discover();
  await change(addresses);
  return commands;
}

it('removes only its own addresses, and not a deprecated one of the administrator', async () => {
  expect(await commandsOf((addresses) => addresses.removeAll())).toEqual([
    'addr del 10.96.0.1/32 dev lo',
    'addr del fd00::2/128 dev lo',
  ]);
});

it('adds the missing addresses with their mark', async () => {
  const wanted = new Set(['10.96.0.1', 'fd00::2', 'fd00::3']);
  expect(await commandsOf((addresses) => addresses.hold(wanted))).toEqual([
    'addr add fd00::3/128 dev lo metric 8787 preferred_lft 0',
  ]);
});
