import { expect, test } from 'vitest';
import { extractFields, messagesOfPackage } from './extract-fields.ts';

const proto = `
syntax = "proto2";
package shop.v1;
message Order {
  optional .k8s.meta.v1.ObjectMeta metadata = 1;
  optional Address address = 2;
  repeated string Items = 3;

  // How many.
  // +featureGate=Counting,Numbers
  // +optional
  optional int64 count = 4;
  map<string, k8s.resource.Quantity> limits = 5;
}`;

const go = `
type Order struct {
\tmetav1.TypeMeta \`json:",inline"\`
\tmetav1.ObjectMeta \`json:"metadata,omitzero" protobuf:"bytes,1,opt,name=metadata"\`
\tAddress \`json:",inline" protobuf:"bytes,2,opt,name=address"\`
\t// Old \`json:"old" protobuf:"bytes,3,rep,name=old"\`
\tItems []string \`json:"items" protobuf:"bytes,3,rep,name=Items"\`
\tCount *int64 \`json:"count,omitempty" protobuf:"varint,4,opt,name=count"\`
\tLimits ResourceList \`json:"limits,omitempty" protobuf:"bytes,5,rep,name=limits"\`
}`;

test('joins the fields of a message with the tags of its Go struct', () => {
  expect(messagesOfPackage(proto, go)).toEqual({
    'shop.v1.Order': {
      metadata: { n: 1, t: 'k8s.meta.v1.ObjectMeta', omitzero: 1 },
      address: { n: 2, t: 'shop.v1.Address', inline: 1 },
      Items: { n: 3, t: 'string', repeated: 1, json: 'items' },
      count: { n: 4, t: 'int64', omitempty: 1, pointer: 1, gates: ['Counting', 'Numbers'] },
      limits: { n: 5, t: 'map<string,.k8s.resource.Quantity>', omitempty: 1 },
    },
  });
});

test("refuses a folder that is not Kubernetes' source", () => {
  expect(() => extractFields(import.meta.dirname)).toThrow('Cannot find any generated.proto');
});
