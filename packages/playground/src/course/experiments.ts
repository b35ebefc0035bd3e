import { type Experiment, readExperiment } from '@wherry/lab';
import { builtInNames, builtInText } from './files.ts';

export const experimentNames = builtInNames('experiment');

/** @throws Error for an unknown name */
export const builtInExperiment = (name: string): Experiment => readExperiment(name, builtInText('experiment', name));
