import type { Ingress, IngressClass } from '@wherry/api';

/** The value of `spec.controller` in this controller's IngressClasses. */
export const CONTROLLER = 'wherry/ingress';

/** The deprecated predecessor of `spec.ingressClassName`, which many manifests still use. */
const CLASS_ANNOTATION = 'kubernetes.io/ingress.class';

export interface ClassChoice {
  readonly classOf: (name: string) => IngressClass | undefined;
  /** Whether Ingresses without a class are served here. */
  readonly withoutClass: boolean;
  /** Classes that are served here while they have no IngressClass. */
  readonly undefinedClasses?: readonly string[] | undefined;
}

/** Whether the Ingress is for this controller. */
export function isOurs(ingress: Ingress, { classOf, withoutClass, undefinedClasses = [] }: ClassChoice): boolean {
  const name = classNameOf(ingress);
  if (name === undefined) {
    return withoutClass;
  }
  const found = classOf(name);
  return found === undefined ? undefinedClasses.includes(name) : found.spec?.controller === CONTROLLER;
}

/** Whether the Ingress asks for this controller. Any other is served in the place of the one that it was written for. */
export function namesOurClass(ingress: Ingress, classOf: ClassChoice['classOf']): boolean {
  const name = classNameOf(ingress);
  return name !== undefined && classOf(name)?.spec?.controller === CONTROLLER;
}

function classNameOf({ spec, metadata }: Ingress): string | undefined {
  return spec?.ingressClassName ?? metadata?.annotations?.[CLASS_ANNOTATION];
}
