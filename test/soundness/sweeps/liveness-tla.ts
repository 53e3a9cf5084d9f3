import { expect, onTestFinished, vi } from "vitest";
import type { EngineUsed } from "../../../src/core/contracts/result.js";
import { modelOf } from "../thresholds/checker.js";
import { checkAndKeepGraph, textOf } from "./liveness-checks.js";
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
import { parseClaim, range } from "./liveness-oracle.js";

/* Fairness and temporal claims of TLA+, through whole checks. `#` stands for the number of a declaration. */

const DECLARATIONS = declarationsOf([
  { text: "\\A i \\in 0..1 : WF_vars(A(#, i))", groups: [ofActors(0, 1), ofActors(2, 3)] },
  { text: "WF_vars(\\E i \\in 0..1 : A(#, i))", groups: [() => true] },
  { text: "\\A i \\in 0..1 : WF_x(Left(#, i) \\/ Right(#, 1 - i))", groups: [ofActors(0, 3), ofActors(1, 2)] },
  {
    text: "\\A v \\in 0..3 : WF_<<g, x>>(Any(#) /\\ x' = v)",
    groups: range(4).map(
      (v) =>
        ({ to }) =>
          to === v,
    ),
  },
  {
    text: "WF_odd(Any(#)) /\\ WF_(x \\div 2)(Any(#)) /\\ WF_g(Any(#))",
    groups: [({ from, to }) => from % 2 !== to % 2, ({ from, to }) => from >> 1 !== to >> 1],
  },
  {
    text: "LET Fair(B) == WF_vars(x < 2 /\\ B) IN Fair(A(#, 0)) /\\ Fair(A(#, 1))",
    groups: range(2).map(
      (i) =>
        ({ from, actor }) =>
          from < 2 && actor >> 1 === i,
    ),
  },
  {
    text: "WF_vars(A(#, 0) \\/ (Mode(#) /\\ x = 1 /\\ Set(2)))",
    groups: [ofActors(0, 1)],
    foreign: [{ from: 1, to: 2, actor: 0 }],
  },
  { text: "WF_x(Any(#)) /\\ []<>(Mode(#) => r)", groups: [() => true], assumption: "[]<>r" },
  { text: "WF_x(A(#, 1)) /\\ <>[][~A(#, 0)]_x", groups: [ofActors(2, 3)], assumption: "<>[]~t" },
  { text: "WF_x(Any(#)) /\\ (Mode(#) /\\ s ~> q)", groups: [() => true], assumption: "s ~> q" },
]);

const STEP_ATOMS: Readonly<Record<string, string>> = { t: "<<A(#, 0)>>_vars", u: "<<A(#, 0) /\\ x' > x>>_x" };

/** Claims of the oracle for which TLA+ has a form of its own. */
const WRITTEN: Readonly<Record<string, string>> = {
  "[]<>(sEnabled => t)": "WF_vars(A(#, 0))",
  "[]<>sEnabled => []<>t": "SF_vars(A(#, 0))",
  "[]<>(sEnabled => t) => []<>q": "WF_x(A(#, 0)) => []<>q",
  "([]<>sEnabled => []<>t) => []<>q": "SF_x(A(#, 0)) => []<>q",
  "[]<>(s => tAbstract)": "Abstract!Weak",
  "[]<>s => []<>tAbstract": "Abstract!Strong",
  "<>[]~u": "<>[][A(#, 0) => x' < x]_x",
  "[]<>~sEnabled": "[]<>~ENABLED <<A(#, 0)>>_x",
  "[]<>p & []<>q": "\\A v \\in 1..2 : []<>(x \\in {v, v + 1})",
  "<>[]p | <>[]q": "\\E v \\in 1..2 : <>[](x \\in {v, v + 1})",
  "[]((s => <>q) & (~s => <>p))": "[](IF s THEN <>q ELSE <>p)",
};

const CLAIMS = [
  ...["<>p", "[]<>p", "<>[]q", "p ~> q", "[]<>p => <>[]q", "<>p <=> []<>r", "[](p => []q)", "[]<>t", "p ~> <>u"],
  ...Object.keys(WRITTEN),
];

const ABSTRACT = `---- MODULE Abs ----
EXTENDS Naturals
VARIABLE y
Rise == y < 2 /\\ y' = 2
Safe == y = 0 /\\ [][y' \\in 0..3]_y
Weak == Safe /\\ WF_y(Rise)
Strong == Safe /\\ SF_y(Rise)
====`;

function modelWith(modes: readonly Mode[], config: string) {
  const fairness = DECLARATIONS.map(({ text, strength }, at) => {
    return `(${text.replaceAll("#", `${at}`).replaceAll("WF", strength === "weak" ? "WF" : "SF")})`;
  });
  const properties = modes.map(({ claim, declaration }, g) => {
    const formula = WRITTEN[claim] ?? textOf(parseClaim(claim), "tla", (atom) => STEP_ATOMS[atom] ?? atom);
    return `P${g} == g = ${g} => (${formula.replaceAll("#", `${declaration}`)})`;
  });
  const text = `---- MODULE M ----
EXTENDS Naturals
VARIABLES g, x, odd
vars == <<g, x, odd>>
Abstract == INSTANCE Abs WITH y <- x
${Object.entries(STATE_ATOMS)
  .map(([atom, values]) => `${atom} == x \\in {${values}}`)
  .join("\n")}
Table == <<${tableOf(modes)}>>
Mode(k) == g % ${DECLARATIONS.length} = k
Set(y) == y # ${NO_TARGET} /\\ x' = y /\\ odd' = y % 2 /\\ UNCHANGED g
Go(k, unit) == Mode(k) /\\ Set((Table[4 * g + x + 1] \\div unit) % 5)
Left(k, i) == Go(k, 1 + 24 * i)
Right(k, i) == Go(k, 5 + 120 * i)
A(k, i) == Left(k, i) \\/ Right(k, i)
Any(k) == \\E i \\in 0..1 : A(k, i)
Init == g \\in 0..${modes.length - 1} /\\ x = 0 /\\ odd = 0
Spec == Init /\\ [][\\E k \\in 0..${DECLARATIONS.length - 1} : Any(k)]_vars /\\ ${fairness.join(" /\\ ")}
Bound == g % 2 = 0 \\/ x # 3
${properties.join("\n")}
====`;
  const names = modes.map((_, g) => `P${g}`).join(" ");
  return modelOf({
    "M.tla": text,
    "Abs.tla": ABSTRACT,
    "M.cfg": `SPECIFICATION Spec CHECK_DEADLOCK FALSE PROPERTY ${names} ${config}`,
  });
}

/** With the constraint, each form of fairness has only one claim. */
export async function sweepTla(
  engine: Pick<EngineUsed, "name" | "isLowered">,
  { hasConstraint = false, code = "lowering" } = {},
): Promise<void> {
  vi.stubEnv(engine.isLowered ? "EVERYSTEP_FORCE" : "EVERYSTEP_OFF", code);
  onTestFinished(() => void vi.unstubAllEnvs());
  const modes = hasConstraint
    ? constrained(drawModes(DECLARATIONS, CLAIMS.slice(0, DECLARATIONS.length)))
    : drawModes(DECLARATIONS, CLAIMS);
  const checked = await checkAndKeepGraph(modelWith(modes, hasConstraint ? "CONSTRAINT Bound" : ""), {
    engine: engine.name,
  });
  expect(checked.result.engine).toEqual(engine);
  expectGroups(checked, modes);
  expectVerdicts(checked, modes, hasConstraint ? { holds: "undecided", prefix: "undecided" } : {});
}
