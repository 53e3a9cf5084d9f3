import type { CheckResult, ClaimResult } from "../../../../src/index.js";
import type { Relation } from "./relations.js";

/** A refusal is no verdict. An exception is always a bug. */
export type Outcome =
  /** `queried`: the values of a definition inside a claim and as a query. */
  | { readonly result: CheckResult; readonly queried: readonly (readonly [unknown, unknown])[] }
  | { readonly refusal: string }
  | { readonly exception: string };

/** Shrinking keeps the `kind`. */
export interface Difference {
  readonly kind: string;
  readonly detail: string;
}

/** Returns the claims that both results decide. `A_x` and `A_y` of the second one together mean `A`. */
export function decidedClaims(
  first: CheckResult,
  second: CheckResult,
): readonly (readonly [ClaimResult, ClaimResult])[] {
  const isDecided = ({ status }: ClaimResult) => status === "fails" || status.startsWith("holds");
  return first.claims.filter(isDecided).flatMap((claim) => {
    const parts = second.claims.filter(({ name }) => name.split("_")[0] === claim.name);
    const other = parts.find(({ status }) => status === "fails") ?? (parts.every(isDecided) ? parts.at(-1) : undefined);
    return other === undefined ? [] : [[claim, other] as const];
  });
}

/** Returns the differences that a relation forbids, the worst first. */
export function differences(relation: Relation, first: Outcome, second: Outcome): readonly Difference[] {
  for (const outcome of [first, second]) {
    if ("exception" in outcome) return [{ kind: "internal error", detail: outcome.exception }];
  }
  if (!("result" in first && "result" in second)) return [];
  const [a, b] = [first.result, second.result];
  const isFull = relation.options === undefined && a.cut === undefined && b.cut === undefined;
  const queries = second.queried.flatMap(([claimed, queried]) =>
    claimed === queried ? [] : [{ kind: "query", detail: `${claimed} in a claim, then ${queried}` }],
  );
  return [
    ...queries.slice(0, 1),
    ...verdictDifferences(relation, a, b),
    ...(isFull ? searchDifferences(relation, a, b) : []),
  ];
}

function* verdictDifferences({ isOneWay, change }: Relation, a: CheckResult, b: CheckResult): Iterable<Difference> {
  for (const [first, second] of decidedClaims(a, b)) {
    if ((first.status === "fails") === (second.status === "fails")) continue;
    if (isOneWay && first.status === "fails") continue;
    if (change === "constraints" && first.status === "holds within") continue;
    yield { kind: `${first.status}, then ${second.status}`, detail: `${first.kind} ${first.name}` };
  }
  if (!isOneWay && a.status !== b.status && a.status !== "incomplete" && b.status !== "incomplete")
    yield { kind: "status", detail: `${a.status}, then ${b.status}` };
}

/** Kinds of claims whose traces are shortest ones. */
const SHORTEST: readonly ClaimResult["kind"][] = ["deadlock", "invariant", "step invariant", "reachable"];

/** Counts show a lost state even if no claim of the spec is about it. */
function* searchDifferences({ change }: Relation, a: CheckResult, b: CheckResult): Iterable<Difference> {
  const differing = (kind: string, first: unknown, second: unknown) =>
    first === second ? [] : [{ kind, detail: `${first}, then ${second}` }];
  if ((a.faults.length === 0) !== (b.faults.length === 0))
    yield* differing("error", a.faults[0]?.fault.message, b.faults[0]?.fault.message);
  for (const [first, second] of decidedClaims(a, b)) {
    if (first.kind !== second.kind || !SHORTEST.includes(first.kind)) continue;
    yield* differing(`status of ${first.name}`, first.status, second.status);
    yield* differing(`length of the trace of ${first.name}`, first.trace?.states.length, second.trace?.states.length);
  }
  yield* differing("depth", a.counts.depth, b.counts.depth);
  if (isReduced(a) === isReduced(b)) {
    yield* differing("states", a.counts.states, b.counts.states);
    yield* differing("steps", a.counts.steps, b.counts.steps);
  } else if (change === "symmetry") {
    const [orbits, states] = [a.counts.states, b.counts.states];
    if (orbits > states || orbits * (a.symmetry?.permutations ?? 1) < states)
      yield* differing("orbits", orbits, states);
  }
}

export function isReduced({ symmetry }: CheckResult): boolean {
  return symmetry !== undefined && symmetry.unreduced === undefined;
}
