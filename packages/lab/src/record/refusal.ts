// Who has refused a request. The API names a webhook, a quota or a policy only in its message, in upstream's words.

export interface Refusal {
  /** `webhook` has denied the request, and `failed-webhook` could not be called. */
  readonly by: 'webhook' | 'failed-webhook' | 'quota' | 'policy' | 'pod-security' | 'full-store';
  /**
   * The name of the webhook, the quota or the policy, or the level for `pod-security`. It is empty for `full-store`.
   */
  readonly name: string;
  /** The rest of the message. */
  readonly why: string;
}

const WHY_CHARACTERS_MAX = 300;

const patterns: readonly (readonly [Refusal['by'], RegExp])[] = [
  ['webhook', /admission webhook "([^"]*)" denied the request:? ?(.*)/s],
  ['failed-webhook', /failed calling webhook "([^"]*)": (?:failed to call webhook: )?(?:Post "[^"]*": )?(.*)/s],
  ['quota', /(?:exceeded|failed) quota: ([^\s,:]+)[,:] (.*)/s],
  ['policy', /[Pp]olicy '([^']*)'(?: with binding '[^']*')? denied request: (.*)/s],
  ['pod-security', /violates PodSecurity "([^"]*)": (.*)/s],
  ['full-store', /()(database space exceeded)/],
];

/** @returns undefined if the message names none of them */
export function refusalIn(message: string): Refusal | undefined {
  for (const [by, pattern] of patterns) {
    const [, name, why] = pattern.exec(message) ?? [];
    if (name !== undefined && why !== undefined) {
      return { by, name, why: why.slice(0, WHY_CHARACTERS_MAX) };
    }
  }
  return undefined;
}
