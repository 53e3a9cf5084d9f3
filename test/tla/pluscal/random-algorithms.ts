/*
 * Random PlusCal algorithms with finitely many states: all values are bits, and recursion tests the stack.
 * A few have a double assignment around a `with`, for which the translator adds no label.
 */
import { oneOf, type Random, seeded } from "../../support/mutations.js";

interface Scope {
  readonly readable: readonly string[];
  readonly writable: readonly string[];
  readonly depth: number;
  readonly isInWith: boolean;
}

interface Step {
  assigned: Set<string>;
  needsLabel: boolean;
  hasLabel: boolean;
}

interface Procedure {
  readonly name: string;
  readonly arity: number;
}

const SIMPLE = "assign assign assign assign assign macro await assert print skip goto call call return".split(" ");
const COMPOUND = "if if if either either with with while while".split(" ");
const CLAIMS = ["PROPERTY Recurs", "PROPERTY Settles", "PROPERTY Responds", "INVARIANT Safe", ""];

/** Returns the module `M` and its configuration. Both syntaxes of a seed have the same algorithm. */
export function randomAlgorithm(seed: number, hasBraces = seed % 2 === 0): { text: string; config: string } {
  const random = seeded(seed);
  const algorithm = new Author(random, hasBraces).algorithm();
  const text = `---- MODULE M ----
EXTENDS Naturals, Sequences, TLC
${algorithm}
Recurs == []<>(x = 1 \\/ y = 0)
Settles == <>[](~ ENABLED <<Next>>_vars)
Responds == (x # y) ~> (x = y \\/ f[0] = 1)
Safe == x + y + f[0] + r.a < 4
====
`;
  const claim = oneOf(random, CLAIMS);
  const constant = /\bspare\b|\bprocedure \w+\(.*[a-z][,)]/.test(algorithm) ? "CONSTANT defaultInitValue = 0\n" : "";
  return { text, config: `SPECIFICATION Spec\n${constant}${claim}\nCHECK_DEADLOCK ${claim ? "FALSE" : "TRUE"}\n` };
}

/** Joins texts, and keeps the later lines of each aligned with its first. */
function beside(...parts: readonly string[]): string {
  return parts.reduce((text, part) => {
    const column = text.length - text.lastIndexOf("\n") - 1;
    return text + part.replaceAll("\n", `\n${" ".repeat(column)}`);
  }, "");
}

class Author {
  readonly #procedures: Procedure[] = [];
  readonly #processes: number;
  readonly #labelling: "all" | "some" | "none";
  readonly #hasDefinitions: boolean;
  readonly #hasMacros: boolean;
  #current: Procedure | undefined;
  #labels: string[] = [];
  #labelRoot = "";

  constructor(
    readonly random: Random,
    readonly hasBraces: boolean,
  ) {
    this.#processes = random(3);
    this.#labelling = oneOf(random, ["all", "all", "some", "none"] as const);
    this.#hasDefinitions = random(2) === 0;
    this.#hasMacros = random(2) === 0;
  }

  #pick(...texts: readonly string[]): string {
    return oneOf(this.random, texts);
  }

  algorithm(): string {
    const addsLabels = this.#labelling === "some" || (this.#labelling === "none" && this.#processes > 0);
    const options = [
      addsLabels ? "label" : "",
      this.#pick("", "", "", "", "wf", "-sf", "wfNext", "nof"),
      this.#pick("", "", "", "", "termination", "noDoneDisjunct", "labelRoot Step"),
    ].filter(Boolean);
    const definitions = "Flip(v) == 1 - v\nSame == /\\ x = y\n        /\\ \\A i, j \\in {0, 1} : f[i] = f[j]";
    return [
      options.length > 0 ? `\\* PlusCal options (${options.join(", ")})` : "",
      `(* --${this.#pick("", "", "", "fair ")}algorithm A${this.hasBraces ? " {" : ""}`,
      `variables x ${this.#pick("= 0", "\\in {0, 1}")}, y = ${this.#pick("x", "1")}; ${this.#pick("", "", "spare;")}`,
      "  f = [i \\in {0, 1} |-> 0], r = [a |-> 0, t |-> <<1>>];",
      this.#hasDefinitions ? `define${this.#enclosed("", definitions, "define")}` : "",
      ...(this.#hasMacros ? this.#macros() : []),
      ...["Fetch", "Fill"].slice(0, Math.max(0, this.random(4) - 1)).map((name) => this.#procedure(name)),
      ...["Peer", "Pump"].slice(0, this.#processes).map((name, index) => this.#process(name, index)),
      this.#processes === 0 ? this.#enclosed("begin", this.#body("Main", [], false)) : "",
      `${this.hasBraces ? "}" : "end algorithm"} *)`,
    ]
      .filter(Boolean)
      .join("\n");
  }

  #enclosed(opening: string, body: string, construct?: string): string {
    const lines = beside("  ", body);
    if (this.hasBraces) return ` {\n${lines}\n}`;
    return ` ${opening}\n${lines}\n${construct === undefined ? "" : `end ${construct}`}`;
  }

  #head(keyword: string, text: string): string {
    return this.hasBraces ? beside(keyword, " (", text, ")") : beside(keyword, " ", text);
  }

  /** `pcal.trans` can fail if an argument is shorter than its parameter. */
  #macros(): string[] {
    const scope = { readable: ["x", "c", "v"], writable: [], depth: 0, isInWith: false };
    const guarded = this.#head("if", this.#condition(scope)) + this.#enclosed("then", "Put(c, 1 - v)", "if");
    return [
      `macro Put(c, v)${this.#enclosed("begin", beside("c := ", this.#value(scope)), "macro")}`,
      `macro Try(c, v)${this.#enclosed("begin", `skip;\n${guarded}`, "macro")};`,
    ];
  }

  #procedure(name: string): string {
    const parameters = [this.#pick("p", `of${name}`), "q"].slice(0, this.random(3));
    const locals = [this.#pick("t", `in${name}`)].slice(0, this.random(2));
    const declared = locals.map((each) => `\nvariable ${each} = ${this.#pick("0", "x", ...parameters)};`);
    const head = `procedure ${name}(${parameters.map((each) => each + this.#pick("", " = 0")).join(", ")})${declared}`;
    this.#current = { name, arity: parameters.length };
    this.#procedures.push(this.#current);
    const body = this.#body(name, [...parameters, ...locals], this.#processes > 0);
    this.#current = undefined;
    return head + this.#enclosed("begin", body, "procedure");
  }

  #process(name: string, index: number): string {
    const id = this.#pick(`= ${index}`, this.#processes === 1 ? "\\in 0..1" : `\\in {${index}}`, `= 2 + ${index}`);
    const hasSelf = !id.startsWith("=");
    const locals = [this.#pick("t", `in${name}`)].slice(0, this.random(2));
    const declared = locals.map(
      (each) => `\nvariables ${each} ${this.#pick("= y", hasSelf ? "= self % 2" : "= 0", "\\in {0, x}")};`,
    );
    const head = this.#head(`${this.#pick("", "fair ", "fair+ ")}process`, `${name} ${id}`) + declared.join("");
    return head + this.#enclosed("begin", this.#body(name, locals, hasSelf), "process");
  }

  #body(name: string, locals: readonly string[], hasSelf: boolean): string {
    this.#labels = [];
    this.#labelRoot = this.#pick("at", name.toLowerCase(), name.toLowerCase());
    const writable = ["x", "y", "f", "r", ...locals];
    const readable = ["x", "y", ...locals, ...(hasSelf ? ["(self % 2)"] : [])];
    const scope = { readable, writable, depth: 0, isInWith: false };
    const step = { assigned: new Set<string>(), needsLabel: true, hasLabel: false };
    const isLoop = this.#current === undefined && this.random(5) === 0;
    const parts = [isLoop ? this.#statement("forever", scope, step) : this.#block(scope, step)];
    if (this.#current !== undefined) parts.push(this.#statement("return", scope, step));
    return parts.join(";\n").replaceAll("TARGET", () => this.#pick("Done", ...this.#labels));
  }

  #block(scope: Scope, step: Step): string {
    const kinds = [...SIMPLE, ...(scope.depth < 2 + this.random(2) ? COMPOUND : [])].filter(
      (kind) =>
        (kind !== "call" || this.#procedures.length > 0) &&
        (kind !== "return" || (this.#current !== undefined && scope.depth > 0)) &&
        (kind !== "goto" || scope.depth > 0) &&
        (kind !== "macro" || this.#hasMacros) &&
        (kind !== "while" || !scope.isInWith),
    );
    const statements: string[] = [];
    for (let left = (scope.depth === 0 ? 2 : 1) + this.random(2); left > 0; left--)
      if (!(scope.isInWith && step.needsLabel)) statements.push(this.#statement(this.#pick(...kinds), scope, step));
    return statements.join(this.#pick(";\n", ";\n", "; \\* end if }\n", "; (* or (* { *) *)\n"));
  }

  #statement(kind: string, scope: Scope, step: Step): string {
    const count = kind === "assign" ? oneOf(this.random, [1, 1, 2]) : Number(kind === "macro");
    const targets = [...new Set(Array.from({ length: count }, () => this.#pick(...scope.writable)))];
    const changed = kind === "call" || kind === "return" ? scope.writable.slice(4) : targets;
    const isNeeded = step.needsLabel || /while|forever/.test(kind) || changed.some((name) => step.assigned.has(name));
    if (isNeeded && scope.isInWith) return "skip";
    const isChosen = !scope.isInWith && this.#labelling !== "none" && this.random(6) === 0;
    const label = isChosen || (isNeeded && this.#labelling === "all") ? this.#label() : "";
    if (isNeeded || isChosen) Object.assign(step, { assigned: new Set(), hasLabel: true });
    for (const name of targets) step.assigned.add(name);
    step.needsLabel = ["goto", "call", "return"].includes(kind);
    return beside(
      label,
      SIMPLE.includes(kind) ? this.#simple(kind, targets, scope) : this.#compound(kind, scope, step),
    );
  }

  #label(): string {
    this.#labels.push(`${this.#labelRoot}${this.#labels.length}`);
    return `${this.#labels.at(-1)}:${this.#pick("", "", "", "", "+", "-")} `;
  }

  #simple(kind: string, targets: readonly string[], scope: Scope): string {
    switch (kind) {
      case "assign": {
        const cells = targets.flatMap((name) => this.#cells(name, scope));
        return cells.map((cell) => beside(cell, " := ", this.#value(scope))).join(" ||\n");
      }
      case "macro": {
        const [cell] = targets.flatMap((name) => this.#cells(name, scope));
        return beside(`${this.#pick("Put", "Try")}(${cell}, `, this.#value(scope), ")");
      }
      case "await":
        return beside(this.#pick("await ", "when "), this.#condition(scope));
      case "assert":
        return beside("assert ", this.#value(scope), " \\in {0, 1}");
      case "print":
        return beside('print <<"x; \\"end\\"", ', this.#value(scope), ">>");
      case "goto":
        return "goto TARGET";
      default:
        return kind === "call" ? this.#call(scope) : kind;
    }
  }

  #cells(name: string, { readable }: Scope): string[] {
    if (name === "f") return this.random(3) === 0 ? ["f[0]", "f[1]"] : [`f[${this.#pick(...readable)}]`];
    return [name === "r" ? this.#pick("r.a", "r.t[1]") : name];
  }

  #call(scope: Scope): string {
    const callee = oneOf(this.random, this.#procedures);
    const operands = Array.from({ length: callee.arity }, () => [", ", this.#value(scope)]).flat();
    // For a recursive tail call without arguments, `pcal.trans` writes an empty conjunct.
    const mayReturn = this.#current !== undefined && (callee !== this.#current || callee.arity > 0);
    const guard = `Len(stack${this.#processes > 0 ? "[self]" : ""}) < 2`;
    const after = this.#pick("", "", "; goto TARGET", mayReturn ? "; return" : "");
    const call = beside(`call ${callee.name}(`, ...operands.slice(1), ")", after);
    return callee === this.#current ? this.#head("if", guard) + this.#enclosed("then", call, "if") : call;
  }

  #compound(kind: string, outer: Scope, step: Step): string {
    const before = [...step.assigned];
    const branch = (changes: Partial<Scope> = {}): string => {
      const inner = { assigned: new Set(before), needsLabel: false, hasLabel: false };
      const text = this.#block({ ...outer, depth: outer.depth + 1, ...changes }, inner) + this.#pick("", ";");
      if (kind === "while") return text;
      for (const name of inner.assigned) step.assigned.add(name);
      step.needsLabel ||= inner.needsLabel || inner.hasLabel;
      return text;
    };
    const end = this.hasBraces ? "" : `end ${kind}`;
    if (kind === "either")
      return (
        ["either", "or", "or"]
          .slice(0, 2 + this.random(2))
          .map((word) => word + this.#enclosed("", branch()))
          .join("") + end
      );
    if (kind === "if") {
      const words = ["if", this.hasBraces ? "\nelse if" : "elsif"].slice(0, oneOf(this.random, [1, 1, 2]));
      const arms = words.map((word) => this.#head(word, this.#condition(outer)) + this.#enclosed("then", branch()));
      return arms.join("") + (this.random(2) === 0 ? `else${this.#enclosed("", branch())}` : "") + end;
    }
    if (kind === "with") {
      const names = [`u${outer.depth}`, `w${outer.depth}`].slice(this.random(2));
      const bindings = names.map((name) => beside(name, this.#pick(" = ", " \\in 0.."), this.#value(outer)));
      const body = branch({ readable: [...outer.readable, ...names], isInWith: true });
      return this.#head("with", bindings.join(this.#pick(",\n", ";\n"))) + this.#enclosed("do", body, "with");
    }
    const condition = kind === "forever" ? "TRUE" : this.#condition(outer);
    return this.#head("while", condition) + this.#enclosed("do", branch(), "while");
  }

  #value(scope: Scope): string {
    const [one, other] = [this.#pick(...scope.readable), this.#pick("1", ...scope.readable)];
    if (this.random(10) === 0) return beside("(IF ", this.#condition(scope), ` THEN ${one} ELSE 1 - ${other})`);
    const flipped = this.#hasDefinitions ? `Flip(${one})` : `(1 - ${one})`;
    const record = `[x |-> ${one}, t |-> ${other}].t`;
    return this.#pick(one, other, flipped, flipped, `((${one} + ${other}) % 2)`, `f[${one}]`, "r.t[1]", record);
  }

  #condition(scope: Scope): string {
    const test = (): string =>
      `${this.#pick(...scope.readable)} ${this.#pick("=", "#", "<=")} ${this.#pick("1", "y", "r.a")}`;
    const list = `\\/ ${test()}\n\\/ /\\ ${test()}\n   /\\ ${test()}`;
    const quantified = `\\E k, m \\in {0, ${this.#pick(...scope.readable)}} : `;
    const hanging = beside(quantified, `/\\ ${test()} \\/ k = 1\n/\\ f[k] = m`);
    return this.#pick(test(), test(), `${test()} \\/ ${test()}`, list, hanging, this.#hasDefinitions ? "Same" : "TRUE");
  }
}

const PIECES = [
  ...'; , : := || ( ) { } [ ] << " \\in = x t z at0 Done Put Fetch if else or end do begin with call fair'.split(" "),
  ...["at0:", "extra:", "return;", "goto at1;", "x := 1;", "t := 1;", "p := 1;", "call Fetch();", "Put(y, 1);"],
];

/** Removes a label, repeats a line, or removes, replaces or inserts a token of the algorithm. */
export function mutate(text: string, random: Random): string {
  const [start, end] = [text.indexOf("variables"), text.lastIndexOf("*)")];
  const kind = random(6);
  const pattern = [/\w+:[+-]? /g, /^.*;\n/gm, /;/g][kind] ?? /\\?\w+|[^\s\w]+/g;
  const matches = [...text.slice(start, end).matchAll(pattern)];
  if (matches.length === 0) return mutate(text, random);
  const { 0: old, index } = oneOf(random, matches);
  const piece = ` ${oneOf(random, kind === 2 ? PIECES.slice(-9) : PIECES)} `;
  const replacement = ["", old + old, old + piece, " ", piece, old + piece][kind];
  return text.slice(0, start + index) + replacement + text.slice(start + index + old.length);
}
