import type * as ir from "../../model/ir.js";
import type { Call, ProcessSymbol } from "../names/symbols.js";
import type * as ast from "../syntax/ast.js";
import type { Cell } from "./calls/cells.js";
import type { CopiedLabel, Copy, Position } from "./calls/copies.js";
import type { Context } from "./context.js";
import type { Target } from "./var-parameters.js";

/** Where in a step some statements are lowered. */
export interface Place {
  /** The statement around them. */
  readonly outer: Position | undefined;
  /** The name of the step, for messages. */
  readonly step: string;
  /** The label of the step. Absent once a `for` has taken its next element, which changes the state. */
  readonly mayStutterAt?: CopiedLabel | undefined;
  /** The `for` loops with labels whose last iteration has ended in this step. */
  readonly finished: readonly { readonly loop: ast.Statement; readonly copy: Copy }[];
  /** The surrounding `for` loops that run within the step, the innermost last. */
  readonly loops: readonly InnerLoop[];
  /** Present in a macro with a result. Only a macro that can return early has the flag. */
  readonly macro?: { readonly cell: Cell; readonly hasReturned: Target | undefined } | undefined;
  /** Blanks the temporaries that are in scope. It runs before each `goto`. */
  readonly cleanUp: ir.Block;
  /** Present after an entry or a return. `previous`: the latest guest code on every path to here. */
  readonly guest: { readonly call: Call; readonly previous: GuestCode | undefined } | undefined;
}

export interface InnerLoop {
  /** The flags that its jumps set. */
  readonly break?: Target | undefined;
  readonly continue?: Target | undefined;
}

/** A statement that runs in a step of another body. See calls/private-code.ts. */
export interface GuestCode {
  readonly statement: ast.Statement;
  /** `result`: the part after its call. `advance`: a `for` takes its next element. */
  readonly part: "whole" | "result" | "advance";
  readonly process: ProcessSymbol;
  readonly step: string;
  /** The call that was entered or left last. */
  readonly call: Call;
  readonly previous: GuestCode | undefined;
  /** It may contain the statements of later guest code. */
  readonly lowered: ir.Statement[];
}

export function startOfStep(step: string): Place {
  return { outer: undefined, step, finished: [], loops: [], cleanUp: [], guest: undefined };
}

/** Records a statement if it is guest code. Returns the place for it and for all that follows. */
export function noteGuest(statement: ast.Statement, part: GuestCode["part"], place: Place, context: Context): Place {
  const { guest, step } = place;
  if (guest === undefined || context.copy === undefined) return place;
  const code: GuestCode = { statement, part, process: context.copy.layout.process, step, ...guest, lowered: [] };
  context.guestCode.push(code);
  return { ...place, guest: { ...guest, previous: code } };
}
