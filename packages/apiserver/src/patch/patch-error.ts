/** A patch that cannot be used; `kind` decides the HTTP status. */
export class PatchError extends Error {
  override readonly name = 'PatchError';
  /** 'malformed': 400, the patch itself is wrong; 'unprocessable': 422, it does not fit this object. */
  readonly kind: 'malformed' | 'unprocessable' | 'tooLarge';

  constructor(kind: 'malformed' | 'unprocessable' | 'tooLarge', message: string) {
    super(message);
    this.kind = kind;
  }
}
