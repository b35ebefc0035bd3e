import { elementText, fieldElement } from './path-element.ts';
import type { Shape } from './shape.ts';
import { isFields } from './values.ts';

/** The paths of the atomic lists, maps and structs in a value. */
export function atomicParts(shape: Shape, value: unknown, path = ''): readonly string[] {
  switch (shape.kind) {
    case 'atomic':
      return isFields(value) || Array.isArray(value) ? [path, ...atomicParts(shape.inner, value, path)] : [];
    case 'struct':
      return Object.entries(isFields(value) ? value : {}).flatMap(([name, part]) => {
        const field = shape.fields.get(name);
        return field === undefined ? [] : atomicParts(field.shape, part, path + elementText(fieldElement(name)));
      });
    case 'list':
    case 'set':
    case 'array':
      return (Array.isArray(value) ? value : []).flatMap((item, index) =>
        atomicParts(shape.items, item, `${path}[${index}]`),
      );
    case 'scalar':
    case 'map':
    case 'any':
      return [];
  }
}
