import { oneOf, type Random } from "./mutations.js";

/* Random symmetric specs with cycles, fairness to single members, temporal claims, and an abstract spec. */

/** A variable, its changes by members a, c and b, and predicates of a member `$`. */
interface Part {
  readonly declaration: string;
  readonly changes: readonly string[];
  readonly facts: readonly string[];
  readonly step: string;
}

const parts: readonly Part[] = [
  {
    declaration: "var f: A -> 0..2 = [i in A: 0]",
    changes: ["f[a] := (f[a] + 1) mod 3", "when f[a] < 2  f[a] := f[a] + 1", "when f[a] == 2  f[a] := 0"],
    facts: ["f[$] == 0", "f[$] == 2", "(forall k in A: f[k] <= f[$])"],
    step: "f'[$] <= f[$]",
  },
  {
    declaration: "var up: A -> bool = any",
    changes: ["up[a] := not up[a]", "when up[a] and not up[c]  up[a] := false  up[c] := true", "up[a] := true"],
    facts: ["up[$]"],
    step: "up'[$] == up[$]",
  },
  {
    declaration: "var o: A = any",
    changes: ["o := a", "when o == a  o := c"],
    facts: ["o == $"],
    step: "(o == $ => o' == $)",
  },
  {
    declaration: "var lock: A? = none",
    changes: ["when lock == none  lock := a", "when lock in {none, a}  lock := if lock == a then none else a"],
    facts: ["lock == $", "lock == none"],
    step: "lock' != $",
  },
  {
    declaration: "var q: seq of A = []",
    changes: [
      "when not (a in range(q))  q := append(q, a)",
      "if a in range(q) { when head(q) == a  q := append(tail(q), a) } else { q := append(q, a) }",
      "if a in range(q) { when head(q) == a  q := tail(q) } else { q := append(q, a) }",
    ],
    facts: ["$ in range(q)", "(q != [] and head(q) == $)"],
    step: "($ in range(q') => $ in range(q))",
  },
  {
    declaration: "var g: A -> A = [i in A: i]",
    changes: ["g[a] := c", "let old = g[a]  g[a] := g[c]  g[c] := old", "g[a] := g[g[a]]"],
    facts: ["g[$] == $", "g[g[$]] == $"],
    step: "g'[$] == g[$]",
  },
  {
    declaration: "var held: B -> A? = [j in B: none]",
    changes: ["when held[b] in {none, a}  held[b] := if held[b] == a then none else a", "held[b] := a"],
    facts: ["(exists j in B: held[j] == $)", "(forall j in B: held[j] == $)"],
    step: "(forall j in B: held[j] == $ => held'[j] == $)",
  },
  {
    declaration: "channel net of A max 2",
    changes: ["send a to net", "either { send a to net } or { receive m from net  when m == a }"],
    facts: ["$ in range(net)"],
    step: "len(net') >= len(net)",
  },
  {
    declaration: "var log: A -> seq of bool = [i in A: []]",
    changes: ["log[a] := if log[a] == [] then [true] else []"],
    facts: [
      "log[$] == []",
      "(exists k in A: log[k] != [] and head(log[k]) and k != $)",
      // Whether this fails depends on the order of the members.
      "(log[$] == [] or exists k in A: head(log[k]))",
    ],
    step: "log'[$] == log[$]",
  },
];

/** `P(x)` stands for a predicate of states about the member x, and `S(x)` for one of steps. */
const properties = [
  "forall p in A: P(p) ~> P(p)",
  "forall p in A: always eventually P(p)",
  "forall p in A: eventually P(p)",
  "forall p in A: eventually always P(p)",
  "forall p in A: always eventually not S(p)",
  "forall p in A: (always eventually P(p)) => (always eventually P(p))",
  "forall p, r in A: p != r => ((P(p) and P(r)) ~> (P(p) or P(r)))",
  "forall p in A: always (P(p) => (S(p) until P(p)))",
  "always (forall p in A: P(p) => eventually P(p))",
  "always (forall p in {r in A: P(r)}: eventually P(p))",
  "exists p in A: always eventually P(p)",
  "exists p in A: eventually always P(p)",
  "always eventually (exists p in A: P(p))",
  "eventually (forall p in A: P(p))",
];

export function symmetricTemporalSpec(random: Random): { readonly text: string; readonly abstract: string } {
  const used = [...new Set([oneOf(random, parts), oneOf(random, parts)])];
  const fill = (template: string, among = used): string =>
    template.replaceAll(/\b([PS])\((\w)\)/g, (_, kind: string, member: string) => {
      const { facts, step } = oneOf(random, among);
      const predicate = kind === "S" ? step : `${oneOf(random, ["", "not "])}(${oneOf(random, facts)})`;
      return `(${predicate.replaceAll("$", member)})`;
    });
  const changes = [...used, oneOf(random, used)].map((part) => ({ part, body: oneOf(random, part.changes) }));
  const types = [`type A = symmetric ${used.length === 1 ? 3 + random(2) : 2 + random(2)}`, "type B = symmetric 2"];
  const system = (among: Part[], guardOdds: number): string[] => [
    ...types,
    ...among.map(({ declaration }) => declaration),
    ...changes.flatMap(({ part, body }, at) => {
      const guard = random(guardOdds) === 0 ? "when P(a)  " : "";
      return among.includes(part) ? fill(stepper(`Go${at}`, guard + body, guardOdds < 8, random), among) : [];
    }),
  ];
  const text = [
    "spec Random",
    ...system(used, 3),
    "done when true",
    ...Array.from({ length: 4 }, (_, at) => fill(`property Live${at}: ${oneOf(random, properties)}`)),
    fill(`step invariant Step: ${oneOf(random, ["forall", "exists"])} p in A: S(p) or P(p)`),
    fill("always possible Goal: forall p in A: P(p)"),
    'refines Abstract from "abstract.steps"',
    random(10) === 0 ? fill("constraint Bound: exists p in A: P(p)") : "",
  ];
  return { text: text.join("\n"), abstract: ["spec Abstract", ...system(used.slice(0, 1 + random(2)), 8)].join("\n") };
}

function stepper(name: string, body: string, mayBeProcess: boolean, random: Random): string {
  const others = ["c in A \\ {a}", "b in B"].filter((binder) => new RegExp(`\\b${binder[0]}\\b`).test(body));
  const fairness = oneOf(random, ["", "fair ", "fair ", "strongly fair ", "strongly fair "]);
  if (mayBeProcess && others.length === 0 && random(3) === 0)
    return `${fairness}process ${name}(a in A) { again: ${body}  goto again }`;
  const action = `action ${name}(${["a in A", ...others].join(", ")}) { ${body} }`;
  if (random(3) > 0) return fairness + action;
  const group = `${name}(${["p", ...others.map(() => "_")].join(", ")})`;
  const declared = oneOf(random, [
    `(p in A): ${group}`,
    `(p in A): ${group} when P(p)`,
    `: ${group.replace("p", "_")}`,
  ]);
  return `${action}\nfairness ${oneOf(random, ["weak", "strong"])}${declared}`;
}
