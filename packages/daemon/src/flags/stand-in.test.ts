import { expect, it } from 'vitest';
import { readSettings } from '../host/command-line.ts';
import { standInOption } from './stand-in.ts';

const flags = { adopt: standInOption('adopts'), other: { kind: 'boolean', default: false, help: '' } };
const daemon = { name: 'kubelet', standIn: { program: 'kubelet' }, flags };

it.each([
  [[], false],
  [['--adopt'], true],
  [['--stand-in'], true],
  [['--stand-in', '--adopt=false'], false],
])('with %j, an option of the stand-in is %s', async (argv, adopt) => {
  const standIn = argv.includes('--stand-in') ? daemon.standIn : undefined;
  const settings = await readSettings(daemon, standIn, argv);
  expect(settings.flags).toMatchObject({ adopt, other: false });
});
