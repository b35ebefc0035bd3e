import { flag, listOf, type Schema, shape, text } from '../experiments/file-schema.ts';
import type { Drill } from './drill.ts';

const places = ['machine', 'second', 'third', 'others', 'control-planes', 'all'] as const;

export type Place = (typeof places)[number];

export interface FileScript {
  readonly run: string;
  readonly at?: Place;
}

export type FileStep = FileScript | { readonly until: string; readonly at?: Place };

/** A drill as its author writes it. docs/learn/lab/drills.md explains the keys. */
export interface DrillFile extends Pick<Drill, 'title' | 'difficulty' | 'complaint' | 'hints' | 'cause' | 'chapter'> {
  readonly controlPlanes?: 1 | 3;
  readonly upgradable?: boolean;
  readonly machine: 'control-plane' | 'worker' | 'any';
  readonly variants?: readonly Readonly<Record<string, unknown>>[];
  readonly fault: readonly FileStep[];
  readonly signs: readonly (FileScript & { readonly shows: string; readonly means: string })[];
  readonly solution: readonly FileStep[];
  readonly check: readonly (FileScript & { readonly symptom: string })[];
}

const ITEMS_MAX = 30;

const at: Schema = { enum: places };
const step: Schema = {
  oneOf: [shape('drill step', { run: text, at }, ['run']), shape('drill step', { until: text, at }, ['until'])],
};
const sign = shape('sign', { run: text, at, shows: text, means: text }, ['run', 'shows', 'means']);
const check = shape('check', { symptom: text, run: text, at }, ['symptom', 'run']);

const required = {
  title: text,
  difficulty: { enum: ['easy', 'medium', 'hard'] },
  machine: { enum: ['control-plane', 'worker', 'any'] },
  complaint: text,
  fault: listOf(step, 1, ITEMS_MAX),
  signs: listOf(sign, 1, ITEMS_MAX),
  hints: listOf(text, 1, ITEMS_MAX),
  cause: text,
  chapter: text,
  solution: listOf(step, 1, ITEMS_MAX),
  check: listOf(check, 1, ITEMS_MAX),
};
const optional = {
  controlPlanes: { enum: [1, 3] },
  upgradable: flag,
  variants: listOf({ type: 'object', description: 'a mapping of names to text' }, 1, ITEMS_MAX),
};

export const drillSchema: Schema = shape('drill', { ...required, ...optional }, Object.keys(required));
