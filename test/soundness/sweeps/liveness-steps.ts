import { expect } from "vitest";
import { present } from "../../../src/core/base/present.js";
import type { Datum } from "../../../src/core/contracts/datum.js";
import type { EngineUsed } from "../../../src/core/contracts/result.js";
import { check } from "../../../src/features/assembly/check.js";
import { seeded } from "../../support/mutations.js";
import { modelOf } from "../thresholds/checker.js";
import { checkAndKeepGraph, confirmedStatus, textOf } from "./liveness-checks.js";
import {
  constrained,
  declarationsOf,
  drawModes,
  expectGroups,
  expectVerdicts,
  type Mode,
  NO_TARGET,
  ofActors,
  STATE_ATOMS,
  tableOf,
} from "./liveness-modes.js";
import { parseClaim, range, type System, verdictOf } from "./liveness-oracle.js";
import { casesOf, digitOf, drawSymmetric, permuteState, STATES } from "./liveness-symmetric.js";
import { STRENGTHS } from "./liveness-systems.js";

/* Fairness and temporal claims of `.steps`, through whole checks. */

/** `#` stands for the number of the declaration. */
const ACTION = "action A#(i in 0..1) { Move(#, i) }";
const PROCESS = "process A#(i in 0..1) { run: Move(#, i)  goto run }";
const LABELS = `process A#(i in 0..0) {
  low: Move(#, i)  if x < 2 { goto low }
  high: Move(#, i)  if x < 2 { goto low } else { goto high }
}`;
const EACH = [ofActors(0, 1), ofActors(2, 3)];

const DECLARATIONS = declarationsOf([
  { text: `fair ${ACTION}`, groups: EACH },
  { text: `fair ${ACTION}`, groups: EACH },
  { text: `fair ${PROCESS}`, groups: EACH },
  { text: `fair ${PROCESS}`, groups: EACH },
  { text: `${ACTION} fairness weak: A#(_)`, groups: [() => true] },
  {
    text: `${ACTION} fairness weak(i in 0..1): A#(i).left or A#(1 - i).right`,
    groups: [ofActors(0, 3), ofActors(1, 2)],
  },
  { text: `${PROCESS} fairness weak: A#(_).right  fairness weak: A#(1)`, groups: [ofActors(1, 3), ofActors(2, 3)] },
  {
    text: `${ACTION} fairness weak(i in 0..1): A#(_) when x mod 2 == i`,
    groups: [({ from }) => from % 2 === 0, ({ from }) => from % 2 === 1],
  },
  {
    text: `${ACTION} fairness weak(v in 0..3): A#(_) when x' == v`,
    groups: range(4).map(
      (v) =>
        ({ to }) =>
          to === v,
    ),
  },
  { text: `${ACTION} fairness weak: A#(_) when taken A#(1)`, groups: [ofActors(2, 3)] },
  {
    text: `${LABELS} fairness weak: A#(0).low  fairness weak: A#(0).left when A#(0) at high`,
    groups: [({ from }) => from < 2, ({ from, actor }) => from >= 2 && actor === 0],
    actors: 2,
  },
]);

const STEP_ATOMS: Readonly<Record<string, string>> = {
  a: "(x' != x + 1)",
  b: "(x' == 2)",
  t: "(taken A#(0))",
  u: "(taken A#(0) and x' > x)",
};

/** The fairness of `Rise`. */
const REFINEMENTS = ["[]<>(s => tAbstract)", "[]<>s => []<>tAbstract"];

function abstractSpec(name: string, isStrong: boolean): string {
  return `spec ${name}  var y: 0..3 = any
    action Jump(v in 0..3) { y := v }
    ${isStrong ? "strongly" : ""} fair action Rise { when y < 2  y := 2 }`;
}

function modelWith(declarations: typeof DECLARATIONS, modes: readonly Mode[], constraint: string) {
  const files: Record<string, string> = {};
  const claims = modes.map(({ meaning, declaration }, g) => {
    if (REFINEMENTS.includes(meaning)) {
      files[`p${g}.steps`] = abstractSpec(`P${g}`, meaning === REFINEMENTS[1]);
      return `refines P${g} from "p${g}.steps" with { y = if g == ${g} then x else 3 }`;
    }
    const atomText = (atom: string): string => STEP_ATOMS[atom]?.replace("#", `${declaration}`) ?? atom;
    return `property P${g}: g == ${g} => ${textOf(parseClaim(meaning), "steps", atomText)}`;
  });
  const declared = declarations.map(({ text, strength }, at) =>
    text
      .replaceAll("#", `${at}`)
      .replaceAll("weak", strength)
      .replace(/^fair /, strength === "weak" ? "$&" : "strongly $&"),
  );
  files["m.steps"] = `spec Modes
    const Table = [${tableOf(modes)}]
    var g: 0..${modes.length - 1} = any
    var x: 0..3 = 0
    ${Object.entries(STATE_ATOMS)
      .map(([atom, values]) => `def ${atom} = x in {${values}}`)
      .join("\n")}
    def Go(unit) { let y = (Table[4 * g + x + 1] div unit) mod 5  when y != ${NO_TARGET}  x := y }
    def Move(k, j) {
      when g mod ${declarations.length} == k
      either left { Go(1 + 24 * j) } or right { Go(5 + 120 * j) }
    }
    done when true
    ${[...declared, ...claims, constraint].join("\n")}`;
  return modelOf(files);
}

export async function sweepSteps(engine: EngineUsed["name"]): Promise<void> {
  const claims = [
    ...[...REFINEMENTS, ...REFINEMENTS, "<>p", "[]<>p", "<>[]q", "p ~> q", "[]<>p => []<>q", "<>p <=> []<>r"],
    ...["[]<>t", "t ~> u", "<>[]~u", "[](t => p)", "[]<>~t", "[](p => q U r)", "a U p", "a ~> b"],
  ];
  const modes = drawModes(DECLARATIONS, claims);
  const model = modelWith(DECLARATIONS, modes, "");
  const checked = await checkAndKeepGraph(model, { engine });
  expect(checked.result.engine.name).toBe(engine);
  expectGroups(checked, modes);
  expectVerdicts(checked, modes, {});
}

export async function sweepStepsWithConstraint(engine: EngineUsed["name"]): Promise<void> {
  const declarations = DECLARATIONS.slice(0, 2);
  const claims = ["[]~(q & ~p)", "[]<>p", "[]a", "<>[]~q", "s U p"].flatMap((claim) => [claim, claim]);
  const modes = constrained(drawModes(declarations, claims));
  const model = modelWith(declarations, modes, "constraint Bound: g mod 2 == 0 or x != 3");
  expect(modes.map(({ system, meaning }) => verdictOf(system, meaning))).toContain("prefix");
  const checked = await checkAndKeepGraph(model, { engine });
  expect(checked.result.engine.name).toBe(engine);
  expectGroups(checked, modes);
  expectVerdicts(checked, modes, { holds: "undecided" });
}

/**
 * Returns a system of one orbit, so that only labels distinguish its steps. The claim holds with action 0 alone, and
 * has the wanted verdict with a second action.
 */
function symmetricWith(claim: string, verdict: string, second: number): System {
  const isTrue: System["isTrue"] = (atom, state, step) => {
    const digit = digitOf(state, Number(atom.charAt(1)));
    if (atom.startsWith("a")) return digitOf(step?.to ?? state, Number(atom.charAt(1))) !== digit;
    return digit === (atom.startsWith("p") ? 1 : 2);
  };
  const plan = { used: [5], links: [0, second].map((actor) => ({ from: 0, to: 0, actor })) };
  const first = present(casesOf(claim)[0]);
  for (const random = seeded(second); ;) {
    const system = { ...drawSymmetric(random, plan, STRENGTHS), isTrue };
    const weak = { ...system, steps: system.steps.filter(({ actor }) => actor < 3), groups: system.groups.slice(0, 3) };
    if (verdictOf(weak, first) === "holds" && verdictOf(system, first) === verdict) return system;
  }
}

export async function sweepStepsWithSymmetry(engine: EngineUsed["name"]): Promise<void> {
  const modes = ["[]<>p# => []<>(p# & a#)", "q# ~> a#"].flatMap((claim, at) =>
    ["holds", "lasso"].map((verdict) => ({ claim, verdict, system: symmetricWith(claim, verdict, at + 1) })),
  );
  // A rule is a step of member 0. The spec applies it to all orders of the members.
  const rules = modes.flatMap(({ system }) =>
    range(3).map((action) =>
      system.steps
        .filter(({ from, actor }) => actor === 3 * action && from <= permuteState(from, 3))
        .map(({ from, to }) => from * STATES + to),
    ),
  );
  const atoms: Readonly<Record<string, string>> = { p: "(f[m] == 1)", q: "(f[m] == 2)", a: "(f'[m] != f[m])" };
  const claims = modes.map(({ claim }, g) => {
    if (g < 2) return `refines P${g} from "p${g}.steps" with { y = {m in M: g == ${g} and f[m] == 1} }`;
    const formula = textOf(parseClaim(claim.replaceAll("#", "")), "steps", (atom) => present(atoms[atom]));
    return `property P${g}: forall m in M: g == ${g} => ${formula}`;
  });
  const abstract = `type M = symmetric 3  var y: set of M = any
    action Jump { pick some in powerset(M) { y := some } }
    fairness strong(m in M): Jump when m in y and m not in y'`;
  const model = modelOf({
    "p0.steps": `spec P0 ${abstract}`,
    "p1.steps": `spec P1 ${abstract}`,
    "m.steps": `spec Orbits
      type M = symmetric 3
      const Rules: seq of set of int = [${rules.map((each) => `{${each}}`)}]
      var g: 0..${modes.length - 1} = any
      var f: M -> 0..2 = any
      init { when range(f) == {0, 1, 2} }
      def Move(k, a) {
        pick b in M \\ {a} { pick c in M \\ {a, b} {
          let key = f[a] + 3 * f[b] + 9 * f[c]
          pick r in {rule in Rules[3 * g + k + 1]: rule div 27 == key} {
            f[a] := r mod 3  f[b] := (r div 3) mod 3  f[c] := (r div 9) mod 3
          }
        } }
      }
      fair action Weak(m in M) { Move(0, m) }
      strongly fair action Strong(m in M) { Move(1, m) }
      action Unfair(m in M) { Move(2, m) }
      done when true
      ${claims.join("\n")}`,
  });
  const stateOf = ([, f]: readonly Datum[]): number =>
    (f as Extract<Datum, { function: unknown }>).function.reduceRight(
      (higher, [, digit]) => 3 * higher + Number(digit),
      0,
    );
  const result = await check(model, { engine, continue: true });
  expect(result).toMatchObject({ engine: { name: engine }, symmetry: { permutations: 6, unreduced: undefined } });
  const actual = modes.map(({ system, claim }, g) =>
    confirmedStatus(
      present(result.claims.find(({ name }) => name === `P${g}`)),
      system,
      casesOf(claim).join(" & "),
      stateOf,
    ),
  );
  expect(actual).toEqual(modes.map(({ verdict }) => verdict));
}
