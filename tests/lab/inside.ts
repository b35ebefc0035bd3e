// Runs a script under Node in an `OwnMachine`, where wherry starts an engine separate from that of the other suites:
// node tests/lab/inside.ts <script> [arguments…]
import { OwnMachine } from './own-machine.ts';

const machine = new OwnMachine('lab-machine');
await machine.start();
try {
  process.exitCode = await machine.runAttached(process.execPath, ...process.argv.slice(2));
} finally {
  await machine.remove();
}
