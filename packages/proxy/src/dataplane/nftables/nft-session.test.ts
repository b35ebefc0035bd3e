import { silentLogger, VirtualClock } from '@wherry/daemon';
import { expect, onTestFinished, test } from 'vitest';
import { NftSession } from './nft-session.ts';

/** Answers as `nft -i` does on a machine without terminal descriptions, and accepts only the command `good`. */
const script = `exec >&2
printf 'Cannot read termcap database;\\nusing dumb terminal settings.\\n'
while read -r line; do [ "$line" = good ] || printf 'Error: syntax error\\n%s\\n^^^\\n' "$line"; done`;

test("the line editor's warning is no error of the first transaction", async () => {
  const run = () => Promise.reject(new Error('not used'));
  const session = new NftSession({
    prefix: ['sh', '-c', script],
    run,
    clock: new VirtualClock(),
    logger: silentLogger,
  });
  onTestFinished(() => session.close());
  await session.transaction(['good']);
  await expect(session.transaction(['bad'])).rejects.toThrow('the first "bad": Error: syntax error');
});
