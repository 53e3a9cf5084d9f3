import { oneOf, type Random, seeded } from "../../support/mutations.js";

/*
 * Random modules whose actions read and change parts of variables, so that a result is often reused in a state that
 * differs elsewhere. Some of them end in an error.
 */

export const RANDOM_CONFIG = "CHECK_DEADLOCK FALSE CONSTRAINT Bound INVARIANT Inv PROPERTY Step";

export function randomUpdates(seed: number): string {
  return new Generator(seeded(Math.imul(seed + 1, 0x9e3779b1) >>> 0)).module();
}

const VARIABLES = ["n", "f", "r", "s", "q"] as const;
type Variable = (typeof VARIABLES)[number];

/** The integers in scope, each in 0..2, and the variables that have a next value. */
interface Scope {
  readonly names: readonly string[];
  readonly primed: readonly Variable[];
  readonly depth: number;
}

class Generator {
  #names = 0;

  constructor(readonly random: Random) {}

  module(): string {
    const top = { names: [], primed: [], depth: 3 };
    const actions = [0, 1, 2, 3].map(() => this.#action({ ...top, names: ["i"] }, this.#shuffled()));
    return `VARIABLES n, f, r, s, q
K == 0..2
RECURSIVE Sum(_, _)
Sum(g, D) == IF D = {} THEN 0 ELSE LET k == CHOOSE k \\in D : TRUE IN g[k] + Sum(g, D \\ {k})
Lows == {m \\in s : m.a = 0}
Pair == <<f, s>>
Twice(v) == (v + v + f[v % 3] + r.a) % 3
Put(m) == s' = s \\cup {m}
Init == n = 0 /\\ f = [k \\in K |-> 0] /\\ r = [a |-> 0, b |-> <<0, 1>>] /\\ s = {} /\\ q = <<>>
${actions.map((action, at) => `A${at}(i) == ${action}`).join("\n")}
Next == \\E i \\in K : A0(i) \\/ A1(i) \\/ A2(i) \\/ A3(i)
Bound == Len(q) < 2 /\\ Cardinality(s) < 3
Inv == ${this.#test(top)} \\/ ${this.#test(top)} \\/ ~ENABLED <<A0(1)>>_<<f, s>> \\/ ${this.#test(top)}
Step == [][${[0, 1, 2].map(() => this.#test({ ...top, primed: VARIABLES })).join(" \\/ ")}]_<<f, s, q>>`;
  }

  #of<T>(...choices: (() => T)[]): T {
    return oneOf(this.random, choices)();
  }

  #shuffled(): Variable[] {
    const keys = new Map(VARIABLES.map((name) => [name, this.random(1000)]));
    return VARIABLES.toSorted((one, other) => (keys.get(one) ?? 0) - (keys.get(other) ?? 0));
  }

  #read(variable: Variable, { primed }: Scope): string {
    return primed.includes(variable) && this.random(10) < 5 ? `${variable}'` : variable;
  }

  #bind(scope: Scope, write: (name: string, inner: (...names: string[]) => Scope) => string): string {
    const inner = (...names: string[]) => ({ ...scope, names: [...scope.names, ...names], depth: scope.depth - 1 });
    return `(${write(`v${this.#names++}`, inner)})`;
  }

  #number(scope: Scope): string {
    const less = { ...scope, depth: scope.depth - 1 };
    const number = () => this.#number(less);
    const read = (variable: Variable) => this.#read(variable, scope);
    const leaves = [() => oneOf(this.random, ["0", "1", "2", ...scope.names, ...scope.names, ...scope.names])];
    if (scope.depth <= 0) return this.#of(...leaves, ...leaves, () => read("n"));
    return this.#of(
      ...leaves,
      () => `${read("f")}[${number()}]`,
      () => `Pair[1][${number()}]`,
      () => `${read("r")}${oneOf(this.random, [".a", ".b[1]", ".b[2]"])}`,
      () => `Len(${read("q")})`,
      () => `((${number()} + ${number()}) % 3)`,
      () => `Twice(${number()})`,
      () => `(Sum(${read("f")}, 0..${number()}) % 3)`,
      () => `(IF ${this.#test(less)} THEN ${number()} ELSE ${number()})`,
      () => `(IF q = <<>> /\\ ${this.random(10) < 9 ? "TRUE" : this.#test(less)} THEN 0 ELSE q[1])`,
      () => this.#bind(scope, (v, inner) => `LET ${v} == ${number()} IN ${this.#number(inner(v))}`),
      () => this.#bind(scope, (v, inner) => `Cardinality({${v} \\in ${this.#messages(scope, v, inner)}}) % 3`),
    );
  }

  /** A range and a condition: `s : v.a = 1 /\ …`. */
  #messages(scope: Scope, v: string, inner: (...names: string[]) => Scope): string {
    const set = this.#of(
      () => this.#read("s", scope),
      () => oneOf(this.random, ["s", "Lows", "Pair[2]"]),
    );
    return `${set} : ${v}.b # ${this.#number({ ...scope, depth: 0 })} /\\ ${this.#test(inner(`${v}.a`, `${v}.b`))}`;
  }

  #message(scope: Scope): string {
    return `[a |-> ${this.#number(scope)}, b |-> ${this.#number(scope)}]`;
  }

  #test(scope: Scope): string {
    const less = { ...scope, depth: scope.depth - 1 };
    const compared = () => `${this.#number(scope)} ${oneOf(this.random, ["=", "#", "<=", ">="])} ${this.#number(less)}`;
    if (scope.depth <= 0) return compared();
    return this.#of(
      compared,
      compared,
      () => `${this.#message(less)} ${oneOf(this.random, ["\\in", "\\notin"])} ${this.#read("s", scope)}`,
      () => `${this.#number(less)} \\notin DOMAIN ${this.#read("q", scope)}`,
      () => `(${this.#test(less)} \\/ ${this.#test(less)})`,
      () =>
        this.#bind(scope, (v, inner) => {
          const [first, second] = [this.#test(inner(v)), this.#test(inner(v))];
          const used = `\\E ${v}k \\in K : (${v}t /\\ ${v}k = 1) \\/ (${v}k = ${v} /\\ ${second})`;
          return `LET ${v} == ${this.#number(less)} ${v}t == ${first} IN ${v} >= 0 /\\ ${used}`;
        }),
      () => (scope.primed.length > 0 ? `~UNCHANGED ${oneOf(this.random, scope.primed)}` : compared()),
      () =>
        this.#bind(scope, (v, inner) => `${oneOf(this.random, ["\\A", "\\E"])} ${v} \\in K : ${this.#test(inner(v))}`),
      () => this.#bind(scope, (v, inner) => `~\\E ${v} \\in ${this.#messages(scope, v, inner)}`),
      () => this.#bind(scope, (v, inner) => `\\A ${v} \\in s : ${v}.a = 1 => ${this.#test(inner(`${v}.b`))}`),
    );
  }

  #update(variable: Variable, outer: Scope): string {
    const scope = { ...outer, depth: Math.min(outer.depth, 2) };
    const number = () => this.#number(scope);
    const old = () => this.#number({ ...scope, names: [...scope.names, "@", "@"] });
    const forms: Record<Variable, () => string[]> = {
      n: () => [number()],
      f: () => [
        `[f EXCEPT ![${number()}] = ${old()}]`,
        `[f EXCEPT ![${number()}] = ${old()}, ![${number()}] = (@ + 1) % 3]`,
        `[f EXCEPT ![${number()} + 1] = 1]`,
        `[k \\in K |-> IF k = ${number()} THEN 0 ELSE f[k]]`.replaceAll(/\bk\b/g, `k${this.#names++}`),
      ],
      r: () => [`[r EXCEPT !.a = ${old()}]`, `[r EXCEPT !.b = <<1, 1>>, !.b[2] = ${old()}]`],
      s: () => [
        `s \\cup {${this.#message(scope)}}`,
        `({${this.#message(scope)}} \\cup s) \\ {${this.#message(scope)}}`,
      ],
      q: () => [`Append(q, ${number()})`, `q \\o <<${number()}>>`, "SubSeq(q, 2, Len(q))"],
    };
    const form = () => oneOf(this.random, forms[variable]());
    return this.random(10) < 2
      ? `IF ${this.#test(scope)} THEN ${form()} ELSE ${this.random(10) < 5 ? variable : form()}`
      : form();
  }

  #action(scope: Scope, left: readonly Variable[]): string {
    const [variable, ...others] = left;
    if (variable === undefined) return this.random(10) < 3 ? this.#test(scope) : "TRUE";
    const less = { ...scope, depth: scope.depth - 1 };
    const after = () => this.#action({ ...scope, primed: [...scope.primed, variable] }, others);
    const assigning = [
      () => `UNCHANGED ${variable} /\\ ${after()}`,
      () => `${variable}' = (${this.#update(variable, scope)}) /\\ ${after()}`,
    ];
    if (scope.depth <= 1) return this.#of(...assigning);
    return this.#of(
      ...assigning,
      ...assigning,
      () => `${this.#test(less)} /\\ ${this.#action(less, left)}`,
      () => `((${this.#action(less, left)}) \\/ (${this.#action(less, left)}))`,
      () => `(UNCHANGED ${variable} \\/ ${variable}' = (${this.#update(variable, less)})) /\\ ${after()}`,
      () => this.#bind(scope, (v, inner) => `LET ${v} == ${this.#number(scope)} IN ${this.#action(inner(v), left)}`),
      () =>
        this.#bind(
          scope,
          (v, inner) => `\\E ${v} \\in ${this.#messages(less, v, inner)} /\\ ${this.#action(inner(`${v}.a`), left)}`,
        ),
      () => (variable === "s" ? `Put(${this.#message(less)}) /\\ ${after()}` : this.#of(...assigning)),
    );
  }
}
