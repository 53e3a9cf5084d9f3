import { oneOf, type Random, seeded } from "../../../../support/mutations.js";

/*
 * In a template, `$` is a stored number, `@` a term, `%` a condition, `~` a comparison operator, `^` a simple
 * statement, and `#` a suffix that makes a name unique. Most offsets are 1, since one large offset hides a missed one.
 */

interface Store {
  readonly declaration: string;
  readonly reads: readonly string[];
  readonly writes: readonly string[];
}

const STORES: readonly Store[] = [
  { declaration: "var z: int = -2", reads: ["z"], writes: ["z := @", "z -= 1"] },
  {
    declaration: "var f: 1..2 -> int = [_: 0]",
    reads: ["f[1]", "f[2]", "max(range(f))"],
    writes: ["f[1] := @", "f := f with {[2]: @}", "for k# in 1..2 { f[k#] := @ }", "f := [1: @, _: $]"],
  },
  {
    declaration: "var r: {a: int, b: int} = {a: 1, b: 0}",
    reads: ["r.a"],
    writes: ["r.a := @", "r := {a: @, b: r.b + 1}", "r := r with {a: @}", "if r.b ~ 4 { n := 0 }"],
  },
  {
    declaration: "var s: set of int = {0}",
    reads: ["min(s)", "max(s)"],
    writes: [
      "s := {@, @}",
      "s := {e# + 1 for e# in s}",
      "when size(s) == 1",
      "when @ in s",
      "pick e# in s { x := e# }",
    ],
  },
  {
    declaration: "var q: seq of int = [0, 1]",
    reads: ["head(q)", "q[2]"],
    writes: ["q := append(tail(q), @)", "q := [@] ++ q[1..1]", "for e# in q { x := max(x, e#) }"],
  },
  { declaration: "var o: int? = none", reads: ["(if o == none then y else o)"], writes: ["o := @", "o := none"] },
  {
    declaration: "var m: int -> int? = [1: 0]",
    reads: ["max(range(m))"],
    writes: ["m[n] := @", "m[2] := none", "m := [k# in domain(m): m[k#] + 1]"],
  },
  {
    declaration: "type V = Pair(both: (int, bool)) | One(only: int) | Nil(s: set of 0..9)\nvar v: V = Nil({5})",
    reads: ["(match v { Pair((a#, _)): a#, One(4): y, One(b#): b#, Nil(_): 0 })"],
    writes: ["v := Pair((@, %))", "v := One(@)", "v := Nil({n, 4})"],
  },
  ...["lossy", "lossy, fifo", "duplicating"].map((options) => ({
    declaration: `channel c of int max 2, ${options}`,
    reads: [],
    writes: ["send @ to c", "send $ to c", "receive e# from c\ny := max(y, e#)", "receive e# from c\nwhen e# ~ @"],
  })),
  {
    declaration: "var a: int = 0\nvar b: int = 0",
    reads: [],
    writes: ["a += 1", "b += 2", "when a ~ b", "b := a"],
  },
];

const TERMS = ["$", "$", "$", "$ + 1", "$ + 1", "max($, $)", "min($, $)", "up($)", "0", "n"];
const RARE_TERMS = [
  "$ + 2",
  "n + $",
  "$ - n",
  "max(0, $ - 1)",
  "5",
  "Far",
  "up(up($))",
  "(let l# = $ + 1: l# + 1)",
  "(if % then $ else 3) + 1",
  "(fold t# = $ for e# in 1..2: t# + 1)",
  "(fold t# = $ for e# in Votes: t# + 1)",
  "$ + n * 2",
];
const FORBIDDEN_TERMS = ["$ div 2", "min(9, $ + $)", "$ mod 3", "$ - $", "-$", "size(0..$)", "sum({$, 1})"];
const CONDITIONS = ["$ ~ @", "$ ~ @", "x ~ y", "$ - $ ~ 1", "n ~ 1", "($, 1) < (@, n)", "$ in y..y + 1"];
const SIMPLE = ["x := @", "y := @", "x += 1", "y += 1", "n := (n + 1) mod 3"];
const STATEMENTS = ["^", "^", "^", "when %\n^", "if % { ^ } else { ^ }", "either { ^ } or { ^ }"];
const RARE_STATEMENTS = [
  "^\n^",
  "for j# in 1..2 { ^ }",
  "for j# in Votes { y += 1 }",
  "let l# = @\ny := l# + 1",
  "var t#: int = @\nt# += 1\nx := t#",
  "Raise(x, @)",
  "assert % or %",
  "n := $",
];
const CLAIMS = [
  ["invariant I: % or %"],
  ["invariant J: n < 2 or %", "invariant J: x != y + 3", "invariant J: y != 8", "invariant J: x mod 7 != 6"],
  ["x' >= x", "n' >= n or %", "(%)' or %", "let l = x: (l <= y)'"].map((each) => `step invariant S: ${each}`),
  ["eventually", "always eventually", "eventually always"].map((each) => `property E: ${each} (%)`),
  ["", "", "done when %", "constraint Small: x <= 4", "constraint Few: n <= 1"],
];

export const FORMS = ["actions", "crashes", "procedures", "symmetry", "sequential", "tso", "capped"] as const;
type Form = (typeof FORMS)[number];

export function formOf(seed: number): Form {
  return FORMS[seed % FORMS.length] ?? "actions";
}

class Generator {
  readonly #store: Store;
  readonly #hasMemory: boolean;
  #names = 0;

  constructor(
    private readonly random: Random,
    private readonly form: Form,
  ) {
    this.#hasMemory = form === "sequential" || form === "tso";
    this.#store = oneOf(random, this.#hasMemory ? STORES.slice(0, 3) : STORES);
  }

  #templatesOf(hole: string): readonly string[] {
    if (hole === "$") return ["x", "y", ...this.#store.reads];
    if (hole === "%") return CONDITIONS;
    if (hole === "~") return ["<", "<=", "==", "!=", ">", ">="];
    if (hole === "^") return [...SIMPLE, ...this.#store.writes];
    if (this.random(50) === 0) return FORBIDDEN_TERMS;
    return this.random(5) === 0 ? RARE_TERMS : TERMS;
  }

  #fill(templates: readonly string[]): string {
    const named = oneOf(this.random, templates).replaceAll("#", `${this.#names++}`);
    return named.replace(/[$@%~^]/g, (hole) => this.#fill(this.#templatesOf(hole)));
  }

  #body(): string {
    return this.#fill(this.random(4) === 0 ? RARE_STATEMENTS : STATEMENTS);
  }

  #steps(): readonly string[] {
    const fair = () => oneOf(this.random, ["", "fair ", "fair ", this.#hasMemory ? "" : "strongly fair "]);
    const action = (name: string, body = this.#body()) => `${fair()}action ${name} { ${body} }`;
    const process = (name: string, middle: string, end = "") =>
      `${fair()}process ${name} {\nvar own: int = 0\none: ${this.#body()}\ntwo: ${middle}\ngoto one\n${end}}`;
    const [raise, draw] = [this.#fill(["x += 1", "x := max(x, y) + 1"]), this.#fill(["y := max(own, y)\nown := @"])];
    switch (this.form) {
      case "actions":
        return [action("A", raise), action("B"), action("C"), action("D")];
      case "capped":
        return [raise, this.#body(), this.#body()].map((body, at) =>
          action(`A${at}`, `${body}\nwhen x <= 9 and y <= x + 1`),
        );
      case "crashes":
        return [action("A", raise), process("P", draw, this.#fill(["on crash { own := @\ngoto one }\n"]))];
      case "procedures":
        return [
          `procedure take(old: int): int {\nwait: ${this.#body()}\ngive: return max(old, x) + 1 }`,
          action("A", raise),
          process("P", "own := take(y)\nthree: y := own"),
        ];
      case "symmetry":
        return ["type Node = symmetric 2", action("A", raise), process("P(i in Node)", draw)];
      default:
        return [process("P", raise), process("Q", draw), `model only { memory ${this.form} }`];
    }
  }

  spec(): string {
    return [
      "spec Random",
      "const Far = 6",
      "const Votes: set of (1..2?) = {none, 1, 2}",
      `var x: int = ${oneOf(this.random, [0, 0, 7])}`,
      "var y: 0.. = 0",
      "var n: 0..2 = 0",
      this.#store.declaration,
      "def up(low: int) = low + 1",
      "def Raise(var target, least) { target := max(target, least) + 1 }",
      ...this.#steps(),
      ...CLAIMS.map((templates) => this.#fill(templates)),
      `property L: ${this.#fill(CONDITIONS)} ~> ${this.#fill(CONDITIONS)}`,
    ].join("\n");
  }
}

export function randomSpec(seed: number): string {
  return new Generator(seeded(seed), formOf(seed)).spec();
}
