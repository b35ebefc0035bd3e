// A search around a file of the user: an experiment, or plain manifests.
import type { ApiObject } from '@wherry/api';
import { readDocuments, yamlProblem } from '@wherry/client';
import type { Random } from '@wherry/daemon';
import { isObject, omit } from '@wherry/formats';
import { defaultClusterSize, type Experiment } from '../experiments/experiment.ts';
import type { Locate } from '../experiments/file-paths.ts';
import type { RawStep } from '../experiments/parse-steps.ts';
import { type RawExperiment, readExperiment, readRawExperiment } from '../experiments/read-experiment.ts';
import { BadExperiment } from '../experiments/read-file.ts';
import { drawCluster } from './clusters.ts';
import { type Plan, Rounds } from './generate.ts';
import { Script } from './script.ts';
import { GIVEN, type Play, playTrial, type Trial } from './trial.ts';
import { disruptions } from './workloads.ts';

export interface GivenFile {
  readonly content: RawExperiment;
  /** The indexes of the steps before which a round of faults may come. */
  readonly gaps: readonly number[];
}

/**
 * @param locate replaces the paths in its steps, since the file of a finding is saved in another folder
 * @throws BadExperiment if the text is neither an experiment nor manifests, or leaves no place for a fault
 */
export function readGivenFile(name: string, text: string, locate?: Locate): GivenFile {
  const manifests = manifestsIn(name, text);
  if (manifests !== undefined) {
    return { content: experimentOf(name, manifests), gaps: [1, 2] };
  }
  const experiment = readExperiment(name, text, true);
  const gaps = experiment.steps.map((_, index) => index + 1).filter((index) => mayBreakBefore(experiment, index));
  if (gaps.length === 0) {
    throw new BadExperiment(
      `${name}: there is no place for a fault: after each step, a fault or a measured time of the file is going on`,
    );
  }
  const { content } = readRawExperiment(name, text, {}, 'upstream', locate);
  const cluster = content.cluster && { ...content.cluster, nodes: experiment.cluster.nodes };
  return { content: { ...content, ...(cluster && { cluster }) }, gaps };
}

/** @returns undefined if no document has a `kind` */
function manifestsIn(name: string, text: string): readonly ApiObject[] | undefined {
  let documents: readonly unknown[];
  try {
    documents = readDocuments(text);
  } catch (error) {
    throw new BadExperiment(`${name}: ${yamlProblem(error)}`, { cause: error });
  }
  if (!documents.some((document) => isObject(document) && 'kind' in document)) {
    return undefined;
  }
  const objects = documents.flatMap((document) =>
    isObject(document) && Array.isArray(document['items']) ? document['items'] : (document ?? []),
  );
  const bad = objects.findIndex(
    (object) => !isObject(object) || !object['apiVersion'] || !object['kind'] || !isObject(object['metadata']),
  );
  if (bad !== -1) {
    throw new BadExperiment(`${name}: object ${bad + 1} needs apiVersion, kind and metadata`);
  }
  return objects;
}

/** What manifests promise is that their workloads get ready, and do so again after a fault. */
function experimentOf(name: string, objects: readonly ApiObject[]): RawExperiment {
  const namespaces = new Set(objects.map(({ metadata }) => metadata?.namespace ?? 'default'));
  const settled = [...namespaces].map((namespace): RawStep => ({ until: { settled: namespace }, within: '10m' }));
  return {
    title: `The manifests of ${name}`,
    steps: [{ apply: objects }, { until: { converged: true }, within: '20m' }, ...settled],
  };
}

/** A round ends all faults and takes minutes. So it fits neither into a fault of the file, nor into a time that it measures. */
function mayBreakBefore({ steps, expect, allowDataLoss }: Experiment, index: number): boolean {
  const earlier = steps
    .slice(0, index)
    .flatMap((step) => (step.kind === 'parallel' ? [step, ...step.branches.flat()] : step));
  const hasPassed = (name: string | undefined) => earlier.some((step) => name !== undefined && step.name === name);
  const isStopped = (name: string | undefined) => earlier.some((step) => step.kind === 'stop' && step.step === name);
  const periods = [
    ...expect.filter(({ measure }) => measure === 'time' || measure === 'writeGap'),
    ...(allowDataLoss ? [allowDataLoss] : []),
  ];
  return (
    !periods.some(({ from, to }) => hasPassed(from) && !hasPassed(to)) &&
    !earlier.some((step) => step.kind === 'fault' && !isStopped(step.name)) &&
    !earlier.some((step) => step.kind === 'run' && /^(daemon|down|store)\b/.test(step.command))
  );
}

/** Plays the file without faults. A search means something only if that passes. */
export function playGivenFile(given: GivenFile, random: Random, play: Play): Promise<Trial> {
  return playTrial(generateAround({ ...given, gaps: [] }, random), 1, play);
}

/** The file's steps, with one to three rounds of faults between them. What its `cluster` leaves open is drawn. */
export function generateAround({ content, gaps }: GivenFile, random: Random): Plan {
  const script = new Script(random);
  // The file's tolerations and expectations are written for upstream's times.
  const drawn = omit(
    drawCluster(script, 'workloads'),
    'kubeApiserverArg',
    'kubeControllerManagerArg',
    'kubeletArg',
    'mitigations',
  );
  const size =
    content.cluster === undefined ? { ...drawn, nodes: 3 } : { ...defaultClusterSize, etcdArg: drawn.etcdArg ?? [] };
  const cluster = { ...size, ...content.cluster };
  const rounds = new Rounds(script, cluster, [disruptions]);
  const places = Array.from({ length: gaps.length === 0 ? 0 : script.between(1, 3) }, () => script.pick(...gaps));
  for (const [index, step] of content.steps.entries()) {
    script.lines.push({ step: { note: GIVEN, ...step }, scene: 0, unit: 0, isGiven: true });
    for (const place of places) {
      if (place === index + 1) {
        rounds.play();
      }
    }
  }
  return { head: { ...omit(content, 'steps'), cluster }, lines: script.lines };
}
