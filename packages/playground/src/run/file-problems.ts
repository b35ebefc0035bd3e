// The mistakes that the editor marks.
import { type ApiObject, groupVersion, type Resource, resources } from '@wherry/api';
import { readDocuments, YamlError } from '@wherry/client';
import { BadExperiment, lineOf, readExperiment, unknownField } from '@wherry/lab';
import { documentsOf, manifestProblems } from '../course/manifest-problems.ts';
import { isExperiment } from '../files/file-names.ts';
import type { FileProblem } from '../protocol/calls.ts';

const PROBLEMS_MAX = 20;

export function fileProblems(name: string, text: string): readonly FileProblem[] {
  if (!/\.ya?ml$/i.test(name)) {
    return [];
  }
  try {
    if (isExperiment(text)) {
      readExperiment('file', text, true);
      return [];
    }
    const problems = manifestProblems(text);
    return (problems.length > 0 ? problems : unknownFields(text)).slice(0, PROBLEMS_MAX);
  } catch (error) {
    if (!(error instanceof YamlError || error instanceof BadExperiment)) {
      throw error;
    }
    const [, line = '1', problem = error.message] = /line (\d+): (.*)/s.exec(error.message) ?? [];
    return [{ line: Number(line), text: problem }];
  }
}

/** The first field of each object that its built-in kind does not have. */
function unknownFields(text: string): readonly FileProblem[] {
  const builtIn: readonly Resource<ApiObject>[] = Object.values(resources);
  return documentsOf(text).flatMap(({ firstLine, lines }) => {
    const document = lines.join('\n');
    const [object] = readDocuments(document) as readonly (ApiObject | null)[];
    const resource = builtIn.find((each) => each.kind === object?.kind && groupVersion(each) === object.apiVersion);
    const problem = resource && object && unknownField(resource, object);
    return problem ? [{ line: firstLine - 1 + lineOf(document, problem.path), text: problem.text }] : [];
  });
}
