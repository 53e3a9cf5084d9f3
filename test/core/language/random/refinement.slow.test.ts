import { expect, test } from "vitest";
import type { CheckOptions } from "../../../../src/index.js";
import { Random } from "../../../../src/speed/search/walk/random-walk.js";
import { refined } from "../../../support/refinement.js";
import { useSmallBatches } from "../../../support/small-batches.js";

useSmallBatches();

/** Steps p → q between 0..3. */
type Edges = readonly (readonly [from: number, to: number])[];

type Strength = "" | "fair" | "strongly fair";
const STRENGTHS: readonly Strength[] = ["", "fair", "strongly fair"];

const edgesText = (edges: Edges): string => `{${edges.map(([from, to]) => `(${from}, ${to})`).join(", ")}}`;
const graph = (edges: Edges, fairness = "") => `spec Whole
var s: 0..3 = 0
${fairness} action Go((p, q) in ${edgesText(edges)}) { when s == p  s := q }
invariant I: s < 4`;
/** The same in halves: first where to go, then going there. */
const halves = (edges: Edges, choosing = "", going = "", more = "") => `spec Halves
var t: 0..3 = 0
var next: (0..3)? = none
${choosing} action Choose((p, q) in ${edgesText(edges)}) { when t == p and next == none  next := q }
${going} action Go { when next != none  t := next  next := none }
done when true
${more} refines Whole from "whole.steps" with { s = t }`;

test.each(["", "step"])("random refinements (%s) come out as their edges say", async (kind) => {
  const seed = Number(process.env.EVERYSTEP_SEED ?? 1991);
  console.log(`refinement: seed ${seed}`);
  const random = new Random(seed);
  const draw = (): Edges => Array.from({ length: 1 + random.below(6) }, () => [random.below(4), random.below(4)]);
  const outcomes = { holds: 0, fails: 0 };
  for (let run = 0; run < Number(process.env.EVERYSTEP_RUNS ?? 200); run++) {
    const there = draw();
    const here = random.below(2) === 0 ? there.filter(() => random.below(4) > 0) : draw();
    if (here.length === 0) continue;
    const reached = new Set([0]);
    for (const at of reached) for (const [from, to] of here) if (from === at) reached.add(to);
    const seen = here.filter(([from, to]) => reached.has(from) && from !== to);
    const isRefinement = seen.every(([from, to]) => there.some(([p, q]) => p === from && q === to));
    const expected = isRefinement ? "holds" : "fails";
    // Only the steps count for `step refines`, whatever is fair.
    const [ours, theirs] = kind === "" ? ["", ""] : [STRENGTHS[random.below(3)], STRENGTHS[random.below(3)]];
    const [spec, abstract] = [halves(here, ours, "", kind), graph(there, theirs)];
    const { status } = await refined(spec, abstract, run % 5 === 0 ? {} : { engine: "reference" });
    expect([run, status]).toEqual([run, expected]);
    outcomes[expected] += 1;
    if (kind === "" || run % 5 !== 0) continue;
    // Both engines find the same up to a limit.
    const limit = random.below(2) === 0 ? { maxDepth: 1 + random.below(6) } : { maxStates: 1 + random.below(12) };
    const limited = await refined(spec, abstract, limit);
    expect([run, isRefinement && limited.status === "fails"]).toEqual([run, false]);
    if (limited.status === "holds") expect([run, isRefinement]).toEqual([run, true]);
  }
  expect(Math.min(outcomes.holds, outcomes.fails)).toBeGreaterThan(30);
});

/** A state of the halves, and the group of the step out of it: the edge that is chosen, or `go`; undefined: none any more. */
interface Moment {
  readonly t: number;
  readonly next: number | undefined;
  readonly by: string | undefined;
}

/** The loops of behaviours of this many states at most. */
function* loops(edges: Edges, limit: number): Iterable<readonly Moment[]> {
  const open: (readonly Moment[])[] = [[{ t: 0, next: undefined, by: undefined }]];
  for (const path of open) {
    const last = path.at(-1);
    if (last === undefined) continue;
    yield [last];
    const steps =
      last.next === undefined
        ? edges.flatMap(([p, q]) => (p === last.t ? [{ t: p, next: q, by: `${p} ${q}` }] : []))
        : [{ t: last.next, next: undefined, by: "go" }];
    for (const { t, next, by } of steps) {
      const taken = [...path.slice(0, -1), { ...last, by }];
      for (const [start, moment] of path.entries())
        if (moment.t === t && moment.next === next) yield taken.slice(start);
      if (path.length < limit) open.push([...taken, { t, next, by: undefined }]);
    }
  }
}

function some<T>(items: Iterable<T>, predicate: (item: T) => boolean): boolean {
  for (const item of items) if (predicate(item)) return true;
  return false;
}

/** Is a loop fair to a group? Of each moment: whether a step of it is possible, and whether it is taken. */
function isFairTo(strength: Strength, possible: readonly boolean[], taken: readonly boolean[]): boolean {
  if (strength === "" || taken.includes(true)) return true;
  return strength === "fair" ? possible.includes(false) : !possible.includes(true);
}

test("random refinements with fairness: what is found wrong is, and where nothing is, no short loop is wrong", async () => {
  const seed = Number(process.env.EVERYSTEP_SEED ?? 1994);
  const count = Number(process.env.EVERYSTEP_RUNS ?? 200);
  console.log(`fair refinement: seed ${seed}, ${count} pairs`);
  const random = new Random(seed);
  const strength = (): Strength => STRENGTHS[random.below(3)] ?? "";
  const outcomes = { holds: 0, fails: 0 };
  for (let run = 0; run < count; run++) {
    const edges = Array.from({ length: 1 + random.below(5) }, (): Edges[number] => [random.below(4), random.below(4)]);
    const [theirs, choosing, going] = [
      random.below(2) === 0 ? "fair" : "strongly fair",
      strength(),
      strength(),
    ] as const;
    const isViolated = some(loops(edges, 10), (loop) => {
      const isFairHere =
        isFairTo(
          going,
          loop.map(({ next }) => next !== undefined),
          loop.map(({ by }) => by === "go"),
        ) &&
        edges.every(([p, q]) => {
          const possible = loop.map(({ t, next }) => t === p && next === undefined);
          return isFairTo(
            choosing,
            possible,
            loop.map(({ by }) => by === `${p} ${q}`),
          );
        });
      const isFairThere = edges.every(([p, q]) => {
        const possible = loop.map(({ t }) => t === p && p !== q);
        return isFairTo(
          theirs,
          possible,
          loop.map(({ t, next, by }) => t === p && next === q && by === "go"),
        );
      });
      return isFairHere && !isFairThere;
    });
    const engine: CheckOptions = run % 5 === 0 ? {} : { engine: "reference" };
    const { status } = await refined(halves(edges, choosing, going), graph(edges, theirs), engine);
    const about = JSON.stringify({ seed, run, edges, theirs, choosing, going });
    if (status === "holds") expect(isViolated, about).toBe(false);
    else expect([status, isViolated], about).toEqual(["fails", true]);
    outcomes[isViolated ? "fails" : "holds"] += 1;
  }
  expect(Math.min(outcomes.holds, outcomes.fails)).toBeGreaterThan(count / 10);
});
