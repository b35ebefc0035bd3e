// The oracle of damaged files runs in test:full. This keeps it complete, and needs no daemon.
import { describe, expect, it } from 'vitest';
import { flags as apiserver } from '../../../packages/apiserver/src/boot/flags.ts';
import { flags as manager } from '../../../packages/controller-manager/src/flags.ts';
import { kubeletFlags as kubelet } from '../../../packages/kubelet/src/flags.ts';
import { proxyFlags as proxy } from '../../../packages/proxy/src/flags.ts';
import { flags as scheduler } from '../../../packages/scheduler/src/flags.ts';
import { flags as store } from '../../../packages/store/src/server/flags.ts';
import { casesOf } from './damage/cases.ts';
import { readRecord } from './damage/compare.ts';
import { setups } from './damage/setups/index.ts';
import { problemsOf } from './damage/verdict.ts';

const tables = { apiserver, 'controller-manager': manager, kubelet, proxy, scheduler, store };

const OF_FILE = /(file|config|conf|path|certificate|authority|key)$/;
const HELP_OF_FILE = /\((PEM|YAML|CSV)\)|^(file|kubeconfig)\b/;

const noSubjects = {
  'apiserver --runtime-config': 'it names APIs',
  'apiserver --audit-log-path': 'the file is only written, and has tests of its own',
  'kubelet --boot-id-file': 'the official kubelet has no such flag',
};

it.each(Object.entries(tables))('damages every file that a flag of the %s names', (daemon, table) => {
  const covered = setups
    .filter((setup) => setup.daemon === daemon)
    .flatMap(({ files }) => files.map(({ flag }) => flag));
  const missing = Object.entries(table)
    .filter(([, { kind }]) => kind === 'string' || kind === 'list')
    .filter(([name, { help }]) => OF_FILE.test(name) || HELP_OF_FILE.test(help))
    .filter(([name]) => !covered.includes(name) && !Object.hasOwn(noSubjects, `${daemon} --${name}`));
  expect(missing.map(([name]) => name)).toEqual([]);
});

it.each(setups)('$name: every case is recorded, and every accepted one exists', (setup) => {
  const names = casesOf(setup).map(({ name }) => name);
  expect([...readRecord(setup).keys()], 'run "npm run oracle:damage -- --record"').toEqual(names);
  expect(names).toEqual(expect.arrayContaining(Object.keys(setup.accepted ?? {})));
});

describe('the verdict', () => {
  const each = { name: 'cut', files: [{ name: 'sa.key' }] };
  const official = { exitCode: 1, complaints: ['failed to parse private key'] };

  it.each([
    [{ exitCode: 1, complaints: ['sa.key: failed to parse private key'] }, []],
    [{ exitCode: 2, complaints: [] }, [expect.stringContaining('upstream exits with 1, Wherry exits with 2')]],
    [{ probe: {}, complaints: [] }, [expect.stringContaining('Wherry runs')]],
    [{ exitCode: 1, complaints: ['failed to parse private key'] }, [expect.stringContaining('lacks "sa.key"')]],
    [{ exitCode: 1, complaints: ['sa.key is wrong'] }, [expect.stringContaining('lacks "failed to parse')]],
  ])('on %j', (wherry, problems) => {
    expect(problemsOf(each, official, wherry)).toEqual(problems);
  });

  it('compares what a daemon still serves', () => {
    const runs = (code: number) => ({ probe: { 'a token': code }, complaints: [] });
    expect(problemsOf(each, runs(401), runs(200))).toEqual(['a token: upstream 401, Wherry 200']);
  });
});
