import { present } from "../../../src/core/base/present.js";
import { oneOf, type Random, seeded } from "../../support/mutations.js";
import { moduleText } from "../modules/support.js";
import type { RandomModel } from "../temporal/random-temporal.js";
import {
  ACTIONS,
  CONTAINERS,
  DEFINITIONS,
  type Forms,
  GENERIC,
  LITERALS,
  OPERATORS,
  SCALARS,
  WARNING,
  WIDE_LITERALS,
} from "./operator-forms.js";

/*
 * Random modules over the operators of values. Each variable starts with one of a few values, and a behaviour takes one
 * random action. So the graph is small, whatever the action computes.
 *
 * A module with a trap can also count up to `TRAP_DEPTH`, and start again. Only there do its ill-typed parts apply.
 * A module with a log uses a sequence of records as a set, and can stutter. The actions of a composed one take two
 * steps at once. An initial one has the forms of actions in its `Init`.
 */

export type Flavour = "typed" | "ill-typed" | "trap" | "log" | "composed" | "initial";

/** More steps than a sample takes in a row. */
const TRAP_DEPTH = 3000;

interface Typed {
  readonly text: string;
  readonly type: string;
}

interface Scope {
  readonly names: readonly Typed[];
  /** Below 0, there are only names and literals. */
  readonly depth: number;
  /** The variable that an action assigns. */
  readonly assigned?: Typed;
  readonly isIllTyped?: boolean;
  readonly mayWarn?: boolean;
}

/** Interned code refuses a whole module for one of these. */
export const NOT_INTERNED = /P_1|\d{10}|RECURSIVE \?f/;
/** The same, with the forms that have no meaning in `Init`. */
export const NOT_INITIAL = new RegExp(`${NOT_INTERNED.source}|UNCHANGED|ENABLED|_\\$var|Assign`);

/** @param omitted matches the forms that the module does not use */
export function randomOperatorModule(seed: number, flavour: Flavour, omitted?: RegExp): RandomModel {
  return new Generator(seeded(Math.imul(seed + 1, 0x9e3779b1) >>> 0), flavour, omitted).texts();
}

const elementOf = (type: string): string => type.slice(type.indexOf(".") + 1);

/** Returns the forms for the head of a type, and three times those for its first two parts. */
function formsOf(table: Forms, type: string): readonly string[] {
  const [head = "", second] = type.split(".");
  const special = table[`${head}.${second}`] ?? [];
  return [...(table[head] ?? []), ...special, ...special, ...special];
}

class Generator {
  readonly #random: Random;
  readonly #flavour: Flavour;
  readonly #omitted: RegExp | undefined;
  readonly #variables: readonly Typed[];
  readonly #lines: string[] = [];
  readonly #config = ["INIT Init", "NEXT Next", "CHECK_DEADLOCK FALSE"];
  #names = 0;

  constructor(random: Random, flavour: Flavour, omitted: RegExp | undefined) {
    this.#random = random;
    this.#flavour = flavour;
    this.#omitted = omitted;
    const hasTypes = random(4) === 0 && !omitted?.test("P_1");
    this.#config.push(`CONSTANTS Nil = Nil ${hasTypes ? "p1 = P_1 p2 = P_2" : "p1 = p1 p2 = p2"}`);
    const scalar = this.#of(...SCALARS);
    const inner = `${this.#of(...CONTAINERS)}.${scalar}`;
    const outer = `${this.#of(...CONTAINERS)}.${this.#of(inner, inner, scalar)}`;
    const types = flavour === "log" ? [`seq.rec.${scalar}`, `set.rec.${scalar}`] : [inner, outer];
    this.#variables = [scalar, ...types].map((type, at) => ({ text: "xyz".charAt(at), type }));
  }

  texts(): RandomModel {
    const logs = this.#flavour === "log" ? ["ToSet(y)", "Range(y)", "{y[i] : i \\in DOMAIN y \\ {1}}"] : [];
    const names = [...this.#variables, ...logs.map((text) => ({ text, type: present(this.#variables[2]).type }))];
    const scope = { names, depth: 1, isIllTyped: this.#flavour === "ill-typed" };
    const pools = this.#variables.map(({ type }) => this.#pool(type, scope));
    this.#lines.push(`Init == n = 0 /\\ ${this.#flavour === "initial" ? this.#solved() : this.#start(pools, "")}`);
    const actions = this.#parts("n = 0", scope);
    if (this.#flavour === "trap") actions.push(...this.#trap(pools, scope));
    if (this.#flavour === "log") actions.push("UNCHANGED <<n, x, y, z>>");
    const lines = [
      "EXTENDS Integers, Sequences, FiniteSets, TLC, SequencesExt, FiniteSetsExt, Functions, Folds, Bags, BagsExt",
      "CONSTANTS p1, p2, Nil",
      "VARIABLES n, x, y, z",
      ...DEFINITIONS,
      ...this.#lines,
      `Next == ${actions.join(" \\/ ")}`,
    ];
    return { "M.tla": moduleText("M", lines.join("\n")), "M.cfg": `${this.#config.join("\n")}\n` };
  }

  #of<T>(...items: readonly T[]): T {
    const allowed = items.filter((item) => typeof item !== "string" || !this.#omitted?.test(item));
    return oneOf(this.#random, allowed.length > 0 ? allowed : items);
  }

  #pool(type: string, { isIllTyped }: Scope): readonly string[] {
    const types = [type, type, isIllTyped && this.#random(2) === 0 ? this.#type() : type];
    return types.map((each) => this.#expression(each, { names: [], depth: -1 }));
  }

  #start(pools: readonly (readonly string[])[], prime: string): string {
    const choices = this.#variables.map(({ text }, at) => pools[at]?.map((value) => `${text}${prime} = ${value}`));
    return choices.map((each) => `(${each?.join(" \\/ ")})`).join(" /\\ ");
  }

  /** Each variable can depend on those before it. */
  #solved(): string {
    const conjuncts = this.#variables.map((assigned, at) => {
      const names = [{ text: "n", type: "int" }, ...this.#variables.slice(0, at)];
      return this.#expression(`action.${assigned.type}`, { names, depth: at === 0 ? 2 : 1, assigned });
    });
    return conjuncts.join(" /\\ ").replaceAll("'", "");
  }

  #trap(pools: readonly (readonly string[])[], scope: Scope): string[] {
    const firsts = pools.map((pool) => pool.slice(0, 1));
    return [
      this.#define("Leave", `n = 0 /\\ n' = 1 /\\ ${this.#start(firsts, "'")}`),
      this.#define("Count", `n > 0 /\\ n < ${TRAP_DEPTH - 1} /\\ n' = n + 1 /\\ UNCHANGED <<x, y, z>>`),
      this.#define("Arrive", `n = ${TRAP_DEPTH - 1} /\\ n' = n + 1 /\\ ${this.#start(pools, "'")}`),
      ...this.#parts(`n = ${TRAP_DEPTH}`, { ...scope, isIllTyped: this.#random(2) === 0, mayWarn: true }),
    ];
  }

  /** Defines claims and actions that apply under a condition. Returns the names of the actions. */
  #parts(condition: string, scope: Scope): string[] {
    const claim = (section: string, body: string) => this.#config.push(`${section} ${this.#define("Claim", body)}`);
    const primed = this.#variables.map(({ text, type }) => ({ text: `(${text}')`, type }));
    const step = () => `${condition} /\\ n' < 0 => ${this.#expression("bool", within(scope, primed))}`;
    const test = (depth: number) => this.#expression("bool", { ...scope, depth });
    for (const depth of [0, 1, 1]) claim("INVARIANT", `${scope.mayWarn ? condition : "n <= 0"} => ${test(depth)}`);
    if (this.#random(4) === 0) claim("PROPERTY", `[][${step()}]_${this.#of("<<n, x, y, z>>", "y")}`);
    if (this.#flavour === "log") {
      const subscript = this.#of("<<n, x, y, z>>", "<<x, y, z>>", "<<n, x, y, z, Head(y)>>");
      claim("PROPERTY", `[][${this.#expression("bool", within(scope, primed))}]_${subscript}`);
    }
    if (this.#random(8) === 0) claim("CONSTRAINT", `n < 0 => ${test(0)}`);
    if (this.#random(8) === 0) claim("ACTION_CONSTRAINT", step());
    const composed = (): string => {
      const half = (after: number) => `(n' = ${after} /\\ ${this.#action(this.#of(...this.#variables), scope)})`;
      return `(${half(1)} \\cdot ${half(-1)})`;
    };
    if (this.#flavour === "composed") {
      const action = this.#define("Both", composed());
      claim("PROPERTY", `[][${action} \\/ ${this.#expression("bool", within(scope, primed))}]_n`);
      claim("INVARIANT", `n = 0 /\\ ENABLED ${action} => ${test(0)}`);
      return [action, composed()].map((each) => this.#define("Act", `${condition} /\\ ${each}`));
    }
    return this.#variables.map((variable) =>
      this.#define("Act", `${condition} /\\ n' = -1 /\\ ${this.#action(variable, scope)}`),
    );
  }

  #action(first: Typed, scope: Scope): string {
    const assign = (assigned: Typed, inner: Scope) =>
      this.#expression(`action.${assigned.type}`, { ...inner, assigned });
    const after = { ...within(scope, [{ ...first, text: `(${first.text}')` }]), depth: 0 };
    const others = this.#variables.filter((each) => each !== first);
    // Once all variables have values, the evaluator treats the rest of an action as a test.
    if (this.#random(3) === 0) return `UNCHANGED <<${others.map(({ text }) => text)}>> /\\ ${assign(first, scope)}`;
    const rest = others.map((each) => (this.#random(6) === 0 ? assign(each, after) : `UNCHANGED ${each.text}`));
    return [assign(first, scope), ...rest].join(" /\\ ");
  }

  #define(prefix: string, body: string): string {
    const name = `${prefix}${this.#names++}`;
    this.#lines.push(`${name} == ${body}`);
    return name;
  }

  #type(): string {
    const scalar = this.#of(...SCALARS);
    return this.#of(scalar, `${this.#of(...CONTAINERS)}.${scalar}`);
  }

  #expression(type: string, scope: Scope): string {
    const less = { ...scope, depth: scope.depth - 1 };
    if (type === "var") return present(scope.assigned).text;
    if (type === "step") {
      const assigned = present(scope.assigned);
      return this.#expression("bool", within(scope, [{ ...assigned, text: `(${assigned.text}')` }]));
    }
    if (!type.startsWith("action"))
      return this.#value(scope.isIllTyped && this.#random(12) === 0 ? this.#type() : type, scope);
    const forms = [...ACTIONS, ...formsOf(OPERATORS, type)];
    const isPlain = scope.depth < 0 || this.#random(4) > scope.depth;
    return `(${isPlain ? this.#fill("$var' = $E", type, scope) : this.#fill(this.#of(...forms), type, less)})`;
  }

  #value(type: string, scope: Scope): string {
    const less = { ...scope, depth: scope.depth - 1 };
    const names = scope.names.filter((name) => name.type === type);
    if (names.length > 0 && this.#random(5) < (scope.depth < 0 ? 4 : 1 - scope.depth)) return this.#of(...names).text;
    const literals = formsOf(this.#flavour === "log" ? WIDE_LITERALS : LITERALS, type);
    const operators = formsOf(OPERATORS, type);
    if (type.startsWith("class") && scope.depth > -3) return `(${this.#fill(this.#of(...operators), type, less)})`;
    if (scope.depth < 0) {
      const literal = () => this.#fill(this.#of(...literals), type, less);
      const isVarying = scope.depth === -1 && scope.names.length > 0 && this.#random(2) === 0;
      return isVarying ? `(IF ${this.#test(scope)} THEN ${literal()} ELSE ${literal()})` : literal();
    }
    const warning = scope.mayWarn ? formsOf(WARNING, type) : [];
    const tables = [operators, operators, operators, GENERIC, warning, warning, type.includes(".") ? literals : []];
    return `(${this.#fill(this.#of(...this.#of(...tables.filter(({ length }) => length > 0))), type, less)})`;
  }

  /** Returns a small test of the state, so that an operand is not constant. */
  #test({ names }: Scope): string {
    const { text, type } = this.#of(...names.filter((name) => !name.type.includes(".")));
    return `${text} = ${this.#of(...formsOf(LITERALS, type))}`;
  }

  #fill(form: string, type: string, scope: Scope): string {
    const known = this.#of(...this.#variables).type;
    // A set of logs has too many cases.
    const whole = this.#flavour === "log" ? elementOf(known) : known;
    const other = this.#of(whole, elementOf(known), elementOf(known), this.#type());
    const types: Record<string, string> = { T: type, E: elementOf(type), F: elementOf(elementOf(type)), U: other };
    const resolve = (pattern: string) => pattern.replace(/[TEFU]/, (letter) => present(types[letter]));
    const suffix = this.#names++;
    const nameOf = (binding: string): Typed => {
      const [name = "", pattern = ""] = binding.split(":");
      return { text: name === "@" ? name : `${name}${suffix}`, type: resolve(pattern) };
    };
    const outer = form.includes("EXCEPT") ? { ...scope, names: scope.names.filter(({ text }) => text !== "@") } : scope;
    return form
      .replace(/\?(\w)/g, `$1${suffix}`)
      .replace(/\$(\w+(?:\.\w+)*)(?:<([^>]+)>)?/g, (_, pattern: string, bindings: string | undefined) =>
        this.#expression(resolve(pattern), within(outer, bindings?.split(",").map(nameOf) ?? [])),
      );
  }
}

/** The new names are twice as likely as the others. */
function within(scope: Scope, names: readonly Typed[]): Scope {
  return { ...scope, names: [...scope.names, ...names, ...names] };
}
