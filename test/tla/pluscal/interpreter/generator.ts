/* Random algorithms with finitely many states: numbers are below 3, and each recursive call uses up some `fuel`. */
import { present } from "../../../../src/core/base/present.js";
import { oneOf, type Random, seeded } from "../../../support/mutations.js";
import { addLabels, assignedIn, hasRepeats } from "./labels.js";
import type { Syntax } from "./print.js";
import {
  infix,
  literal,
  type Names,
  NOT_NUMBERS,
  RandomExpressions,
  reading,
  select,
  times,
  use,
} from "./random-expressions.js";
import {
  type Algorithm,
  type Binding,
  blocksOf,
  type Definition,
  type Expression,
  labelsIn,
  type Macro,
  type Procedure,
  type Process,
  type Routine,
  type Statement,
  statementsIn,
  UNWRITTEN,
  variablesOf,
} from "./tree.js";

/** What makes an algorithm hard to translate. A seed has one theme, so that a failure points to its cause. */
export const THEMES = [
  "plain",
  "a variable called stack",
  "dependent locals",
  "few braces",
  "tail calls",
  "empty macros",
  "nested macros",
  "binders in macros",
  "fields like variables",
  "shared names",
  "assertions in branches",
  "unwritten labels",
  "an awkward name",
  "equal identifiers",
  "mixed",
] as const;

export type Theme = (typeof THEMES)[number];

/** Names that a translation declares or uses. */
export const AWKWARD = "stack pc vars ProcSet Init Next Spec Terminating Termination Head Tail Done Error Lbl_1".split(
  " ",
);

const ROLES = ["global", "local", "parameter", "label", "procedure", "process", "bound", "macro parameter"] as const;
type Role = (typeof ROLES)[number];

const BOUND = ["i", "j", "k"];
const NO_PROCESSES = { isChoice: true, value: infix(literal(1), "..", literal(0)) };

export interface Sample {
  readonly algorithm: Algorithm;
  readonly syntax: Syntax;
  readonly awkward: { readonly name: string; readonly role: Role } | undefined;
}

export const themeOf = (seed: number): Theme => present(THEMES[seed % THEMES.length]);

/** Returns a function that draws the algorithms of a seed. */
export function samplesOf(seed: number): () => Sample {
  const random = seeded(seed);
  const mixed = () =>
    THEMES.filter((theme) => theme !== "equal identifiers" && random(theme === "an awkward name" ? 8 : 2) === 0);
  return () => new Generator(random, new Set(themeOf(seed) === "mixed" ? mixed() : [themeOf(seed)])).sample();
}

interface Place extends Names {
  readonly writable: readonly string[];
  readonly procedure: Procedure | undefined;
  /** True in a macro and in a `with`, where no label can stand. */
  readonly isAtomic: boolean;
}

function declaring(place: Place, names: readonly string[]): Place {
  return { ...reading(place, ...names), writable: [...place.writable, ...names] };
}

class Generator {
  readonly #expressions: RandomExpressions;
  /** `free` has the names that must be in scope at a call. */
  readonly #macros: (Macro & { free: string[] })[] = [];
  readonly #procedures: Procedure[] = [];
  readonly #awkward: Sample["awkward"];
  #isAwkwardUsed = false;
  #labels: string[] = [];
  #count = 0;

  constructor(
    private readonly random: Random,
    private readonly themes: ReadonlySet<Theme>,
  ) {
    const fields = themes.has("fields like variables")
      ? ["x", "y", "p", "q", "i", "u", "pc", "stack", "self"]
      : ["one", "two"];
    this.#expressions = new RandomExpressions(random, this.#someOf(fields, 2));
    if (themes.has("an awkward name")) this.#awkward = { name: oneOf(random, AWKWARD), role: oneOf(random, ROLES) };
  }

  sample(): Sample {
    const { random, themes } = this;
    const needsCalls = themes.has("tail calls") || themes.has("few braces");
    const hasStack = themes.has("a variable called stack") && !needsCalls && this.#awkward === undefined;
    const procedureCount = needsCalls ? 2 + random(2) : hasStack ? 0 : random(3);
    const identifiers = this.#identifiers();

    const names = [
      ...this.#someOf(["fun", "rec", "flag"], random(3)),
      "x",
      "y",
      hasStack ? "stack" : this.#name("global"),
    ];
    const empty = {
      readable: [],
      writable: [],
      bindable: BOUND,
      definitions: [],
      procedure: undefined,
      isAtomic: false,
    };
    const globals = this.#declarations(names, empty, 8, true);
    if (procedureCount > 0) globals.push({ name: "fuel", isChoice: false, value: literal(1 + random(2)) });
    const definitions: Definition[] = [];
    const outer = declaring({ ...empty, definitions }, names);
    for (const name of times(random(3), (at) => `Op${at}`)) {
      const parameters = this.#someOf(BOUND, random(2));
      definitions.push({ name, parameters, body: this.#expressions.number(reading(outer, ...parameters)) });
    }

    const place = { ...outer, bindable: [...BOUND.slice(0, 2), this.#name("bound", ["k"])] };
    const withSelf = identifiers[0] === undefined ? place : reading(place, "self");
    const needsMacros =
      themes.has("binders in macros") || themes.has("empty macros") || themes.has("fields like variables");
    if (themes.has("nested macros")) this.#addNestedMacros(place);
    times(needsMacros ? 2 + random(2) : random(3), () => this.#addMacro(place));
    times(procedureCount, () => this.#declareProcedure(withSelf));
    for (const procedure of this.#procedures) this.#fill(procedure, { ...withSelf, procedure });
    const processes = identifiers.map((identifier) => {
      const own = this.#variables("local", identifier ? random(2) + (themes.has("dependent locals") ? 2 : 0) : 0, []);
      // The manual defines `self` only in procedures and in sets of processes.
      const inner = identifier?.isChoice ? withSelf : place;
      // A translation can evaluate the set after `\in` for some process, which fails if there is none.
      const locals = this.#locals(own, inner, identifier === NO_PROCESSES ? 0 : 3);
      const fairness = oneOf(random, ["", "fair", "fair", "fair", "fair+"] as const);
      const process = { name: identifier ? this.#name("process") : "", identifier, fairness, locals, body: [] };
      // One endless loop makes a translation treat termination as a deadlock, even if no process runs that loop.
      this.#fill(process, inner, identifier !== NO_PROCESSES);
      return process;
    });
    return {
      algorithm: { globals, definitions, macros: this.#macros, procedures: this.#procedures, processes },
      syntax: themes.has("few braces") ? "C with few braces" : oneOf(random, ["P", "C"]),
      awkward: this.#isAwkwardUsed ? this.#awkward : undefined,
    };
  }

  #someOf<T>(items: readonly T[], count: number): T[] {
    const left = [...items];
    return times(count, () => left.splice(this.random(left.length), 1)).flat();
  }

  /** Returns the awkward name if it has this role, or else one of `preferred`, or else a new one. */
  #name(role: Role, preferred: readonly string[] = []): string {
    if (this.#awkward?.role === role && !this.#isAwkwardUsed) {
      this.#isAwkwardUsed = true;
      return this.#awkward.name;
    }
    return preferred.length > 0 ? oneOf(this.random, preferred) : `${role.slice(0, 3)}${this.#count++}`;
  }

  #variables(role: Role, count: number, taken: readonly string[]): string[] {
    const pool = this.themes.has("shared names") ? ["u", "u", "u", "u_", "u_p", "x_", "a"] : [];
    const names: string[] = [];
    times(count, () =>
      names.push(
        this.#name(
          role,
          pool.filter((name) => ![...taken, ...names].includes(name)),
        ),
      ),
    );
    return names;
  }

  #label(): string {
    const pool = [
      ...(this.themes.has("shared names") ? ["a", "a", "b", "b", "a_", "u", "x", "x_"] : []),
      ...(this.themes.has("unwritten labels") && this.random(6) === 0 ? ["Lbl_2"] : []),
    ];
    const label = this.#name(
      "label",
      pool.filter((name) => !this.#labels.includes(name)),
    );
    this.#labels.push(label);
    return label;
  }

  #identifiers(): Process["identifier"][] {
    const one = (value: Expression) => ({ isChoice: false, value });
    const range = (from: number, to: number) => ({ isChoice: true, value: infix(literal(from), "..", literal(to)) });
    const [zero, two] = [one(literal(0)), one(infix(literal(1), "+", literal(1)))];
    if (this.themes.has("equal identifiers")) return this.#someOf([two, one(literal(2)), range(1, 2), range(2, 2)], 2);
    const sets = [[range(1, 2)], [range(0, 1)], [zero, range(1, 2)]];
    if (this.themes.has("dependent locals") && this.random(2) === 0) return oneOf(this.random, sets);
    return oneOf(this.random, [
      ...sets,
      [undefined],
      [undefined],
      [two],
      [zero, two],
      [range(1, 1), two],
      [NO_PROCESSES, two],
    ]);
  }

  /** One of `rarity` declarations has `\in`, or none if that is 0. */
  #declarations(names: readonly string[], outer: Names, rarity: number, isDependent: boolean): Binding[] {
    return names.map((name, at) => {
      const inner = isDependent ? reading(outer, ...names.slice(0, at)) : outer;
      const isChoice = rarity > 0 && this.random(rarity) === 0 && !NOT_NUMBERS.includes(name);
      const value = isChoice
        ? this.#expressions.set(inner, false)
        : this.#expressions.valueFor(name, inner, this.random(2));
      return { name, isChoice, value };
    });
  }

  #locals(names: readonly string[], place: Place, rarity: number, parameters: readonly string[] = []): Binding[] {
    const isDependent = this.themes.has("dependent locals");
    const others = place.readable.filter((name) => name !== "self" || (isDependent && this.random(2) === 0));
    const readable = isDependent ? [...others, ...parameters] : others;
    const bindable = this.themes.has("binders in macros") ? place.bindable : [];
    const locals = this.#declarations(names, { ...place, readable, bindable }, rarity, isDependent);
    const [first, second] = locals;
    if (isDependent && first && second && place.readable.includes("self") && this.random(2) === 0) {
      Object.assign(first, { isChoice: false, value: use("self") });
      if (rarity > 0)
        Object.assign(second, {
          isChoice: true,
          value: this.#expressions.set({ ...place, readable: [first.name] }, false),
        });
    }
    return locals;
  }

  #declareProcedure(place: Place): void {
    const parameters = this.#variables("parameter", oneOf(this.random, [0, 1, 1, 2, 2]), []);
    const locals = this.#locals(this.#variables("local", this.random(3), parameters), place, 0, parameters);
    // The initial state of a translation evaluates the locals of a procedure too (section 4.5).
    const hasDefaults = this.themes.has("dependent locals") || this.random(2) === 0;
    this.#procedures.push({ name: this.#name("procedure"), parameters, hasDefaults, locals, body: [] });
  }

  #addMacro(outer: Place): void {
    const { random, themes } = this;
    const hasClashes = themes.has("binders in macros");
    const pool = [this.#name("macro parameter", ["p"]), "cond", "x", ...(hasClashes ? ["i", "j"] : ["q"])];
    const parameters = this.#someOf(pool, random(3) + Number(hasClashes));
    const free = this.#someOf(
      themes.has("shared names") ? ["u"] : ["i", "j", "p", "self"],
      Number(random(3) === 0),
    ).filter((name) => !parameters.includes(name));
    const place = {
      ...reading(outer, ...free, ...parameters),
      writable: [
        ...outer.writable,
        ...parameters.filter((name) => name === "p"),
        ...free.filter((name) => name === "u"),
      ],
      bindable: hasClashes ? BOUND : [],
      isAtomic: true,
    };
    const block = (inner: Place) => this.#block(inner, 0);
    const isEmpty = themes.has("empty macros") && random(2) === 0;
    const body = isEmpty ? [] : hasClashes && random(2) === 0 ? [this.#with(place, block)] : this.#block(place, 1);
    this.#macros.push({ name: `Mac${this.#macros.length}`, parameters, body, free });
  }

  /** The inner macro binds the name that the outer one has as its parameter. */
  #addNestedMacros(outer: Place): void {
    const place = { ...outer, bindable: ["n"], isAtomic: true };
    const copy = (inner: Place): Statement[] => [
      { kind: "assign", parts: [{ target: use("y"), value: this.#expressions.number(inner) }] },
    ];
    const body = this.random(3) === 0 ? copy(place) : [this.#with(place, copy)];
    this.#macros.push(
      { name: "Inner", parameters: [], body, free: [] },
      { name: "Outer", parameters: ["n"], body: [{ kind: "macro", name: "Inner", arguments: [] }], free: [] },
    );
  }

  #fill(routine: Routine, outer: Place, mayBeEndless = false): void {
    const { random } = this;
    const place = declaring(outer, variablesOf(routine));
    const { procedure } = place;
    this.#labels = [];
    let body = [...this.#block(place, 1 + random(2)), ...this.#block(place, random(2))];
    if (this.#procedures.length > 0 && (procedure === undefined || random(3) > 0))
      body.splice(random(2), 0, ...this.#call(place, []));
    if (procedure === undefined) {
      if (mayBeEndless && random(8) === 0) body = [{ kind: "while", test: literal(true), body }];
    } else if (random(12) > 0) {
      if (this.themes.has("tail calls")) {
        // A tail call can spoil the variables of an outer call of the same procedure.
        if (random(4) > 0) body = [...this.#call(place, [], procedure), this.#assignment(place)];
        body.push(...this.#call(place, [{ kind: "return" }]));
      }
      if (body.at(-1)?.kind !== "return") body.push({ kind: "return" });
    }
    const all = statementsIn(body);
    if (!this.themes.has("tail calls"))
      for (const block of [body, ...all.flatMap(blocksOf)])
        for (const [at, statement] of block.entries())
          if (statement.kind === "return" && block[at - 1]?.kind === "call") statement.label ??= this.#label();
    addLabels(body, procedure, this.#macros, (isForced) =>
      isForced && this.themes.has("unwritten labels") ? UNWRITTEN + this.#count++ : this.#label(),
    );
    const targets = labelsIn(body).filter((label) => !label.startsWith(UNWRITTEN));
    if (procedure === undefined || targets.length === 0) targets.push("Done");
    for (const statement of all) if (statement.kind === "goto") statement.target = oneOf(random, targets);
    routine.body = body;
  }

  #block(place: Place, depth: number): Statement[] {
    const block: Statement[] = [];
    for (const length = 1 + this.random(2); block.length < length;) {
      const added = this.#statements(place, depth);
      if (place.isAtomic && hasRepeats(assignedIn([...block, ...added], this.#macros))) continue;
      if (!place.isAtomic && added[0] !== undefined && this.random(4) === 0) added[0].label ??= this.#label();
      block.push(...added);
    }
    return block;
  }

  /** Returns no statement if the drawn one does not fit the place. */
  #statements(place: Place, depth: number): Statement[] {
    const { random } = this;
    const test = () => this.#expressions.condition(place);
    const block = () => this.#block(place, depth - 1);
    const jump = (): Statement =>
      place.procedure && random(3) > 0 ? { kind: "return" } : { kind: "goto", target: "" };
    const branch = () => [...block(), ...(!place.isAtomic && random(5) === 0 ? [jump()] : [])];
    const call = (at: Place) => this.#call(at, random(3) === 0 ? [jump()] : []);
    const rare = (): Statement[] => [
      random(3) === 0
        ? { kind: "skip" }
        : { kind: random(3) === 0 ? "assert" : "await", test: infix(test(), "\\/", test()) },
    ];
    const forms: (() => Statement[])[] = [
      ...times(3, () => () => [this.#assignment(place)]),
      ...times(3, () => () => this.#macroCall(place)),
      rare,
    ];
    if (this.themes.has("assertions in branches")) {
      const assertion = (at: Place): Statement[] => [
        {
          kind: "assert",
          test: infix(use(present(at.readable.findLast((name) => !NOT_NUMBERS.includes(name)))), "<", literal(2)),
        },
      ];
      forms.push(
        () => [this.#with(place, assertion)],
        () => [{ kind: "either", branches: [rare(), assertion(place)] }],
      );
    }
    if (depth > 0)
      forms.push(
        () => [{ kind: "if", test: test(), yes: branch(), no: random(3) === 0 ? [] : branch() }],
        () => [{ kind: "either", branches: times(2, branch) }],
        ...times(place.isAtomic ? 3 : 1, () => () => [this.#with(place, (inner) => this.#block(inner, depth - 1))]),
      );
    if (depth > 0 && !place.isAtomic) forms.push(() => [{ kind: "while", test: test(), body: block() }]);
    if (!place.isAtomic && this.#procedures.length > 0) {
      forms.push(() =>
        random(3) > 0 || place.procedure === this.#procedures[0]
          ? call(place)
          : [this.#with(place, (inner) => this.#call(inner, []))],
      );
      if (this.themes.has("few braces"))
        forms.push(() => {
          const body = this.#call(place, []);
          return [
            random(3) > 0 ? { kind: "while", test: test(), body } : { kind: "if", test: test(), yes: body, no: [] },
            jump(),
          ];
        });
    }
    return oneOf(random, forms)();
  }

  #with(outer: Place, body: (inner: Place) => Statement[]): Statement {
    let place = { ...outer, isAtomic: true };
    const bindings = times(this.random(4) === 0 ? 2 : 1, () => {
      const [name, isChoice] = [this.#expressions.unbound(place), this.random(2) === 0];
      const beside = { ...place, bindable: place.bindable.filter((each) => each !== name) };
      place = reading(place, name);
      return {
        name,
        isChoice,
        value: isChoice ? this.#expressions.set(beside, true) : this.#expressions.number(beside),
      };
    });
    return { kind: "with", bindings, body: body(place) };
  }

  /** Returns a variable that holds a number, or a component of `fun` or `rec`. */
  #target(name: string, place: Place): Expression {
    return NOT_NUMBERS.includes(name) ? select(use(name), this.#expressions.keyFor(name, place)) : use(name);
  }

  #assignment(place: Place): Statement {
    const parts = this.#someOf([...new Set(place.writable)], this.random(4) === 0 ? 2 : 1).flatMap((name) =>
      (name === "fun" || name === "rec") && this.random(4) > 0
        ? times(1 + this.random(2), () => ({
            target: this.#target(name, place),
            value: this.#expressions.number(place),
          }))
        : [{ target: use(name), value: this.#expressions.valueFor(name, place) }],
    );
    return { kind: "assign", parts: this.#someOf(parts, parts.length) };
  }

  #macroCall(place: Place): Statement[] {
    const callable = this.#macros.filter(({ free }) => free.every((name) => place.readable.includes(name)));
    if (callable.length === 0) return [];
    const { name, parameters, body } = oneOf(this.random, callable);
    const passed = parameters.map((parameter) =>
      assignedIn(body, this.#macros).includes(parameter)
        ? this.#target(
            oneOf(
              this.random,
              place.writable.filter((each) => each !== "flag"),
            ),
            place,
          )
        : this.#expressions.valueFor(parameter, place, this.random(2)),
    );
    const call: Statement[] = [{ kind: "macro", name, arguments: passed }];
    if (body.length === 0 && !place.isAtomic && this.random(2) === 0)
      return [{ kind: "skip" }, { ...present(call[0]), label: this.#label() }, this.#assignment(place)];
    return hasRepeats(assignedIn(call, this.#macros)) ? [] : call;
  }

  /** A procedure calls earlier ones freely, and others only with fuel. */
  #call(place: Place, after: Statement[], wanted?: Procedure): Statement[] {
    const earlier = this.#procedures.slice(0, place.procedure && this.#procedures.indexOf(place.procedure));
    const callee = wanted ?? oneOf(this.random, place.isAtomic ? earlier : this.#procedures);
    const passed = callee.parameters.map(() => this.#expressions.number(place, this.random(2)));
    const call: Statement[] = [{ kind: "call", name: callee.name, arguments: passed }, ...after];
    if (earlier.includes(callee)) return call;
    const fuel = use("fuel");
    const pay: Statement = { kind: "assign", parts: [{ target: fuel, value: infix(fuel, "-", literal(1)) }] };
    return [{ kind: "if", label: this.#label(), test: infix(literal(0), "<", fuel), yes: [pay, ...call], no: [] }];
  }
}
