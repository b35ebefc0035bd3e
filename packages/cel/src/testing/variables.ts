import { admissionEnvironment } from '../kubernetes/admission.ts';

const environment = admissionEnvironment({});

/** An expression's value as `'%s'.format([…])` shows it, which is how the official kube-apiserver was asked for the answers in tests. */
export function shownValue(source: string): string {
  const compiled = environment.compile(`'%s'.format([dyn(${source})])`);
  if ('refusal' in compiled) throw new Error(compiled.refusal);
  const outcome = compiled.program.evaluate({});
  // Upstream's came in a warning, which has no blanks at its ends.
  return 'value' in outcome ? String(outcome.value).trim() : outcome.failure;
}
