// Our reader and verifier of certificates beside Go's, on inputs from the seed.
import { execFileSync } from 'node:child_process';
import { createPrivateKey } from 'node:crypto';
import { join } from 'node:path';
import { checkSignature, seededRandom } from '@wherry/daemon';
import {
  CertificatePool,
  createCertificate,
  decodePem,
  encodePem,
  parseBundle,
  parseCertificates,
  parseKeyPair,
  parseRequest,
  signatureProblem,
  verifyCertificate,
} from '@wherry/formats';
import { describe, expect, test } from 'vitest';
import { condaPrograms } from '../../harness/conda-programs.ts';
import { repository } from '../../harness/repository.ts';
import { testSeed } from '../../harness/seed.ts';
import { certificateOf, chooser, keyOf, nameOf, oddChain, oddRequest, oddSubject } from './odd-certificates.ts';

/** The Go of conda-forge's Kubernetes programs. */
const programs = await condaPrograms(['go-nocgo=1.25.5']);
const CASES = 2_000;
const nowMs = Date.UTC(2026, 0, 1);
const random = seededRandom(testSeed());
const choose = chooser(random);

function askGo(questions) {
  const env = {
    ...process.env,
    CGO_ENABLED: '0',
    GOTOOLCHAIN: 'local',
    GOPROXY: 'off',
    GOCACHE: join(repository, '.cache/go'),
  };
  const input = questions.map((question) => JSON.stringify(question)).join('\n');
  const output = execFileSync(join(programs, 'go'), ['run', join(import.meta.dirname, 'x509.go')], {
    env,
    input,
    maxBuffer: 1 << 28,
  });
  return String(output)
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line));
}

function outcomeOf(answer) {
  try {
    return { value: answer() };
  } catch (error) {
    return { error: error.message };
  }
}

/** @param normal is applied to both answers */
function expectSameAnswers(make, answer, normal = (result) => result) {
  const questions = Array.from({ length: CASES }, make);
  const theirs = askGo(questions);
  const differences = questions.flatMap((question, index) => {
    const [wherry, go] = [outcomeOf(() => answer(question)), theirs[index]].map((result) =>
      JSON.stringify(normal(result)),
    );
    return wherry === go ? [] : [{ about: question.about, wherry, go }];
  });
  expect(differences.slice(0, 10), `${differences.length} differences`).toEqual([]);
  // Both outcomes must be common, or the inputs show nothing.
  const accepted = theirs.filter(({ error }) => error === undefined).length;
  expect(Math.min(accepted, CASES - accepted)).toBeGreaterThan(CASES / 100);
}

function verify({ bundle, cert, host, isClient }) {
  const roots = new CertificatePool(parseBundle(bundle));
  const [leaf, ...intermediates] = parseCertificates(cert);
  verifyCertificate(leaf, {
    roots,
    intermediates,
    host,
    usage: isClient ? 'client auth' : 'server auth',
    nowMs,
    checkSignature,
  });
  return [leaf.subject.commonName, ...leaf.subject.organizations];
}

const verdict = ({ value, error }) => value ?? { refused: error !== undefined };
/** Go's pool does not say why it is empty. */
const withoutCause = ({ value, error }) => value ?? error.replace(/(unable to load root certificates).*/, '$1');

function withChangedByte(pem) {
  const [{ type, bytes }] = decodePem(pem);
  const at = random.integer(bytes.length);
  return { about: `byte ${at} of ${pem}`, pem: encodePem(type, bytes.with(at, bytes[at] ^ (1 << random.integer(8)))) };
}

describe.skipIf(programs === undefined)('as Go', () => {
  test('a chain is verified, or refused with the same words', () => {
    const hosts = [
      'localhost',
      'localhost',
      '127.0.0.1',
      '127.0.0.1',
      'Localhost.',
      '::1',
      'a.example.com',
      'b.example.com',
      undefined,
    ];
    const make = () => {
      const host = choose.one(hosts);
      return { ...oddChain(choose, nowMs), key: undefined, host, isClient: host === undefined, nowMs };
    };
    expectSameAnswers(make, verify, withoutCause);
  });

  test('the subject of a certificate is read', () => {
    const make = () => {
      const sets = oddSubject(choose);
      const holder = { subject: nameOf(...sets), ...keyOf('P-256', 0) };
      const cert = certificateOf(holder, holder, nowMs);
      return { about: JSON.stringify(sets), bundle: cert, cert, nowMs };
    };
    expectSameAnswers(make, verify, withoutCause);
  });

  test('a certificate with a changed bit is read or refused', () => {
    const make = () => {
      // Go also checks that a point is on its curve, which we leave to the check of a signature.
      let chain = oddChain(choose, nowMs);
      while (createPrivateKey(chain.key).asymmetricKeyType === 'ec') {
        chain = oddChain(choose, nowMs);
      }
      const { about, pem } = withChangedByte(chain.cert);
      return { about, bundle: pem, cert: pem, nowMs };
    };
    expectSameAnswers(make, verify, verdict);
  });

  test('a request gets the same subject and names', () => {
    const sign = (question) => {
      const request = parseRequest(question.request);
      const problem = signatureProblem(request, request.publicKey, checkSignature, true);
      if (problem !== undefined) {
        throw new Error(problem);
      }
      const times = { notBeforeMs: nowMs, notAfterMs: nowMs };
      return createCertificate(
        { ...request, ...times, serialNumber: random.bytes(16), publicKey: request.publicKey.raw, usages: [] },
        keyOf('Ed25519', 0).signer,
      );
    };
    const contents = ({ value }) => {
      const [{ rawSubject, names } = {}] = value ? parseCertificates(value) : [];
      return { subject: rawSubject && Buffer.from(rawSubject).toString('hex'), names };
    };
    const make = () => {
      const { about, request } = oddRequest(choose);
      return { about, request: choose.chance(0.1) ? withChangedByte(request).pem : request };
    };
    expectSameAnswers(make, sign, contents);
  });

  test('a pair is accepted, or refused with the same words', () => {
    const make = () => {
      const own = oddChain(choose, nowMs);
      const other = oddChain(choose, nowMs);
      const object = createPrivateKey(choose.one([own, own, other]).key);
      const type = choose.one(['pkcs8', { rsa: 'pkcs1', ec: 'sec1' }[object.asymmetricKeyType] ?? 'pkcs8']);
      const [block] = decodePem(object.export({ type, format: 'pem' }));
      const key = encodePem(choose.one([block.type, block.type, 'RSA PRIVATE KEY', 'PRIVATE KEY', 'KEY']), block.bytes);
      const file = (pem) => choose.one([pem, pem, pem, key + own.cert, own.cert, key, 'none']);
      // The public key is not in the encoding of an Ed25519 key, so only OpenSSL finds that it is another.
      return object.asymmetricKeyType === 'ed25519' ? own : { about: own.about, cert: file(own.cert), key: file(key) };
    };
    expectSameAnswers(make, ({ cert, key }) => parseKeyPair(cert, key) && 'a pair');
  });
});
