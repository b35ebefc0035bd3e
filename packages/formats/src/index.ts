export { goText } from './go/go-text.ts';
export { privateCopy } from './json/deep-copy.ts';
export { byBytes, goEscaped, goJson, withSortedKeys } from './json/go-json.ts';
export * from './json/int64.ts';
export * from './json/own-keys.ts';
export { jsonSyntaxProblem } from './json/syntax.ts';
export { isList, isObject, type Json, type JsonObject, jsonEqual } from './json/values.ts';
