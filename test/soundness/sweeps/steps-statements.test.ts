import { expect, test } from "vitest";
import {
  anyOf,
  type Block,
  CONSTRUCTS,
  DECLARATIONS,
  inTurn,
  LEAVES,
  MODULUS,
  type Noted,
  note,
} from "./steps-statements-oracle.js";
import { compileAsIfLarge, forPairs, modelOfSweep, type Sweep, sweep, watchContinuations } from "./steps-sweep.js";
import { range } from "./steps-types-oracle.js";
import { between, isSame, seq } from "./steps-values-oracle.js";

const STATES = forPairs([0, 1, 2], [4, 9], (x, h, turn): Noted => ({ x, h, c: seq([0, 0, 2].slice(0, turn)) }));
const SINGLE = Object.values(CONSTRUCTS).map((construct) => construct(["Note(1)", note(1)], "inner"));

function spaceOf(rows: readonly Block[], claims = ""): Sweep<Noted> {
  return {
    variables: { x: range(0, 2), h: range(0, MODULUS - 1) },
    declarations: `${DECLARATIONS}\n${claims}`,
    rows,
    states: STATES,
  };
}

/** Also stops the code after some of its branches, which must leave no trace. */
function sweepAndStop(space: Sweep<Noted>, model = modelOfSweep(space)): void {
  const machine = sweep(space, model);
  for (const state of STATES.slice(-1)) {
    const all = machine.successors(state);
    for (let limit = 1; limit < all.length; limit += 3) expect(machine.successors(state, limit).length).toBe(limit);
    expect(machine.successors(state)).toEqual(all);
  }
}

test.each(Object.entries(CONSTRUCTS))(
  "each statement within `%s` has its branches, also with join points",
  (name, construct) => {
    const nested = [...SINGLE, ...(name === "for" ? LEAVES : [])].map((inner) => construct(inner, "outer"));
    const space = spaceOf(nested.map(([text, run]) => [`${text} Note(3)`, inTurn(run, note(3))]));
    const [model, continuations] = [modelOfSweep(space), watchContinuations()];
    sweepAndStop(space, model);
    const usual = continuations();
    compileAsIfLarge();
    sweepAndStop(space, model);
    // `either`, `pick` and `receive` get one each.
    expect(continuations() - usual).toBeGreaterThanOrEqual(usual + 3);
  },
);

test.each<[string, number, Block]>([
  ["has grown large", 9, ["either { Note(1) } or { Note(2) }", anyOf(note(1), note(2))]],
  ["has over 100 choices", 103, ["pick i in {1} { Note(i) }", note(1)]],
])("a step that %s gets join points", (_, count, [text, run]) => {
  const continuations = watchContinuations();
  const row: Block = [
    `let first = x\n${"Choose\n".repeat(count)} Note(first)`,
    inTurn(...between(1, count).map(() => run), note(2)),
  ];
  sweep({ ...spaceOf([row], `def Choose { ${text} }`), states: STATES.slice(-1) });
  expect(continuations()).toBeGreaterThan(0);
});

test("`enabled` and `taken` of each statement follow from its branches", () => {
  const rows = [...SINGLE, ...LEAVES].map(
    ([text, run]): Block => [`${text} assert h mod 5 > 1`, inTurn(run, (state) => [state.h % 5 > 1 ? state : "error"])],
  );
  const claims = rows.map((_, at) => `reachable E${at}: enabled A${at}  step invariant T${at}: not taken A${at}`);
  const machine = sweep(spaceOf(rows, claims.join("\n")));
  const isEqual = (one: Noted, other: Noted | "error") =>
    other !== "error" && one.h === other.h && isSame(one.c, other.c);
  const truths = new Set<boolean>();
  for (const state of STATES) {
    const branches = rows.map(([, run]) => run(state));
    const verdicts = (kind: number, truth: boolean, isWanted: (next: Noted) => boolean) => {
      const found = branches.map((all) => all.some((next) => next !== "error" && isWanted(next)));
      for (const isFound of found) truths.add(isFound);
      return Object.fromEntries(found.flatMap((isFound, at) => (isFound ? [[`${kind}.${at}`, truth]] : [])));
    };
    expect(machine.check(state).verdicts).toEqual(verdicts(1, true, () => true));
    const taken = branches
      .flat()
      .map((after) => verdicts(3, false, (next) => isEqual(next, after) && !isEqual(next, state)));
    expect(machine.successors(state).map((branch) => branch.verdicts)).toEqual(taken);
  }
  expect(truths.size).toBe(2);
});
