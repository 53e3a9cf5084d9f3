import { oneOf, type Random } from "../../support/mutations.js";
import { exportsOf, isTemporal, type Module, needsRenaming, type Scope, type Visible, within } from "./scope.js";
import {
  binding,
  type Call,
  definitionOf,
  type Instance,
  instantiationOf,
  MAX_RECURSION,
  marked,
  type Name,
  type Prefix,
  pair,
  type Sort,
  type Term,
  text,
} from "./terms.js";

/* Random expressions of each sort. A number is in 0..3, and an action gives a value to both variables of its module. */

/** The constructs that a module may use. Each is denser if the others are absent. */
export interface Features {
  readonly hasEnabled: boolean;
  readonly hasInfiniteValues: boolean;
  readonly hasRecursion: boolean;
  readonly hasInstanceParameters: boolean;
  /** True if an argument or a replacement can bring an action into the `ENABLED` of another module. */
  readonly passesActions: boolean;
  /** True if the variables of an instance can be swapped, or have other names than those of the root. */
  readonly renamesVariables: boolean;
  readonly mappings: readonly Instance["mapping"][];
  /**
   * True if the module avoids what TLC cannot evaluate: a temporal formula or `A <- [M] B` in an instance with
   * parameters, a `LAMBDA` that a recursive operator passes to itself, and passed actions with renamed variables.
   */
  readonly isForTlc: boolean;
}

type Choice = readonly [weight: number | boolean | undefined, make: () => Term];

/** The twin has finite sets and functions. They agree with the infinite ones on all numbers. */
const NAT = pair("Nat", "0..3");

export class Expressions {
  #names = 0;

  constructor(
    readonly random: Random,
    readonly features: Features,
  ) {}

  of<T>(...items: readonly T[]): T {
    return oneOf(this.random, items);
  }

  name(prefix: string, sort: Sort, isConstant = false, parameters: readonly Name[] = []): Name {
    return { kind: "name", text: `${prefix}${this.#names++}`, sort, parameters, isConstant };
  }

  term(sort: Sort, scope: Scope): Term {
    const less = { ...scope, depth: scope.depth - 1 };
    const [locals, globals] = [this.usable(scope.locals, sort, scope), this.usable(scope.globals, sort, scope)];
    return this.#either(
      [locals.length > 0 && 7, () => this.call(this.of(...locals), less)],
      [globals.length > 0 && (scope.depth > 0 ? 6 : 2), () => this.call(this.of(...globals), less)],
      [scope.depth > 0, () => this.#let(sort, less)],
      [scope.depth > 0 && !isTemporal(sort), () => this.#conditional(sort, less)],
      [8, () => this.#construct(sort, less)],
    );
  }

  /** Returns a definition with its body. Without `parameters`, it has random ones. */
  definition(prefix: string, sort: Sort, scope: Scope, parameters = this.parameters(sort, scope)): Name {
    const name = this.name(prefix, sort, scope.isConstant, parameters);
    name.body = this.term(sort, { ...within(scope, ...parameters), isStep: false });
    return name;
  }

  /** Returns a definition whose last parameter counts down. A call has the level of all its arguments. */
  recursiveDefinition(sort: Sort, scope: Scope): Name {
    const parameters = this.parameters(sort, scope, 2).filter((each) => each.sort !== "action" || sort === "action");
    const count = this.name("k", "number");
    const name = this.name("Rec", sort, false, [...parameters, count]);
    const inner = { ...within(scope, ...name.parameters), depth: 1, isRecursive: true };
    const passed = (target: Name): Term =>
      target.parameters.length > 0 && this.features.isForTlc
        ? { kind: "operator", path: [], target }
        : this.argument(target, inner);
    const args = [...parameters.map(passed), text`(${count} - 1)`];
    const again: Call = { kind: "call", path: [], target: name, args, isOfItself: true };
    const other = this.term(sort, inner);
    const step = this.#either(
      [1, () => again],
      [sort === "number", () => text`((${again} + ${other}) % 4)`],
      [sort === "test" || sort === "action", () => text`(${other} \\/ ${again})`],
    );
    name.base = this.term(sort, inner);
    name.body = text`(IF ${count} = 0 THEN ${name.base} ELSE ${step})`;
    return name;
  }

  parameters(sort: Sort, { isConstant }: Scope, count = this.of(0, 0, 1, 1, 2)): Name[] {
    const { hasEnabled, hasInfiniteValues, passesActions } = this.features;
    const sorts: Sort[] = ["number", "number", "test"];
    if (hasInfiniteValues) sorts.push("set", "function");
    if (!isConstant && passesActions && (hasEnabled || sort === "action" || sort === "fairness"))
      sorts.push("action", "action");
    return Array.from({ length: count }, () => {
      const parameters = this.random(4) === 0 ? [this.name("p", "number", isConstant)] : [];
      return this.name(parameters.length > 0 ? "F" : "p", this.of(...sorts), isConstant, parameters);
    });
  }

  /** Returns what a call or an instance gives to a parameter or constant. */
  argument(parameter: Name, outer: Scope): Term {
    const { sort, parameters } = parameter;
    const scope = { ...outer, isConstant: outer.isConstant || parameter.isConstant, isStep: false };
    if (parameters.length === 0) return this.term(sort, scope);
    const operators = this.usable([...scope.locals, ...scope.globals], sort, { ...scope, depth: 1 }).filter(
      ({
        instances,
        target: {
          parameters: [first, second],
          base,
        },
      }) =>
        first?.sort === "number" &&
        first.parameters.length === 0 &&
        (scope.isConstant || !first.isConstant) &&
        (second ?? base) === undefined &&
        instances.every((instance) => instance.parameters.length === 0),
    );
    if (operators.length > 0 && this.random(3) > 0) {
      const { path, target } = this.call(this.of(...operators), scope);
      return { kind: "operator", path, target };
    }
    const lambda = this.definition("", sort, scope, [this.name("p", "number", scope.isConstant)]);
    return { kind: "operator", path: [], target: { ...lambda, text: "LAMBDA" } };
  }

  call({ instances, target }: Visible, scope: Scope): Call {
    const path = instances.map((instance) => this.#prefix(instance, scope, needsRenaming(target.sort, scope)));
    const args = target.parameters.map((parameter, at) => {
      if (target.base !== undefined && at === target.parameters.length - 1)
        return text`(${this.argument(parameter, scope)} % ${`${MAX_RECURSION + 1}`})`;
      const mayPrime = scope.isStep && parameter.sort === "number" && parameter.parameters.length === 0;
      if (!mayPrime || target.isConstant || target.sort === "action") return this.argument(parameter, scope);
      return this.term("number", scope);
    });
    return { kind: "call", path, target, args };
  }

  instance(module: Module, outer: Scope, isNamed: boolean): Instance {
    const wanted = this.of(...this.features.mappings);
    const hasParameters = isNamed && this.features.hasInstanceParameters;
    const mapping = wanted === "parameters" && !hasParameters ? "variables" : wanted;
    const replacing = mapping === "parameters" ? [this.name("p", "number"), this.name("p", "number")] : [];
    const parameters = [
      ...replacing,
      ...(hasParameters && this.random(3) === 0 ? [this.name("p", "number", true)] : []),
    ];
    const scope = { ...within(outer, ...parameters), depth: 1, isStep: false };
    const variables = {
      variables: () => scope.variables,
      "swapped variables": () => scope.variables.toReversed(),
      parameters: () => replacing,
      expressions: () => this.#mapped(scope),
    }[mapping]();
    const substitutions = new Map<Name, Term>([
      ...module.variables.map((variable, at) => [variable, variables[at] as Term] as const),
      ...module.constants.map((constant) => [constant, this.argument(constant, scope)] as const),
    ]);
    const name = isNamed ? this.name("I", "number").text : undefined;
    return { name, module: module.name, parameters, substitutions, mapping };
  }

  #mapped(scope: Scope): Term[] {
    const shifted = (variable: Name) => text`((${variable} + ${this.term("number", scope)}) % 4)`;
    return scope.variables.map((each) => (this.random(4) === 0 ? this.of(...scope.variables) : shifted(each)));
  }

  #prefix(instance: Instance, outer: Scope, mustRename: boolean): Prefix {
    const { mapping, parameters } = instance;
    const scope = { ...outer, depth: 0, isStep: false };
    const constants = parameters.filter(({ isConstant }) => isConstant).map((each) => this.argument(each, scope));
    if (mapping !== "parameters") return { instance, args: constants, isRenaming: mapping !== "expressions" };
    const isRenaming = mustRename || this.random(4) === 0;
    const swapped = this.features.renamesVariables ? scope.variables.toReversed() : scope.variables;
    const variables = isRenaming ? this.of(scope.variables, swapped) : this.#mapped(scope);
    return { instance, args: [...variables, ...constants], isRenaming };
  }

  usable(names: readonly Visible[], sort: Sort, scope: Scope): Visible[] {
    const needsNoArguments = this.features.isForTlc && isTemporal(sort);
    return names.filter(
      ({ instances, target }) =>
        target.sort === sort &&
        !(needsNoArguments && instances.some(({ parameters }) => parameters.length > 0)) &&
        (scope.depth >= 0 || (target.parameters.length === 0 && instances.length === 0)) &&
        (!scope.isConstant || (target.isConstant && instances.length === 0)) &&
        !(needsRenaming(sort, scope) && instances.some(({ mapping }) => mapping === "expressions")),
    );
  }

  #either(...choices: readonly Choice[]): Term {
    return this.of(...choices.flatMap(([weight, make]) => Array.from({ length: Number(weight ?? 0) }, () => make)))();
  }

  #let(sort: Sort, scope: Scope): Term {
    if (scope.modules.length > 0 && !scope.isConstant && this.random(3) === 0) {
      const module = this.of(...scope.modules);
      const instance = this.instance(module, scope, true);
      const body = this.term(sort, { ...scope, locals: [...scope.locals, ...exportsOf(instance, module)] });
      return marked("instance in a LET", pair(text`(LET ${instantiationOf(instance)} IN ${body})`, body));
    }
    const name = this.definition("d", this.of("number", "test", sort), scope);
    const body = this.term(sort, within({ ...scope, depth: scope.depth + 1 }, name));
    return marked("LET", pair(text`(LET ${definitionOf(name)} IN ${body})`, body));
  }

  #conditional(sort: Sort, scope: Scope): Term {
    return text`(IF ${this.term("test", scope)} THEN ${this.term(sort, scope)} ELSE ${this.term(sort, scope)})`;
  }

  /** Binds a number, or one infinite value. */
  #quantified(quantifier: string, sort: Sort, scope: Scope): Term {
    const isInfinite = this.features.hasInfiniteValues && (sort === "test" || sort === "action") && this.random(2) > 0;
    const name = this.name("i", isInfinite ? this.of("set", "function") : "number", scope.isConstant || !isInfinite);
    const range = isInfinite
      ? marked("bound infinite value", text`{${this.term(name.sort, scope)}}`)
      : this.of("0..1", "1..3", "{0, 2}");
    return binding(name, text`(${quantifier} ${name} \\in ${range} : ${this.term(sort, within(scope, name))})`);
  }

  #construct(sort: Sort, scope: Scope): Term {
    if (sort === "set" || sort === "function") return this.#infinite(sort, scope);
    if (isTemporal(sort)) return this.#temporal(sort, scope);
    if (sort === "action") return this.#action(scope);
    return sort === "number" ? this.#number(scope) : this.#test(scope);
  }

  #number(scope: Scope): Term {
    const [isDeep, number] = [scope.depth >= 0, () => this.term("number", scope)];
    const counted = (name: Name) =>
      binding(name, text`Cardinality({${name} \\in 1..3 : ${this.term("test", within(scope, name))}})`);
    return this.#either(
      [1, () => `${this.random(4)}`],
      [!scope.isConstant && 3, () => this.of(...scope.variables)],
      [scope.isStep && 3, () => marked("primed argument", text`${this.of(...scope.variables)}'`)],
      [isDeep && 3, () => text`((${number()} + ${this.of(number(), "1")}) % 4)`],
      [isDeep, () => counted(this.name("i", "number", true))],
      [isDeep && this.features.hasInfiniteValues && 4, () => text`${this.term("function", scope)}[${number()}]`],
    );
  }

  #test(scope: Scope): Term {
    const [isDeep, number, test] = [scope.depth >= 0, () => this.term("number", scope), () => this.term("test", scope)];
    const { hasEnabled, hasInfiniteValues } = this.features;
    const shared = this.usable(scope.globals, "number", scope).filter(({ target }) => target.parameters.length === 0);
    const now = { ...scope, isStep: false };
    return this.#either(
      [2, () => text`(${number()} ${this.of("=", "#", "#", "<", ">=")} ${number()})`],
      [isDeep, () => text`(${test()} ${this.of("/\\", "\\/", "=>")} ${test()})`],
      [isDeep, () => text`(~${test()})`],
      [isDeep, () => this.#quantified(this.of("\\A", "\\E"), "test", scope)],
      [isDeep && shared.length > 0 && 3, () => this.aroundQuantifier(this.call(this.of(...shared), scope))],
      [isDeep && hasInfiniteValues && 6, () => text`(${number()} \\in ${this.term("set", scope)})`],
      [isDeep && hasEnabled && !scope.isConstant && 6, () => this.enabled(this.term("action", now), now)],
    );
  }

  enabled(action: Term, scope: Scope): Term {
    const changing = text`<<${action}>>_${this.#subscript(scope)}`;
    return marked("ENABLED", text`(ENABLED ${this.of(action, changing, changing)})`);
  }

  aroundQuantifier(number: Term): Term {
    const name = this.name("i", "number", true);
    const quantified = binding(name, text`(\\A ${name} \\in ${this.of("{0, 2}", "1..2")} : ${name} # ${number})`);
    const first = this.#either([2, () => text`${number} >= 0`], [1, () => this.aroundQuantifier(number)]);
    return marked("definition in and around a quantifier", text`(${first} /\\ ${quantified})`);
  }

  #infinite(sort: "set" | "function", scope: Scope): Term {
    const [isDeep, same] = [scope.depth >= 0, () => this.term(sort, scope)];
    const name = this.name("n", "number", true);
    const inner = within(scope, name);
    const whole = () =>
      sort === "set"
        ? text`{${name} \\in ${NAT} : (${name} < 2) = ${this.term("test", inner)}}`
        : text`[${name} \\in ${NAT} |-> (${name} + ${this.term("number", inner)}) % 4]`;
    return this.#either(
      [3, () => marked(`infinite ${sort}`, binding(name, whole()))],
      [isDeep && 2, () => this.#folded(sort, scope)],
      [isDeep && sort === "set", () => text`(${same()} ${this.of("\\cup", "\\cap", "\\")} ${same()})`],
      [isDeep && sort === "function", () => text`[${same()} EXCEPT ![${this.term("number", scope)}] = 1]`],
    );
  }

  /** Nests a value in another one with the same text. Its quantifier reads the bound name after the inner value. */
  #folded(sort: "set" | "function", scope: Scope): Term {
    const [inner, item] = [this.name("p", sort), this.name("p", "number")];
    const [n, j] = [this.name("n", "number"), this.name("j", "number")];
    const key = text`(${n} + ${j}) % 4`;
    const step =
      sort === "set"
        ? text`{${n} \\in ${NAT} : \\E ${j} \\in 0..3 : (${key}) \\in ${inner} /\\ ${j} = ${item}}`
        : text`[${n} \\in ${NAT} |-> CHOOSE ${j} \\in 0..3 : ${inner}[${key}] >= 0 /\\ ${j} = ${inner}[${item}]]`;
    const body = binding(n, binding(j, step));
    const target: Name = { ...this.name("", sort, false, [inner, item]), text: "LAMBDA", body };
    const leaf = { ...scope, depth: -1 };
    const [start, first, second] = [this.term(sort, leaf), this.term("number", leaf), this.term("number", leaf)];
    const applied = (...args: Term[]): Term => ({ kind: "call", path: [], target, args });
    const fold = text`FoldLeft(${{ kind: "operator", path: [], target }}, ${start}, <<${first}, ${second}>>)`;
    return marked("fold of infinite values", pair(fold, applied(applied(start, first), second)));
  }

  #action(scope: Scope): Term {
    const now = { ...scope, isStep: false };
    const [isDeep, number] = [scope.depth >= 0, () => this.term("number", now)];
    const [action, guard] = [() => this.term("action", scope), () => this.term("test", now)];
    const assigned = (variable: Name) =>
      this.#either(
        [2, () => text`${variable}' = ${number()}`],
        [2, () => text`${variable}' = (${variable} + 1) % 4`],
        [1, () => text`${variable}' = (IF ${variable} < 2 THEN ${variable} + 1 ELSE ${variable})`],
        [1, () => text`${variable}' \\in {${number()}, ${number()}}`],
        [3, () => text`UNCHANGED ${variable}`],
      );
    const [one, other] = scope.variables;
    const primed = () => marked("prime", text`(${scope.isRecursive ? this.of(one, other) : number()})'`);
    return this.#either(
      [3, () => text`(${assigned(one)} /\\ ${assigned(other)})`],
      [isDeep && 2, () => text`(${guard()} /\\ ${action()})`],
      [isDeep && 2, () => text`(${action()} ${this.of("\\/", "/\\")} ${action()})`],
      [isDeep && 2, () => text`(${action()} /\\ ${primed()} # ${number()})`],
      [isDeep, () => this.#quantified("\\E", "action", scope)],
    );
  }

  #subscript({ variables: [one, other] }: Scope): Term {
    return this.of(text`<<${one}, ${other}>>`, text`<<${one}, ${other}>>`, one, other);
  }

  #temporal(sort: "fairness" | "temporal", scope: Scope): Term {
    const [isDeep, same, test] = [scope.depth >= 0, () => this.term(sort, scope), () => this.term("test", scope)];
    const fair = () => text`${this.of("WF", "WF", "SF")}_${this.#subscript(scope)}(${this.term("action", scope)})`;
    return this.#either(
      [4, () => (sort === "fairness" ? marked("fairness", fair()) : text`(${this.of("[]<>", "<>[]", "<>")}${test()})`)],
      [sort === "temporal" && 2, () => text`(${test()} ~> ${test()})`],
      [sort === "temporal" && 2, () => this.term("fairness", scope)],
      [isDeep, () => text`(${same()} /\\ ${same()})`],
      [isDeep, () => this.#quantified("\\A", sort, scope)],
    );
  }
}
