// Who a client is and what it may do, on a default cluster and on one with the official API server and controller-manager.
import { once } from 'node:events';
import { createServer } from 'node:https';
import { dirname, join } from 'node:path';
import { json } from 'node:stream/consumers';
import { contextOptions, seededRandom } from '@wherry/daemon';
import { headerOfText, parseCertificates, parseKeyPair } from '@wherry/formats';
import { clientIdentities } from '@wherry/pki';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { Cluster } from '../../harness/cluster.ts';
import { eventually } from '../../harness/eventually.ts';
import { longTimers } from '../../harness/long-timers.ts';
import { officialApiServerProgram } from '../../harness/official-programs.ts';
import { GATE_SEED, testSeed } from '../../harness/seed.ts';
import { isRecording, Recording } from '../recording.ts';
import { IdentityClient } from './identity-client.ts';
import { BOOTSTRAP_TOKEN, core, createObjects } from './objects.ts';
import { chooser, keyOf, nameOf, oddChain, oddRequest, oddSubject, requestOf } from './odd-certificates.ts';
import { listing, permissionsOf } from './permissions.ts';

// Only the gate's seed is recorded. With any other, as in `test:full`, the official programs run.
const recording = new Recording(join(import.meta.dirname, 'recorded.jsonl'), isRecording || testSeed() !== GATE_SEED);
const program = recording.isLive ? await officialApiServerProgram() : undefined;
const CASES = 80;
const requests = '/apis/certificates.k8s.io/v1/certificatesigningrequests';

/** The same inputs for each side. */
function drawn(make) {
  const choose = chooser(seededRandom(testSeed()));
  return Array.from({ length: CASES }, () => make(choose));
}

function isUsable({ cert, key }) {
  try {
    return Boolean(parseKeyPair(cert, key));
  } catch {
    return false;
  }
}

describe.skipIf(recording.isLive && program === undefined)('as the official programs', () => {
  const clientOf = (name, port, flags = []) =>
    new IdentityClient(new Cluster({ name, nodes: 0, port, flags: [...longTimers, ...flags] }));
  const ours = clientOf('identity-ours', 17_655);
  const official = clientOf('identity-official', 17_656, [
    '--official=apiserver,controller-manager',
    `--official-dir=${dirname(program ?? '')}`,
  ]);
  const identities = new Map();
  /** Waits for all even if one fails, so that no cluster is removed while it starts. */
  async function onRunning(act) {
    const runs = (recording.isLive ? [ours, official] : [ours]).map((side) => act(side, identities.get(side)));
    await Promise.allSettled(runs);
    return Promise.all(runs);
  }

  /** Wherry's answer and the official one. A test has one such question. */
  async function both(ask) {
    const [wherry, live] = await onRunning(ask);
    return [wherry, await recording.answer(expect.getState().currentTestName, async () => live)];
  }

  beforeAll(() =>
    onRunning(async (side) => {
      await side.cluster.up();
      identities.set(side, await createObjects(side));
    }),
  );
  afterAll(async () => {
    await onRunning((side) => side.close());
    await recording.save(dirname(program ?? ''), ['kube-apiserver', 'kube-controller-manager']);
  });

  /**
   * @param answer gives lines for one side.
   * @returns Wherry's
   */
  async function expectSame(answer) {
    const [wherry, upstream] = await both(answer);
    const differences = wherry.flatMap((line, index) =>
      line === upstream[index] ? [] : [{ wherry: line, official: upstream[index] }],
    );
    expect(differences).toEqual([]);
    expect(wherry).toHaveLength(upstream.length);
    return wherry;
  }

  async function inTurn(cases, answer) {
    const lines = [];
    for (const each of cases) {
      lines.push(await answer(each));
    }
    return lines;
  }

  test('each identity may do the same', async () => {
    const daemons = Object.entries(clientIdentities).filter(([name]) => name !== 'admin');
    const [wherry, upstream] = await both((side, { ann: _, ...others }) =>
      permissionsOf(side, {
        ...others,
        ...Object.fromEntries(daemons.map(([daemon, { name }]) => [daemon, side.pair(name)])),
      }),
    );
    await expect(listing(wherry, upstream)).toMatchFileSnapshot('permissions.txt');
  });

  test('a permission for one name reaches no other object', async () => {
    const selectors = [
      'metadata.name=own',
      'metadata.name==own,type!=x',
      'type!=x\\,metadata.name=own',
      'type!=x\\,metadata.name\\=own',
      'metadata.name!=own',
      'metadata.name=own,metadata.name=other',
    ];
    const secrets = `${core}/secrets`;
    const watched = '/api/v1/watch/namespaces/default';
    const cases = [
      ...selectors.flatMap((selector) => {
        const query = `timeoutSeconds=1&fieldSelector=${encodeURIComponent(selector)}`;
        return [
          ['GET', `${secrets}?${query}`],
          ['GET', `${secrets}?watch=1&${query}`],
          ['GET', `${watched}/secrets/own?${query}`],
          ['GET', `${watched}/secrets?${query}`],
          ['DELETE', `${secrets}?dryRun=All&${query}`],
        ];
      }),
      ['GET', `${secrets}?fieldSelector=metadata.name%3Down&fieldSelector=type!%3Dx`],
      ...['own/../other', 'own%2F..%2Fother', 'own%2fother', '%6fwn', 'own/', 'own%00', 'OWN'].map((name) => [
        'GET',
        `${secrets}/${name}`,
      ]),
      ...['LIST', 'DELETECOLLECTION', 'OPTIONS', 'constructor'].map((method) => [method, `${secrets}/own?dryRun=All`]),
      ['POST', `${secrets}/own?dryRun=All`, { metadata: { name: 'new' } }],
      ['PUT', `${secrets}/own?dryRun=All`, { metadata: { name: 'other' } }],
      ['PATCH', `${secrets}/own?dryRun=All`, { metadata: { name: 'other' } }],
      ['PUT', `${secrets}/own?dryRun=All`, { metadata: { name: 'own', namespace: 'kube-system' } }],
      [
        'POST',
        `${core}/pods/own/eviction?dryRun=All`,
        { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name: 'other' } },
      ],
      ['POST', `${core}/pods/own/binding?dryRun=All`, { metadata: { name: 'other' }, target: { name: 'node-1' } }],
      ...['exec', 'log', 'proxy/'].flatMap((part) => [
        ['GET', `${watched}/pods/other/${part}`],
        ['GET', `/api/v1/proxy/namespaces/default/pods/other/${part}`],
      ]),
      ['GET', `${core}/pods/own:80/proxy/`],
      ['GET', `${core}/pods?fieldSelector=${encodeURIComponent('metadata.name!=x\\,spec.nodeName=node-1')}`],
    ];
    const lines = await expectSame((side, { ann, node }) =>
      inTurn(
        Object.entries({ ann, node }).flatMap((identity) => cases.map((request) => [...identity, ...request])),
        async ([name, who, method, path, body]) => {
          const answer = await side.send(who, method, path, body);
          // The servers refuse some with different codes.
          const outcome =
            answer.code < 300
              ? `served, ${JSON.stringify(answer.body).includes('other') ? 'with' : 'without'} the other`
              : 'refused';
          return `${name}: ${method} ${path}: ${outcome}`;
        },
      ),
    );
    expect(lines.filter((line) => line.endsWith('with the other'))).toEqual([]);
    expect(lines).toContainEqual(expect.stringMatching(/without the other$/));
  });

  test('headers name the same user', async () => {
    const as = (user, more = {}) => ({ 'impersonate-user': user, ...more });
    const impersonations = [
      as(headerOfText('Zoë Łuk'), {
        'impersonate-group': [headerOfText('é'), 'a, b'],
        'impersonate-uid': headerOfText('ü'),
        'impersonate-extra-team': headerOfText('ß'),
      }),
      as(['system:serviceaccount:default:default', 'root']),
      as('system:serviceaccount:default:default', { 'impersonate-extra-a%2fb': ['1', '2'] }),
      as('system:serviceaccount:default:default', { 'impersonate-group': 'system:masters' }),
      ...[
        'system:serviceaccount:default:default',
        'system:serviceaccount:default:default:x',
        'system:serviceaccount:Default:default',
        'system:anonymous',
        '',
      ].map((user) => as(user)),
    ];
    const authorizations = [
      `bearer ${BOOTSTRAP_TOKEN}`,
      `Bearer  ${BOOTSTRAP_TOKEN}`,
      `Bearer\t${BOOTSTRAP_TOKEN}`,
      `Bearer ${BOOTSTRAP_TOKEN} x`,
      `Bearer ${BOOTSTRAP_TOKEN}\tx`,
      ['Bearer x', `Bearer ${BOOTSTRAP_TOKEN}`],
      `Basic ${BOOTSTRAP_TOKEN}`,
    ];
    const remote = [
      {
        'x-remote-user': headerOfText('Łukasz'),
        'x-remote-group': ['a', '', headerOfText('é')],
        'x-remote-extra-a%2fb': 'c',
      },
      { 'x-remote-user': ['', 'second'] },
      { 'x-remote-user': ['first', 'second'], 'x-remote-group': 'system:unauthenticated' },
      { 'x-remote-user': 'system:anonymous' },
      {},
    ];
    await expectSame((side, { ann }) => {
      const proxyNamed = (...names) =>
        side.issue(
          names.map((name) => [['CN', name]]),
          'front-proxy-ca',
        );
      const proxies = [
        side.pair('front-proxy-client'),
        proxyNamed('front-proxy-client', 'x'),
        proxyNamed('x', 'front-proxy-client'),
        side.issue([[['CN', 'front-proxy-client']]]),
      ];
      const callers = [
        ...[side.pair('clients/admin'), ann].flatMap((pair) => impersonations.map((headers) => ({ ...pair, headers }))),
        ...authorizations.map((authorization) => ({ headers: { authorization } })),
        ...proxies.flatMap((pair) => remote.map((headers) => ({ ...pair, headers }))),
      ];
      return inTurn(
        callers.entries(),
        async ([index, who]) => `${index} ${JSON.stringify(who.headers)}: ${await side.whoIs(who)}`,
      );
    });
  });

  test('a certificate names the same user', async () => {
    const lines = await expectSame((side) => {
      const subjects = drawn(oddSubject).map((sets) => ({ about: JSON.stringify(sets), ...side.issue(sets) }));
      const chains = drawn((choose) => oddChain(choose, Date.now(), side.authority()));
      return inTurn([...subjects, ...chains].filter(isUsable), async (who) => `${who.about}: ${await side.whoIs(who)}`);
    });
    expect(lines).toContainEqual(expect.stringContaining('"username"'));
  });

  test('a request gets the same answer, and its certificate names the same user', async () => {
    const ordinary = {
      about: 'ordinary',
      key: keyOf('P-256', 0).key,
      request: requestOf(nameOf([['O', 'system:nodes']], [['CN', 'system:node:node-1']]), keyOf('P-256', 0).signer),
    };
    const senders = ['node', 'bootstrap token', 'administrator'];
    const cases = [
      ...drawn((choose) => ({ ...oddRequest(choose), sender: choose.one(senders) })),
      { ...ordinary, sender: 'node' },
    ];
    const refusals = await onRunning((side, senderNamed) =>
      inTurn(cases.entries(), async ([index, { request, sender }]) => {
        const signerName = `kubernetes.io/kube-apiserver-client${sender === 'administrator' ? '' : '-kubelet'}`;
        const spec = { request: btoa(request), signerName, usages: ['digital signature', 'client auth'] };
        const { code, body } = await side.send(senderNamed[sender], 'POST', requests, {
          metadata: { name: `r${index}` },
          spec,
        });
        if (code !== 201) {
          return code;
        }
        const approved = { ...body, status: { conditions: [{ type: 'Approved', status: 'True' }] } };
        if (sender === 'administrator') {
          await side.must('PUT', `${requests}/r${index}/approval`, approved);
        }
        return undefined;
      }),
    );
    // Nothing tells that a request stays pending. The last one is approved, so the others have been looked at.
    const lines = await eventually('the controllers have done the same', () =>
      expectSame(async (side) => {
        const { items } = await side.must('GET', requests);
        const certificateFor = (index) =>
          atob(items.find(({ metadata }) => metadata.name === `r${index}`)?.status.certificate ?? '');
        expect(certificateFor(CASES)).not.toBe('');
        return inTurn(cases.entries(), async ([index, { about, sender, key }]) => {
          const cert = certificateFor(index);
          if (cert === '') {
            return `${sender}: ${about}: ${refusals[side === ours ? 0 : 1][index] ?? 'not issued'}`;
          }
          const [{ rawSubject, names, keyUsages, extendedUsages }] = parseCertificates(cert);
          return `${sender}: ${about}: ${JSON.stringify([btoa(String.fromCharCode(...rawSubject)), names, keyUsages, extendedUsages])} ${await side.whoIs({ cert, key })}`;
        });
      }),
    );
    const automatic = lines.filter((line) => !line.startsWith('administrator') && line.includes('"username"'));
    expect(
      automatic.filter(
        (line) => !/"username":"system:node:.*"groups":\["system:nodes","system:authenticated"\]/.test(line),
      ),
    ).toEqual([]);
  });

  test('a webhook is trusted and called at the same path, or refused with the same words', async () => {
    // controller-runtime's envtest trusts the serving certificate in the place of its CA, and doubles the first slash.
    const envtest = oddChain({ one: (values) => values[2] ?? values.at(-1), chance: () => false }, Date.now());
    const chains = [
      ...['//validate', '/a/b/', '/a//b/../c', ''].map((path) => ({ ...envtest, path })),
      ...drawn((choose) => oddChain(choose, Date.now())).filter(isUsable),
    ];
    const webhooks = await inTurn(chains.entries(), async ([index, chain]) => {
      const server = createServer(contextOptions(chain), async (request, response) => {
        const { request: review, ...type } = await json(request);
        response.setHeader('content-type', 'application/json');
        response.end(
          JSON.stringify({
            ...type,
            response: { uid: review.uid, allowed: false, status: { message: `reached ${request.url}` } },
          }),
        );
      });
      onTestFinished(() => server.close().closeAllConnections());
      await once(server.listen(0, '127.0.0.1'), 'listening');
      return {
        ...{ name: `w${index}.example.com`, admissionReviewVersions: ['v1'], sideEffects: 'None', timeoutSeconds: 30 },
        objectSelector: { matchLabels: { case: String(index) } },
        rules: [{ apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['configmaps'] }],
        clientConfig: {
          url: `https://127.0.0.1:${server.address().port}${chain.path ?? '/'}`,
          caBundle: Buffer.from(chain.bundle).toString('base64'),
        },
      };
    });
    const lines = await expectSame(async (side) => {
      await side.must('POST', '/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations', {
        metadata: { name: 'odd' },
        webhooks,
      });
      const call = (index) =>
        side.send(undefined, 'POST', `${core}/configmaps?dryRun=All`, {
          metadata: { name: 'a', labels: { case: String(index) } },
        });
      await eventually('the webhooks are called', async () => expect((await call(0)).code).not.toBe(201));
      // The webhooks here run on OpenSSL, which drops its first client in Go if it takes its own chain for invalid.
      if (side === official) {
        await inTurn(chains.keys(), call);
      }
      return inTurn(
        chains.entries(),
        async ([index, { about }]) =>
          `${about}: ${(await call(index)).body.message.replace(/current time \S+|(?<= is (?:after|before) )\d\S+Z|(?<=127\.0\.0\.1:)\d+|failed to (?:verify|parse) certificate(?: from server)?/g, '…')}`,
      );
    });
    expect(lines[0]).toMatch(/trusted: 1, .* reached \/validate\?/);
  });
});
