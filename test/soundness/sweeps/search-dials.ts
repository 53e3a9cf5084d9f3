import { type Branch, type Graph, range } from "./search-oracle.js";

/*
 * One graph, and specs that encode it with values of many kinds. Its nodes are the positions of four dials. A value
 * that is stored wrongly either equals another one or has no step, so the graph changes.
 */

/** A type, and a value for each of the four positions. */
export type Dial = readonly [type: string, ...values: string[]];

const positionsOf = (node: number) => [node & 3, (node >> 2) & 3, (node >> 4) & 3, node >> 6] as const;

function branchesOf(node: number): Branch[] {
  const [a, , c, d] = positionsOf(node);
  const turned = [a < 3 || c < 3, a < 3, c < 3, c < 3].flatMap((isEnabled, by) => {
    const position = (node >> (2 * by)) & 3;
    return isEnabled ? [{ to: node + (((position + 1) % 4) - position) * 4 ** by, by }] : [];
  });
  // The transition cache has room for five branches. No step reads more than two dials, so most states hit it.
  const five = a === 1 ? [d, d, 1, d, 3].map((to) => ({ to: node + 64 * (to - d), by: 4 })) : [];
  const six = a === 2 ? [c, c, c, c, c, 2].map((to) => ({ to: node + 16 * (to - c), by: 5 })) : [];
  return [...turned, ...five, ...six];
}

const isAt = (node: number, pattern: RegExp): boolean => pattern.test(positionsOf(node).join(""));

export const DIALS: Graph = {
  initial: [{ to: 0, by: 0 }],
  branches: range(256).map(branchesOf),
  transitions: 6,
  invariants: [(node) => !isAt(node, /33.2/)],
  reachables: [],
  constraints: [(node) => !isAt(node, /.1.2/)],
  stepInvariants: [],
  mayTerminate: (node) => !isAt(node, /.3.3/),
};

/** Replaces `a2` by the value of the dial `a` in the position 2. */
function withValues(text: string, dials: readonly Dial[]): string {
  return text.replace(/\b([a-d])([0-3])\b/g, (_, name, at) => `${dials["abcd".indexOf(name)]?.[Number(at) + 1]}`);
}

export function stepsOf(dials: readonly Dial[], declarations = "") {
  const turn = (v: string) =>
    `${range(4)
      .map((at) => `if ${v} == ${v}${at} { ${v} := ${v}${(at + 1) % 4} }`)
      .join(" else ")} else { when false }`;
  const text = `spec Dials
${declarations}
${[..."abcd"].map((name, at) => `var ${name}: ${dials[at]?.[0]} = ${name}0`).join("\n")}
action A { when a != a3 or c != c3  ${turn("a")} }
action B { when a != a3  ${turn("b")} }
action C { when c != c3  ${turn("c")} }
action D { when c != c3  ${turn("d")} }
action Five { when a == a1  pick n in 1..5 { if n == 3 { d := d1 } else if n == 5 { d := d3 } } }
action Six { when a == a2  pick n in 1..6 { if n == 6 { c := c2 } } }
invariant Apart: a != a3 or b != b3 or d != d2
constraint Inside: b != b1 or d != d2
done when b != b3 or d != d3`;
  return { "m.steps": withValues(text, dials) };
}

/** The view `Seen` hides the variable `last`. A view does not apply to the states outside a constraint. */
export function tlaOf(dials: readonly Dial[]): string {
  const set = (v: string, value: string) =>
    String.raw`${v}' = (${value}) /\ UNCHANGED <<${[..."abcd".replace(v, "")]}>> /\ Note(${v})`;
  const turn = (v: string) =>
    set(
      v,
      `CASE ${range(4)
        .map((at) => `${v} = ${v}${at} -> ${v}${(at + 1) % 4}`)
        .join(" [] ")}`,
    );
  const text = String.raw`VARIABLES a, b, c, d, last
Inside == b # b1 \/ d # d2
Note(old) == last' = IF Inside' THEN <<old>> ELSE <<>>
Init == a = a0 /\ b = b0 /\ c = c0 /\ d = d0 /\ last = <<>>
A == ~(a = a3 /\ c = c3) /\ ${turn("a")}
B == a # a3 /\ ${turn("b")}
C == c # c3 /\ ${turn("c")}
D == c # c3 /\ ${turn("d")}
Five == a = a1 /\ \E n \in 1..5 : ${set("d", "<<d, d, d1, d, d3>>[n]")}
Six == a = a2 /\ \E n \in 1..6 : ${set("c", "IF n = 6 THEN c2 ELSE c")}
Next == A \/ B \/ C \/ D \/ Five \/ Six
Apart == a # a3 \/ b # b3 \/ d # d2
Seen == <<a, b, c, d>>`;
  return withValues(text, dials);
}
