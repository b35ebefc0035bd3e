// Certificates and requests that ordinary tools do not write, drawn from a seed. Keys are random, all else repeats.
import { generateKeyPairSync } from 'node:crypto';
import { newPrivateKey, signerOf } from '@wherry/daemon';
import { der, encodePem, extendedUsageIds, extensionIds } from '@wherry/formats';

const { encode, objectIdentifier: oid, sequence, Tag, text, time } = der;
const DAY_MS = 86_400_000;
const attributeIds = {
  CN: '2.5.4.3',
  O: '2.5.4.10',
  OU: '2.5.4.11',
  C: '2.5.4.6',
  SERIAL: '2.5.4.5',
  UID: '1.3.6.1.4.1.57683.2',
  EMAIL: '1.2.840.113549.1.9.1',
};

export const chooser = (random) => ({
  one: (values) => values[random.integer(values.length)],
  chance: (share) => random.next() < share,
  some: (countMax, make) => Array.from({ length: random.integer(countMax + 1) }, (_, index) => make(index)),
});

const pem = (keys) => keys.privateKey.export({ type: 'pkcs8', format: 'pem' });
const keyMakers = {
  'P-256': newPrivateKey,
  'P-384': () => pem(generateKeyPairSync('ec', { namedCurve: 'secp384r1' })),
  Ed25519: () => pem(generateKeyPairSync('ed25519')),
  'RSA-1024': () => pem(generateKeyPairSync('rsa', { modulusLength: 1024 })),
};
const keys = new Map();

/** The same key for the same type and number, since making them takes the most time. */
export function keyOf(type, number) {
  const name = `${type} ${number}`;
  if (!keys.has(name)) {
    const key = keyMakers[type]();
    keys.set(name, { key, signer: signerOf(key) });
  }
  return keys.get(name);
}

const anyKey = ({ one }, number) => keyOf(one(['P-256', 'P-256', 'P-256', ...Object.keys(keyMakers)]), number);

const encodings = {
  utf8: (value) => text(Tag.utf8String, value),
  printable: (value) => text(Tag.printableString, value),
  ia5: (value) => text(Tag.ia5String, value),
  t61: (value) => encode(Tag.t61String, Buffer.from(value, 'latin1')),
  bmp: (value) => encode(Tag.bmpString, Buffer.from(value, 'utf16le').swap16()),
  terminatedBmp: (value) => encodings.bmp(`${value}\0`),
  universal: (value) =>
    encode(0x1c, ...[...value].map((each) => Buffer.from(each.codePointAt(0).toString(16).padStart(8, '0'), 'hex'))),
  octets: (value) => text(Tag.octetString, value),
  latin1AsUtf8: (value) => encode(Tag.utf8String, Buffer.from(value, 'latin1')),
};

/** @param sets lists of `[type, value, encoding]`. A set of several is not sorted. */
export function nameOf(...sets) {
  const attribute = ([type, value, encoding = 'utf8']) => sequence(oid(attributeIds[type]), encodings[encoding](value));
  return sequence(...sets.map((set) => encode(Tag.set, ...set.map(attribute))));
}

/** Ways to write a name that some reader takes for the name itself. */
const disguises = [
  ...[
    (name) => `"${name}"`,
    (name) => `x"${name}"`,
    (name) => ` ${name}`,
    (name) => `${name} `,
    (name) => `${name}\0x`,
  ],
  ...[
    (name) => `\\${name}`,
    (name) => `\ufeff${name}`,
    (name) => `x\nCN=${name}`,
    (name) => `x, O=${name}`,
    (name) => `x+CN=${name}`,
  ],
  ...[
    (name) => `#${Buffer.from(text(Tag.utf8String, name)).toString('hex')}`,
    (name) => name.toUpperCase(),
    (name) => `${name}é`,
    () => '',
  ],
];
const users = [
  'system:node:node-1',
  'system:node:node-2',
  'system:kube-controller-manager',
  'system:anonymous',
  'Zoë Łuk',
  'ann',
];
const groups = ['system:nodes', 'system:masters', 'system:authenticated', 'system:unauthenticated', 'dev'];

/** A subject, as lists for `nameOf`. Most are close to that of node-1, so that some are approved. */
export function oddSubject(choose) {
  const { one, chance, some } = choose;
  const attribute = (type, value) => [
    type,
    chance(0.25) ? one(disguises)(value) : value,
    chance(0.25) ? one(Object.keys(encodings)) : 'utf8',
  ];
  const extra = () =>
    one([
      () => attribute('CN', one(users)),
      () => attribute('O', one(groups)),
      () => attribute(one(Object.keys(attributeIds)), 'x'),
    ])();
  const own = chance(0.7) ? [attribute('O', 'system:nodes'), attribute('CN', users[0])] : [];
  const sets = [];
  for (const each of [...some(2, extra), ...own, ...some(1, extra)]) {
    if (sets.length > 0 && chance(0.2)) {
      sets.at(-1).push(each);
    } else {
      sets.push([each]);
    }
  }
  return sets;
}

const critical = encode(Tag.boolean, [0xff]);
const integer = (value) => encode(Tag.integer, [value]);
export const extension = (name, value, isCritical = false) =>
  sequence(oid(extensionIds[name] ?? name), ...(isCritical ? [critical] : []), encode(Tag.octetString, value));
const generalNames = {
  dns: (name) => text(0x82, name),
  ip: (...bytes) => encode(0x87, bytes),
  email: (name) => text(0x81, name),
  uri: (name) => text(0x86, name),
  directory: () => encode(0xa4, nameOf([['CN', 'x']])),
};
const { dns, ip, email, uri, directory } = generalNames;
const loopback = ip(127, 0, 0, 1);
const oddNames = [
  ...[
    dns('localhost'),
    dns('LOCALHOST'),
    dns('*.example.com'),
    dns('a.example.com'),
    dns('*'),
    dns('a*.example.com'),
    dns('localhost.'),
    dns('127.0.0.1'),
    dns(''),
  ],
  ...[loopback, ip(10, 0, 0, 1), ip(...Array(10).fill(0), 255, 255, 127, 0, 0, 1), ip(...Array(15).fill(0), 1)],
  ...[email('ann@example.com'), uri('spiffe://example.com/a'), uri('urn:a'), directory()],
];
const oddConstraints = [
  ...[dns('example.com'), dns('.example.com'), dns('b.example.com'), dns('localhost'), dns('')],
  ...[
    ip(127, 0, 0, 0, 255, 0, 0, 0),
    ip(10, 0, 0, 0, 255, 0, 0, 0),
    email('example.com'),
    email('ann@EXAMPLE.com'),
    uri('.com'),
    directory(),
  ],
];
const policy = ({ one }) => oid(one(['2.5.29.32.0', '1.2.3', '1.2.4']));

function signed(fields, signer) {
  return sequence(fields, algorithmOf(signer), encode(Tag.bitString, [0], signer.sign(fields)));
}

function algorithmOf({ algorithm: { keyType, hash } }) {
  if (keyType === 'RSA') {
    return sequence(oid('1.2.840.113549.1.1.11'), encode(Tag.null));
  }
  return sequence(oid(keyType === 'Ed25519' ? '1.3.101.112' : `1.2.840.10045.4.3.${hash === 'SHA384' ? 3 : 2}`));
}

export function requestOf(subject, signer, names = []) {
  const extensions =
    names.length === 0
      ? []
      : [
          sequence(
            oid('1.2.840.113549.1.9.14'),
            encode(Tag.set, sequence(extension('subjectAltName', sequence(...names)))),
          ),
        ];
  return encodePem(
    'CERTIFICATE REQUEST',
    signed(sequence(integer(0), subject, signer.publicKey, encode(Tag.explicit, ...extensions)), signer),
  );
}

/** A request, its key, and its subject in words. */
export function oddRequest(choose) {
  const sets = oddSubject(choose);
  const { key, signer } = anyKey(choose, 0);
  const names = choose.chance(0.15) ? choose.some(2, () => choose.one(oddNames)) : [];
  return { about: JSON.stringify(sets), request: requestOf(nameOf(...sets), signer, names), key };
}

/** @param issuer `{ subject, signer }` */
export function certificateOf(
  { subject, signer, extensions = [], version = 3, serial = 1, days = [-1, 1] },
  issuer,
  nowMs,
) {
  const fields = sequence(
    ...(version === 1 ? [] : [encode(Tag.explicit, integer(version - 1))]),
    ...[
      integer(serial),
      algorithmOf(issuer.signer),
      issuer.subject,
      sequence(...days.map((count) => time(nowMs + count * DAY_MS))),
    ],
    ...[
      subject,
      signer.publicKey,
      ...(version === 3 && extensions.length > 0 ? [encode(Tag.explicit + 3, sequence(...extensions))] : []),
    ],
  );
  return encodePem('CERTIFICATE', signed(fields, issuer.signer));
}

/** Each gives the fields or extensions that differ from an ordinary certificate. */
const oddities = {
  'no subject': () => ({ subject: nameOf() }),
  'a common subject': () => ({ subject: nameOf([['CN', 'localhost']]) }),
  expired: () => ({ days: [-2, -1] }),
  'not yet valid': () => ({ days: [1, 2] }),
  'version 1': () => ({ version: 1 }),
  'serial number': ({ one }) => ({ serial: one([0, 0x80]) }),
  'no basicConstraints': () => ({ basicConstraints: undefined }),
  basicConstraints: ({ one }) => ({
    basicConstraints: one([
      sequence(),
      sequence(critical),
      sequence(critical, integer(0)),
      sequence(critical, integer(1)),
    ]),
  }),
  keyUsage: ({ one }) => ({ keyUsage: encode(Tag.bitString, one([[7, 0x80], [2, 0x04], [5, 0x20], [0]])) }),
  extendedKeyUsage: ({ one, some }) => ({
    extendedKeyUsage: sequence(
      ...some(2, () =>
        oid(extendedUsageIds[one(['any', 'server auth', 'client auth', 'code signing', 'netscape sgc'])]),
      ),
    ),
  }),
  'no names': () => ({ subjectAltName: undefined }),
  names: ({ one, some }) => ({ subjectAltName: sequence(...some(3, () => one(oddNames))) }),
  nameConstraints: ({ one, some }) => ({
    nameConstraints: sequence(
      encode(
        Tag.explicit + one([0, 1]),
        ...[one(oddConstraints), ...some(1, () => one(oddConstraints))].map((name) => sequence(name)),
      ),
    ),
  }),
  'an unknown extension': () => ({ '1.2.3.4': sequence() }),
  subjectKeyIdentifier: ({ one }) => ({ subjectKeyIdentifier: encode(Tag.octetString, [one([1, 2])]) }),
  authorityKeyIdentifier: ({ one }) => ({ authorityKeyIdentifier: sequence(encode(Tag.implicit, [one([1, 2])])) }),
  policies: (choose) => ({ certificatePolicies: sequence(sequence(policy(choose))) }),
  policyConstraints: ({ one }) => ({
    policyConstraints: sequence(encode(Tag.implicit + one([0, 0, 1]), [one([0, 1])])),
  }),
  policyMappings: (choose) => ({ policyMappings: sequence(sequence(policy(choose), policy(choose))) }),
  inhibitAnyPolicy: () => ({ inhibitAnyPolicy: integer(0) }),
};

/** Line ends, comments and other blocks, as files have them. */
const spellings = [
  (file) => file,
  (file) => file.replaceAll('\n', '\r\n'),
  (file) => file.trimEnd(),
  (file) => `subject=CN = a\n${file}trailing text`,
  (file) => `\ufeff${file}`,
  (file) => file.replace(/([^-\n])\n(?!-)/g, '$1'),
  (file) => file.replace(/^(?!-)/gm, '  '),
  (file) => file.replace(/^/gm, ' '),
  (file) => file.replaceAll('\n', ' \t\n'),
  (file) => file.replace('-\n', '-\nComment: a\n\n'),
  (file) => file.replaceAll('CERTIFICATE', 'TRUSTED CERTIFICATE'),
  (file) => encodePem('CERTIFICATE', sequence()) + file,
  (file) => `-----BEGIN CERTIFICATE-----\n!\n-----END CERTIFICATE-----\n${file}`,
  (file) => `-----BEGIN CERTIFICATE-----\nAAAA\n${file}`,
  (file) => newPrivateKey() + file,
];

/**
 * A leaf for `localhost` and 127.0.0.1 below up to three CAs, with a few oddities, and a bundle that holds some of the chain.
 * @param root `{ subject, signer, cert }` of a CA to use in place of a new one
 * @returns `cert` is what the leaf's holder sends
 */
export function oddChain(choose, nowMs, root = undefined) {
  const { one, chance, some } = choose;
  const about = [];
  const chain = root ? [root] : [];
  const length = one(root ? [2, 2, 3, 4] : [1, 2, 2, 3, 3, 4]);
  while (chain.length < length) {
    const level = chain.length;
    const isLeaf = chain.length === length - 1;
    const own = isLeaf
      ? { subjectAltName: sequence(dns('localhost'), loopback) }
      : { basicConstraints: sequence(critical) };
    const names = chance(0.6) ? some(2, () => one(Object.keys(oddities))) : [];
    about.push(`${isLeaf ? 'leaf' : `CA ${level}`}: ${names.join(', ')}`);
    const {
      subject = nameOf([['CN', `level-${level}`]]),
      version,
      serial,
      days,
      ...others
    } = Object.assign(own, ...names.map((name) => oddities[name](choose)));
    const extensions = Object.entries(others).flatMap(([name, value]) =>
      value ? [extension(name, value, chance(0.2))] : [],
    );
    const holder = { subject, ...anyKey(choose, level) };
    chain.push({
      ...holder,
      cert: certificateOf({ ...holder, extensions, version, serial, days }, chain.at(-1) ?? holder, nowMs),
    });
  }
  const anchor = chance(0.7) ? 0 : one([...chain.keys()]);
  const spelling = chance(0.2) ? one([...spellings.keys()]) : 0;
  const sent = chain.filter((_, level) => level === length - 1 || chance(level === 0 ? 0.3 : 0.9)).reverse();
  about.push(`trusted: ${anchor}, spelling ${spelling}, ${sent.length} sent`);
  const bundle = spellings[spelling](chain[anchor].cert);
  return { about: about.join('; '), bundle, cert: sent.map(({ cert }) => cert).join(''), key: chain.at(-1).key };
}
