import { oneOf, seeded } from "../../support/mutations.js";
import type { RandomModel } from "../temporal/random-temporal.js";

/*
 * Random modules whose result depends on what is evaluated, and when. A hazard is an expression with an error in some
 * states, or with an effect. It stands behind guards, in arguments that may stay unused, and in an instance.
 *
 * In a form, `#number` stands for a random number, and so on.
 */

const LEAVES = {
  number: ["x", "y", "x", "y", "0", "1", "2"],
  test: ["x < 2", "y > 0", "x = y", "x + y < 4", "x /= 1", "y < 2"],
  action: ["x' = (x + 1) % 3 /\\ y' = y", "y' = (y + 1) % 3 /\\ x' = x"],
};

type Sort = keyof typeof LEAVES;
type Forms = Readonly<Record<Sort, readonly string[]>>;

const FORMS: Forms = {
  number: [
    "#number + #number",
    "IF #test THEN #number ELSE #number",
    "Either(#test, #number, #number)",
    "Inner(#number)!Unless(#test)",
    "<<#number, #number>>[1 + (x % 2)]",
    "Cardinality({#number, #number})",
  ],
  test: [
    "#number <= #number",
    "#number \\in 0..#number",
    "#test /\\ #test",
    "#test \\/ #test",
    "#test => #test",
    "~#test",
    "\\E #name \\in 1..x : #test",
    "\\A #name \\in 1..y : #test",
    "LET #name == #number IN #test",
  ],
  action: [
    "x' = #number % 3 /\\ y' = y",
    "y' \\in {#number % 3, 0} /\\ x' = x",
    "Inner(y)!Store(#number) /\\ x' = x",
    "#test /\\ #action",
    "#action /\\ #test",
    "#action \\/ #action",
    "IF #test THEN #action ELSE #action",
  ],
};

const HAZARDS = {
  errors: {
    number: [
      "4 \\div (4 - x - y)",
      "<<1, 2, 0>>[x + y]",
      "Head(SubSeq(<<1, 2>>, x + 1, 2))",
      "CHOOSE n \\in 0..3 : n >= x + y",
      "CASE x < 2 -> 1 [] y < 2 -> 0",
      "(2147483644 + x + y) % 3",
    ],
    test: ['Assert(x + y < 4, "too far")', '(IF x + y = 4 THEN "text" ELSE 1) = 1', "x < 2 \\/ [a |-> TRUE].b"],
    action: ["x + y = 4 /\\ #test /\\ x' = 0"],
  },
  effects: {
    number: ['TLCGet("level") % 3', "TLCGet(1) % 3", 'TLCGet("distinct") % 3'],
    test: ['PrintT(<<"at", x, y>>)', "TLCSet(1, TLCGet(1) + 1)", "TLCSet(1, x)", 'TLCGet("level") < 4'],
    action: ["#action /\\ PrintT(<<\"at\", x', y', 0>>)", "#action /\\ TLCSet(1, y')"],
  },
} satisfies Record<string, Forms>;

const CELL = `---- MODULE Cell ----
EXTENDS Integers
VARIABLE v
Unless(condition) == IF condition THEN 0 ELSE v
Store(value) == v' = value % 3
====`;

export function randomHazards(seed: number, kind: keyof typeof HAZARDS): RandomModel {
  const random = seeded(Math.imul(seed + 1, 0x9e3779b1) >>> 0);
  const rarity = kind === "errors" ? 12 : 4;
  let names = 0;
  const fill = (form: string, depth: number): string =>
    form.replace(/#(\w+)/g, (_, sort: Sort | "name") => {
      if (sort === "name") return `k${names++}`;
      const usual = depth > 0 ? FORMS : LEAVES;
      const forms = random(rarity) === 0 ? HAZARDS[kind] : usual;
      return `(${fill(oneOf(random, forms[sort]), depth - 1)})`;
    });
  const text = String.raw`---- MODULE M ----
EXTENDS Integers, Sequences, FiniteSets, TLC
VARIABLES x, y
ASSUME TLCSet(1, 0)
Either(condition, one, other) == IF condition THEN one ELSE other
Inner(w) == INSTANCE Cell WITH v <- w
Init == x \in 0..1 /\ y = 0
First == #action
Second == #action
Next == First \/ Second \/ (x' = y /\ y' = (x + 1) % 3)
Safe == x + y < 3 \/ #test
Gentle == [][x' + y < 4 \/ #test]_<<x, y>>
Inside == y = 0 \/ #test
Allowed == x' = x \/ #test
====`;
  const optional = ["PROPERTY Gentle", "CONSTRAINT Inside", "ACTION_CONSTRAINT Allowed"].filter(() => random(3) === 0);
  const config = ["INIT Init", "NEXT Next", "INVARIANT Safe", ...optional];
  return { "M.tla": fill(text, 2), "M.cfg": config.join("\n"), "Cell.tla": CELL };
}
