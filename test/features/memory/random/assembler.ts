/*
 * Translates a process to the instructions of a stack machine. This fixes the order of its accesses. Loops are
 * unrolled, and a loop that may take its keys in any order begins with a fork.
 */
import {
  type Block,
  type Loop,
  number,
  type Operator,
  type Place,
  type Process,
  type Program,
  type Statement,
  type Term,
} from "./program.js";

export type Arithmetic = Operator | "+" | "max" | "min";

type Operation =
  | { readonly op: "push"; readonly value: number }
  | { readonly op: "get" | "set"; readonly name: string }
  | { readonly op: "compute"; readonly operator: Arithmetic }
  /** The key is on the stack, below the value of a `store`. A `peek` reads within the access before it. */
  | { readonly op: "load" | "peek" | "store"; readonly variable: string }
  /** `look` is the one access of an assertion. */
  | { readonly op: "copy" | "look" | "local" | "ghost" | "send" | "receive" | "when" | "assert" }
  | { readonly op: "branch" | "fork"; readonly other: number }
  | { readonly op: "goto"; readonly label: number };

export type Instruction = Operation & { readonly next: number };

export interface Code {
  readonly instructions: readonly Instruction[];
  /** The address of each label. */
  readonly entries: readonly number[];
  readonly crash: number | undefined;
}

/** Emits instructions that continue at `next`, and returns the address of the first. */
type Piece = (next: number) => number;

function sequence(...pieces: readonly Piece[]): Piece {
  return (next) => pieces.reduceRight((address, piece) => piece(address), next);
}

export function assemble({ definition, isSymmetric }: Program, process: Process): Code {
  const instructions: Instruction[] = [];
  const push = (value: number) => emit({ op: "push", value });
  const compute = (operator: Arithmetic) => emit({ op: "compute", operator });
  const bind = (name: string, key: number) => sequence(push(key), emit({ op: "set", name }));
  const keyOf = (place: Place) => ("key" in place ? place.key : number(0));

  function emit(operation: Operation): Piece {
    return (next) => instructions.push({ ...operation, next }) - 1;
  }

  function choice(op: "branch" | "fork", first: Piece, second: Piece): Piece {
    return (next) => emit({ op, other: second(next) })(first(next));
  }

  function bothKeys(isAscending: boolean, each: (key: number) => Piece, join: (a: Piece, b: Piece) => Piece): Piece {
    const ascending = join(each(0), each(1));
    return isAscending ? ascending : choice("fork", ascending, join(each(1), each(0)));
  }

  const and = (left: Piece, right: Piece) => sequence(left, choice("branch", right, push(0)));
  const or = (left: Piece, right: Piece) => sequence(left, choice("branch", push(1), right));
  const strict = (operator: Arithmetic) => (left: Piece, right: Piece) => sequence(left, right, compute(operator));

  function loop(kind: Loop, name: string, body: Piece): Piece {
    const join = { forall: and, exists: or, sum: strict("+"), fold: strict("+"), max: strict("max") }[kind];
    const isAscending = (kind === "sum" || kind === "fold") && !isSymmetric;
    return bothKeys(isAscending, (key) => sequence(bind(name, key), body), join);
  }

  function evaluate(term: Term, op: "load" | "peek" = "load"): Piece {
    const part = (inner: Term) => evaluate(inner, op);
    switch (term.kind) {
      case "number":
        return push(term.value);
      case "name":
        return emit({ op: "get", name: term.name });
      case "read":
        return sequence(part(keyOf(term.place)), emit({ op, variable: term.place.variable }));
      case "and":
        return and(part(term.left), part(term.right));
      case "or":
        return or(part(term.left), part(term.right));
      case "=>":
        return sequence(part(term.left), choice("branch", part(term.right), push(1)));
      case "conditional":
        return sequence(part(term.condition), choice("branch", part(term.yes), part(term.no)));
      case "whole": {
        const test = sequence(emit({ op, variable: term.table }), push(term.value), compute("=="));
        return bothKeys(term.table === "r", (key) => sequence(push(key), test), strict("min"));
      }
      case "call":
        return sequence(part(term.argument), emit({ op: "set", name: "a" }), part(definition));
      default:
        if ("body" in term) return loop(term.kind, term.name, part(term.body));
        return strict(term.kind)(part(term.left), part(term.right));
    }
  }

  /** `exit` is the address after the innermost loop. */
  function execute(statement: Statement, exit: number): Piece {
    switch (statement.kind) {
      case ":=":
      case "+=": {
        const { variable } = statement.place;
        const old = sequence(emit({ op: "copy" }), emit({ op: "load", variable }));
        const operand = evaluate(statement.value);
        const value = statement.kind === ":=" ? operand : strict("+")(old, operand);
        return sequence(evaluate(keyOf(statement.place)), value, emit({ op: "store", variable }));
      }
      case "fill": {
        const store = emit({ op: "store", variable: statement.table });
        return bothKeys(statement.table === "r", (key) => sequence(push(key), push(statement.value), store), sequence);
      }
      case "local":
      case "send":
      case "when":
        return sequence(evaluate(statement.value), emit({ op: statement.kind }));
      case "ghost":
        return sequence(evaluate(statement.value, "peek"), emit({ op: "ghost" }));
      case "assert":
        return sequence(emit({ op: "look" }), evaluate(statement.value, "peek"), emit({ op: "assert" }));
      case "var":
      case "temporary":
        return sequence(evaluate(statement.value), emit({ op: "set", name: statement.name }));
      case "receive":
        return sequence(emit({ op: "receive" }), emit({ op: "set", name: statement.name }));
      case "if": {
        const [yes, no] = statement.blocks;
        return sequence(evaluate(statement.condition), choice("branch", run(yes, exit), run(no, exit)));
      }
      case "either":
        return choice("fork", run(statement.blocks[0], exit), run(statement.blocks[1], exit));
      case "pick": {
        const { name, blocks } = statement;
        return sequence(choice("fork", bind(name, 0), bind(name, 1)), run(blocks[0], exit));
      }
      case "for":
        return (next) => {
          const iteration = (key: number) => sequence(bind(statement.name, key), run(statement.blocks[0], next));
          return bothKeys(!isSymmetric, iteration, sequence)(next);
        };
      case "break":
        return () => exit;
      case "goto":
        return emit({ op: "goto", label: statement.label });
    }
  }

  function run(block: Block, exit = -1): Piece {
    return sequence(...block.map((statement) => execute(statement, exit)));
  }

  const entries = process.steps.map(({ body }, label) => run([...body, { kind: "goto", label: label + 1 }])(-1));
  return { instructions, entries, crash: process.crash && run(process.crash)(-1) };
}
