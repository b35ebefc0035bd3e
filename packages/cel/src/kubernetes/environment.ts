// Upstream: k8s.io/apiserver/pkg/cel/environment/base.go.
import { operators } from '../functions/arithmetic.ts';
import { conversionFunctions } from '../functions/conversions.ts';
import { formatFunction } from '../functions/format.ts';
import { listFunctions } from '../functions/lists.ts';
import { checkerOnlyOverloads, optionalFunctions } from '../functions/optionals.ts';
import { stringFunctions } from '../functions/strings.ts';
import { Environment, type EnvironmentOptions, functionTable } from '../program/environment.ts';
import type { Type } from '../types/type.ts';
import { authorizerFunctions } from './authorizer.ts';
import { formatFunctions } from './formats.ts';
import { networkFunctions } from './network.ts';
import { quantityFunctions } from './quantities.ts';
import { versionFunctions } from './semver.ts';
import { urlFunctions } from './urls.ts';

const functions = functionTable(
  operators,
  checkerOnlyOverloads,
  conversionFunctions,
  stringFunctions,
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

/** An environment with all libraries of Kubernetes v1.37 and the given variables. */
export const kubernetesEnvironment = (
  variables: Readonly<Record<string, Type>>,
  options: EnvironmentOptions = {},
): Environment => new Environment(functions, variables, options);
