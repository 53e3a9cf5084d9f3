import { oneOf, type Random, seeded } from "../../support/mutations.js";

/*
 * Random finite modules for `prove`, with the data of protocols. Expressions have the right kinds, but some can end in
 * an error, and some have no definite value. Each module defines `CANDIDATES`, of which some are invariants.
 */

export const CANDIDATES = Array.from({ length: 10 }, (_, at) => `Claim${at}`);

/** A form has holes `$sort`. `?sort` is a name that is bound in the holes after the next `:`, `|->` or `IN`. */
const FORMS = {
  number: String.raw`0; 1; 2; N;; ($number + $number); ($number - $number); (2 * $number); (-$number); ($number % 3);
    ($number \div 2); ($number % N); Cardinality($nodes); Cardinality($numbers); Len($queue); $table[$node];
    $message.n; $pair[1]; Max($number, $number); $array[1]; $array[N]; (LET ?number == $number IN $number);
    (IF $truth THEN $number ELSE $number); First($queue); At($array, $number); At($partial, $node);
    (CASE $truth -> $number [] OTHER -> $number); Top($numbers)`,
  small: "0; 1; 2;; ($number % 3); Clip($number); (($small + 1) % 3)",
  node: "p; p; q;; Or($owner, $node)",
  owner: "Nil; $node;; $node",
  word: '"a"; "b"; "c";; $message.type; $labels[$node]; (CASE $truth -> $word [] OTHER -> $word)',
  nodes: String.raw`{}; S; {$node};; ($nodes \cup {$node}); ($nodes \ {$node}); ($nodes \cap $nodes); (S \ $nodes);
    {?node \in $nodes : $truth}; (DOMAIN $partial); ({$owner} \ {Nil}); UNION {$nodes, $nodes}`,
  numbers: String.raw`{}; {0, 2}; (0..1);; ($numbers \cup {$small}); ($numbers \ $numbers); ($small..$small);
    {?small \in $numbers : $truth}; Range($table); Range($queue); Numbers($messages); (DOMAIN $queue)`,
  table: String.raw`[?node \in S |-> 0];; [?node \in S |-> $small]; [$table EXCEPT ![$node] = (@ + 1) % 3];
    [$table EXCEPT ![$node] = $small, ![$node] = Clip(@ + 1)]; [$table EXCEPT ![$owner] = $small]`,
  array: String.raw`[?number \in 1..N |-> 1];; [?number \in 1..N |-> $small]; [$array EXCEPT ![$number] = $small]`,
  labels: String.raw`[?node \in S |-> "a"];; [$labels EXCEPT ![$node] = $word]`,
  partial: String.raw`[?node \in {} |-> 0];; [?node \in $nodes |-> $small]; (($node :> $small) @@ $partial);
    [$partial EXCEPT ![$node] = $small]`,
  queue: String.raw`<<>>; <<1>>;; Push($queue, $small); Pop($queue); <<$small, $small>>; (Pop($queue) \o <<$small>>)`,
  pair: "<<0, FALSE>>;; <<$small, $truth>>; [$pair EXCEPT ![1] = $small]",
  message: `[type |-> "a", n |-> 0];; [n |-> $small, type |-> $word]; [$message EXCEPT !.n = Clip(@ + 1)];
    [type |-> "b", n |-> $small, from |-> $node]`,
  messages: String.raw`{};; {$message}; ($messages \cup {$message}); ($messages \ {$message});
    {?message \in $messages : $truth}`,
  truth: String.raw`($number < $number); ($small = $small); (p = q);; ($truth /\ $truth); ($truth \/ $truth); (~$truth);
    ($truth => $truth); ($truth <=> $truth); ($number <= $number); ($number \in $numbers); ($number \in Nat);
    ($owner \in $nodes); ($nodes \subseteq $nodes); ($word \in {"a", "c"}); ($message \in $messages); $pair[2];
    (\A ?node \in $nodes : $truth); (\E ?node \in $nodes : $truth); (\A ?small \in $numbers : $truth);
    (\E ?message \in $messages : $truth); ($table \in [S -> $numbers]); ($queue \in Seq($numbers));
    ($partial \in [$nodes -> 0..1]); ($message \in [type : {"a", "b"}, n : $numbers]); ($numbers \in SUBSET (0..1));
    ($pair \in $numbers \X BOOLEAN)`,
};
type Sort = keyof typeof FORMS;

/** Numbers that may be errors, or that TLA+ leaves open. */
const RISKS = String.raw`(2 \div $number); Head($queue); $queue[$number]; $array[$number]; $partial[$node];
  $table[$owner]; (CHOOSE ?small \in $numbers : $truth); (CASE $truth -> $number [] $truth -> $number)`;

const PRELUDE = String.raw`EXTENDS Integers, Sequences, FiniteSets, TLC
CONSTANTS N, S, Nil
ASSUME N \in Nat /\ N >= 1
Max(a, b) == IF a < b THEN b ELSE a
Clip(a) == IF a > 2 THEN 2 ELSE Max(a, 0)
Or(a, b) == IF a = Nil THEN b ELSE a
At(f, k) == IF k \in DOMAIN f THEN f[k] ELSE 0
Range(f) == {f[k] : k \in DOMAIN f}
Numbers(s) == {m.n : m \in s}
Top(s) == IF s = {} THEN 0 ELSE CHOOSE a \in s : \A b \in s : b <= a
First(s) == IF s = <<>> THEN 0 ELSE Head(s)
Push(s, a) == IF Len(s) < 2 THEN Append(s, a) ELSE s
Pop(s) == IF Len(s) > 0 THEN Tail(s) ELSE s`;

const SETS: Partial<Record<Sort, string>> = {
  small: "$numbers \\cup {1}",
  owner: "$nodes \\cup {Nil}",
  nodes: "SUBSET $nodes",
  table: "[S -> 0..1]",
  truth: "BOOLEAN",
};

type Scope = readonly (readonly [name: string, sort: Sort])[];

const listOf = (text: string): string[] => text.split(/;\s*/).map((form) => form.trim());

class Generator {
  readonly variables: Scope;
  #names = 0;

  constructor(readonly random: Random) {
    const stored = (Object.keys(FORMS) as Sort[]).filter((sort) => sort !== "number" && sort !== "node");
    this.variables = ["x", "y", "z"].slice(random(2)).map((name) => [name, oneOf(random, stored)]);
  }

  fill(form: string, outer: Scope, depth: number): string {
    let [scope, inner] = [outer, outer];
    return form.replace(/([$?])(\w+)|:|\|->|\bIN\b/g, (text, mark: string | undefined, sort: Sort) => {
      if (mark === "$") return this.term(sort, scope, depth);
      if (mark === "?") inner = [...outer, [`v${++this.#names}`, sort]];
      else scope = inner;
      return mark ? `v${this.#names}` : text;
    });
  }

  term(sort: Sort, scope: Scope, depth: number): string {
    const { random } = this;
    const names = scope.filter(([, of]) => of === sort || (of === "small" && sort === "number"));
    if (names.length > 0 && random(6) < (depth > 0 ? 2 : 5)) return oneOf(random, names)[0];
    const [leaves = [], all = []] = FORMS[sort].split(";;").map(listOf);
    if (depth <= 0) return this.fill(oneOf(random, leaves), scope, 0);
    const [, own] = oneOf(random, this.variables);
    const forms = sort === "number" && random(12) === 0 ? listOf(RISKS) : all;
    if (sort === "truth") forms.push(`($${own} = $${own})`, `($${own} # $${own})`);
    else if (random(8) === 0) return this.fill(`(IF $truth THEN $${sort} ELSE $${sort})`, scope, depth - 1);
    const reading = forms.filter((form) => scope.some(([, of]) => new RegExp(`\\$${of}\\b`).test(form)));
    return this.fill(oneOf(random, reading.length > 0 && random(4) > 0 ? reading : forms), scope, depth - 1);
  }

  assignment(target: string, sort: Sort, scope: Scope, depth: number): string {
    const set = this.random(4) === 0 ? SETS[sort] : undefined;
    return this.fill(set ? `${target} \\in ${set}` : `${target} = $${sort}`, scope, depth);
  }

  action([first, ...others]: Scope, scope: Scope): string {
    if (first === undefined) return this.random(5) === 0 ? this.term("truth", scope, 1) : "TRUE";
    const [name, sort] = first;
    const change = (inner = scope): string =>
      this.random(4) === 0 ? `UNCHANGED ${name}` : this.assignment(`${name}'`, sort, inner, 1 + this.random(2));
    const bound = `v${++this.#names}`;
    const conjunct = oneOf(this.random, [
      change,
      change,
      change,
      () => `(${change()} \\/ (${this.term("truth", scope, 1)} /\\ ${change()}))`,
      () => `(IF ${this.term("truth", scope, 1)} THEN ${change()} ELSE ${change()})`,
      () => `(\\E ${bound} \\in ${this.term("numbers", scope, 1)} : ${change([...scope, [bound, "small"]])})`,
    ])();
    return `${conjunct} /\\ ${this.action(others, this.random(3) === 0 ? [...scope, [`${name}'`, sort]] : scope)}`;
  }

  claim(): string {
    const text = this.fill(oneOf(this.random, ["$truth", "$truth \\/ $truth"]), this.variables, 2);
    return /\b[xyz]\b/.test(text) ? `\\A p, q \\in S : ${text}` : this.claim();
  }
}

/** Returns the body of a module with `Init`, `Next`, an integer `N`, a set of model values `S`, and `Nil`. */
export function randomProvable(seed: number): string {
  const generator = new Generator(seeded(Math.imul(seed + 1, 0x9e3779b1) >>> 0));
  const { variables } = generator;
  const initial = variables.map(([name, sort], at) => generator.assignment(name, sort, variables.slice(0, at), 0));
  return [
    PRELUDE,
    `VARIABLES ${variables.map(([name]) => name).join(", ")}`,
    `Init == ${/\b[pq]\b/.test(initial.join()) ? "\\E p, q \\in S : " : ""}${initial.join(" /\\ ")}`,
    `A(p, q) == ${generator.term("truth", variables, 1)} /\\ ${generator.action(variables, variables)}`,
    `B(p, q) == ${generator.action(variables.toReversed(), variables)}`,
    "Next == \\E p, q \\in S : A(p, q) \\/ B(p, q)",
    ...CANDIDATES.map((name) => `${name} == ${generator.claim()}`),
  ].join("\n");
}
