/**
 * Options for dockerode's `createContainer` that keep the container's configuration out of the URL. Given plain options,
 * dockerode copies all of them into the query string, `Env` with its secrets included, and engines log URLs.
 * @example docker.createContainer(createRequest({ name: 'web', Image: 'wherry/echo:1', Env: ['TOKEN=…'] }))
 */
export function createRequest<Options extends CreateQuery>({ name, platform, ...body }: Options): CreateRequest {
  return { _query: { ...(name !== undefined && { name }), ...(platform !== undefined && { platform }) }, _body: body };
}

interface CreateQuery {
  readonly name?: string | undefined;
  readonly platform?: string | undefined;
  readonly Image?: string | undefined;
}

/** `Image` is never set. It makes the type assignable to dockerode's, which does not declare `_query` and `_body`. */
interface CreateRequest {
  readonly _query: object;
  readonly _body: object;
  readonly Image?: never;
}
