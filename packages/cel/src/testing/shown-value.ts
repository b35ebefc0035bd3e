import { admissionEnvironment } from '../kubernetes/admission.ts';

const environment = admissionEnvironment({});

/**
 * An expression's value, formatted by `'%s'.format([…])`. The expected values in tests were obtained from the official
 * kube-apiserver in this way.
 */
export function shownValue(source: string): string {
  const compiled = environment.compile(`'%s'.format([dyn(${source})])`);
  if ('error' in compiled) {
    throw new Error(compiled.error);
  }
  const outcome = compiled.program.evaluate({});
  // Upstream's values came in a Warning header, which is trimmed.
  return 'value' in outcome ? String(outcome.value).trim() : outcome.failure;
}
