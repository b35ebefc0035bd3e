// Runs a script under Node on a machine of its own, where wherry starts another engine than the other suites use:
//   node tests/lab/inside.ts <script> [arguments…]
import { OwnMachine } from './own-machine.ts';

const machine = new OwnMachine('lab-machine');
await machine.start();
try {
  process.exitCode = await machine.runAttached(process.execPath, ...process.argv.slice(2));
} finally {
  await machine.remove();
}
