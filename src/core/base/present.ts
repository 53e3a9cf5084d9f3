/** Returns the value. Throws an internal error if it is undefined. */
export function present<T>(value: T | undefined): T {
  if (value === undefined) throw new Error("internal error: a missing part");
  return value;
}
