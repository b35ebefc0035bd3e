// Runs a script under Node in an `OwnMachine`, with an engine separate from that of the other suites:
// node tests/lab/inside.ts <name> <script> [arguments…]
import { OwnMachine } from './own-machine.ts';

const [name, ...script] = process.argv.slice(2);
const machine = new OwnMachine(`${name}-machine`);
await machine.start();
try {
  await machine.wherry('engine', 'start', '--yes');
  process.exitCode = await machine.runAttached(process.execPath, ...script);
} finally {
  await machine.remove();
}
