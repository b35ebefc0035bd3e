/** A patch that cannot be used; `kind` decides the HTTP status. */
export class PatchError extends Error {
  override readonly name = 'PatchError';
  /**
   * 'malformed' (400): the patch is invalid. 'unprocessable' (422): it does not apply to this object. 'tooLarge' (413).
   */
  readonly kind: 'malformed' | 'unprocessable' | 'tooLarge';

  constructor(kind: 'malformed' | 'unprocessable' | 'tooLarge', message: string) {
    super(message);
    this.kind = kind;
  }
}
