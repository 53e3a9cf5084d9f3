/** What the tests read of a result that a release has written as JSON. A checkpoint stores only some of it. */
interface StoredResult {
  readonly [member: string]: unknown;
  readonly claims?: readonly Record<string, unknown>[];
  readonly faults?: readonly Record<string, unknown>[];
  readonly remarks?: readonly unknown[];
}

/** Returns the verdicts, counts and traces of a result. Remarks may get other forms, so only their number counts. */
export function verdictOf(result: StoredResult): unknown {
  return {
    ...pick(result, ["status", "exact", "counts", "renumbering", "bounded", "symmetry", "reduction", "lowered"]),
    ...(result.claims && { claims: result.claims.map((each) => pick(each, ["name", "status", "within", "trace"])) }),
    ...(result.faults && { faults: result.faults.map((each) => pick(each, ["kind", "step", "trace"])) }),
    ...(result.remarks && { remarks: result.remarks.map(() => ({})) }),
  };
}

function pick(object: Record<string, unknown>, names: readonly string[]): Record<string, unknown> {
  return Object.fromEntries(Object.entries(object).filter(([name]) => names.includes(name)));
}

/** True for times and sentences, which may differ from release to release. The `message` of a channel is a value. */
function isFree(name: string, value: unknown): boolean {
  return name === "seconds" || (["reason", "message"].includes(name) && typeof value === "string");
}

/** The facts of an older document that a newer one lacks or contradicts, by their places. The newer one may have more members. */
export function missingFacts(then: unknown, now: unknown, place = ""): string[] {
  if (!isObject(then)) return Object.is(then, now) ? [] : [`${place}: was ${print(then)}, is ${print(now)}`];
  if (!isObject(now) || Array.isArray(then) !== Array.isArray(now)) return [`${place}: is ${print(now)}`];
  if (Array.isArray(then) && Array.isArray(now) && then.length !== now.length) {
    return [`${place}: had ${then.length} items, has ${now.length}`];
  }
  return Object.entries(then).flatMap(([name, value]) =>
    isFree(name, value) ? [] : missingFacts(value, now[name], `${place}.${name}`),
  );
}

function isObject(value: unknown): value is Record<string, unknown> {
  return typeof value === "object" && value !== null;
}

function print(value: unknown): string {
  return value === undefined ? "missing" : JSON.stringify(value);
}
