/**
 * Messages that v1.35, which Wherry follows, words differently from the older official server: [old text, new text].
 */
export const newerWords: readonly (readonly [RegExp, string])[] = [
  [/\bmust be no more than (?!52 )(\d+) characters\b/g, 'must be no more than $1 bytes'],
];

interface AcceptedDifference {
  /** Matches a difference as reports print it. */
  readonly difference: RegExp;
  /**
   * Matches the names of the cases that have it.
   * @default all
   */
  readonly cases?: RegExp;
  /** It can hide neither a stored value nor a status code, so it applies to exact cases too. */
  readonly isNarrow?: boolean;
  readonly reason: string;
}

export const accepted: readonly AcceptedDifference[] = [
  {
    difference: /cannot unmarshal number /,
    cases: /^(an int64 of|(YAML of )?the number -?1e400)/,
    reason:
      'Numbers are read by value: 1.0 and 1e3 are integers, and an error does not quote the digits as they were sent',
  },
  {
    difference: /^\[\]: official /,
    cases: /^YAML of "(2024-13-01|2024-02-30|\ufeffa b)"/,
    reason: 'The same string in other quotes: dates that do not exist, and the text after a byte order mark',
  },
  {
    difference: /^(\.data\.a|\.message): official |^status: official 404 .* wherry 400 invalid URL escape/,
    cases: /^the (bytes %|(name|label) %(FF|ED%A0%80) in)/,
    reason: 'Text is decoded at once, with one U+FFFD for a cut-off character; Go keeps bytes that are not UTF-8',
  },
  {
    difference: /\.columnDefinitions\[\]\.description: /,
    reason: 'Columns have no descriptions: packages/apiserver/DESIGN.md',
  },
  {
    difference: /^\.items\[\]\.(kind|apiVersion): official nothing/,
    reason:
      'The items of a list are the cached encodings, which have kind and apiVersion: packages/apiserver/DESIGN.md',
  },
  {
    difference: /^\.(minor|\w+Minor|git\w+|goVersion|compiler|buildDate): official /,
    reason: 'Each server reports its own version and build',
  },
  {
    difference: /official "(https:\/\/)?[\d.]+:1\d{4}\b/,
    reason: 'Each server has its own address',
  },
  {
    difference:
      /^status: official 500 (unknown patch type|resourceVersion: Invalid value|strconv|duplicate nodePort).* \| wherry 4/,
    reason: 'Wherry answers a bad request with 4xx, where upstream answers 500',
  },
  {
    difference: /^\.metadata\.selfLink: official "x"/,
    reason: 'selfLink has not been stored since v1.20; upstream returns it only in a dry run',
  },
  {
    difference: /"manager":"api-priority-and-fairness-config-consumer-v1"/,
    reason: 'The official server writes the status of FlowSchemas itself; Wherry leaves that to its controllers',
  },
  {
    difference: /^(status: official 500 target\.\w+: .* \| wherry 422|extra \w+ target\.\w+: )/,
    reason: 'Upstream answers an invalid Binding with 500; Wherry with 422, as for other invalid objects',
  },
  {
    difference: /^\.metadata\.resourceVersion: official "x"/,
    reason: 'Upstream returns an invalid resourceVersion as it was sent',
  },
  {
    difference: /^\.metadata\.managedFields: official .*"apiVersion":"auth(entication|orization)\.k8s\.io/,
    reason: 'Reviews are not stored, so Wherry gives them no managedFields',
  },
  {
    difference: /^\.message: official .* of type (\[\]|map\[[\w.]+\])?(v\d\w*|types)\.\w+" \| wherry .* of type/,
    reason: 'The names of Go types for strings are not in the OpenAPI documents',
  },
  {
    difference: /vac-protection/,
    reason: 'Wherry has no controller that would remove this finalizer',
  },
  {
    difference: /(events\.events|\.details\.group: official "events)\.k8s\.io/,
    reason: 'The two event APIs share their objects, and errors name the core group',
  },
  {
    difference: /^extra FieldValueInvalid (ports\[\]\.nodePort|spec\.healthCheckNodePort): .*not in the valid range/,
    reason: 'Upstream does not look for node ports in a dry run',
  },
  {
    difference: /^(missing|extra) \w+ (cel|selectors\[\])\.expression: /,
    reason: 'For an incomplete expression, the two CEL parsers list different expected tokens',
  },
  {
    difference:
      /^\.metadata\.(generation: official 2 \| wherry 1|managedFields\[\]\.fieldsV1\.\S+: official (\{"f:\w+":)*\{\}+ \| wherry nothing)$/,
    reason: 'Wherry treats an empty list or map as absent: it is no change, and has no field manager',
  },
  {
    difference:
      /^missing \w+ (metadata\.(ownerReferences|finalizers|managedFields)|ephemeralContainers\[\]\.resources|\w+\.policies|\w+\.supplementalGroups|resources\.claims): /,
    reason: 'Wherry treats an empty list or map as absent: it is no change, and has no field manager',
  },
  {
    difference:
      /^\.metadata\.managedFields: official \[\{"manager":"unknown".*"f:\w+":\{\}\}{1,3}\] \| wherry nothing$/,
    reason: 'Wherry treats an empty list or map as absent: it is no change, and has no field manager',
  },
  {
    difference: /Pod Overhead set without corresponding RuntimeClass defined Overhead \| wherry 20/,
    reason: 'Wherry treats an empty list or map as absent: it is no change, and has no field manager',
  },
  {
    difference: /^\.metadata\.managedFields: official nothing \| wherry .*"f:secrets"/,
    reason: 'Upstream forgets all owners of a field once its list has an item without a key',
  },
  {
    difference: /not able to generate a unique name|retry-?after(Seconds)?: official "?1"? \| wherry nothing/i,
    reason: 'With a name given, Wherry does not report a conflict as a failure of generateName',
  },
  {
    difference: /^\.status\.reason: official "RBAC: allowed by .* \| wherry "RBAC: allowed by /,
    reason: 'Of several bindings that allow something any may be named first',
  },
  {
    difference: /^\.columnDefinitions: .*"ParentRef"/,
    reason: 'Upstream does not name the last column of addresses',
  },
  {
    difference: /^(\.groups|\.paths): /,
    reason: 'The official server is 1.34, and serves other alpha and beta versions',
  },
  {
    difference: /text\/plain; charset=utf-8" \| wherry "application\/json"|without impersonating a user$/,
    reason: 'This one refusal is plain text upstream',
  },
  {
    difference: /^status: official 406 N: Not Acceptable\s+Available representations: application\/json \| wherry 200/,
    reason: 'Wherry serves its version whatever the Accept header is',
  },
  {
    difference: /looking for beginning of value|yaml: (line \d+: )?[a-z ]+ |"too old resource version/,
    reason: 'The parsers word errors and invalid UTF-8 differently, and each server has its own revisions',
  },
  {
    difference: /wherry \{"deprecated\.daemonset\.template\.generation"/,
    reason: 'Upstream adds this annotation when it converts to v1, but not for PartialObjectMetadata',
  },
  {
    difference: /^\[\]\.object\.[\w.]+: official (""|0|"0"|null|\{.*\}) \| wherry nothing$/,
    reason: 'Bookmarks have nothing but a revision',
  },
  {
    difference: /^status: official 409 .* (jobs\.batch|persistentvolumeclaims) "…": the object has been modified.* 200/,
    reason: 'Upstream writes a few objects again although an update changed nothing',
  },
  {
    difference: /^header\.warning: official nothing \| wherry "299 - \\"v1 Endpoints is deprecated/,
    reason: 'Wherry sends the deprecation warning with a refusal too',
  },
  {
    difference: /official (nothing|"(?<same>.*)") \| wherry "(\k<same>, )?299 - .*PreferClose.*is deprecated; use/,
    reason: 'New in v1.35',
  },
  {
    difference: /^[.[][^:]*: official null \| wherry (nothing|\[\])$/,
    isNarrow: true,
    reason: 'Go writes null for absent lists and times; Wherry writes [] or leaves the field out',
  },
  {
    difference: /must reference a counter(Set)? defined in the ResourceSlice sharedCounters/,
    reason: 'New in v1.35: counters may be defined in another slice of the pool',
  },
  {
    difference: /^extra FieldValueInvalid metadata\.labels: /,
    cases: /^Job .*: metadata\.name = /,
    reason: 'A Job without labels gets those of its template; upstream adds them only once it is stored',
  },
  {
    difference: /^\.status\.qosClass: official "BestEffort"/,
    cases: /^Pod .*: status = /,
    reason: 'Upstream keeps the status that a client sends for a new pod',
  },
  {
    difference: /^\.status\.(user\.\w+|audiences): official .* \| wherry nothing$/,
    cases: /^TokenReview .*: status = /,
    reason: 'Wherry drops the status that a client sends with a review',
  },
  {
    difference: /autoscaling\.alpha\.kubernetes\.io\/current-metrics/,
    cases: /^HorizontalPodAutoscaler .*: status = /,
    reason: 'Upstream makes an annotation of a status that it then drops',
  },
  {
    difference: /^\.metadata\.generation: official \d+ \| wherry \d+$/,
    cases: /^EndpointSlice /,
    reason: 'Upstream counts each topology that it drops as a change, though nothing has changed',
  },
  {
    difference: /^(missing|extra) FieldValueInvalid patch: .* Go struct field .* of type (string|v\d\w*\.\w+)$/,
    reason: 'The names of Go types for strings are not in the OpenAPI documents',
  },
  {
    difference: /pkg\/apiserver\/customresource_handler\.go/,
    reason: 'Upstream names a line of its source',
  },
  {
    difference: /^status: official 200 {2}\| wherry 406 only the following media types/,
    cases: /^all /,
    reason: 'New in v1.35: a list that comes as a watch is no Table',
  },
  {
    difference: /^\.resources\[\]\.storageVersionHash: official/,
    reason: 'A few kinds are stored in another version, as later versions of upstream do',
  },
  {
    difference: /^\.metadata\.managedFields: official \[\{"manager":"kube-apiserver"/,
    reason: 'Fields that the server itself sets have no manager: packages/apiserver/DESIGN.md',
  },
  {
    difference: /^\.metadata\.managedFields: official .* \| wherry nothing$/,
    cases: /^Box .*: metadata\.managedFields = \[\]$/,
    reason: 'In Wherry, managedFields can be reset for custom resources too',
  },
  {
    difference: /^(missing|extra) \w+ |^causes in another order$/,
    cases: /^CustomResourceDefinition .*Schema\.\w+ = .*\{"\$ref":"x"/,
    reason: 'For a schema with many errors, the two report different ones',
  },
  {
    difference: /^status: official 422|^missing \w+ /,
    cases: /^CustomResourceDefinition .* = (\[\]|\{\})$/,
    reason: 'Wherry treats an empty list or map as absent',
  },
  {
    difference: /^(missing|extra) \w+ service\.path: |^(missing|extra) .*items(\.type)?: /,
    cases: /^(CustomResourceDefinition|\w+WebhookConfiguration) .* = "(é|text)"/,
    reason: 'The parsers word their errors differently for invalid UTF-8, and for a string in place of a schema',
  },
  {
    difference:
      /^status: official 20. {2}\| wherry 422|^extra .*\.default: .* should be greater than or equal to N\.N$/,
    cases: /^CustomResourceDefinition .*size\.minimum = 1\.5$/,
    reason: 'Bounds of whole numbers may be fractions; upstream cuts them',
  },
  {
    difference: /^missing FieldValueInvalid status\.storedVersions: /,
    cases: /^CustomResourceDefinition .*: spec\.versions = \[/,
    reason: 'With two versions to store upstream stores none',
  },
  {
    difference: /^\.metadata\.continue: official "" \| wherry nothing$/,
    reason: 'Lists of custom resources have it upstream, others do not; it means nothing',
  },
  {
    difference: /factor MultipleOf declared for .* must be positive|^status: official 422 {2}\| wherry 20/,
    cases: /^Box .*: spec\.weight = /,
    reason: 'Whole numbers may be multiples of fractions: packages/apiserver/DESIGN.md',
  },
  {
    difference: /managedFields\[\]\..*f:timeAdded: official|^(\[\])+: official ".*f:timeAdded/,
    cases: /^DeviceTaintRule /,
    reason: 'No client wrote the time that the server gives a taint',
  },
  {
    difference: /^(missing|extra) \w+ (volumes\[\]\.name|persistentVolumeClaim\.claimName): /,
    cases: /^StatefulSet .*: spec\.volumeClaimTemplates = /,
    reason: 'Upstream counts the volumes of claims in another order each time',
  },
  {
    difference: /managedFields: official \[\{"manager":"second"/,
    cases: /^Event .* in /,
    reason: 'Upstream forgets who owned the fields of an event that another group writes',
  },
  {
    difference: /autoscaling\.alpha\.kubernetes\.io\/|^(\[\])+: official "(\[\{\\"type|\{\\"ScaleUp)/,
    cases: /^HorizontalPodAutoscaler .* in autoscaling\/v1/,
    reason:
      'What autoscaling/v1 has no field for is JSON in annotations: in another order, and with the names of the API',
  },
  {
    difference: /^\.metadata\.deletion\w+: official .* \| wherry nothing$/,
    cases: /^VolumeAttributesClass /,
    reason: 'The official server adds a finalizer whose controller Wherry lacks',
  },
  {
    difference: /^\.rows\[\]\.cells\[\]: official "&LabelSelector\{/,
    reason: 'Upstream shows the selector of one kind of binding as Go prints it',
  },
  {
    difference: /spec\.request: Invalid value: .*: PEM block type must be CERTIFICATE REQUEST$/,
    reason: 'Go tells absent bytes (null) from empty ones',
  },
  {
    difference: /^missing FieldValueForbidden .*: admin access to devices requires/,
    reason: 'Whether an administrator allows it is asked once all else is good',
  },
];

/**
 * The differences of one response that are not accepted. Consequences of an accepted difference are dropped with it:
 * another status code, and the causes of a rejection where upstream has a bug.
 */
export function unaccepted(name: string, differences: readonly string[], isExact = false): readonly string[] {
  const applicable = isExact ? accepted.filter(({ isNarrow }) => isNarrow) : accepted;
  const isAccepted = (text: string): boolean =>
    applicable.some(({ difference, cases }) => difference.test(text) && cases?.test(name) !== false);
  if (isExact) return differences.filter((text) => !isAccepted(text));
  const isDefect = differences.some((text) => text.startsWith('status: official 500') && isAccepted(text));
  const left = differences.filter((text) => !isAccepted(text) && !(isDefect && text.startsWith('extra ')));
  const isFollowing = left.length === 1 && left[0]?.startsWith('status: ') === true && differences.length > 1;
  return isFollowing ? [] : left;
}
