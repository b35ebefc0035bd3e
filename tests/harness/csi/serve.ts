// A gRPC server on a Unix socket for services that are written as plain functions.
import {
  type handleUnaryCall,
  Server,
  ServerCredentials,
  type ServiceDefinition,
  status,
  type UntypedServiceImplementation,
} from '@grpc/grpc-js';
import type { Type } from 'protobufjs';
import { storageInterface } from './interface.ts';

export type Answers = Readonly<Record<string, (request: never) => Promise<object> | object>>;

/** @param services handlers by service and method, for example `csi.v1.Node` and `NodeGetInfo` */
export async function serve(socketPath: string, services: Readonly<Record<string, Answers>>): Promise<Server> {
  const server = new Server();
  for (const [name, answers] of Object.entries(services)) {
    const service = storageInterface.lookupService(name);
    const definition: Record<string, ServiceDefinition[string]> = {};
    const handlers: UntypedServiceImplementation = {};
    for (const method of service.methodsArray) {
      const answer = answers[method.name];
      if (answer === undefined) {
        continue;
      }
      const request = method.resolvedRequestType as Type;
      const response = method.resolvedResponseType as Type;
      const bytes = (type: Type) => (value: object) => Buffer.from(type.encode(type.fromObject(value)).finish());
      const value = (type: Type) => (given: Buffer) => type.toObject(type.decode(given), { defaults: true }) as never;
      definition[method.name] = {
        path: `/${name}/${method.name}`,
        requestStream: false,
        responseStream: false,
        requestSerialize: bytes(request),
        requestDeserialize: value(request),
        responseSerialize: bytes(response),
        responseDeserialize: value(response),
      };
      const handler: handleUnaryCall<never, object> = (call, done) => {
        Promise.resolve()
          .then(() => answer(call.request))
          .then(
            (result) => done(null, result),
            (error: { readonly rpcCode?: status }) =>
              done({ code: error.rpcCode ?? status.INTERNAL, details: String(error) }),
          );
      };
      handlers[method.name] = handler as UntypedServiceImplementation[string];
    }
    server.addService(definition, handlers);
  }
  await new Promise<void>((resolve, reject) => {
    server.bindAsync(`unix://${socketPath}`, ServerCredentials.createInsecure(), (error) =>
      error === null ? resolve() : reject(error),
    );
  });
  return server;
}
