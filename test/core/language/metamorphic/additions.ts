import type { Draw } from "./draw.js";
import { expression } from "./expressions.js";
import { byChange, declared, print, shrinkable, type Text, t, withNewName } from "./text.js";
import { BOOL, NUMBER, typeText, valuesOf } from "./types.js";

/*
 * Further declarations for the relations that need several rare forms at once. Only their specs have them, so the specs
 * of other relations stay the same for each seed.
 */

export type Addition = "functions" | "records" | "local variants";

/** The number of states that each addition multiplies those of a spec by. */
export const ADDED_STATES = 6;

/** The definition that is also evaluated as a query, and the invariant that has its value. */
export const OBSERVED = { definition: "observed0", claim: "ClaimF" } as const;

const GLOBAL = { names: [] };

export function additionOf(d: Draw, kind: Addition): readonly Text[] {
  return { functions, records, "local variants": localVariants }[kind](d);
}

/** A map, and functions on other ranges that it is compared with and assigned. */
function functions(d: Draw): readonly Text[] {
  const [low, high, first] = [d.below(2), 1 + d.below(2), d.below(2)];
  const literal = (range = d.isOneIn(4) ? `${d.below(2)}..${1 + d.below(2)}` : `${low}..${high}`): Text => {
    const value = d.isOneIn(3) ? t`(${expression(d, NUMBER, GLOBAL, 0)} mod 2)` : `${first}`;
    return t`[${d.bound(NUMBER).text} in ${range}: ${value}]`;
  };
  const named = (value: Text, use: (function_: Text) => Text): Text => {
    const id = d.id("def");
    const byDef = use(declared(id, t`def ${id} = ${value}`));
    const byLet = withNewName((y) => t`(let ${y} = ${value}: ${use(y)})`);
    return byChange("naming", use(value), d.isOneIn(2) ? byDef : byLet);
  };
  const comparison = (): Text => {
    const inside = d.oneOf<(value: Text) => Text>([
      (value) => value,
      (value) => t`(${value}, 1)`,
      (value) => t`{inner0: ${value}}`,
      (value) => t`[${value}]`,
      (value) => t`{${value}}`,
    ]);
    const relate = d.oneOf<(a: Text, b: Text) => Text>([
      (a, b) => t`(${a} in {${b}})`,
      (a, b) => t`(${a} not in {${b}})`,
      (a, b) => t`(${a} != ${b})`,
      (a, b) => t`(size({${a}, ${b}}) == 2)`,
    ]);
    return named(literal(), (value) => {
      const [a, b] = [inside("map0"), inside(value)];
      return byChange("sides", relate(a, b), relate(b, a));
    });
  };
  return [
    t`var map0: 0..3 -> (0..1)? = [k in ${`${low}..${high}`}: ${`${first}`}]`,
    shrinkable(t`action Store0 { map0 := ${named(literal(), (value) => value)} }`, ""),
    ...["F", "G"].map((name) => shrinkable(t`invariant Claim${name}: ${comparison()}`, "")),
  ];
}

/** Records whose order of fields is set by a declaration that a tool drops or changes. */
function records(d: Draw): readonly Text[] {
  const bit = () => `${d.below(2)}`;
  const reversed = `{second0: ${bit()}, first0: ${bit()}}`;
  const lead = d.oneOf([
    `model lead0 with Pair0 = ${reversed} { }`,
    ...(d.needs.isQueried
      ? [`model plain0 { }\nmodel lead0 with Pair0 = ${reversed} { }`, `fairness weak: Turn0 when pair0 != ${reversed}`]
      : []),
  ]);
  const test = d.oneOf([
    `pair0 ${d.oneOf(["<", "<=", ">", ">="])} Pair0`,
    "max(pair0, Pair0).first0 == 1",
    "pair0.first0 == 0",
  ]);
  return [
    // Types that the spec uses come after this.
    (style) => print(declared("lead0", lead), style) && "",
    `const Pair0 = {first0: ${bit()}, second0: ${bit()}}`,
    `var pair0: {first0: 0..1, second0: 0..1} = ${d.oneOf(["{first0: 0, second0: 1}", "{first0: 1, second0: 0}"])}`,
    t`action Turn0 { when ${shrinkable(expression(d, BOOL, GLOBAL, 0), "true")}  pair0 := {first0: pair0.second0, second0: pair0.second0} }`,
    t`def ${OBSERVED.definition} = ${test}${d.isOneIn(3) ? shrinkable(t` or ${expression(d, BOOL, GLOBAL, 1)}`, "") : ""}`,
    `invariant ${OBSERVED.claim}: ${OBSERVED.definition}`,
  ];
}

/** A process with variants in a local, which a refinement maps by its name. */
function localVariants(d: Draw): readonly Text[] {
  const color = () => d.oneOf(valuesOf(d, { kind: "color" }) ?? []);
  const inside = d.oneOf<(part: Text) => Text>([
    (part) => part,
    (part) => t`(${part}, ${part})`,
    (part) => t`{inner0: ${part}}`,
  ]);
  const local = t`var shade0: ${inside(typeText(d, { kind: "color" }))} = ${inside(color())}`;
  return [t`process Paint0 { ${local}  paint0: when ${expression(d, BOOL, GLOBAL, 0)}  shade0 := ${inside(color())} }`];
}
