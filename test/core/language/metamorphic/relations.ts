import type { CheckOptions } from "../../../../src/index.js";
import type { Draw, Needs } from "./draw.js";
import type { Change } from "./text.js";

/** Two checks of one random spec whose verdicts have to agree. */
export interface Relation {
  readonly title: string;
  /** Number of specs in a seeded run. */
  readonly specs: number;
  /** Further seeds, which show wrong verdicts of release 0.2.0. A change of the generator changes their specs. */
  readonly seeds?: readonly number[];
  readonly needs: Needs;
  /** Changes the text for the second check. */
  readonly change?: Change;
  /** Options of the first check. The second one is a full search. */
  readonly options?: (d: Draw) => CheckOptions;
  /** True if the first check may fail where the second one holds. */
  readonly isOneWay?: boolean;
}

function limit(d: Draw): CheckOptions {
  return d.form<CheckOptions>(
    ["maxStates", 8, () => ({ maxStates: 1 + d.below(d.oneOf([2, 4, 16])) })],
    ["maxDepth", 4, () => ({ maxDepth: 1 + d.below(3) })],
    ["seconds", 1, () => ({ seconds: 0 })],
    ["memory", 1, () => ({ memory: 2 ** (16 + d.below(9)) })],
    ["signal", 1, () => ({ signal: AbortSignal.abort() })],
  );
}

const DEFINITIONS = { call: 5, macro: 3, "temporal definition": 3 };
const INDUCTION = { invariant: 50, any: 4 };

const LOOPS = { "for over keys": 20, "any value": 5, "node key": 5, bool: 5 };

/** The relation of symmetry for specs that favour some forms, because wrong reductions need several at once. */
function symmetryWith(what: string, weights: Needs["weights"]): Relation {
  const safety = { "inductive invariant": 0, invariant: 3, "step invariant": 3, "one initial value": 3 };
  const needs: Needs = { isSymmetric: true, abstract: "none", weights: { ...safety, ...weights } };
  return { title: `\`symmetric n\` becomes \`1..n\`, with many ${what}`, specs: 12, needs, change: "symmetry" };
}

export const RELATIONS: Readonly<Record<string, Relation>> = {
  symmetry: {
    title: "`symmetric n` becomes `1..n`",
    specs: 30,
    needs: {
      isSymmetric: true,
      weights: { "inductive invariant": 0, "for over keys": 3, "K -> V": 2, "(K, K) -> V": 3 },
    },
    change: "symmetry",
  },
  loops: { ...symmetryWith("loops over two keys", { ...LOOPS, "(K, K) -> V": 30 }), seeds: [419] },
  reads: {
    ...symmetryWith("indirect reads in loops", { ...LOOPS, "K -> V": 30, call: 10, definition: 10, at: 5 }),
    seeds: [63171],
  },
  generics: {
    ...symmetryWith("generic definitions", { "key type": 10, call: 5, "generic definition": 10, fold: 5 }),
    seeds: [788],
  },
  inlining: {
    title: "definitions and macros are inlined",
    specs: 20,
    // An inlined argument is evaluated only if the body uses it.
    needs: { isTotal: true, weights: DEFINITIONS },
    change: "inlining",
  },
  parameters: {
    title: "types of parameters are dropped or added",
    specs: 20,
    needs: { weights: { ...DEFINITIONS, definition: 3, range: 3, property: 3, "over a set": 3 } },
    change: "parameters",
  },
  order: {
    title: "variants, fields and declarations are reordered",
    specs: 20,
    // A quantifier stops at the first value that decides it, so the order can hide an error.
    needs: {
      isTotal: true,
      isOrderFree: true,
      weights: { "variants with fields": 5, "record type": 2, "color key": 2 },
    },
    change: "order",
  },
  names: {
    title: "variants, fields and declarations are renamed",
    specs: 12,
    needs: { weights: { "record type": 3, "color key": 3, fold: 4, for: 4 } },
    change: "names",
  },
  constants: {
    title: "constants become expressions of the same value",
    specs: 16,
    seeds: [40],
    needs: { abstract: "similar", weights: { range: 3 } },
    change: "constants",
  },
  quantifiers: {
    title: "temporal quantifiers are written out",
    specs: 20,
    needs: {
      isTotal: true,
      abstract: "none",
      weights: { property: 10, "temporal quantifier": 4, "over a set": 5, call: 3 },
    },
    change: "quantifiers",
  },
  ranges: {
    title: "temporal quantifiers are written out, with many too narrow types",
    specs: 10,
    seeds: [406],
    needs: {
      isTotal: true,
      isSymmetric: false,
      abstract: "none",
      weights: {
        property: 20,
        "temporal quantifier": 10,
        "over a set": 20,
        call: 10,
        definition: 10,
        "narrow type": 10,
        range: 20,
      },
    },
    change: "quantifiers",
  },
  always: {
    title: "invariants become `always p`",
    specs: 16,
    needs: { isTotal: true, abstract: "none", weights: { invariant: 20 } },
    change: "always",
  },
  refinement: {
    title: "a refinement becomes the step invariant and the properties that it means",
    specs: 30,
    seeds: [333],
    needs: { isTotal: true, abstract: "meaning", weights: { "record type": 2 } },
    change: "refinement",
  },
  itself: { title: "a spec refines itself", specs: 16, needs: { isTotal: true, abstract: "same" }, change: "itself" },
  naming: {
    title: "functions get a name with `def` or `let`",
    specs: 8,
    needs: { isTotal: true, abstract: "none", addition: "functions" },
    change: "naming",
  },
  sides: {
    title: "`a in {b}` becomes `b in {a}`, and other operands are exchanged",
    specs: 8,
    needs: { isTotal: true, abstract: "none", addition: "functions" },
    change: "sides",
  },
  short: {
    title: "`-=`, `not at`, `s[i..]` and trailing commas are used",
    specs: 8,
    needs: { isTotal: true, weights: { at: 5, range: 5 } },
    change: "short forms",
  },
  outside: {
    title: "`--const` repeats the constants of a model",
    specs: 8,
    needs: { abstract: "none", addition: "records", weights: { "record type": 5, fold: 4 } },
    change: "outside",
  },
  import: {
    title: "the abstract spec is also imported, and not used",
    specs: 8,
    needs: {
      isTotal: true,
      isSymmetric: false,
      abstract: "same",
      addition: "local variants",
      // With the import, a variable of such a type is refused: the abstract spec means the imported type.
      weights: { "color key": 0, "variants with fields": 0 },
    },
    change: "import",
  },
  queries: {
    title: "a definition has the same value as a query and inside a claim",
    specs: 8,
    needs: { addition: "records", isQueried: true, weights: { "record type": 5 } },
  },
  induction: {
    title: "a full check confirms what induction proves",
    specs: 20,
    seeds: [247],
    needs: { abstract: "none", weights: INDUCTION },
    options: (d) => ({ induct: d.isOneIn(8) ? { samples: 3 } : {}, ...(d.isOneIn(4) ? {} : limit(d)) }),
    isOneWay: true,
  },
  constraints: {
    title: "a claim that holds without naming a constraint also holds without the constraint",
    specs: 20,
    seeds: [100],
    needs: { abstract: "none", weights: { invariant: 5, "no constraint": 0, range: 3 } },
    change: "constraints",
    options: (d) => (d.isOneIn(4) ? {} : { induct: {}, maxStates: 1 + d.below(4) }),
    isOneWay: true,
  },
  limits: {
    title: "no limit changes a verdict",
    specs: 30,
    needs: { weights: { any: 3, "inductive invariant": 4, constraint: 2 } },
    options: (d) => ({ continue: !d.isOneIn(3), ...limit(d) }),
  },
};
