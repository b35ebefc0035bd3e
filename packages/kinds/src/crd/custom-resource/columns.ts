// The Table columns of a custom resource, from `additionalPrinterColumns`.
// Upstream: k8s.io/apiextensions-apiserver/pkg/registry/customresource/tableconvertor/tableconvertor.go.
import {
  type ApiObject,
  type CustomResourceColumnDefinition,
  type JsonPath,
  JsonPathError,
  parseJsonPath,
  valuesAtPath,
} from '@wherry/api';
import { goJson, isJsonNumber, parseRfc3339, since } from '@wherry/formats';
import { nameColumn } from '../../strategy/columns.ts';
import type { CellValue, Column } from '../../strategy/strategy.ts';

const age: CustomResourceColumnDefinition = { name: 'Age', type: 'date', jsonPath: '.metadata.creationTimestamp' };

/** The first JSONPath that does not parse ends the columns, as upstream. */
export function customColumns(definitions: readonly CustomResourceColumnDefinition[] = [age]): readonly Column[] {
  const columns: Column[] = [nameColumn];
  try {
    for (const definition of definitions) {
      columns.push(customColumn(definition));
    }
  } catch (error) {
    if (!(error instanceof JsonPathError)) {
      throw error;
    }
  }
  return columns;
}

function customColumn(definition: CustomResourceColumnDefinition): Column {
  const { name, type, format = '', description = '', jsonPath, priority = 0 } = definition;
  const path = parseJsonPath(jsonPath);
  return {
    name,
    type: type as Column['type'],
    format,
    description: description || `Custom resource definition column (in JSONPath format): ${jsonPath}`,
    priority,
    cell: (object, nowMs) => cellValue(type, path, object, nowMs),
  };
}

function cellValue(type: string, path: JsonPath, object: ApiObject, nowMs: number): CellValue {
  const value = firstValue(path, object);
  if (value === undefined) {
    return null;
  }
  switch (type) {
    case 'integer':
      if (typeof value === 'bigint') {
        return value;
      }
      return typeof value === 'number' ? Math.trunc(value) : null;
    case 'number':
      return isJsonNumber(value) ? Number(value) : null;
    case 'boolean':
      return typeof value === 'boolean' ? value : null;
    case 'date':
      return typeof value === 'string' ? dateCell(value, nowMs) : null;
    default:
      return stringCell(value);
  }
}

/** A cell whose JSONPath visits more values than this stays empty, because a list evaluates it for every object. */
const VISITS_MAX = 100_000;

function firstValue(path: JsonPath, object: ApiObject): unknown {
  try {
    return valuesAtPath(path, object, VISITS_MAX)[0];
  } catch (error) {
    if (error instanceof JsonPathError) {
      return undefined;
    }
    throw error;
  }
}

function dateCell(value: string, nowMs: number): string {
  const isAbsent = value === '' || value === 'null';
  if (!isAbsent && parseRfc3339(value) === undefined) {
    return '<invalid>';
  }
  return since(value, nowMs);
}

function stringCell(value: unknown): string {
  if (value === null) {
    return '<no value>';
  }
  return typeof value === 'object' ? goJson(value) : String(value);
}
