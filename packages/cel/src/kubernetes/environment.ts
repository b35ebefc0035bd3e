import { operators } from '../functions/arithmetic.ts';
import { conversionFunctions } from '../functions/conversions.ts';
import { formatFunction } from '../functions/format.ts';
import { listFunctions } from '../functions/lists.ts';
import { accessors, optionalFunctions } from '../functions/optionals.ts';
import { textFunctions } from '../functions/text.ts';
import { Environment, type EnvironmentOptions, functionTable } from '../program/environment.ts';
import type { Type } from '../types/type.ts';
import { authorizerFunctions } from './authorizer.ts';
import { formatFunctions } from './formats.ts';
import { networkFunctions } from './network.ts';
import { quantityFunctions } from './quantities.ts';
import { urlFunctions } from './urls.ts';
import { versionFunctions } from './versions.ts';

const functions = functionTable(
  operators,
  accessors,
  conversionFunctions,
  textFunctions,
  formatFunction,
  listFunctions,
  optionalFunctions,
  authorizerFunctions,
  formatFunctions,
  networkFunctions,
  quantityFunctions,
  urlFunctions,
  versionFunctions,
);

/** Everything that Kubernetes v1.35 lets expressions use, with the variables of one place in its API. */
export const kubernetesEnvironment = (
  variables: Readonly<Record<string, Type>>,
  options: EnvironmentOptions = {},
): Environment => new Environment(functions, variables, options);
