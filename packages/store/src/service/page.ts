export interface Page {
  readonly status: number;
  readonly type: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body: string;
}

/** Handles a GET request, given its path with the query. */
export type Pages = (target: string) => Promise<Page>;

export function textPage(status: number, body: string): Page {
  return { status, type: 'text/plain; charset=utf-8', body };
}

export function jsonPage(status: number, body: object): Page {
  return { status, type: 'application/json', body: JSON.stringify(body) };
}

export const NOT_FOUND = textPage(404, '404 page not found\n');
