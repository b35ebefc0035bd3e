// Upstream: pkg/controller/validatingadmissionpolicystatus/controller.go.

import { ignoreErrors, isNotFound, resources, type ValidatingAdmissionPolicy } from '@wherry/api';
import type { ApiClient } from '@wherry/client';
import type { ControllerContext } from '../../runtime/context.ts';
import { discover, getJson } from '../../runtime/discovery.ts';
import { type CheckedKind, kindsToCheck, namedResources, typeWarnings } from './plan.ts';
import { declareKind, type Kind, type OpenApiDocument } from './schemas.ts';

/** Type-checks the CEL expressions of each ValidatingAdmissionPolicy and reports the warnings in its status. */
export function startAdmissionPolicyStatus(context: ControllerContext): void {
  const { caches, client, controller } = context;
  const policies = caches.of(resources.validatingadmissionpolicies);
  controller.watchPrimary(policies);
  controller.run([policies], async (name, { signal }) => {
    const policy = policies.get(name);
    const generation = policy?.metadata.generation ?? 0;
    if (policy === undefined || generation <= (policy.status?.observedGeneration ?? 0)) {
      return undefined;
    }
    const warnings = await checkTypes(context, policy, signal);
    const typeChecking = warnings.length === 0 ? {} : { expressionWarnings: warnings };
    const applied = { metadata: { name }, status: { observedGeneration: generation, typeChecking } };
    const options = { subresource: 'status', fieldManager: controller.name, force: true, signal };
    const written = await client.apply(resources.validatingadmissionpolicies, applied, options);
    const { resourceVersion } = written.metadata;
    controller.ownWrites.wrote(name, policies, resourceVersion);
    const action = { verb: 'update', key: `validatingadmissionpolicies/${name}/status`, resourceVersion } as const;
    controller.logPlan(name, [policy], "the policy's expressions changed", [action]);
    return undefined;
  });
}

async function checkTypes(context: ControllerContext, policy: ValidatingAdmissionPolicy, signal: AbortSignal) {
  const documents = new Map<string, Promise<OpenApiDocument>>();
  const describe = async (kind: Kind): Promise<CheckedKind | undefined> => {
    const path = kind.group === '' ? `api/${kind.version}` : `apis/${kind.group}/${kind.version}`;
    const document = documents.get(path) ?? openApiDocument(context.client, path, signal);
    documents.set(path, document);
    const type = declareKind(await document, kind)?.type;
    return type === undefined ? undefined : { kind, type };
  };
  const { resources: served } = await discover(context.client, signal);
  const kinds = namedResources(policy).flatMap(({ group, version, resource }) => {
    const found = served.find((candidate) => candidate.group === group && candidate.resource === resource);
    return found === undefined ? [] : [{ group, version, kind: found.kind }];
  });
  const checked = await Promise.all(kindsToCheck(kinds).map(describe));
  const params = paramKind(policy);
  const known = checked.filter((kind) => kind !== undefined);
  return typeWarnings(policy, known, params === undefined ? undefined : (await describe(params))?.type);
}

function paramKind({ spec }: ValidatingAdmissionPolicy): Kind | undefined {
  if (spec?.paramKind === undefined) {
    return undefined;
  }
  const { apiVersion = '', kind = '' } = spec.paramKind;
  const [version = '', group = ''] = apiVersion.split('/').toReversed();
  return { group, version, kind };
}

/** The OpenAPI v3 document of a group version; empty if that is no longer served. */
async function openApiDocument(client: ApiClient, path: string, signal: AbortSignal): Promise<OpenApiDocument> {
  return (await getJson<OpenApiDocument>(client, `/openapi/v3/${path}`, signal).catch(ignoreErrors(isNotFound))) ?? {};
}
