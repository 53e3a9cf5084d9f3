import type { Span } from "../../../../../core/base/source.js";
import type { Binder, Expr, Name } from "../../../../../tla/core.js";
import type { Block } from "../lines.js";
import type { Code } from "../node.js";
import type { Scope, State, Term } from "../scope.js";
import type { Type } from "../types.js";
import type { Value, Way } from "../value.js";

export type Move =
  | { readonly kind: "enter"; readonly expr: Expr }
  | { readonly kind: "bind"; readonly name: Name; readonly value: Value; readonly scope: Scope }
  | { readonly kind: "prime" }
  | ({ readonly kind: "solve" } & Solving);

/** The variables that have a value so far. The initial predicate has no `next`. */
export interface Solving {
  readonly now: State;
  readonly next?: State;
}

/** How the translator came to an expression. An argument continues the trail of its use. */
export interface Trail {
  readonly move: Move;
  readonly before: Trail | undefined;
}

export type Entry =
  | ({ readonly kind: "value"; readonly value: Value; readonly claimed?: boolean | undefined } & Term)
  | {
      readonly kind: "bindings";
      readonly binders: readonly Binder[];
      readonly scope: Scope;
      readonly sets: readonly Value[];
      readonly ways: readonly Way<Scope>[];
    }
  | {
      readonly kind: "step";
      readonly conjuncts: readonly Term[];
      readonly states: Solving;
      readonly block: Block;
      readonly span: Span;
    };

/** What one round has made of each subexpression. No decision of the translator reads it. */
export class Recording {
  readonly entries: Entry[] = [];
  /** What each value was written as. */
  readonly written = new Map<Value, Map<Type, Code>>();
  readonly localTypes = new Map<string, Type>();
  readonly unbuiltFilters = new Set<Expr>();
  /** The blocks that are a guard before another recorded block. */
  readonly guarded = new Set<Block>();

  /** A guard that is always true has left no statement. */
  addGuarded(block: Block, guard: Span): Block {
    if (block[0]?.span === guard) this.guarded.add(block);
    return block;
  }

  /** Returns the same value, since recognisers compare values by identity. */
  addValue({ expr, scope }: Term, value: Value, claimed?: boolean): Value {
    this.entries.push({ kind: "value", expr, scope, value, claimed });
    if (this.written.has(value)) return value;
    const codes = new Map<Type, Code>();
    this.written.set(value, codes);
    const write = value.as;
    value.as = (type) => {
      const code = write(type);
      codes.set(type, code);
      return code;
    };
    return value;
  }
}
