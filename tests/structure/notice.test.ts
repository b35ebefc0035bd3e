// NOTICE credits every work that a source file names as its original.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { readSources, root } from './sources.ts';

const notice = readFileSync(join(root, 'NOTICE'), 'utf8');

/** How the source names each work, and how NOTICE does. */
const works = [
  [/(?<![\w.])k8s\.io\/|client-go|\b(pkg|staging|cmd|build|portallocator)\//, 'github.com/kubernetes/kubernetes'],
  [/structured-merge-diff/, 'structured-merge-diff'],
  [/controller-runtime/, 'controller-runtime'],
  [/vertical-pod-autoscaler/, 'Vertical Pod Autoscaler'],
  [/metrics-server/, 'metrics-server'],
  [/sig-storage-lib-external-provisioner/, 'sig-storage-lib-external-provisioner'],
  [/\betcd\b/, 'github.com/etcd-io/etcd'],
  [/cel-go/, 'github.com/google/cel-go'],
  [/CoreDNS/, 'github.com/coredns/coredns'],
  [/Go's/, 'github.com/golang/go'],
  [/robfig\/cron/, 'github.com/robfig/cron'],
  [/moby\/term/, 'github.com/moby/term'],
  [/lumberjack/, 'github.com/natefinch/lumberjack'],
  [/sigs\.k8s\.io\/yaml/, 'sigs.k8s.io/yaml'],
  [/go-yaml/, 'github.com/go-yaml/yaml'],
  [/libcni/, 'github.com/containernetworking/cni'],
  [/containerd/, 'github.com/containerd/containerd'],
  [/gRPC/, 'github.com/grpc/grpc-go'],
  [/go-oidc/, 'github.com/coreos/go-oidc'],
  [/go-jose/, 'github.com/go-jose/go-jose'],
];

/** A comment may name only functions, such as "dropNonResizeUpdates". Those are Kubernetes' own. */
const ONLY_FUNCTIONS = /^(\w+[A-Z]\w+(, | and |\.))+( |$)/;
const GO_MODULE = /\b(?:github\.com|gopkg\.in|golang\.org)\/([\w-]+\/[\w-]+)|\b(?:sigs\.k8s\.io)\/([\w-]+)/g;

const comments = readSources('packages').flatMap(({ path, text }) =>
  (text.match(/^ *(\/\/|\/?\*).*/gm) ?? []).map((line) => ({ path, line })),
);

it('credits each work that a comment names after "Upstream:"', () => {
  const originals = comments.flatMap(({ path, line }) => {
    const [, original] = line.split('Upstream: ');
    return original === undefined ? [] : [{ path, original }];
  });
  expect(originals.length).toBeGreaterThan(500);
  const isKnown = ({ original }) => ONLY_FUNCTIONS.test(original) || works.some(([name]) => name.test(original));
  expect(originals.filter((each) => !isKnown(each))).toEqual([]);
  expect(works.filter(([, credit]) => !notice.includes(credit))).toEqual([]);
});

it('credits each Go module that any comment names', () => {
  const modules = comments.flatMap(({ path, line }) =>
    [...line.matchAll(GO_MODULE)].map(([, repository, project]) => ({ path, name: repository ?? project })),
  );
  expect(modules.map(({ name }) => name)).toContain('blang/semver');
  expect(modules.filter(({ name }) => !notice.includes(name))).toEqual([]);
});
