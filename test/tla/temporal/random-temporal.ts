import { oneOf, type Random, seeded } from "../../support/mutations.js";

/*
 * Small random modules with fairness and temporal properties. TLC can check all but some that pass a temporal formula
 * to `Both`. Its recorded verdicts in temporal-random.slow.test.ts depend on the order in which random numbers are drawn.
 */

/** The texts of M.tla, M.cfg and Abs.tla, by file name. */
export type RandomModel = Readonly<Record<string, string>>;

export function randomTemporalModel(seed: number): RandomModel {
  return new Generator(seed).model();
}

/** What a formula can name in a module. */
interface Vocabulary {
  /** Integer variables with values in 0..2. */
  readonly variables: readonly [string, string];
  readonly actions: readonly string[];
  /** True if the function `f`, the action `P(i)`, the action `Other` outside `Next` and the operators exist. */
  readonly isRoot: boolean;
}

const ROOT: Vocabulary = { variables: ["x", "y"], actions: ["A", "B", "C", "P(1)", "P(2)"], isRoot: true };
const ABSTRACT: Vocabulary = { variables: ["u", "v"], actions: ["U", "V"], isRoot: false };
const MAPPINGS = ["x", "y", "(x + y) % 3", "f[1]", "f[1] + f[2]", "IF x = 0 THEN 0 ELSE 1", "2 - y"];

class Generator {
  readonly #random: Random;

  constructor(seed: number) {
    this.#random = seeded(Math.imul(seed + 1, 0x9e3779b1) >>> 0);
  }

  model(): RandomModel {
    const times = (count: number, make: () => string): string[] => Array.from({ length: count }, make);
    const assumed = [
      ...(this.#chance(0.4) ? ["WF_vars(Next)"] : []),
      ...times(this.#of(0, 1, 1, 2, 2, 3), () => this.#fairness(ROOT)),
      ...times(this.#of(0, 0, 0, 0, 1), () => this.#assumption()),
    ];
    const [u, v] = this.#chance(0.25) ? ["y", "x"] : [this.#of(...MAPPINGS), this.#of(...MAPPINGS)];
    const constraint = this.#chance(0.12) ? `x + y + f[1] # ${this.#of(2, 3, 4)}` : undefined;
    const actionConstraint = this.#chance(0.05) ? this.#of("x' >= x", "y' # 2 \\/ y = 2", "f'[1] >= f[1]") : undefined;
    const root = [
      "---- MODULE M ----",
      "EXTENDS Naturals",
      "VARIABLES x, y, f",
      "vars == <<x, y, f>>",
      `Init == ${this.#of("x = 0", "x \\in 0..1", "x \\in 0..2")} /\\ y = 0 /\\ f = [i \\in 1..2 |-> 0]`,
      ...["A", "B", "C", "Other"].map((name) => `${name} == ${this.#action(ROOT)} /\\ UNCHANGED f`),
      `P(i) == ${this.#guard(ROOT, "i")}f' = [f EXCEPT ![i] = ${this.#of("1 - @", "1 - @", "1", "f[3 - i]", "x % 2")}]` +
        ` /\\ ${this.#of("UNCHANGED <<x, y>>", "UNCHANGED <<x, y>>", "x' = x /\\ y' = i")}`,
      "Next == A \\/ B \\/ C \\/ \\E i \\in 1..2 : P(i)",
      "Often(F) == []<>F",
      "Both(F, G) == F /\\ G",
      "Fair(Act) == WF_vars(Act)",
      `I == INSTANCE Abs WITH u <- ${u}, v <- ${v}`,
      `Spec == ${["Init", "[][Next]_vars", ...assumed].map((each) => `/\\ ${each}`).join("\n        ")}`,
      `Prop == ${this.#property()}`,
      ...(constraint ? [`Bound == ${constraint}`] : []),
      ...(actionConstraint ? [`StepBound == ${actionConstraint}`] : []),
      "====",
    ];
    const abstract = [
      "---- MODULE Abs ----",
      "EXTENDS Naturals",
      "VARIABLES u, v",
      "vars == <<u, v>>",
      ...["U", "V"].map((name) => `${name} == ${this.#action(ABSTRACT)}`),
      "Next == u' \\in 0..2 /\\ v' \\in 0..2",
      `Live == ${times(this.#of(1, 1, 2), () => this.#fairness(ABSTRACT)).join(" /\\ ")}`,
      "Spec == u \\in 0..2 /\\ [][Next]_vars /\\ Live",
      `Goal == ${this.#temporal(ABSTRACT, 1)}`,
      "====",
    ];
    const config = [
      "SPECIFICATION Spec",
      "PROPERTY Prop",
      "CHECK_DEADLOCK FALSE",
      ...(constraint ? ["CONSTRAINT Bound"] : []),
      ...(actionConstraint ? ["ACTION_CONSTRAINT StepBound"] : []),
    ];
    const text = (lines: readonly string[]): string => `${lines.join("\n")}\n`;
    return { "M.tla": text(root), "M.cfg": text(config), "Abs.tla": text(abstract) };
  }

  #of<T>(...items: readonly T[]): T {
    return oneOf(this.#random, items);
  }

  #chance(probability: number): boolean {
    return this.#random(100) < 100 * probability;
  }

  #either(...makers: readonly (() => string)[]): string {
    return `(${this.#of(...makers)()})`;
  }

  #predicate(words: Vocabulary, index?: string, depth = 1): string {
    const [variable, value] = [this.#of(...words.variables), this.#of(0, 1, 2)];
    if (depth > 0 && this.#chance(0.25))
      return `(${this.#predicate(words, index, 0)} ${this.#of("/\\", "\\/")} ${this.#predicate(words, index, 0)})`;
    if (index !== undefined && this.#chance(0.7)) return this.#of(`(f[${index}] = ${value % 2})`, `(x # ${index})`);
    if (words.isRoot && this.#chance(0.15)) return `(f[${this.#of(1, 2)}] = ${value % 2})`;
    const other = this.#of(`= ${value}`, `= ${value}`, `# ${value}`, `# ${value}`, "< 2", "> 0");
    return this.#chance(0.1) ? `(${words.variables.join(this.#of(" = ", " <= "))})` : `(${variable} ${other})`;
  }

  #guard(words: Vocabulary, index?: string): string {
    return this.#chance(0.25) ? "" : `${this.#predicate(words, index)} /\\ `;
  }

  #assignment(variable: string, other: string): string {
    const step = `= (${variable} + 1) % 3`;
    const rise = `= (IF ${variable} < 2 THEN ${variable} + 1 ELSE 2)`;
    return `${variable}' ${this.#of(step, step, rise, rise, `= ${this.#of(0, 1, 2)}`, `= ${other}`, "\\in {0, 2}")}`;
  }

  #action(words: Vocabulary): string {
    const [one, other] = words.variables;
    const [changed, second] = this.#chance(0.5) ? [one, other] : [other, one];
    const rest = this.#chance(0.75) ? `UNCHANGED ${second}` : this.#assignment(second, changed);
    return `${this.#guard(words)}${this.#assignment(changed, second)} /\\ ${rest}`;
  }

  /** Returns a subscript and an action that gives a value to each variable of the subscript. */
  #subscripted(words: Vocabulary): readonly [subscript: string, action: string] {
    const [one, other] = words.variables;
    if (this.#chance(0.1)) return [one, this.#guard(words) + this.#assignment(one, other)];
    const some = (): string => this.#of(...words.actions);
    const action = this.#of(
      some,
      some,
      some,
      () => "Next",
      () => `${some()} \\/ ${some()}`,
      () => `${this.#predicate(words)} /\\ ${some()}`,
      () => `${this.#of("Next", some())} /\\ ${this.#of(one, other)}' ${this.#of("=", "#")} ${this.#of(0, 1, 2)}`,
      () => (words.isRoot ? "Other" : some()),
    )();
    const part = this.#of(one, other, `<<${one}, ${other}>>`, `((${one} + ${other}) % 2)`);
    return [this.#chance(0.7) ? "vars" : part, action];
  }

  #fairness(words: Vocabulary): string {
    const kind = this.#of("WF", "WF", "SF");
    if (words.isRoot && this.#chance(0.15)) return `(\\A i \\in 1..2 : ${kind}_${this.#of("vars", "f")}(P(i)))`;
    if (words.isRoot && this.#chance(0.05)) return `Fair(${this.#of(...words.actions)})`;
    const [subscript, action] = this.#subscripted(words);
    return `${kind}_${subscript}(${action})`;
  }

  /** Returns a formula with actions, in the forms that TLC accepts. */
  #aboutSteps(): string {
    const [subscript, action] = this.#subscripted(ROOT);
    return this.#of(`[]<><<${action}>>_${subscript}`, `<>[][${action}]_${subscript}`);
  }

  #assumption(): string {
    const p = (): string => this.#predicate(ROOT);
    return this.#either(
      () => `[]<>${p()}`,
      () => `<>[]${p()}`,
      () => `<>${p()}`,
      () => `${p()} ~> ${p()}`,
      () => `\\E i \\in 1..2 : ${this.#of("WF", "SF")}_vars(P(i))`,
      () => `[]<>${p()} => []<>${p()}`,
      () => `${p()} => ${this.#fairness(ROOT)}`,
      () => this.#aboutSteps(),
      () => "I!Live",
    );
  }

  #temporal(words: Vocabulary, depth: number, index?: string): string {
    const p = (): string =>
      words.isRoot && this.#chance(0.06) ? `(ENABLED ${this.#of(...words.actions)})` : this.#predicate(words, index);
    const inner = (): string => this.#temporal(words, depth - 1, index);
    const any = (): string => (this.#chance(0.4) ? p() : inner());
    if (depth === 0 || this.#chance(0.4)) {
      const leadsTo = (): string => `${p()} ~> ${p()}`;
      return this.#either(leadsTo, leadsTo, ...["<>", "<>", "[]<>", "<>[]"].map((prefix) => () => prefix + p()));
    }
    const quantified = (): string => `${this.#of("\\A", "\\E")} i \\in 1..2 : ${this.#temporal(words, depth - 1, "i")}`;
    return this.#either(
      () => `${inner()} /\\ ${inner()}`,
      () => `${any()} \\/ ${inner()}`,
      () => `[]${p()} \\/ ${inner()}`,
      () => `${any()} => ${inner()}`,
      () => `~${inner()}`,
      () => `[](${p()} => []${p()})`,
      () => `[](${p()} => ${inner()})`,
      () => `<>(${p()} /\\ ${inner()})`,
      () => `${any()} ~> ${any()}`,
      () => `IF ${p()} THEN ${inner()} ELSE ${inner()}`,
      () => (words.isRoot && index === undefined ? quantified() : inner()),
      () => (words.isRoot ? `Both(Often(${p()}), ${inner()})` : inner()),
    );
  }

  #property(): string {
    const temporal = (): string => this.#temporal(ROOT, 2);
    const withActions = (): string => (this.#chance(0.6) ? this.#fairness(ROOT) : this.#aboutSteps());
    return this.#either(
      temporal,
      temporal,
      temporal,
      temporal,
      withActions,
      withActions,
      () => `${withActions()} ${this.#of("=>", "\\/", "/\\")} ${this.#temporal(ROOT, 0)}`,
      () => `${this.#temporal(ROOT, 0)} => ${withActions()}`,
      () => this.#of("I!Spec", "I!Spec", "I!Live", "I!Goal"),
      () => this.#of("I!Spec", "I!Live => I!Goal"),
    );
  }
}
