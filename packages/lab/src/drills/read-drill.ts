import { suggest } from '@wherry/formats';
import { type ErrorAt, type Path, readFile } from '../experiments/read-file.ts';
import { SubstitutionLimit } from '../experiments/substitution.ts';
import type { Drill, DrillScript, DrillSize, DrillStep } from './drill.ts';
import { type DrillFile, drillSchema, type FileScript, type FileStep, type Place } from './schema.ts';
import { chooseBySeed } from './seed.ts';

type Variables = ReadonlyMap<string, string>;
type Substitute = (text: string, variables: Variables, path: Path) => string;
type Fill = (text: string, ...path: Path) => string;
type Places = Readonly<Record<Place, readonly string[]>>;

/**
 * Parses a drill's file, validates all its variants, and returns the one that the seed chooses.
 * @param addressOf gives a machine's address. Until the cluster exists, its name stands for that.
 * @throws BadExperiment with the line of the first mistake
 */
export function readDrill(name: string, yaml: string, seed = 0, addressOf = (machine: string) => machine): Drill {
  const { content: file, errorAt } = readFile<DrillFile>(name, yaml, drillSchema);
  const { title, difficulty, variants = [{}] } = file;
  const counts = file.controlPlanes === 3 ? { controlPlanes: 3, nodes: 0 } : { controlPlanes: 1, nodes: 1 };
  const size: DrillSize = file.upgradable ? { ...counts, upgradable: true } : counts;
  const controlPlanes = numbered('control-plane', size.controlPlanes);
  const workers = numbered('node', size.nodes);
  const all = [...controlPlanes, ...workers];
  const candidates = { 'control-plane': controlPlanes, worker: workers, any: all }[file.machine];
  const choice = chooseBySeed(seed, variants.length, candidates.length);
  const machine = candidates[choice.machine];
  if (machine === undefined) {
    throw errorAt(['machine'], 'a cluster with three control planes has no worker');
  }

  const others = all.filter((other) => other !== machine);
  const roles = { machine: [machine], second: others.slice(0, 1), third: others.slice(1) };
  const places: Places = { ...roles, others, 'control-planes': controlPlanes, all };
  const given = new Map([['peers', controlPlanes.map((each) => `${each}=https://${addressOf(each)}:2380`).join()]]);
  for (const [role, [holder]] of Object.entries(roles)) {
    if (holder === undefined) {
      continue;
    }
    given.set(role, holder);
    given.set(`${role}Address`, addressOf(holder));
  }

  const variantAt = (index: number): VariedParts => {
    const substitute = substitution(errorAt);
    const variables = withVariant(given, variants[index] ?? {}, ['variants', index], substitute, errorAt);
    return variedParts(file, places, (text, ...path) => substitute(text, variables, path), errorAt);
  };
  for (const index of variants.keys()) {
    variantAt(index);
  }
  return { name, title, difficulty, size, variantCount: variants.length, ...variantAt(choice.variant) };
}

const numbered = (role: string, length: number): readonly string[] =>
  Array.from({ length }, (_, index) => `${role}-${index + 1}`);

function withVariant(
  given: Variables,
  variant: object,
  path: Path,
  substitute: Substitute,
  errorAt: ErrorAt,
): Variables {
  const variables = new Map(given);
  for (const [name, value] of Object.entries(variant)) {
    if (typeof value !== 'string') {
      throw errorAt([...path, name], `"${name}" must be text (put it in quotes)`);
    }
    if (given.has(name)) {
      throw errorAt([...path, name], `every drill has {{${name}}}: choose another name`);
    }
    variables.set(name, substitute(value, given, [...path, name]));
  }
  return variables;
}

/** Returns the substitution for all texts of one variant, which share a limit. */
function substitution(errorAt: ErrorAt): Substitute {
  const limit = new SubstitutionLimit();
  return (text, variables, path) =>
    text.trimEnd().replace(/\{\{(\w+)\}\}/g, (_, name: string) => {
      const value = variables.get(name);
      if (value === undefined) {
        throw errorAt(path, `{{${name}}} needs a value in every variant${suggest(name, [...variables.keys()])}`);
      }
      const problem = limit.add(name, value);
      if (problem !== undefined) {
        throw errorAt(path, problem);
      }
      return value;
    });
}

type VariedParts = Omit<Drill, 'name' | 'title' | 'difficulty' | 'size' | 'variantCount'>;

function variedParts(file: DrillFile, places: Places, fill: Fill, errorAt: ErrorAt): VariedParts {
  const script = ({ run, at = 'machine' }: FileScript, ...path: Path): DrillScript => {
    if (places[at].length === 0) {
      throw errorAt([...path, 'at'], `"${at}" needs "controlPlanes: 3"`);
    }
    return { run: fill(run, ...path), at: places[at] };
  };
  const step = (each: FileStep, ...path: Path): DrillStep =>
    'until' in each
      ? { ...script({ ...each, run: each.until }, ...path), repeats: true }
      : { ...script(each, ...path), repeats: false };
  const pattern = (text: string, ...path: Path): RegExp => {
    const source = fill(text, ...path);
    try {
      return new RegExp(source);
    } catch (error) {
      throw errorAt(path, `"shows" must be a regular expression (${error})`);
    }
  };
  return {
    complaint: fill(file.complaint, 'complaint'),
    fault: file.fault.map((each, index) => step(each, 'fault', index)),
    signs: file.signs.map((sign, index) => ({
      ...script(sign, 'signs', index),
      shows: pattern(sign.shows, 'signs', index, 'shows'),
      means: fill(sign.means, 'signs', index, 'means'),
    })),
    hints: file.hints.map((hint, index) => fill(hint, 'hints', index)),
    cause: fill(file.cause, 'cause'),
    chapter: fill(file.chapter, 'chapter'),
    solution: file.solution.map((each, index) => step(each, 'solution', index)),
    check: file.check.map((check, index) => ({
      ...script(check, 'check', index),
      symptom: fill(check.symptom, 'check', index, 'symptom'),
    })),
  };
}
