import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';

test("as on Alpine, where npm's Node.js lacks its loader, scripts and the command use the user's", () => {
  const root = mkdtempSync(join(tmpdir(), 'wherry-alpine-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const write = (path, text) => {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text, { mode: 0o755 });
  };
  write(`node_modules/node-${process.platform}-${process.arch}/bin/node`, '#!/lib/no-such-loader\n');
  write('lib/programs/cli/main.mjs', 'console.log(process.execPath);');
  for (const path of ['wherry', 'scripts/node24.mjs']) cpSync(join(import.meta.dirname, '..', path), join(root, path));
  const options = { cwd: root, encoding: 'utf8', env: { PATH: `${dirname(process.execPath)}:/usr/bin:/bin` } };
  for (const line of ['sh wherry', 'node scripts/node24.mjs lib/programs/cli/main.mjs'])
    expect(execFileSync('sh', ['-c', line], options)).toBe(`${process.execPath}\n`);
});
