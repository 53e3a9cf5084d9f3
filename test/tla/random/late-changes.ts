import { oneOf, seeded } from "../../support/mutations.js";
import type { RandomModel } from "../temporal/random-temporal.js";

/* Random modules whose values keep one form for many steps. Then each changes its kind or its domain, or outgrows it. */

const DOMAINS = ["1..3", "0..2", "{0, 2, 4}", "{p1, p2}", "{p1, Nil}", '{"a", "b"}', "{<<1>>, <<2>>}", "1..40", "{}"];
const LABELS = ['"a"', '"b"', '"a"', '"b"', "p1", "1", "TRUE", "<<>>"];
const MESSAGES = ["[k |-> i]", "[a |-> 0, k |-> i % 2]", "[k |-> i, z |-> 0]", "[k |-> 1]", "[a |-> i]", "<<i>>"];
const GUARDS = [
  "m.k = 1",
  "m.k > y",
  "m.k \\in {0, 2} /\\ pc # p1",
  "m.k # n % 3 /\\ m.k < 35",
  "m \\notin {[k |-> 2]}",
];

export function randomLateChanges(seed: number): RandomModel {
  const random = seeded(Math.imul(seed + 1, 0x9e3779b1) >>> 0);
  const of = (items: readonly string[]): string => oneOf(random, items);
  const changing = (value: (isLate: boolean) => string): string =>
    `IF n < ${20 + random(20)} THEN ${value(false)} ELSE ${value(true)}`;
  const pc = changing((isLate) => (isLate ? of(LABELS) : 'IF n % 2 = 0 THEN "a" ELSE "b"'));
  const f = changing(() => `[k \\in ${of(DOMAINS)} |-> n % 3]`);
  const set = changing(
    (isLate) => `{${of(isLate ? MESSAGES : MESSAGES.slice(0, 4))} : i \\in 1..(n * ${1 + random(2)})}`,
  );
  const key = (): string => of(["1", "2", "0", "p1", '"a"', "y", "<<1>>"]);
  const reads = () => [
    `\\E k \\in DOMAIN f : pc = ${of(LABELS)} /\\ y' = f[k] + 1 /\\ f' = [f EXCEPT ![k] = 0]`,
    `pc = "a" /\\ n % 7 = 0 /\\ y' = f[${key()}] /\\ UNCHANGED f`,
    `\\E m \\in s : ${of(GUARDS)} /\\ y' = m.k % 3 /\\ UNCHANGED f`,
  ];
  const text = String.raw`---- MODULE M ----
EXTENDS Integers
CONSTANTS p1, p2, Nil
VARIABLES n, pc, f, s, y
Init == n = 0 /\ pc = "a" /\ f = <<0>> /\ s = {} /\ y = -1
Count == n < 45 /\ n' = n + 1 /\ y' = -1 /\ pc' = (${pc}) /\ f' = (${f}) /\ s' = (${set})
Stay == y = -1 /\ UNCHANGED <<n, pc, s>>
Next == Count \/ ${[...reads(), ...reads()].map((read) => `(${read} /\\ Stay)`).join("\n  \\/ ")}
====`;
  return { "M.tla": text, "M.cfg": "CONSTANTS p1 = p1 p2 = p2 Nil = Nil INIT Init NEXT Next" };
}
