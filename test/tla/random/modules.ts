import { oneOf, type Random, seeded } from "../../support/mutations.js";
import { moduleText } from "../modules/support.js";
import type { RandomModel } from "../temporal/random-temporal.js";
import { Expressions, type Features } from "./expressions.js";
import { exportsOf, isTemporal, type Module, type Scope, type Visible, visible } from "./scope.js";
import {
  binding,
  declarationOf,
  definitionOf,
  type Form,
  hasTwin,
  instantiationOf,
  marked,
  type Name,
  pair,
  print,
  type Sort,
  type Term,
  TwinWriter,
  text,
} from "./terms.js";

/*
 * Random models with instances, replacements and operators as arguments. The root M instantiates Inner and Outer, which
 * instantiates Inner too. The twin of a model is one module that defines only its spec and its claims.
 *
 * A random claim often fails in the first state, and then says little. So each claim whose name starts with `Same`
 * compares an expression with its written-out text, in every state or step. These claims hold.
 */

export interface RandomTwins {
  readonly model: RandomModel;
  readonly twin: RandomModel;
  /** The forms that the spec and the claims use. */
  readonly forms: ReadonlySet<Form>;
}

export function randomTwins(seed: number): RandomTwins {
  const generator = new Generator(seeded(Math.imul(seed + 1, 0x9e3779b1) >>> 0));
  return generator.texts();
}

/** Modules that the root can extend. Both declare its variables. */
const EXTENDED = ["Left", "Right"];

function featuresOf(random: Random): Features {
  const topic = oneOf(random, ["ENABLED", "ENABLED", "infinite values", "mappings", "all"]);
  const [hasEnabled, isForTlc] = [topic === "ENABLED" || topic === "all", random(4) > 0];
  const renamesVariables = !hasEnabled || !isForTlc || random(3) === 0;
  const renamings = ["variables", renamesVariables ? "swapped variables" : "variables", "parameters"] as const;
  return {
    hasEnabled,
    hasInfiniteValues: topic === "infinite values" || topic === "all",
    hasRecursion: random(3) === 0,
    hasInstanceParameters: topic === "mappings" || random(4) === 0,
    passesActions: !hasEnabled || !isForTlc || !renamesVariables,
    renamesVariables,
    isForTlc,
    mappings:
      topic === "mappings"
        ? ["parameters", "parameters", "expressions"]
        : [...renamings, topic === "ENABLED" ? "variables" : "expressions"],
  };
}

/** Calls `make` until its result has a twin. */
function withTwin<T>(make: () => T, termOf: (made: T) => Term): T {
  for (;;) {
    const made = make();
    if (hasTwin(termOf(made))) return made;
  }
}

/** Returns a call whose arguments have no meaning. A recursive operator may not prime them. */
function withoutArguments(target: Name): Term {
  const args = target.parameters.map(() => (target.base === undefined ? "0" : marked("primed argument", "0")));
  return { kind: "call", path: [], target, args };
}

class Generator {
  readonly #write: Expressions;
  /** The lines of each module. */
  readonly #lines = new Map<string, Term[]>();
  /** The spec and the claims, which the twin defines too. */
  readonly #checked = new Map<string, Term>();
  readonly #replacements: string[] = [];
  readonly #claims = ["SPECIFICATION Spec", "CHECK_DEADLOCK FALSE"];
  /** The modules that have an instance without a name. A second one would define their names again. */
  readonly #unnamed = new Set<Module>();
  /** The definitions that a claim calls, however the root reaches them. */
  readonly #probes = new Set<Name>();
  /** The scope of the root before its first definition. */
  readonly #start: Scope;
  readonly #library: string;

  constructor(random: Random) {
    this.#write = new Expressions(random, featuresOf(random));
    this.#library = `Naturals, FiniteSets${this.#write.features.hasInfiniteValues ? ", SequencesExt" : ""}`;
    this.#start = { variables: this.#variables("x", "y"), globals: [], locals: [], modules: [], depth: 2 };
    const scope = this.#root();
    this.#spec(scope);
    this.#properties(scope);
  }

  texts(): RandomTwins {
    const writer = new TwinWriter();
    const written = [...this.#checked].map(([name, term]) => `${name} == ${writer.write(term)}`);
    const modules = [...this.#lines].map(([name, lines]) => [
      `${name}.tla`,
      moduleText(name, lines.map(print).join("\n")),
    ]);
    return {
      model: { ...Object.fromEntries(modules), "M.cfg": [...this.#claims, ...this.#replacements, ""].join("\n") },
      twin: {
        "M.tla": moduleText("M", [`EXTENDS ${this.#library}`, "VARIABLES x, y", ...written].join("\n")),
        "M.cfg": [...this.#claims, ""].join("\n"),
      },
      forms: writer.forms,
    };
  }

  #add(module: string, ...lines: Term[]): void {
    this.#lines.set(module, [...(this.#lines.get(module) ?? []), ...lines]);
  }

  #variables(one: string, other: string): [Name, Name] {
    const variable = (text: string): Name => ({ ...this.#write.name("", "number"), text });
    return [variable(one), variable(other)];
  }

  #root(): Scope {
    const write = this.#write;
    const extended = write.random(4) === 0 ? EXTENDED : [];
    this.#add(
      "M",
      `EXTENDS ${[this.#library, ...extended].join(", ")}`,
      ...(extended.length > 0 ? [] : ["VARIABLES x, y"]),
    );
    const inherited = extended.flatMap((name) => {
      this.#add(name, `EXTENDS ${this.#library}`, "VARIABLES x, y");
      const { globals } = this.#definitions(name, this.#start, 1);
      return globals;
    });
    const constants = this.#constants("M");
    for (const constant of constants) this.#replace(constant);
    const inner = this.#module("Inner", []);
    const modules = write.random(2) === 0 ? [inner] : [inner, this.#module("Outer", [inner])];
    const scope = { ...this.#start, globals: [...inherited, ...constants.map(visible)], modules };
    return this.#definitions("M", this.#instances("M", this.#definitions("M", scope, 1)), 2);
  }

  #constants(module: string): Name[] {
    const write = this.#write;
    const operator = write.name("K", "number", true, [write.name("p", "number", true)]);
    const constants = [write.name("C", "number", true), operator].filter(() => write.random(3) === 0);
    this.#add(module, ...constants.map((constant) => `CONSTANT ${declarationOf(constant)}`));
    return constants;
  }

  #module(name: string, modules: readonly Module[]): Module {
    const hasOwnNames = this.#write.features.renamesVariables && this.#write.random(3) > 0;
    const variables = hasOwnNames ? this.#variables("u", "v") : this.#variables("x", "y");
    this.#add(name, `EXTENDS ${this.#library}`, `VARIABLES ${variables.map(print).join(", ")}`);
    const constants = this.#constants(name);
    const scope = this.#instances(name, { ...this.#start, variables, globals: constants.map(visible), modules });
    const { globals } = this.#definitions(name, scope, modules.length === 0 ? 4 : 3);
    return { name, variables, constants, definitions: globals.slice(constants.length) };
  }

  #instances(name: string, scope: Scope): Scope {
    const exported = scope.modules.flatMap((module) => {
      const isNamed = this.#unnamed.has(module) || this.#write.random(3) > 0;
      if (!isNamed) this.#unnamed.add(module);
      const instance = withTwin(
        () => this.#write.instance(module, { ...scope, modules: [] }, isNamed),
        ({ substitutions }) => ({ kind: "text", parts: [...substitutions.values()] }),
      );
      this.#add(name, instantiationOf(instance));
      return exportsOf(instance, module);
    });
    return { ...scope, globals: [...scope.globals, ...exported] };
  }

  #definitions(module: string, outer: Scope, count: number): Scope {
    const write = this.#write;
    const { hasEnabled, hasInfiniteValues, hasRecursion } = write.features;
    const sorts: Sort[] = ["number", "test", "test", "action", hasEnabled ? "fairness" : "number"];
    sorts.push(...(hasInfiniteValues ? (["set", "function"] as const) : (["action"] as const)));
    let scope = module === "M" || module === "Outer" ? outer : this.#probed(module, outer);
    for (let at = 0; at < count; at++) {
      const sort = write.random(12) === 0 ? "temporal" : write.of(...sorts);
      const isRecursive = hasRecursion && !isTemporal(sort) && write.random(3) === 0;
      const inner = { ...scope, depth: write.of(1, 2) };
      const name = withTwin(
        () => (isRecursive ? write.recursiveDefinition(sort, inner) : write.definition("D", sort, inner)),
        withoutArguments,
      );
      scope = this.#declare(module, name, scope);
    }
    return scope;
  }

  /** Adds a definition to a module, and perhaps a replacement to the configuration. */
  #declare(module: string, name: Name, scope: Scope): Scope {
    if (EXTENDED.includes(module)) name.body = marked("variable that two modules declare", name.body ?? "");
    this.#add(module, definitionOf(name));
    const mayReplace =
      name.base === undefined &&
      !this.#probes.has(name) &&
      (name.sort !== "action" || this.#write.features.passesActions);
    if (mayReplace && this.#write.random(name.sort === "action" ? 3 : 8) === 0) this.#replace(name, module);
    return { ...scope, globals: [...scope.globals, visible(name)] };
  }

  /** Adds a definition without parameters, and tests that use it or an argument. Chance alone seldom writes these. */
  #probed(module: string, outer: Scope): Scope {
    const write = this.#write;
    const { hasEnabled } = write.features;
    const used = write.definition("D", hasEnabled ? "action" : "number", { ...outer, depth: write.of(0, 1) }, []);
    const parameter = write.name("p", hasEnabled ? "action" : "number");
    const probes: Name[] = hasEnabled
      ? [
          { ...write.name("D", "test"), body: write.enabled(used, outer) },
          { ...write.name("D", "test", false, [parameter]), body: write.enabled(parameter, outer) },
        ]
      : [
          { ...write.name("D", "test"), body: write.aroundQuantifier(used) },
          { ...write.name("D", "test", false, [parameter]), body: write.aroundQuantifier(used) },
        ];
    if (!write.features.passesActions) probes.pop();
    for (const probe of probes) this.#probes.add(probe);
    return [used, ...probes].reduce((scope, name) => this.#declare(module, name, scope), outer);
  }

  /** Calls a probe. Its action is often one of the same instance, with a condition on the variables of the root. */
  #callOf(probe: Visible, scope: Scope): Term {
    const write = this.#write;
    const own = write
      .usable(scope.globals, "action", scope)
      .filter(({ instances }) => instances[0] === probe.instances[0]);
    const call = write.call(probe, { ...scope, depth: 1 });
    const restricted = () => {
      const action = write.call(write.of(...own), { ...scope, depth: 0 });
      return text`(${action} /\\ ${write.of(...scope.variables)}' ${write.of("= 1", "# 0")})`;
    };
    const args = call.args.map((argument) => (own.length > 0 && write.random(2) === 0 ? restricted() : argument));
    return hasTwin({ ...call, args }) ? { ...call, args } : this.#use("test", scope);
  }

  /** Replaces a constant of the root, or a definition. The replacement uses no definition, so there is no cycle. */
  #replace(name: Name, module = "M"): void {
    const write = this.#write;
    const isInstantiated = module === "Inner" || module === "Outer";
    if (isInstantiated && write.features.isForTlc && write.features.hasInstanceParameters) return;
    const parameters = name.parameters.map((each) => write.name("p", each.sort, each.isConstant, each.parameters));
    const scope = { ...this.#start, isConstant: name.isConstant };
    const by = withTwin(() => write.definition("R", name.sort, scope, parameters), withoutArguments);
    name.replacement = { by, form: isInstantiated ? "A <- [M] B" : "A <- B" };
    this.#add("M", definitionOf(by));
    this.#replacements.push(`CONSTANT ${name.text} <- ${isInstantiated ? `[${module}] ` : ""}${by.text}`);
  }

  #define(name: string, term: Term): void {
    this.#checked.set(name, term);
    this.#add("M", text`${name} == ${term}`);
  }

  /** Returns a term that is most often a call of a definition. */
  #use(sort: Sort, scope: Scope): Term {
    const write = this.#write;
    const names = write.usable(scope.globals, sort, scope);
    const isCall = () => names.length > 0 && write.random(3) > 0;
    return withTwin(
      () => (isCall() ? write.call(write.of(...names), { ...scope, depth: 1 }) : write.term(sort, scope)),
      (term) => term,
    );
  }

  #spec(scope: Scope): void {
    const write = this.#write;
    const readsEarly = write.features.hasInfiniteValues && write.random(4) === 0;
    const [isInInit, action] = [readsEarly && write.random(2) === 0, () => this.#use("action", scope)];
    const start = write.of("x = 0 /\\ y = 0", "x \\in 0..1 /\\ y = 1", "x \\in 0..3 /\\ y \\in {0, 2}");
    const init = isInInit ? this.#readEarly("") : start;
    this.#define("Init", init);
    if (isInInit) this.#claim("PROPERTY", "SameInit", { kind: "written out", term: init });
    const plain = write.of(
      "x' = (x + 1) % 4 /\\ y' = y",
      "x' = y /\\ y' = (x + 1) % 4",
      "x < 3 /\\ x' = x + 1 /\\ y' = x",
    );
    const last =
      readsEarly && !isInInit ? this.#readEarly("'") : write.of(text`(${plain})`, text`(${plain})`, action());
    this.#define("Next", text`${action()} \\/ ${action()} \\/ ${last}`);
    const fairness = this.#use("fairness", scope);
    const assumed = write.of<Term>("", text` /\\ ${fairness}`, text` /\\ WF_<<x, y>>(Next) /\\ ${fairness}`);
    this.#define("Spec", text`Init /\\ [][Next]_<<x, y>>${assumed}`);
  }

  /** Binds an infinite value that reads `x` before `x` has a value. An error is as right as the value of each `x`. */
  #readEarly(prime: string): Term {
    const write = this.#write;
    const bound = write.name("i", write.of("set", "function"));
    const [value, body] =
      bound.sort === "set"
        ? [`{n \\in Nat : n # x${prime}}`, text`(IF ${`${write.random(4)}`} \\in ${bound} THEN 0 ELSE 3)`]
        : [`[n \\in Nat |-> (n + x${prime}) % 4]`, text`${bound}[${`${write.random(4)}`}]`];
    const name = { ...write.name("d", "number"), body };
    const rest = write.of(
      text`x${prime} \\in 0..3 /\\ y${prime} = ${name}`,
      text`x${prime} \\in 0..3 /\\ (${name} = 0 => x${prime} = 0) /\\ y${prime} = 3`,
    );
    const term = text`(\\E ${bound} \\in {${value}} : ${pair(text`LET ${definitionOf(name)} IN ${rest}`, rest)})`;
    return marked("infinite value that reads an unassigned variable", binding(bound, term));
  }

  #claim(section: "INVARIANT" | "PROPERTY", name: string, term: Term): void {
    this.#define(name, term);
    this.#claims.push(`${section} ${name}`);
  }

  #properties(scope: Scope): void {
    const write = this.#write;
    const step = { ...scope, isStep: true };
    const same = (term: Term, operator: string) => text`${term} ${operator} ${{ kind: "written out", term }}`;
    const compared = [
      ...[1, 2].map(() => this.#use(write.of("test", "test", "number"), scope)),
      ...(write.features.hasEnabled ? [write.enabled(this.#use("action", scope), scope)] : []),
      ...scope.globals.filter(({ target }) => this.#probes.has(target)).map((probe) => this.#callOf(probe, scope)),
    ];
    for (const [at, term] of compared.entries()) this.#claim("INVARIANT", `Same${at}`, same(term, "="));
    this.#claim("PROPERTY", "SameStep", text`[][${same(this.#use(write.of("action", "test"), step), "<=>")}]_<<x, y>>`);
    if (write.features.hasEnabled) {
      const term = this.#use("fairness", scope);
      const written: Term = { kind: "written out", term };
      this.#claim("PROPERTY", "SameFairness", write.of(text`${term} => ${written}`, text`${written} => ${term}`));
    }
    const kind = write.of("Inv", "Step", "Live", "Live");
    const test = (inner: Scope) => this.#use("test", inner);
    if (kind === "Inv") this.#claim("INVARIANT", kind, text`x = y \\/ ${test(scope)} \\/ ${test(scope)}`);
    if (kind === "Step")
      this.#claim("PROPERTY", kind, text`[][${this.#use("action", step)} \\/ ${test(step)}]_<<x, y>>`);
    if (kind === "Live") this.#claim("PROPERTY", kind, this.#use("temporal", scope));
  }
}
