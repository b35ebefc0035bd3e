import { describe, expect, it } from 'vitest';
import { toJson } from '../schema/to-json.ts';
import { admissionEnvironment, compileTo } from './admission.ts';
import { APPLY_CONFIGURATION, JSON_PATCHES } from './mutation.ts';

const environment = admissionEnvironment({ isMutation: true });

function made(source: string): unknown {
  const type = source.startsWith('[') ? JSON_PATCHES : APPLY_CONFIGURATION;
  const compiled = compileTo(environment, source, [type]);
  if ('error' in compiled) {
    return compiled.error.split('\n')[0];
  }
  const outcome = compiled.program.evaluate({ object: null });
  return 'value' in outcome ? toJson(outcome.value) : outcome.failure;
}

describe('mutation expressions', () => {
  it('construct objects whose type names follow their field paths', () => {
    const source = 'Object{spec: Object.spec{replicas: 1, ports: [Object.spec.ports{port: 80}], ?x: optional.none()}}';
    expect(made(source)).toEqual({ spec: { replicas: 1, ports: [{ port: 80 }] } });
    expect(() => made('Object{spec: Object.wrong{a: 1}}')).toThrow(
      'unexpected type name "Object.wrong", expected "Object.spec"',
    );
  });

  it('patches', () => {
    const path = '"/metadata/labels/" + jsonpatch.escapeKey("a/b~c")';
    expect(made(`[JSONPatch{op: "add", path: ${path}, value: Object.any{a: [1]}}]`)).toEqual([
      { op: 'add', path: '/metadata/labels/a~1b~0c', value: { a: [1] } },
    ]);
  });

  /** The errors are the official kube-apiserver's. */
  it.each([
    ['1', 'must evaluate to Object but got int'],
    ['Object.spec{}', 'must evaluate to Object but got Object.spec'],
    ['{"a": 1}', 'must evaluate to Object but got map(string, int)'],
    ['[1]', 'must evaluate to list(JSONPatch) but got list(int)'],
    ['[]', 'must evaluate to list(JSONPatch) but got list(dyn)'],
    ['Foo{}', "compilation failed: ERROR: <input>:1:4: undeclared reference to 'Foo' (in container '')"],
    [
      '[JSONPatch{op: 1}]',
      "compilation failed: ERROR: <input>:1:14: expected type of field 'op' is 'string' but provided type is 'int'",
    ],
    ['[JSONPatch{foo: 1}]', "compilation failed: ERROR: <input>:1:15: undefined field 'foo'"],
  ])('%s is refused', (source, refusal) => {
    expect(made(source)).toBe(refusal);
  });
});
