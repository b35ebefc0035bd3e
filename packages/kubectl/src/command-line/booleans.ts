/** Go's strconv.ParseBool. Undefined for any other text. */
export function booleanOf(text: string): boolean | undefined {
  if (['1', 't', 'T', 'true', 'True', 'TRUE'].includes(text)) {
    return true;
  }
  return ['0', 'f', 'F', 'false', 'False', 'FALSE'].includes(text) ? false : undefined;
}
