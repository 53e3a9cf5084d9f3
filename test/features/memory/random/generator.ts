/* Draws programs that `memory` accepts: a split step waits only at its start, and assigns the ghost at most once. */
import { oneOf, type Random } from "../../../support/mutations.js";
import {
  type Block,
  type Level,
  number,
  type Place,
  type Process,
  type Program,
  type Statement,
  type Step,
  type Table,
  type Term,
} from "./program.js";

interface Scope {
  readonly keys: readonly string[];
  readonly values: readonly string[];
  /** The levels of blocks that can still be nested. */
  readonly depth: number;
  readonly labels: number;
  readonly isInLoop: boolean;
}

/** The variables that a program uses. With few of them, its processes race often. */
const VARIABLES: readonly (readonly Place["variable"][])[] = [
  ["x", "y"],
  ["x", "f"],
  ["x", "o"],
  ["x", "r"],
  ["f", "o"],
  ["f"],
  ["o"],
];

const OUTSIDE: Scope = { keys: [], values: [], depth: 0, labels: 0, isInLoop: false };

const named = (name: string): Term => ({ kind: "name", name });
const modulo = (left: Term, divisor: number): Term => ({ kind: "mod", left, right: number(divisor) });

class Generator {
  private readonly random: Random;
  private readonly level: Level;
  private readonly variables: readonly Place["variable"][];
  private readonly tables: readonly Table[];
  private readonly isSymmetric: boolean;
  private readonly hasMessages: boolean;
  private names = 0;
  private mayAssignGhost = false;

  constructor(random: Random, level: Level) {
    this.random = random;
    this.level = level;
    this.variables = oneOf(random, VARIABLES);
    this.tables = this.variables.flatMap((each) => (each === "x" || each === "y" ? [] : [each]));
    this.isSymmetric = this.oneIn(6);
    this.hasMessages = level === "sequential" && this.oneIn(5);
  }

  program(): Program {
    const { level, isSymmetric } = this;
    const shape = isSymmetric ? [true] : oneOf(this.random, [[true], [false, false], [false, false], [true, false]]);
    const processes = shape.map((isPair, at) => this.process(at === 0 ? "P" : "Q", isPair));
    const condition: Term = { kind: "<", left: this.read(OUTSIDE), right: named("a") };
    const definition: Term = { kind: "conditional", condition, yes: named("a"), no: this.read(OUTSIDE) };
    return { level, max: 2 + this.random(2), isSymmetric, definition, processes };
  }

  private oneIn(count: number): boolean {
    return this.random(count) === 0;
  }

  private weighted<T>(...options: readonly (readonly [weight: number, draw: () => T])[]): T {
    const draws = options.flatMap(([weight, draw]) => Array.from({ length: weight }, () => draw));
    return oneOf(this.random, draws)();
  }

  private withKey<T>(scope: Scope, draw: (name: string, inner: Scope) => T): T {
    const name = `j${this.names++}`;
    return draw(name, { ...scope, keys: [...scope.keys, name] });
  }

  private process(name: string, isPair: boolean): Process {
    const labels = 1 + this.random(3);
    const scope = { ...OUTSIDE, keys: isPair ? ["i"] : [], values: ["v"], depth: 1 + this.random(2), labels };
    const steps = Array.from({ length: labels }, () => this.step(scope));
    const writes = this.level === "sequential" && this.oneIn(2) ? [this.write(scope)] : [];
    const crash: Block = [...writes, { kind: "goto", label: this.random(labels + 1) }];
    return { name, isPair, steps, crash: this.oneIn(10) ? crash : undefined };
  }

  private step(scope: Scope): Step {
    this.mayAssignGhost = true;
    const isAtomic = this.oneIn(8);
    const early = isAtomic ? [this.write(scope)] : [];
    const body = this.oneIn(3) ? this.waiting(scope) : this.block(scope, 1 + this.random(3));
    return { body: [...early, ...body], isAtomic, hasFence: this.level === "tso" && !isAtomic && this.oneIn(4) };
  }

  private waiting(scope: Scope): Block {
    const wait = (inner: Scope): Statement => ({ kind: "when", value: this.condition(inner, 2) });
    const rest = (inner: Scope) => this.block({ ...inner, depth: 0 }, this.random(3));
    const guarded = (inner: Scope) => [wait(inner), ...rest(inner)];
    const message = `m${this.names++}`;
    return this.weighted<Block>(
      [5, () => guarded(scope)],
      [1, () => [wait(scope), ...guarded(scope)]],
      [2, () => [{ kind: "either", blocks: [guarded(scope), this.oneIn(3) ? rest(scope) : guarded(scope)] }]],
      [1, () => this.withKey<Block>(scope, (name, inner) => [{ kind: "pick", name, blocks: [guarded(inner)] }])],
      [1, () => this.withKey<Block>(scope, (name, inner) => [{ kind: "for", name, blocks: [[wait(inner)]] }])],
      [this.hasMessages ? 9 : 0, () => [{ kind: "receive", name: message }, ...rest({ ...scope, values: [message] })]],
    );
  }

  private block(scope: Scope, length: number): Block {
    if (length === 0) return [];
    if (!this.oneIn(10)) return [this.statement(scope), ...this.block(scope, length - 1)];
    const name = `t${this.names++}`;
    const rest = this.block({ ...scope, values: [...scope.values, name] }, length - 1);
    return [{ kind: "var", name, value: this.value(scope, 1) }, ...rest, { kind: "local", value: named(name) }];
  }

  private statement(scope: Scope): Statement {
    const { random, tables } = this;
    const value = () => this.value(scope, 2);
    const temporaries = scope.values.filter((name) => name.startsWith("t"));
    return this.weighted<Statement>(
      [10, () => this.write(scope)],
      [5, () => ({ kind: "local", value: value() })],
      [1, () => ({ kind: "+=", place: this.place(scope, true), value: number(1) })],
      [tables.length, () => ({ kind: "fill", table: oneOf(random, tables), value: 1 + random(2) })],
      [1, () => ({ kind: "assert", value: this.assertion(scope) })],
      [this.mayAssignGhost && !scope.isInLoop ? 2 : 0, () => this.ghost(scope)],
      [this.hasMessages ? 5 : 0, () => ({ kind: "send", value: value() })],
      [8 * temporaries.length, () => ({ kind: "temporary", name: oneOf(random, temporaries), value: value() })],
      [scope.depth > 0 ? 7 : 0, () => this.compound({ ...scope, depth: scope.depth - 1 })],
    );
  }

  private compound(scope: Scope): Statement {
    const block = (inner = scope) => this.block(inner, 1 + this.random(2));
    const jump: Statement = scope.isInLoop ? { kind: "break" } : { kind: "goto", label: this.random(scope.labels + 1) };
    const overKeys = (kind: "for" | "pick", outer: Scope) =>
      this.withKey<Statement>(outer, (name, inner) => ({ kind, name, blocks: [block(inner)] }));
    return this.weighted<Statement>(
      [2, () => ({ kind: "if", condition: this.condition(scope, 2), blocks: [block(), this.oneIn(2) ? [] : block()] })],
      [scope.isInLoop ? 8 : 2, () => ({ kind: "if", condition: this.condition(scope, 2), blocks: [[jump], []] })],
      [1, () => ({ kind: "either", blocks: [block(), block()] })],
      [1, () => overKeys("pick", scope)],
      [this.isSymmetric ? 0 : 2, () => overKeys("for", { ...scope, isInLoop: true })],
    );
  }

  private write(scope: Scope): Statement {
    const value = this.oneIn(3) ? this.value(scope, 2) : number(oneOf(this.random, [0, 1, 1, 2, 2]));
    return { kind: ":=", place: this.place(scope, true), value };
  }

  private ghost(scope: Scope): Statement {
    this.mayAssignGhost = false;
    return { kind: "ghost", value: modulo({ kind: "-", left: named("g"), right: this.value(scope, 1) }, 3) };
  }

  private assertion(scope: Scope): Term {
    return { kind: "!=", left: { kind: "-", left: this.read(scope), right: this.read(scope) }, right: number(1) };
  }

  private place(scope: Scope, isWritten: boolean): Place {
    const variable = oneOf(this.random, this.variables);
    if (variable === "x" || variable === "y") return { variable };
    if (variable === "r") return { variable, key: number(this.random(2)) };
    if (variable === "o" && isWritten && scope.keys.includes("i")) return { variable, key: named("i") };
    const innermost = scope.keys.at(-1);
    if (innermost !== undefined && (this.isSymmetric || !this.oneIn(innermost === "i" ? 2 : 8)))
      return { variable, key: named(innermost) };
    if (this.isSymmetric) return { variable: "x" };
    if (this.oneIn(5)) return { variable, key: modulo(this.read(scope), 2) };
    if (innermost === "i") return { variable, key: { kind: "-", left: number(1), right: named("i") } };
    return { variable, key: number(this.random(2)) };
  }

  private read(scope: Scope): Term {
    return { kind: "read", place: this.place(scope, false) };
  }

  private value(scope: Scope, depth: number): Term {
    const part = (inner = scope) => this.value(inner, this.random(depth));
    const nested = Math.min(depth, 1);
    const kind = oneOf(this.random, ["sum", "max", this.isSymmetric ? "sum" : "fold"] as const);
    return this.weighted<Term>(
      [6, () => this.read(scope)],
      [1, () => number(this.random(3))],
      [scope.values.length, () => named(oneOf(this.random, scope.values))],
      [3 * nested, () => modulo({ kind: "-", left: part(), right: part() }, 3)],
      [nested, () => ({ kind: "conditional", condition: this.condition(scope, 0), yes: part(), no: part() })],
      [nested, () => ({ kind: "call", argument: part() })],
      [3 * nested, () => this.withKey(scope, (name, inner) => modulo({ kind, name, body: part(inner) }, 3))],
    );
  }

  private condition(scope: Scope, depth: number): Term {
    const { random, tables } = this;
    const part = (inner = scope) => this.condition(inner, random(depth));
    const nested = Math.min(depth, 1);
    const kind = oneOf(random, ["forall", "exists"] as const);
    return this.weighted<Term>(
      [4, () => ({ kind: oneOf(random, ["==", "!="] as const), left: this.read(scope), right: number(random(3)) })],
      [1, () => ({ kind: oneOf(random, ["==", "<"] as const), left: this.read(scope), right: this.value(scope, 0) })],
      [4 * nested, () => ({ kind: oneOf(random, ["and", "or", "=>"] as const), left: part(), right: part() })],
      [3 * nested, () => this.withKey<Term>(scope, (name, inner) => ({ kind, name, body: part(inner) }))],
      [tables.length * nested, () => ({ kind: "whole", table: oneOf(random, tables), value: random(2) })],
    );
  }
}

export function randomProgram(random: Random, level: Level): Program {
  return new Generator(random, level).program();
}
