// What Kubernetes' decoder checks in a file that has an apiVersion and a kind, besides the types of its fields.
// Upstream: k8s.io/apimachinery/pkg/runtime/serializer.
import { decodeStruct } from './go-struct.ts';

export interface TypeMeta {
  readonly apiVersion: string;
  readonly kind: string;
}

export interface KindForms {
  /** Today's form first, then the older ones that upstream still reads. */
  readonly forms: readonly [TypeMeta, ...TypeMeta[]];
  /** Stands for what the file leaves out. */
  readonly assumed?: Partial<TypeMeta>;
}

/** The file has no kind or no apiVersion, or not those of its format. */
export class WrongKindError extends Error {
  override readonly name = 'WrongKindError';
}

export const typeMetaShape = { apiVersion: 'string', kind: 'string' } as const;

/** @throws WrongKindError; Error if the document is no object */
export function checkKind(value: unknown, { forms, assumed }: KindForms): void {
  const given = decodeStruct(value, typeMetaShape, { ignoresCase: true });
  const apiVersion = given.apiVersion || assumed?.apiVersion;
  const kind = given.kind || assumed?.kind;
  if (forms.some((form) => form.apiVersion === apiVersion && form.kind === kind)) {
    return;
  }
  const advice = `write apiVersion: ${forms[0].apiVersion} and kind: ${forms[0].kind}`;
  if (!kind) {
    throw new WrongKindError(`Object 'Kind' is missing: ${advice}`);
  }
  if (!apiVersion) {
    throw new WrongKindError(`Object 'apiVersion' is missing: ${advice}`);
  }
  throw new WrongKindError(
    `no kind ${JSON.stringify(kind)} is registered for version ${JSON.stringify(apiVersion)}: ${advice}`,
  );
}

/** @throws Error if a strictly decoded file has repeated or unknown keys */
export function checkStrictly(repeatedKeys: string | undefined, unknownFields: readonly string[] = []): void {
  const problems = repeatedKeys === undefined ? unknownFields : [repeatedKeys.replace(/\s+/g, ' '), ...unknownFields];
  if (problems.length > 0) {
    throw new Error(`strict decoding error: ${problems.join(', ')}`);
  }
}
