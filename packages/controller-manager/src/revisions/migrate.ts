// The data of a ControllerRevision is immutable, and the API server does not look into it. So it is migrated here,
// whenever it is compared.
import { type PodTemplateSpec, withoutKeptSpellings } from '@wherry/api';
import { canonicalJson, templateSchema } from '../pods/template-hash.ts';

/**
 * A text that is the same for a template and for its revision, whichever release stored them. The API server up to 0.5
 * rewrote `1.125` as `1125m` in a template, but not in its revision.
 */
export function comparable(template: PodTemplateSpec | undefined): string {
  return canonicalJson(withoutKeptSpellings(templateSchema(), template));
}
