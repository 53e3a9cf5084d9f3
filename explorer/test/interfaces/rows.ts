import { present } from "../../../src/core/base/present.js";
import { rewriteModule } from "../../../src/features/assembly/tla/index.js";

/*
 * The inputs of the comparison. So that each interface can take them, all have a step `Step` that flips `on`, and a
 * claim `Safe` that is expected to hold.
 */

export interface Row {
  readonly name: string;
  /**
   * What keeps a verdict from being *holds*. The `text` says more than one model does, or a claim is `false`: then
   * nothing passes. A `search` can miss what a proof covers, and runs never claim to cover all.
   */
  readonly kind: "right" | "false" | "text" | "search";
  /** The file of the source that has this cause. */
  readonly cause?: string;
  /** The first is the spec. */
  readonly files: Readonly<Record<string, string>>;
  /** The value of `--env`. */
  readonly env?: string;
}

const STEP = "action Step { on := not on }";

function steps(claims: string, { step = STEP, model = "m", bounds = "", others = {} } = {}): Row["files"] {
  const text = `spec M\nvar on: bool = false\n// @answer\n${step}\n${claims}\n`;
  return { "m.steps": `${text}model ${model} { ${bounds}holds Safe }\nrun r { Step }\n`, ...others };
}

/** It is finite, because `grade` and `mutate` ignore the bounds of a model. */
const COUNTING = { step: "fair action Step { on := not on  n := (n + 1) mod 9 }", bounds: "bounded numbers 3  " };

const FLIPS = "VARIABLE on\nStep == on' = ~on\nSpec == on = FALSE /\\ [][Step]_on";
const TYPED = "Safe == on \\in BOOLEAN";

function tla(units: string, config = "INVARIANT Safe", others = {}): Row["files"] {
  const text = `---- MODULE M ----\n${units}\n====\n`;
  return { "M.tla": text, "M.cfg": `SPECIFICATION Spec\n${config}\n\\* @everystep holds Safe\n`, ...others };
}

const LOOP = "Step: while (TRUE) { on := ~on; x := 1 }";
const pluscal = (body = `{ ${LOOP} }`): string => `(* --algorithm M { variables on = FALSE, x = 0; ${body} } *)`;

/** Returns a translated algorithm without its checksums, after an edit. */
function edited(old: string, text: string): Row["files"] {
  const files = tla(`${pluscal()}\n\\* BEGIN TRANSLATION\n\\* END TRANSLATION\nSafe == x # 2`);
  const { module } = present(rewriteModule(present(files["M.tla"])).rewritten);
  return { ...files, "M.tla": module.replace(/ \(chksum.*/, "").replace(old, text) };
}

/** A module whose step also sets `x`. */
const withX = (next: string, subscript = "<<on, x>>"): string =>
  `VARIABLES on, x\nStep == on' = ~on /\\ ${next}\nSpec == on = FALSE /\\ x = 0 /\\ [][Step]_${subscript}`;

const SIZES = "const N = 2\ninvariant Safe: not on or N != ";
const TLA_SIZES = `CONSTANT N\n${FLIPS}\nSafe == ~on \\/ N # `;
const SETS = "CONSTANT N = 2 INVARIANT Safe\n\\* @everystep with N in {2, 3, 4}";
const TWINS = `process (P = 1) { ${LOOP} } process (Q = 2) { cs: skip } process (R = 3) { cs: skip }`;
const BITWISE = "---- MODULE Bitwise ----\nLOCAL INSTANCE Naturals\nshiftR(n, pos) == n\n====";

export const ROWS: readonly Row[] = [
  { name: "steps: a true claim", kind: "right", files: steps("invariant Safe: on or not on") },
  { name: "steps: a false claim", kind: "false", files: steps("invariant Safe: not on") },
  { name: "steps: values that all hold", kind: "right", files: steps(`${SIZES}5`, { model: "m with N in 2..4" }) },
  { name: "steps: a value that fails", kind: "false", files: steps(`${SIZES}3`, { model: "m with N in 2..4" }) },
  {
    name: "steps: a swallowed line",
    kind: "text",
    cause: "src/core/base/soft-breaks.ts",
    files: steps("invariant Safe: on or not on // and\vinvariant Off: not on"),
  },
  {
    name: "steps: a swallowed line in a refined spec",
    kind: "search",
    cause: "src/core/language/compile-warnings.ts",
    files: steps('refines Safe from "a.steps"', {
      others: { "a.steps": "spec Safe\nvar on: bool = false\naction Step {\n// if\vwhen not on\non := not on }" },
    }),
  },
  {
    name: "steps: a prime without effect",
    kind: "text",
    cause: "src/core/language/lower/kept-values.ts",
    files: steps("step invariant Safe: let old = on: old' == old"),
  },
  {
    name: "steps: a property under a constraint",
    kind: "search",
    files: steps("var n: 0..3 = 0\nconstraint Few: n < 2\nproperty Safe: eventually n == 9", {
      step: "fair action Step { on := not on  n := min(n + 1, 3) }",
    }),
  },
  {
    name: "steps: accepted bounds",
    kind: "right",
    files: steps("var n: int = 0\ninvariant Safe: n >= 0", COUNTING),
  },
  {
    name: "steps: no initial state",
    kind: "search",
    files: steps("var n: 0..1 = 1\nconstraint Few: n < 1\ninvariant Safe: n == 1"),
  },
  {
    name: "steps: an induction of too many states",
    kind: "search",
    files: steps("var big: 1..9 -> 0..99 = [_: 0]\ninductive invariant Safe: big[1] != 7 or big[2] != 7 or on"),
  },
  {
    name: "steps: a bug between ticks",
    kind: "search",
    cause: "src/features/time/half-ticks/violation.ts",
    files: steps("var isLate: bool = false\nvar t: time = now\ninvariant Safe: not isLate", {
      step: `${STEP}\naction Slip { when now > t and now < t + 1  isLate := true }`,
    }),
  },
  {
    name: "steps: a count of whole ticks",
    kind: "search",
    cause: "src/features/time/half-ticks/doubt.ts",
    files: steps("var t: time = now\nvar age: 0..3 = 0\ninvariant Safe: age != 1 or now >= t + 1", {
      step: `${STEP}\naction Slip { age := min(now - t, 3) }`,
    }),
  },
  {
    name: "steps: a bug in thirds of a tick",
    kind: "search",
    files: steps("var t: time = now\nvar last: time = now\nvar n: 0..2 = 0\ninvariant Safe: n < 2", {
      step: `${STEP}\naction Slip { when n < 2 and now > last and now < t + 1  last := now  n += 1 }`,
    }),
  },
  {
    name: "steps: a failed step that stops time",
    kind: "false",
    cause: "src/core/verdict/grant-holds.ts",
    files: steps("var t: time = now\ninvariant Safe: now < t + 3", {
      step: `${STEP}\naction Slip within 1 { assert false }`,
    }),
  },
  {
    name: "steps: a fair step that copies an old instant",
    kind: "search",
    cause: "src/features/time/copies.ts",
    files: steps("var a: time = now - 1\nvar b: time = now - 2\nvar n: 0..1 = 0\nproperty Safe: eventually n == 1", {
      step: `${STEP}\nfair action Slip { either { let old = a  a := b  b := old } or { n := 1 } }`,
    }),
  },
  { name: "TLA+: a true claim", kind: "right", files: tla(`${FLIPS}\n${TYPED}`) },
  { name: "TLA+: a false claim", kind: "false", files: tla(`${FLIPS}\nSafe == ~on`) },
  { name: "TLA+: values that all hold", kind: "right", files: tla(`${TLA_SIZES}5`, SETS) },
  { name: "TLA+: a value that fails", kind: "false", files: tla(`${TLA_SIZES}3`, SETS) },
  {
    name: "TLA+: two versions that hold",
    kind: "right",
    cause: "src/check/decide/decide.ts",
    files: edited("x' = 1", "x' = 3"),
  },
  {
    name: "TLA+: an algorithm that fails, and a translation that holds",
    kind: "false",
    cause: "explorer/worker/proof.ts",
    files: edited("x := 1", "x := 2"),
  },
  {
    name: "TLA+: a translation that fails, and an algorithm that holds",
    kind: "false",
    files: edited("x' = 1", "x' = 2"),
  },
  { name: "TLA+: a swallowed line", kind: "text", files: tla(`${FLIPS}\n${TYPED} \\* and\v/\\ ~on`) },
  {
    name: "TLA+: a misspelt constant",
    kind: "text",
    cause: "src/tla/modules/constants.ts",
    files: tla(`${FLIPS}\nLimit == 2\nSafe == ~on \\/ Limit # 3`, "CONSTANT Limitt = 3 INVARIANT Safe"),
  },
  {
    name: "TLA+: a subscript without a variable that a step reads",
    kind: "text",
    cause: "src/tla/engine/notes/subscript.ts",
    files: tla(`${withX("x = 0 /\\ x' = 0", "on")}\n${TYPED}`),
  },
  {
    name: "TLA+: a subscript without a variable that a claim reads",
    kind: "text",
    cause: "src/tla/engine/notes/subscript.ts",
    files: tla(`${withX("x' = 0", "on")}\nSafe == x = 0`),
  },
  {
    name: "TLA+: a number that does not fit",
    kind: "text",
    cause: "src/tla/library/data/errors.ts",
    files: tla(`EXTENDS Json\n${FLIPS}\nSafe == on \\/ JsonDeserialize("n.json").n = 1`, undefined, {
      "n.json": '{"n": 4294967297}',
    }),
  },
  {
    name: "TLA+: a misspelt variable of the environment",
    kind: "text",
    cause: "src/node/data-variables.ts",
    files: tla(`EXTENDS IOUtils\n${FLIPS}\nSafe == on => "DATA_MODE" \\notin DOMAIN IOEnv`),
    env: "DATA_MOOD=fast",
  },
  {
    name: "TLA+: a dropped option of PlusCal",
    kind: "text",
    cause: "src/tla/pluscal/errors.ts",
    files: tla(`\\* PlusCal options (wf, sf)\n${pluscal()}\n${TYPED}`),
  },
  {
    name: "TLA+: code behind an algorithm",
    kind: "text",
    cause: "src/tla/pluscal/errors.ts",
    files: tla(`${pluscal(`{ ${LOOP} } } process (Q = 2) { b: assert FALSE }`)}\n${TYPED}`),
  },
  {
    name: "TLA+: a renamed label",
    kind: "text",
    cause: "src/tla/engine/notes/renamings.ts",
    files: tla(`${pluscal(TWINS)}\nSafe == ~(pc[2] = "cs" /\\ pc[3] = "cs")`),
  },
  {
    name: "TLA+: a random sample",
    kind: "search",
    cause: "src/tla/engine/notes/samples.ts",
    files: tla(`EXTENDS Naturals, TLC\n${withX("x' = IF x = 0 THEN RandomElement(1..9999) ELSE x")}\nSafe == x >= 0`),
  },
  {
    name: "TLA+: no fair behaviour",
    kind: "search",
    cause: "src/check/temporal/assumed-fairness.ts",
    files: tla(`${withX("x' = x")} /\\ WF_x(x' = 7)\nSafe == <>(x = 1)`, "PROPERTY Safe"),
  },
  {
    name: "TLA+: a view that is not exact",
    kind: "search",
    cause: "src/tla/engine/views/exact-view.ts",
    files: tla(`EXTENDS Naturals\n${withX("x' = x + 1")}\nSafe == x < 9999999\nSeen == on`, "INVARIANT Safe VIEW Seen"),
  },
  {
    name: "TLA+: a loop that only a view closes",
    kind: "search",
    files: tla(
      `EXTENDS Naturals\n${withX("x' = x + 1")} /\\ WF_on(Step)\nSafe == <>(x = 5)\nSeen == on`,
      "PROPERTY Safe VIEW Seen",
    ),
  },
  {
    name: "TLA+: a set beyond our limit",
    kind: "search",
    cause: "src/core/contracts/remarks/gap.ts",
    files: tla(`EXTENDS Naturals, Sequences\n${FLIPS}\nSafe == on => Len([n \\in 1..99999999 |-> on]) > 0`),
  },
  {
    name: "TLA+: an edited community module",
    kind: "text",
    cause: "src/tla/modules/overrides.ts",
    files: tla(`EXTENDS Bitwise\n${FLIPS}\nSafe == on \\/ shiftR(8, 1) = 4`, undefined, { "Bitwise.tla": BITWISE }),
  },
];
