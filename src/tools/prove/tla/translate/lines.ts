import type { Span } from "../../../../core/base/source.js";
import type { Code, Id } from "./node.js";
import type { Head } from "./value.js";
import { boundBy, freeNames } from "./walk.js";

/* The statements and declarations of `.steps`, and the names that they use. */

export type Statement = { readonly span: Span } & (
  | { readonly kind: "when"; readonly condition: Code; readonly isSafe?: boolean }
  | { readonly kind: "assign" | "let"; readonly target: Code; readonly value: Code }
  | { readonly kind: "pick"; readonly head: Head; readonly body: Block }
  | { readonly kind: "if"; readonly condition: Code; readonly blocks: readonly [Block, Block] }
  | { readonly kind: "either"; readonly blocks: readonly Block[] }
);

/** In a block of an action, only assignments follow an assignment. */
export type Block = readonly Statement[];

/** The initial values of a variable: one, those of a set, or all of its type. */
export type Start = { readonly is: "=" | "in"; readonly value: Code } | { readonly is: "any" };

export type Line = Readonly<
  | { kind: "const"; id: string; value: Code }
  /** A constant set, whose elements have the type. */
  | { kind: "subset"; id: string; type: Code }
  | { kind: "type"; id: string; type: Code }
  | { kind: "def"; id: string; parameter: Id; from: Code; type: Code; value: Code }
  | ({ kind: "var"; id: string; type: Code } & Start)
  | { kind: "init"; body: Block }
  | { kind: "action"; id: string; parameters: readonly Head[]; body: Block }
  | { kind: "assume" | "done when"; value: Code }
  | { kind: "invariant" | "step invariant"; id: string; value: Code }
>;

/** Returns the expressions and patterns of a block, also those of its inner blocks. */
export function codesInBlock(block: Block): readonly Code[] {
  const codes: Code[] = [];
  const blocks = [block];
  for (const statements of blocks)
    for (const each of statements) {
      if ("condition" in each) codes.push(each.condition);
      if ("target" in each) codes.push(each.target, each.value);
      if ("blocks" in each) blocks.push(...each.blocks);
      if (each.kind !== "pick") continue;
      codes.push(each.head.pattern, each.head.set);
      blocks.push(each.body);
    }
  return codes;
}

/** Returns the expressions, patterns and types of a line. */
export function codesInLine(line: Line): readonly Code[] {
  return [
    ...("from" in line ? [line.from] : []),
    ...("type" in line ? [line.type] : []),
    ...("value" in line ? [line.value] : []),
    ...("parameters" in line ? line.parameters.flatMap(({ pattern, set }) => [pattern, set]) : []),
    ...("body" in line ? codesInBlock(line.body) : []),
  ];
}

/** True if the block reads or assigns a name of the pattern. No statement binds a name that is in scope already. */
export function uses(block: Block, pattern: Code): boolean {
  const ids = boundBy(pattern);
  return codesInBlock(block).some((code) => ids.some((id) => freeNames(code).has(id)));
}
