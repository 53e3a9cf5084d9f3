import { expect, test } from "vitest";
import { present } from "../../../src/core/base/present.js";
import { Unsupported } from "../../../src/core/contracts/language/unsupported.js";
import { tla } from "../../../src/features/assembly/tla/language.js";
import type { TermOf } from "../../../src/tla/evaluate/index.js";
import { isSumOrUnion } from "../../../src/tla/evaluate/symmetry/folds.js";
import { resolve } from "../../../src/tla/evaluate/unfold.js";
import { Instance, STATE } from "../../support/compiled.js";
import { inModes, MEMOISED, orError, PLAIN, Run, SCRATCH } from "./tla-engines.js";
import { evaluate } from "./tla-oracle.js";
import { claimsOf, fill, list, Space, textOfState } from "./tla-space.js";
import { NO_VALUE, renamed, textOf, type Value } from "./tla-values-oracle.js";

/*
 * A search trusts SYMMETRY in each evaluation without an event. So there has to be one unless each permuted state gives
 * the permuted result.
 */

const definitions = String.raw`
  P == {a, b, c}
  Busy == {p \in P : n[p] > 0}
  Rows == {[id |-> p, load |-> n[p]] : p \in P}
  Pick(S) == CHOOSE e \in S : TRUE
  Leader == Pick(P)
  IsSecond[p \in P] == p = b
  Larger(u, v) == IF u > v THEN u ELSE v
  RECURSIVE Reduce(_, _)
  Reduce(Op(_, _), S) == IF S = {} THEN 0 ELSE LET e == Pick(S) IN Op(e, Reduce(Op, S \ {e}))
  RECURSIVE Picks(_, _)
  Picks(S, T) == IF S = {} THEN 0 ELSE n[Pick(S)] + Picks(T, {})`;

const space = new Space({
  variables: { n: "[P -> 0..1]" },
  modelValues: ["a", "b", "between", "c", "none"],
  definitions,
  extended: "FiniteSetsExt, SequencesExt, BagsExt, Apalache",
  units: "Perms == Permutations(P)",
  config: "SYMMETRY Perms",
});

const PERMUTATIONS = ["acb", "bac", "bca", "cab", "cba"].map(([a = "", b = "", c = ""]) => ({ a, b, c }));

/** By state: the index of its image under each permutation. */
const IMAGES = space.states.map(([n]) =>
  PERMUTATIONS.map((names) => space.states.map(textOfState).indexOf(textOf(renamed(present(n), names)))),
);

function resultsOf(formula: string): { readonly text: string; readonly isSymmetric: boolean }[] {
  const term = space.termOf(formula);
  const values = space.states.map((now): Value => {
    try {
      return evaluate(term, { now });
    } catch (error) {
      if (error === NO_VALUE) return "error";
      throw error;
    }
  });
  const texts = values.map(textOf);
  return values.map((value, state) => ({
    text: textOf(value),
    isSymmetric: PERMUTATIONS.every(
      (names, at) => textOf(renamed(value, names)) === texts[present(IMAGES[state]?.[at])],
    ),
  }));
}

/** Each combines an element `p` with the result `r` so far. */
const FOLDS = list`
  FoldSet(LAMBDA p, r : ?, 0, P); ApaFoldSet(LAMBDA r, p : ?, 0, P);
  FoldFunctionOnSet(LAMBDA p, r : ?, 0, [q \in P |-> q], P); FoldBag(LAMBDA r, p : ?, 0, [q \in P |-> 2 - n[q]]);
  MapThenFoldSet(LAMBDA p, r : ?, 0, LAMBDA q : q, Pick, P);
  FoldSet(LAMBDA e, r : LET p == e[1] IN ?, 0, P \X {1, 2}); Reduce(LAMBDA p, r : ?, P);
  LET f[S \in SUBSET P] == IF S = {} THEN 0 ELSE LET p == Pick(S) r == f[S \ {p}] IN ? IN f[P]`;

const HARMLESS = [
  ...fill(FOLDS, list`r + n[p]; Larger(r, n[p])`),
  ...list`
    Busy; Cardinality(Busy); Pick({n[p] : p \in P}); {CHOOSE q \in P : q = p : p \in Busy}; <<none, n>>;
    (CHOOSE r \in Rows : \A p \in P : n[p] <= r.load).load; SetToSeq({n[p] : p \in P})`,
];

const BREAKING = [
  ...fill(FOLDS, list`2 * r + n[p]; r + (r * n[p] + 1); IF r = 0 THEN r + (n[p] + 1) ELSE r`),
  ...fill(
    FOLDS.slice(0, 2),
    list`
      n[p]; (r + n[p]) + r; n[p] - r; IF n[p] = 0 THEN r + 1 ELSE 0; IF n[p] = 0 THEN 0 ELSE r + 1;
      r + Larger(r, n[p]); LET d == r + n[p] IN r + d; r + (IF n[p] = 1 THEN 1100000000 ELSE -1100000000);
      Larger(r, n[p]) + 0 * (1 \div (r + n[p]))`,
  ),
  ...list`
    MapThenFoldSet(LAMBDA k, r : k, 0, LAMBDA p : n[p], LAMBDA S : SetToSeq(S)[1], P);
    FoldSet(LAMBDA p, r : r + (2 * n[p] - 1) * 1800000000, -900000000, P);
    LET d == {b} IN IF Cardinality(Busy) = 1 THEN Busy = d ELSE d \subseteq Busy; Pick(Busy \cup {between});
    Busy \in {S : S \in IF Busy = {} THEN {} ELSE {T \in SUBSET P : b \in T}}; n[b]; n[Leader]; Busy \cap {a, b};
    \E p \in Busy : IsSecond[p]; \E p \in Busy : p = c; LET d == {b} IN Busy = d; Larger(n[a], 0);
    LET Has(S) == Busy = S IN Has({a} \cup {b}); Pick(Busy); Pick(Rows).load; (CHOOSE r \in Rows : TRUE).load;
    (CHOOSE r \in Rows : r.load = 1).id; Pick({<<p>> : p \in Busy}); Pick(SUBSET Busy \ {{}});
    CHOOSE p \in P : 1 \div n[p] = 1; SetToSeq(Busy); {ToString(p) : p \in Busy};
    FoldSet(LAMBDA p, r : p, none, Busy); Picks(Busy, P); Picks(P, {});
    FoldFunctionOnSet(LAMBDA k, r : k + 1, 0, n, P); \E p \in Busy : <<p>> \in {q \in Seq(P) : q[1] # b};
    MapThenFoldSet(LAMBDA k, r : k, 0, LAMBDA p : n[p], LAMBDA S : CHOOSE p \in S : p # a \/ S = {a}, P);
    LET f[k \in 0..1] == IF k = 0 THEN n[b] ELSE f[0] IN f[1]; LET d == Pick(Busy) IN Reduce(LAMBDA p, r : d, P)`,
];

test("an evaluation has an event if a permutation changes its result, and none if its form rules that out", () => {
  const formulas = [...HARMLESS, ...BREAKING];
  const expected = formulas.map(resultsOf);
  expect(formulas.filter((_, at) => expected[at]?.every(({ isSymmetric }) => isSymmetric))).toEqual(HARMLESS);
  inModes(space, space.modelOf([], formulas).spec, [PLAIN, MEMOISED, SCRATCH], (run) => {
    const watch = present(run.machine.watch);
    for (const [at, formula] of formulas.entries()) {
      const code = run.machine.evaluator.value(run.formula(at));
      run.forEachState((state) => {
        const { text, isSymmetric } = present(expected[at]?.[state]);
        const { events } = watch;
        const found = orError(() => run.textOf(code()));
        run.compare(formula, found, text);
        const outcome = watch.events > events ? "an event" : "no event";
        if (at < HARMLESS.length) run.compare(formula, outcome, "no event");
        if (!isSymmetric && text !== "error") run.compare(formula, outcome, "an event");
      });
    }
  });
});

test("a kept truth repeats its event on each step", () => {
  const wider = new Space({ ...space.options, variables: { n: "[P -> 0..1]", k: "0..1" } });
  const formulas = list`
    n[b] = 1; n[b] = 1 /\ k' = k; k' = n[b]; \E p \in P \ {b} : n'[p] = k; \A p \in P : p = a => n[p] = 0`;
  inModes(wider, wider.modelOf([], formulas).spec, [MEMOISED, SCRATCH], (run) => {
    const { evaluator, next, watch } = run.machine;
    for (const [at, formula] of formulas.entries()) {
      const code = evaluator.truth(run.formula(at));
      run.forEachState(() => {
        for (const state of run.states.slice(0, 2)) {
          const before = watch?.events;
          next.set(state);
          code();
          run.compare(formula, watch?.events === before ? "no event" : "an event", "an event");
        }
      });
    }
  });
});

test("an instance of an action that compares its argument with a name has an event in each state", () => {
  const { spec } = space.modelOf(list`\E p \in P : p = b /\ n' = [n EXCEPT ![p] = 1]`);
  inModes(space, spec, [PLAIN, MEMOISED], (run) => {
    const watch = present(run.machine.watch);
    run.forEachState(() => {
      watch.events = 0;
      expect(run.branches(1)[0]).toHaveLength(1);
      expect(watch.events).toBeGreaterThan(0);
    });
  });
});

/** Lowered code cannot count events. It is refused, or fails in each state where it would have one. */
test("lowered code decides a claim only if it cannot tell the values apart", () => {
  const outcomes = {
    decided: list`
      ToString(Cardinality(Busy)) # ""; ToString(Busy = {}) # ""; Len(SetToSeq({n[p] : p \in P})) > 0;
      ToString(<<Cardinality(Busy)>>) # ""; Pick({n[p] : p \in P}) < 2;
      (CHOOSE r \in Rows : \A p \in P : n[p] <= r.load).load < 2;
      \A p \in P : p = CHOOSE q \in Busy \cup {p} : q = p`,
    failed: list`
      Cardinality(Busy) # 2 \/ Pick(Busy) \in P; (CHOOSE r \in Rows : TRUE).load < 2;
      Cardinality(Busy) # 1 \/ Pick(Busy \cup {none}) # 0`,
    refused: fill(
      ['ToString(?) # ""'],
      list`Busy; n; {<<n, 1>>}; <<Busy>>; <<P, Busy = {}>>; IF Busy = {} THEN 0 ELSE Busy`,
    ),
  };
  const formulas = Object.values(outcomes).flat();
  const model = space.modelOf(["UNCHANGED n"], formulas, claimsOf("INVARIANT", formulas));
  const outcomeOf = (formula: string): string => {
    const claim = model.claims.findIndex(({ name }) => name === `Formula${formulas.indexOf(formula)}`);
    try {
      const lowering = present(tla.evaluating?.lowering)(model, [claim], {
        isReduced: true,
        maxNodes: 20_000,
        isOver: () => false,
      });
      const instance = new Instance(lowering.lower().compiled);
      instance.call("initial", STATE, 0);
      expect(new Set(instance.branches).size).toBe(4);
      for (const branch of instance.branches) {
        instance.all.set(present(branch.split(":")[1]).split(",").map(Number), STATE / 4);
        instance.call("checkState", STATE, 0);
      }
      return instance.verdicts.some((verdict) => verdict.endsWith("fault")) ? "failed" : `decided${instance.verdicts}`;
    } catch (error) {
      if (error instanceof Unsupported && error.message.includes("`ToString` of model values")) return "refused";
      throw error;
    }
  };
  for (const [outcome, claims] of Object.entries(outcomes))
    for (const formula of claims) expect(outcomeOf(formula), formula).toBe(outcome);
});

test("a fold counts as a union only if it adds to its result without reading it", () => {
  const folds = fill(list`FoldSet(LAMBDA p, r : ?, {}, Busy)`, list`r \cup {p}; {p} \cup r; {p} \ r; r \cup {r}; {p}`);
  const run = new Run(space, space.modelOf([], folds).spec, PLAIN);
  const context = run.machine.evaluator.plainContext();
  const found = folds.map((_, at) => isSumOrUnion(resolve(run.formula(at), context) as TermOf<"native">, context));
  expect(found).toEqual([true, true, false, false, false]);
});
