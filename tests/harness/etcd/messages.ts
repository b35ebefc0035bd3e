/**
 * etcd's messages, transcribed independently from its API: tests that used the store's codecs would share their bugs.
 * Each field is `name:number:type`; `*` after the type marks a repeated field.
 */
const schema = {
  Header: 'clusterId:1:int memberId:2:int revision:3:int raftTerm:4:int',
  KeyValue: 'key:1:text createRevision:2:int modRevision:3:int version:4:int value:5:text lease:6:int',
  RangeRequest:
    'key:1:text rangeEnd:2:text limit:3:int revision:4:int sortOrder:5:int sortTarget:6:int serializable:7:int ' +
    'keysOnly:8:int countOnly:9:int minModRevision:10:int maxModRevision:11:int minCreateRevision:12:int ' +
    'maxCreateRevision:13:int',
  RangeResponse: 'header:1:Header kvs:2:KeyValue* more:3:int count:4:int',
  PutRequest: 'key:1:text value:2:text lease:3:int prevKv:4:int ignoreValue:5:int ignoreLease:6:int',
  PutResponse: 'header:1:Header prevKv:2:KeyValue',
  DeleteRangeRequest: 'key:1:text rangeEnd:2:text prevKv:3:int',
  DeleteRangeResponse: 'header:1:Header deleted:2:int prevKvs:3:KeyValue*',
  RequestOp: 'range:1:RangeRequest put:2:PutRequest deleteRange:3:DeleteRangeRequest txn:4:TxnRequest',
  ResponseOp: 'range:1:RangeResponse put:2:PutResponse deleteRange:3:DeleteRangeResponse txn:4:TxnResponse',
  Compare:
    'result:1:int target:2:int key:3:text version:4:int createRevision:5:int modRevision:6:int value:7:text ' +
    'lease:8:int rangeEnd:64:text',
  TxnRequest: 'compare:1:Compare* success:2:RequestOp* failure:3:RequestOp*',
  TxnResponse: 'header:1:Header succeeded:2:int responses:3:ResponseOp*',
  CompactionRequest: 'revision:1:int physical:2:int',
  Answer: 'header:1:Header',
  Nothing: '',

  WatchRequest: 'create:1:WatchCreateRequest cancel:2:WatchCancelRequest progress:3:Nothing',
  WatchCreateRequest:
    'key:1:text rangeEnd:2:text startRevision:3:int progressNotify:4:int filters:5:packed prevKv:6:int watchId:7:int ' +
    'fragment:8:int',
  WatchCancelRequest: 'watchId:1:int',
  WatchResponse:
    'header:1:Header watchId:2:int created:3:int canceled:4:int compactRevision:5:int cancelReason:6:text ' +
    'fragment:7:int events:11:Event*',
  Event: 'type:1:int kv:2:KeyValue prevKv:3:KeyValue',

  LeaseGrantRequest: 'ttl:1:int id:2:int',
  LeaseGrantResponse: 'header:1:Header id:2:int ttl:3:int error:4:text',
  LeaseIdRequest: 'id:1:int',
  LeaseKeepAliveResponse: 'header:1:Header id:2:int ttl:3:int',
  LeaseTimeToLiveRequest: 'id:1:int keys:2:int',
  LeaseTimeToLiveResponse: 'header:1:Header id:2:int ttl:3:int grantedTtl:4:int keys:5:text*',
  LeaseLeasesResponse: 'header:1:Header leases:2:LeaseIdRequest*',

  Member: 'id:1:int name:2:text peerUrls:3:text* clientUrls:4:text* isLearner:5:int',
  MemberAddRequest: 'peerUrls:1:text* isLearner:2:int',
  MemberAddResponse: 'header:1:Header member:2:Member members:3:Member*',
  MemberIdRequest: 'id:1:int',
  MemberUpdateRequest: 'id:1:int peerUrls:2:text*',
  MembersResponse: 'header:1:Header members:2:Member*',

  AlarmRequest: 'action:1:int memberId:2:int alarm:3:int',
  AlarmMember: 'memberId:1:int alarm:2:int',
  AlarmResponse: 'header:1:Header alarms:2:AlarmMember*',
  StatusResponse:
    'header:1:Header version:2:text dbSize:3:int leader:4:int raftIndex:5:int raftTerm:6:int raftAppliedIndex:7:int ' +
    'errors:8:text* dbSizeInUse:9:int isLearner:10:int',
  HashResponse: 'header:1:Header hash:2:int compactRevision:3:int hashRevision:4:int',
  SnapshotResponse: 'header:1:Header remaining:2:int blob:3:text',
  DowngradeRequest: 'action:1:int version:2:text',
} as const;

export type MessageName = keyof typeof schema;

/**
 * Numbers beyond 2^53 are bigints; bytes are strings of one character per byte. Fields with default values are omitted.
 */
export interface Message {
  readonly [field: string]: Value;
}
export type Value = number | bigint | boolean | string | Message | readonly Value[] | undefined;

interface Field {
  readonly name: string;
  readonly number: number;
  readonly type: string;
  readonly repeats: boolean;
}

const fields = new Map(
  Object.entries(schema).map(([message, text]) => [
    message,
    text.split(' ').flatMap((part): Field[] => {
      const [name, number, type] = part.split(':');
      if (name === undefined || number === undefined || type === undefined) {
        return [];
      }
      return [{ name, number: Number(number), type: type.replace('*', ''), repeats: type.endsWith('*') }];
    }),
  ]),
);

function fieldsOf(name: string): readonly Field[] {
  const found = fields.get(name);
  if (found === undefined) {
    throw new Error(`There is no message ${name}`);
  }
  return found;
}

export function encodeMessage(name: MessageName, message: Message): Buffer {
  const parts: Buffer[] = [];
  for (const { name: property, number, type, repeats } of fieldsOf(name)) {
    const value = message[property];
    if (value === undefined) {
      continue;
    }
    const values = repeats ? (value as readonly Value[]) : [value];
    for (const each of values) {
      if (type === 'int') {
        parts.push(varint(number << 3), varint(each as number | bigint | boolean));
      } else {
        const bytes = sized(type, each);
        parts.push(varint((number << 3) | 2), varint(bytes.length), bytes);
      }
    }
  }
  return Buffer.concat(parts);
}

function sized(type: string, value: Value): Buffer {
  if (type === 'text') {
    return Buffer.from(value as string, 'latin1');
  }
  if (type === 'packed') {
    return Buffer.concat((value as readonly number[]).map(varint));
  }
  return encodeMessage(type as MessageName, value as Message);
}

function varint(value: number | bigint | boolean): Buffer {
  const bytes: number[] = [];
  let rest = BigInt.asUintN(64, BigInt(value));
  for (; rest > 127n; rest >>= 7n) {
    bytes.push(Number(rest & 127n) | 128);
  }
  return Buffer.from([...bytes, Number(rest)]);
}

/** @throws Error for a field that is not in the schema, so that none is overlooked */
export function decodeMessage(name: MessageName, bytes: Buffer): Message {
  const message: Record<string, Value> = {};
  let offset = 0;
  const integer = (): bigint => {
    let value = 0n;
    for (let shift = 0n; ; shift += 7n) {
      const byte = bytes[offset++];
      if (byte === undefined) {
        throw new Error(`${name} ends inside a number`);
      }
      value |= BigInt(byte & 127) << shift;
      if (byte < 128) {
        return BigInt.asIntN(64, value);
      }
    }
  };
  while (offset < bytes.length) {
    const tag = Number(integer());
    const field = fieldsOf(name).find(({ number }) => number === tag >> 3);
    if (field === undefined) {
      throw new Error(`${name} has an unknown field ${tag >> 3}`);
    }
    let value: Value;
    if ((tag & 7) === 0) {
      value = exact(integer());
    } else {
      const size = Number(integer());
      const part = bytes.subarray(offset, offset + size);
      offset += size;
      value = field.type === 'text' ? part.toString('latin1') : decodeMessage(field.type as MessageName, part);
    }
    message[field.name] = field.repeats ? [...((message[field.name] as Value[] | undefined) ?? []), value] : value;
  }
  return message;
}

function exact(value: bigint): number | bigint {
  return Number.isSafeInteger(Number(value)) ? Number(value) : value;
}
