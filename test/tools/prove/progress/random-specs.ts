import { present } from "../../../../src/core/base/present.js";
import { Random } from "../../../../src/speed/search/walk/random-walk.js";

export interface RandomSpec {
  /** Has the property `Served`, but no block for it. */
  readonly text: string;
  /** Lines for that block, right and wrong. */
  readonly candidates: readonly string[];
  /** An expression whose value differs between any two states. */
  readonly state: string;
}

/** A variable or a channel, with its uses. `#` stands for a member of `Proc`. */
interface Feature {
  readonly value: string;
  readonly declarations: readonly string[];
  readonly conditions: readonly string[];
  readonly statements: readonly string[];
  readonly measures: readonly string[];
  /** Subsets of `Proc` that depend on the state. */
  readonly sets: readonly string[];
  /** A member of `Proc` that depends on the state. */
  readonly member: string;
}

const FEATURES: readonly Feature[] = [
  {
    value: "g",
    declarations: ["var g: bool = false", "var g: bool = any"],
    conditions: ["g", "not g"],
    statements: ["g := true", "g := false", "g := not g", "g := not g", "g := # == 1"],
    measures: ["if g then 1 else 0"],
    sets: ["{e in Proc: g}", "{e in Proc: g == (e == 1)}"],
    member: "(if g then 1 else N)",
  },
  {
    value: "x",
    declarations: ["var x: 0..2 = 2", "var x: 0..2 = 0", "var x: 0..2 in {0, 1}"],
    conditions: ["x == 0", "x > 0", "x == 1", "x != 1", "x == 2", "x < 2"],
    statements: ["x := max(0, x - 1)", "when x < 2  x += 1", "x := (x + 1) mod 3", "x := 2 - x", "x := 0"],
    measures: ["x", "2 - x", "-x", "0..x", "{x}"],
    sets: ["{e in Proc: e <= x}", "{e in Proc: e == x}"],
    member: "(if x == 0 then 1 else N)",
  },
  {
    value: "t",
    declarations: ["var t: Proc = 1", "var t: Proc = any"],
    conditions: ["t == #", "t != #"],
    statements: ["t := #", "t := N + 1 - t", "pick v in Proc { t := v }"],
    measures: ["t", "N - t", "{t}"],
    sets: ["{t}", "Proc \\ {t}"],
    member: "t",
  },
  {
    value: "s",
    declarations: ["var s: set of Proc = {}", "var s: set of Proc = Proc", "var s: set of Proc = {1}"],
    conditions: ["# in s", "# not in s", "s == {}", "s != {}"],
    statements: ["s := s union {#}", "s := s \\ {#}", "s := Proc \\ s", "pick v in s { s := s \\ {v} }"],
    measures: ["s", "Proc \\ s", "size(s)"],
    sets: ["s", "Proc \\ s"],
    member: "(if 1 in s then 1 else N)",
  },
  {
    value: "net",
    declarations: ["max 1", "max 1, lossy", "max 1, duplicating", "max 2, fifo, lossy, duplicating"].map(
      (options) => `channel net of Proc ${options}`,
    ),
    conditions: ["net == []", "net != []"],
    statements: ["send # to net", "send 1 to net", "receive _ from net", "receive == # from net"],
    measures: ["len(net)", "2 - len(net)", "range(net)"],
    sets: ["range(net)"],
    member: "(if net == [] then 1 else N)",
  },
  {
    value: "[e in Proc: box[e]]",
    declarations: ["channel box: Proc of bool max 1", "channel box: Proc of bool max 1, lossy"],
    conditions: ["box[#] == []", "box[#] != []"],
    statements: ["send true to box[#]", "send true to box[N]", "receive _ from box[#]"],
    measures: ["len(box[#])"],
    sets: ["{e in Proc: box[e] != []}"],
    member: "(if box[1] == [] then 1 else N)",
  },
];

export function randomSpec(seed: number): RandomSpec {
  return new Generator(new Random(seed)).spec();
}

/** The specs are tiny and mostly fair, so that a false property often has only one reason to be false. */
class Generator {
  readonly #features: readonly Feature[];
  readonly #hasProcess: boolean;
  /** What a group can name. */
  readonly #steps: string[] = [];
  /** The groups of the declarations, and some that differ slightly. */
  readonly #groups: string[] = [];

  constructor(private readonly random: Random) {
    this.#hasProcess = this.#isOneIn(3);
    this.#features = this.#shuffled(FEATURES).slice(0, this.#hasProcess ? 1 : this.#oneOf(1, 1, 2));
  }

  spec(): RandomSpec {
    const actions = ["A", "B"].slice(0, this.#hasProcess ? 1 : this.#oneOf(1, 2));
    const declarations = [
      "spec Random  const N = 2  type Proc = 1..N",
      "var won: bool = false",
      ...this.#features.map((each) => this.#oneOf(...each.declarations)),
      this.#isOneIn(5) ? `init { either { skip } or { ${put(this.#statement(), "1")} } }` : "",
      this.#hasProcess ? this.#process() : "",
      this.#action("Win", this.#winningBody()),
      ...actions.map((name) => this.#action(name, this.#body())),
      ...Array.from({ length: this.#oneOf(0, 1, 1, 2, 3) }, () => this.#fairness()),
      this.#isOneIn(3) ? `done when ${put(this.#oneOf("won", this.#observation()), "1")}` : "",
      this.#isOneIn(2) ? `progress deadlock { ${this.#least()} }` : "",
    ];
    const isQuantified = this.#isOneIn(2);
    const member = isQuantified ? "i" : "1";
    const labels = this.#hasProcess ? ["[e in Proc: P(e) at a > b]"] : [];
    return {
      text: [...declarations.filter((each) => each !== ""), this.#property(isQuantified)].join("\n"),
      candidates: this.#shuffled([...new Set([...this.#measures(member), ...this.#helpful(member), this.#least()])]),
      state: `(${["won", ...this.#features.map(({ value }) => value), ...labels].join(", ")})`,
    };
  }

  #oneOf<Item>(...items: Item[]): Item {
    return present(items[this.random.below(items.length)]);
  }

  #isOneIn(cases: number): boolean {
    return this.random.below(cases) === 0;
  }

  #shuffled<Item>(items: readonly Item[]): Item[] {
    const rest = [...items];
    return items.flatMap(() => rest.splice(this.random.below(rest.length), 1));
  }

  #feature(): Feature {
    return this.#oneOf(...this.#features);
  }

  #set(): string {
    return this.#oneOf(...this.#feature().sets);
  }

  #condition(): string {
    return this.#oneOf(...this.#feature().conditions);
  }

  #observation(): string {
    if (!this.#hasProcess || this.#isOneIn(2)) return this.#condition();
    return `P(#) at ${this.#oneOf("a", "b", "done", "{b, done}")}`;
  }

  #rarelyPartial(condition: string): string {
    return this.#isOneIn(12) ? definedIf(this.#observation(), condition) : condition;
  }

  #statement(): string {
    if (this.#isOneIn(7)) return this.#oneOf("skip", "won := false");
    return this.#oneOf(...this.#feature().statements);
  }

  #guard(): string {
    return this.#oneOf("", `when ${this.#condition()}  `);
  }

  #body(): string {
    const [first, second] = [this.#statement(), this.#statement()];
    const choice = `either yes { ${this.#guard()}${first} } or no { ${second} }`;
    return this.#guard() + this.#oneOf(first, first, first, choice);
  }

  #winningBody(): string {
    return this.#oneOf(
      `when # == ${this.#feature().member}  won := true`,
      `when ${this.#observation()}  won := true`,
      `${this.#statement()}  won := true`,
      `if ${this.#oneOf("# == N", this.#condition())} { won := true } else { ${this.#statement()} }`,
      `either yes { ${this.#guard()}won := true } or no { ${this.#statement()} }`,
    );
  }

  /** Registers a step, and returns the words before its declaration. */
  #declare(step: string, parts: readonly string[]): string {
    this.#steps.push(step, ...parts.map((part) => `${step}.${part}`));
    return this.#oneOf("", "", "fair ", "fair ", "strongly fair ");
  }

  #action(name: string, body: string): string {
    const hasParameter = body.includes("#") || this.#isOneIn(4);
    const fairness = this.#declare(hasParameter ? `${name}(#)` : name, body.includes("yes") ? ["yes", "no"] : []);
    const parameter = hasParameter ? `(p in ${this.#oneOf("Proc", "Proc", "Proc", this.#set())})` : "";
    return `${fairness}action ${name}${parameter} { ${put(body, "p")} }`;
  }

  #process(): string {
    const jump = () => `goto ${this.#oneOf("a", "a", "b", "done")}`;
    const last = this.#oneOf(
      this.#guard() + this.#statement(),
      `${this.#statement()}  ${jump()}`,
      `if ${this.#condition()} { ${jump()} }`,
      `either yes { ${this.#guard()}won := true } or no { ${jump()} }`,
    );
    const crash = this.#isOneIn(3) ? `  on crash { ${this.#guard()}${this.#statement()}  ${jump()} }` : "";
    const body = `a: ${this.#guard()}${this.#statement()}  b: ${last}${crash}`;
    const fairness = this.#declare("P(#)", last.includes("yes") ? ["a", "b", "yes"] : ["a", "b"]);
    return `${fairness}process P(p in Proc) { ${put(body, "p")} }`;
  }

  #outcome(): string {
    const { value } = this.#feature();
    const [step] = this.#oneOf(...this.#steps).split(".");
    return this.#oneOf("won'", `(${this.#condition()})'`, `${value}' != ${value}`, `not taken ${step}`);
  }

  #fairness(): string {
    const step = () => put(this.#oneOf(...this.#steps), this.#oneOf("#", "#", "#", "_", "1"));
    const group = this.#oneOf(step(), step(), `${step()} or ${step()}`);
    const limit = this.#rarelyPartial(this.#oneOf(this.#observation(), this.#outcome()));
    const condition = this.#oneOf("", ` when ${limit}`);
    const whole = group + condition;
    this.#groups.push(whole, group, `${group} when ${this.#outcome()}`, whole.replace("#", "N + 1 - #"));
    if (condition !== "") this.#groups.push(`${whole} and ${this.#observation()}`, step() + condition);
    const set = this.#oneOf("Proc", "Proc", "Proc", "{1}", "3..N");
    const binder = whole.includes("#") || this.#isOneIn(4) ? `(f in ${set})` : "";
    return `fairness ${this.#oneOf("weak", "strong")}${binder}: ${put(whole, "f")}`;
  }

  #formula(): string {
    const start = this.#observation();
    const end = `(${this.#oneOf("won", "won", `won or ${this.#observation()}`, this.#observation())})`;
    const goal = this.#isOneIn(6) ? definedIf(this.#oneOf(start, `${start} or ${end}`), end) : end;
    const reached = this.#oneOf(goal, goal, goal, goal, `always ${goal}`, `eventually always ${goal}`);
    const from = this.#rarelyPartial(start);
    const formula = this.#oneOf(
      `${from} ~> ${reached}`,
      `eventually ${reached}`,
      `always eventually ${reached}`,
      this.#oneOf(`${from} => eventually ${reached}`, `always (${from} => eventually ${reached})`),
    );
    if (!this.#isOneIn(4)) return formula;
    const lasting = `eventually always ${this.#rarelyPartial(this.#observation())}`;
    return `(${this.#oneOf(lasting, lasting, "# == 1", this.#observation())}) => (${formula})`;
  }

  /** The rule has to refuse some of these. */
  #property(isQuantified: boolean): string {
    const formula = this.#formula();
    const set = this.#isOneIn(8) ? this.#set() : "Proc";
    const member = this.#isOneIn(6) ? this.#feature().member : "1";
    if (isQuantified) return `property Served: forall i in ${set}: ${put(formula, "i")}`;
    return this.#oneOf(
      `property Served: ${put(formula, "1")}`,
      `property Served: let j = ${member}: ${put(formula, "j")}`,
      `def served(j: Proc) = ${put(formula, "j")}\nproperty Served: served(${member})`,
    );
  }

  #least(): string {
    return `least(k in ${this.#set()}): ${this.#oneOf("k", "-k", "0", `(${put(this.#condition(), "k")}, k)`)}`;
  }

  /** Returns lines for all members, and for some. */
  #lines(word: string, item: string, member: string): string[] {
    if (!item.includes("#")) return [`${word}: ${item}`];
    const forSome = this.#oneOf(
      `${word}(k in ${this.#set()}): ${put(item, "k")}`,
      `${word}: ${put(item, this.#feature().member)}`,
      `${word}: ${put(item, member)}`,
    );
    return [`${word}(k in Proc): ${put(item, "k")}`, forSome];
  }

  #measures(member: string): string[] {
    const labels = this.#hasProcess ? ["P(#) at a > b", "P(#) at b > a", "P(#) at {a, b}"] : [];
    const ofFeatures = this.#features.flatMap(({ conditions, measures }) => [...conditions, ...measures]);
    return ["true", "won", "not won", ...labels, ...ofFeatures].flatMap((each) =>
      this.#lines("decreases", each, member),
    );
  }

  #helpful(member: string): string[] {
    const step = () => this.#oneOf(...this.#steps);
    const items = [
      ...this.#steps,
      ...this.#groups,
      put(step(), "_"),
      `${step()} when not won`,
      `${step()} or ${step()}`,
      `${step()} when ${this.#outcome()}`,
      `${step()} when ${this.#observation()}`,
      `${step()} when ${this.#observation()}`,
    ];
    return [...new Set(items)].flatMap((each) => this.#lines("helpful", each, member));
  }
}

/** Returns a condition that is an error unless the guard is true. */
function definedIf(guard: string, condition: string): string {
  return `(1 div (if ${guard} then 1 else 0) == 1 and ${condition})`;
}

function put(template: string, member: string): string {
  return template.replaceAll("#", member);
}
