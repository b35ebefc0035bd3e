// The images whose programs the simulation has: Wherry's samples, and those that the usual tutorials use.
//
// The simulation asks no registry, and yet a misspelt image must fail to pull, since tutorials teach that. So a repository
// states the form of its tags. The forms are generous: a tag that never existed may be pulled, but one that exists is.
import { editDistance, ownValue } from '@wherry/formats';
import { parseImageReference } from '@wherry/kubelet';
import { samples } from '@wherry/presets';
import type { Distribution } from './distributions.ts';
import type { ContainerProgram } from './host.ts';
import { nginx, nginxFiles } from './nginx.ts';
import { node } from './samples.ts';
import * as servers from './servers.ts';

export interface Image {
  readonly distribution: Distribution;
  readonly entrypoint?: readonly string[];
  /** The default arguments. An image with neither has a program that the simulation does not know. */
  readonly command?: readonly string[];
  readonly environment?: Readonly<Record<string, string>>;
  /** The programs that the image adds to its distribution. The keys are their names, without a directory. */
  readonly programs?: Readonly<Record<string, ContainerProgram>>;
  /** Whether curl was added to its distribution. */
  readonly hasCurl?: boolean;
  readonly files?: Readonly<Record<string, string>>;
  readonly directories?: readonly string[];
  readonly workingDirectory?: string;
  readonly user?: number;
  /** @default TERM */
  readonly stopSignal?: string;
}

interface Repository {
  /** Matches the repository's tags. Any other tag cannot be pulled. */
  readonly tags?: RegExp;
  image(tag: string): Image;
}

const distributionOf = (tag: string): Distribution => (tag.includes('alpine') ? 'alpine' : 'debian');

const nginxImage = (tag: string): Image => {
  const version = /^\d+\.\d+(\.\d+)?/.exec(tag)?.[0];
  return {
    distribution: distributionOf(tag),
    command: ['nginx', '-g', 'daemon off;'],
    environment: version?.startsWith('1.') ? { NGINX_VERSION: version } : {},
    programs: { nginx },
    hasCurl: true,
    files: nginxFiles,
    directories: ['/var/cache/nginx'],
    stopSignal: 'QUIT',
  };
};

const only = (name: string, program: ContainerProgram, distribution: Distribution = 'scratch'): Image => ({
  distribution,
  entrypoint: [`/${name}`],
  programs: { [name]: program },
});

/** The part of a tag that names the base image or the build, as in `1.27-alpine3.20-slim`. */
const VARIANT = '(alpine[\\d.]*|slim|perl|otel|jessie|stretch|buster|bullseye|bookworm|trixie|forky)';
const tagsOf = (versions: string): RegExp => new RegExp(`^(${versions}|${VARIANT})(-${VARIANT})*$`);

/** Matches tags such as `latest`, `1.36.1`, `musl` and `stable-glibc`. The versions go from 1.20 to 1.39. */
const BUSYBOX_TAGS =
  /^(latest|(un)?stable|1(\.[23]\d(\.\d)?)?|glibc|musl|uclibc|buildroot|ubuntu)(-(glibc|musl|uclibc|ubuntu|[\d.]+))?$/;
/** Matches tags such as `edge`, `3.20.1` and the snapshot `20240329`. */
const ALPINE_TAGS = /^(latest|edge|20\d{6}|[23](\.\d\d?){0,2})$/;
/** The versions go from 1.7 to 1.39, each with up to 19 patches. So the tutorials' `1.161` is missing. */
const NGINX_TAGS = tagsOf('latest|stable|mainline|1(\\.([7-9]|[1-3]\\d)(\\.1?\\d)?)?');
/** Matches tags such as `2`, `2.2` and `2.4.62`. */
const HTTPD_TAGS = tagsOf('latest|2(\\.[24](\\.\\d\\d)?)?');

const busybox: Repository = { image: () => ({ distribution: 'busybox', command: ['sh'] }) };
const debian: Repository = { image: () => ({ distribution: 'debian', command: ['bash'] }) };
const helloApp: Repository = { tags: /^[12]\.0$/, image: (tag) => only('hello-app', servers.helloApp(tag)) };
const bootcamp: Repository = {
  tags: /^v[12]$/,
  image: (tag) => ({
    distribution: 'debian',
    command: ['/bin/sh', '-c', 'node server.js'],
    programs: { node: servers.bootcamp(tag.slice(1)) },
    hasCurl: true,
  }),
};

/** A key consists of the registry and the repository. */
const repositories: Readonly<Record<string, Repository>> = {
  'docker.io/library/busybox': { ...busybox, tags: BUSYBOX_TAGS },
  'docker.io/library/alpine': {
    tags: ALPINE_TAGS,
    image: () => ({ distribution: 'alpine', command: ['/bin/sh'] }),
  },
  'docker.io/library/debian': debian,
  'docker.io/library/ubuntu': debian,
  'docker.io/library/nginx': {
    tags: NGINX_TAGS,
    image: nginxImage,
  },
  'docker.io/library/httpd': {
    tags: HTTPD_TAGS,
    image: (tag) => ({
      distribution: distributionOf(tag),
      command: ['httpd-foreground'],
      programs: { 'httpd-foreground': servers.apache },
      files: {
        [`${servers.APACHE_ROOT}/index.html`]: '<html><body><h1>It works!</h1></body></html>\n',
        [servers.APACHE_CONFIGURATION]: '',
      },
      stopSignal: 'WINCH',
    }),
  },
  'docker.io/curlimages/curl': {
    image: () => ({ distribution: 'alpine', command: ['curl'], hasCurl: true, user: 100 }),
  },
  'docker.io/hashicorp/http-echo': { image: () => only('http-echo', servers.httpEcho) },
  'docker.io/polinux/stress': {
    image: () => ({ distribution: 'alpine', command: ['/bin/sh'], programs: { stress: servers.stress } }),
  },
  'docker.io/vish/stress': { image: () => only('stress', servers.cpuStress) },
  'docker.io/jocatalin/kubernetes-bootcamp': bootcamp,
  'gcr.io/google-samples/kubernetes-bootcamp': bootcamp,
  'gcr.io/google-samples/hello-app': helloApp,
  'us-docker.pkg.dev/google-samples/containers/gke/hello-app': helloApp,
  'registry.k8s.io/busybox': busybox,
  'registry.k8s.io/e2e-test-images/busybox': busybox,
  'registry.k8s.io/e2e-test-images/agnhost': {
    image: () => ({ ...only('agnhost', servers.agnhost, 'alpine'), hasCurl: true }),
  },
  'registry.k8s.io/liveness': { image: () => only('server', servers.liveness) },
  'registry.k8s.io/nginx-slim': { image: nginxImage },
  'registry.k8s.io/pause': { image: () => only('pause', servers.pause) },
  'registry.k8s.io/serve_hostname': { image: () => only('serve_hostname', servers.serveHostname) },
};

/** Docker Hub has no official image whose name is one slip away from one of these. */
const wellKnown = ['nginx', 'busybox', 'alpine', 'ubuntu', 'debian', 'httpd', 'redis', 'postgres', 'mysql', 'python'];

const UNKNOWN_IMAGE: Image = { distribution: 'unknown' };

function lookUp(reference: string) {
  const { registry = '', repository = '', tag = 'latest' } = parseImageReference(reference) ?? {};
  const name = `${registry}/${repository}`.replace(
    /^(k8s\.gcr\.io|gcr\.io\/google[-_]containers)\//,
    'registry.k8s.io/',
  );
  return { name, tag, repository: ownValue(repositories, name) };
}

export const sampleOf = (reference: string) =>
  samples.find(({ name, version }) => reference.replace(/^docker\.io\//, '') === `wherry/${name}:${version}`);

export function imageOf(reference: string): Image {
  const sample = sampleOf(reference);
  if (sample === undefined) {
    const { repository, tag } = lookUp(reference);
    return repository?.image(tag) ?? UNKNOWN_IMAGE;
  }
  return {
    distribution: 'sample',
    entrypoint: ['/bin/node', `/app/${sample.program}`],
    environment: { PATH: '/bin', VERSION: sample.version },
    programs: { node: node(sample.program) },
    workingDirectory: '/app',
    user: 65_534,
  };
}

/** @returns the engine's error; undefined if the image exists, or may exist */
export function pullFailure(reference: string): string | undefined {
  const { name, tag, repository } = lookUp(reference);
  // No registry has the sample images, so a tag that the node lacks cannot be pulled.
  if (name.startsWith('docker.io/wherry/') || repository?.tags?.test(tag) === false) {
    return `manifest for ${reference} not found: manifest unknown`;
  }
  const [, official] = /^docker\.io\/library\/(.*)/.exec(name) ?? [];
  if (official === undefined || !wellKnown.some((each) => editDistance(official, each) === 1)) {
    return undefined;
  }
  return `pull access denied for ${official}, repository does not exist or may require 'docker login'`;
}

/** What a container runs: the image's entrypoint and arguments, unless the pod replaces them. Empty if that is not known. */
export function commandLine(image: Image, command?: readonly string[], args?: readonly string[]): readonly string[] {
  if (command !== undefined && command.length > 0) {
    return [...command, ...(args ?? [])];
  }
  const { entrypoint = [], command: defaults = [] } = image;
  if (args === undefined || args.length === 0) {
    return [...entrypoint, ...defaults];
  }
  const [first = ''] = args;
  // An unknown image may have an entrypoint, but none that would make sense before a shell or `sleep`.
  if (image === UNKNOWN_IMAGE) {
    return ['sh', 'bash', '/bin/sh', '/bin/bash', 'sleep'].includes(first) ? args : [];
  }
  // The entrypoint of curl's image passes an option or a URL to curl, and runs anything else as a program.
  const isOptionOrUrl = first.startsWith('-') || first.includes(':') || first.includes('.');
  return [...(defaults[0] === 'curl' && isOptionOrUrl ? defaults : entrypoint), ...args];
}
