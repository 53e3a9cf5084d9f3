/*
 * Expressions of random modules, and their two texts. `print` gives the text of the module. `TwinWriter` gives that of
 * its twin, in which each name is replaced by its meaning. It shares no code with src/. Each name is declared once,
 * and each compound text is in brackets.
 */

/** A `set` and the domain of a `function` are infinite. `fairness` may stand in a spec, `temporal` in a property. */
export type Sort = "number" | "test" | "set" | "function" | "action" | "fairness" | "temporal";

/** A variable, constant, parameter, bound name, definition or `LAMBDA`. */
export interface Name {
  readonly kind: "name";
  readonly text: string;
  readonly sort: Sort;
  readonly parameters: readonly Name[];
  /** True if neither the name nor its arguments may read the state. */
  readonly isConstant: boolean;
  body?: Term;
  /** The body of a recursive definition after `MAX_RECURSION` calls of itself. */
  base?: Term;
  /** The definition that the configuration puts in its place. */
  replacement?: { readonly by: Name; readonly form: Form };
}

export interface Instance {
  /** Undefined for an `INSTANCE` that has no name. */
  readonly name: string | undefined;
  readonly module: string;
  readonly parameters: readonly Name[];
  readonly substitutions: ReadonlyMap<Name, Term>;
  readonly mapping: "variables" | "swapped variables" | "parameters" | "expressions";
}

/** An instance with its arguments. */
export interface Prefix {
  readonly instance: Instance;
  readonly args: readonly Term[];
  /** True if distinct variables replace the variables. Only then does substitution distribute over `ENABLED`. */
  readonly isRenaming: boolean;
}

export interface Call {
  readonly kind: "call";
  readonly path: readonly Prefix[];
  readonly target: Name;
  readonly args: readonly Term[];
  readonly isOfItself?: boolean;
}

export type Term =
  | string
  | Name
  | Call
  | { readonly kind: "text"; readonly parts: readonly Term[] }
  | { readonly kind: "operator"; readonly path: readonly Prefix[]; readonly target: Name }
  | { readonly kind: "binder"; readonly name: Name; readonly term: Term }
  | { readonly kind: "form"; readonly form: Form; readonly term: Term }
  | { readonly kind: "pair"; readonly source: Term; readonly twin: Term }
  | { readonly kind: "written out"; readonly term: Term };

export const FORMS = [
  "named instance",
  "unnamed instance",
  "instance with parameters",
  "nested instance",
  "instance in a LET",
  "mapping to variables",
  "mapping to swapped variables",
  "mapping to parameters",
  "mapping to expressions",
  "variable that two modules declare",
  "A <- B",
  "A <- [M] B",
  "operator as argument",
  "LAMBDA as argument",
  "action as argument",
  "operator as argument of an instance's operator",
  "action as argument of an instance's operator",
  "operator as argument of a recursive operator",
  "action as argument of a recursive operator",
  "ENABLED",
  "ENABLED in an instance",
  "fairness",
  "fairness in an instance",
  "prime",
  "primed argument",
  "infinite set",
  "infinite function",
  "fold of infinite values",
  "bound infinite value",
  "infinite value that reads an unassigned variable",
  "LET",
  "definition in and around a quantifier",
] as const;
export type Form = (typeof FORMS)[number];

export const MAX_RECURSION = 2;

export function text(strings: TemplateStringsArray, ...terms: readonly Term[]): Term {
  return { kind: "text", parts: strings.flatMap((each, at) => [each, terms[at] ?? ""]) };
}

export const marked = (form: Form, term: Term): Term => ({ kind: "form", form, term });
export const binding = (name: Name, term: Term): Term => ({ kind: "binder", name, term });
export const pair = (source: Term, twin: Term): Term => ({ kind: "pair", source, twin });

const listOf = (items: readonly string[]): string => (items.length === 0 ? "" : `(${items.join(", ")})`);

/** Returns `F(_, _)` for an operator with two parameters. */
export const declarationOf = (name: Name): string => name.text + listOf(name.parameters.map(() => "_"));

export function definitionOf(name: Name): Term {
  const head = `${name.text}${listOf(name.parameters.map(declarationOf))} == `;
  return text`${name.base === undefined ? "" : `RECURSIVE ${declarationOf(name)} `}${head}${name.body ?? ""}`;
}

export function instantiationOf({ name, module, parameters, substitutions }: Instance): Term {
  const head = name === undefined ? "" : `${name}${listOf(parameters.map(declarationOf))} == `;
  const explicit = [...substitutions].filter(([declared, term]) => declared.text !== print(term));
  const parts = explicit.map(([declared, term], at) => text`${at === 0 ? " WITH" : ","} ${declared} <- ${term}`);
  return { kind: "text", parts: [`${head}INSTANCE ${module}`, ...parts] };
}

export function print(term: Term): string {
  if (typeof term === "string") return term;
  switch (term.kind) {
    case "name":
      return term.text;
    case "text":
      return term.parts.map(print).join("");
    case "call":
      return printPath(term.path) + term.target.text + listOf(term.args.map(print));
    case "operator": {
      const { text, parameters, body = "" } = term.target;
      return text === "LAMBDA" ? `LAMBDA ${parameters.map(print)} : ${print(body)}` : printPath(term.path) + text;
    }
    case "pair":
      return print(term.source);
    case "written out":
      return new TwinWriter().write(term.term);
    default:
      return print(term.term);
  }
}

function printPath(path: readonly Prefix[]): string {
  return path.map(({ instance: { name }, args }) => (name ? `${name}${listOf(args.map(print))}!` : "")).join("");
}

interface Closure {
  readonly term: Term;
  readonly place: Place;
}

/** What the names mean where a term stands. */
interface Place {
  readonly names: ReadonlyMap<Name, Closure>;
  readonly instances: readonly Prefix[];
  /** How often the surrounding recursive definition has called itself. */
  readonly calls: number;
}

const ROOT: Place = { names: new Map(), instances: [], calls: 0 };

function extended(place: Place, names: readonly Name[], meanings: readonly Closure[]): Place {
  const all = new Map(place.names);
  for (const [at, meaning] of meanings.entries()) all.set(names[at] as Name, meaning);
  return { ...place, names: all };
}

/** Thrown for a term that is too large, has no legal level, or means more than its text after substitution. */
class NoTwin extends Error {}

/** The most names and operators in a term that is written out. */
const MAX_SIZE = 400;

export function hasTwin(term: Term): boolean {
  try {
    new TwinWriter(MAX_SIZE).write(term);
    return true;
  } catch (error) {
    if (error instanceof NoTwin) return false;
    throw error;
  }
}

export class TwinWriter {
  /** The forms that the terms have used so far. Those of an unused definition or argument do not count. */
  readonly forms = new Set<Form>();
  #boundNames = 0;
  #budget: number;
  /** The number of primes and `ENABLED`s around the term that is being written. */
  #primes = 0;

  /** @param budget the number of names and operators to write, at most */
  constructor(budget = Infinity) {
    this.#budget = budget;
  }

  write(term: Term, place = ROOT): string {
    if (typeof term === "string") return term;
    if (this.#budget-- < 0) throw new NoTwin();
    switch (term.kind) {
      case "name":
        return this.#apply(term, [], place);
      case "text":
        return term.parts.map((part) => this.write(part, place)).join("");
      case "call":
        return this.#call(term, place);
      case "operator":
        return term.target.text;
      case "binder":
        return this.write(term.term, extended(place, [term.name], [{ term: `b${this.#boundNames++}`, place }]));
      case "form":
        return this.#form(term.form, term.term, place);
      case "pair":
        return this.write(term.twin, place);
      case "written out":
        return this.write(term.term, place);
    }
  }

  #form(form: Form, term: Term, place: Place): string {
    this.forms.add(form);
    const hasEnabled = form === "ENABLED" || form === "fairness";
    if (hasEnabled && place.instances.length > 0) this.forms.add(`${form} in an instance`);
    if (hasEnabled && !place.instances.every(({ isRenaming }) => isRenaming)) throw new NoTwin();
    if (form === "primed argument" && this.#primes > 0) throw new NoTwin();
    const primes = Number(hasEnabled || form === "prime");
    this.#primes += primes;
    const written = this.write(term, place);
    this.#primes -= primes;
    return written;
  }

  #call({ path, target, args, isOfItself }: Call, place: Place): string {
    const closures = args.map((term) => ({ term, place }));
    const calls = isOfItself ? place.calls + 1 : target.base === undefined ? place.calls : 0;
    for (const [at, { sort, parameters }] of target.parameters.entries()) {
      if (parameters.length === 0 && sort !== "action") continue;
      const kind = parameters.length > 0 ? "operator" : "action";
      this.forms.add(print(args[at] ?? "").startsWith("LAMBDA") ? "LAMBDA as argument" : `${kind} as argument`);
      if (path.length > 0) this.forms.add(`${kind} as argument of an instance's operator`);
      if (target.base !== undefined) this.forms.add(`${kind} as argument of a recursive operator`);
    }
    return this.#apply(target, closures, { ...this.#enter(path, place), calls });
  }

  /** The arguments of all prefixes stand at `place`. The substitutions of each stand in the previous instance. */
  #enter(path: readonly Prefix[], place: Place): Place {
    return path.reduce((outer, prefix) => {
      const { name, parameters, substitutions, mapping } = prefix.instance;
      this.forms.add(name === undefined ? "unnamed instance" : "named instance").add(`mapping to ${mapping}`);
      if (parameters.length > 0) this.forms.add("instance with parameters");
      if (outer.instances.length > 0) this.forms.add("nested instance");
      const args = prefix.args.map((term) => ({ term, place }));
      const around = extended(outer, parameters, args);
      const meanings = [...substitutions.values()].map((term) => ({ term, place: around }));
      return { ...extended(outer, [...substitutions.keys()], meanings), instances: [...outer.instances, prefix] };
    }, place);
  }

  #apply(name: Name, args: readonly Closure[], place: Place): string {
    const meaning = place.names.get(name);
    if (meaning !== undefined) {
      const { term } = meaning;
      if (typeof term === "string" || term.kind !== "operator") return this.write(term, meaning.place);
      return this.#apply(term.target, args, this.#enter(term.path, meaning.place));
    }
    if (name.replacement !== undefined) {
      this.forms.add(name.replacement.form);
      return this.#apply(name.replacement.by, args, ROOT);
    }
    const body = place.calls < MAX_RECURSION ? name.body : (name.base ?? name.body);
    if (body === undefined) return name.text + listOf(args.map((each) => this.write(each.term, each.place)));
    return this.write(body, extended(place, name.parameters, args));
  }
}
