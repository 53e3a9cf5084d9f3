import type { Span } from "../../../base/source.js";
import { draft } from "./draft.js";
import { printHeads } from "./relations.js";
import { quantifyStrictly } from "./strict.js";
import { and, ifElse, mentions, or, wordsOf } from "./text.js";
import type { Head } from "./value.js";
import { areSafe, boolean } from "./values.js";

export type Statement = { readonly span: Span } & (
  | { readonly kind: "when"; readonly condition: string; readonly isSafe?: boolean }
  | { readonly kind: "assign" | "let"; readonly target: string; readonly text: string }
  | { readonly kind: "pick"; readonly head: Head; readonly body: Block }
  | { readonly kind: "if"; readonly condition: string; readonly blocks: readonly [Block, Block] }
  | { readonly kind: "either"; readonly blocks: readonly Block[] }
);

/** In a block of an action, only assignments follow an assignment. */
export type Block = readonly Statement[];

export const isDisabled = ([first]: Block): boolean => first?.kind === "when" && first.condition === "false";

/** True if each run of the block reaches its end, or an error. */
export function isAlwaysEnabled(block: Block): boolean {
  return block.every((each) => ("blocks" in each ? each.blocks.every(isAlwaysEnabled) : "target" in each));
}

/** True if the block has only guards and choices, and none can be an error. */
export function isSafeBlock(block: Block): boolean {
  return block.every((each) => {
    if (each.kind === "pick") return each.head.isSafe && isSafeBlock(each.body);
    return each.kind === "either" ? each.blocks.every(isSafeBlock) : each.kind === "when" && each.isSafe;
  });
}

/** @param isSafe true if the condition cannot be an error */
export function when(condition: string, span: Span, rest: () => Block = () => [], isSafe = false): Block {
  if (condition === "true") return rest();
  return [{ kind: "when", condition, span, isSafe }, ...(condition === "false" ? [] : rest())];
}

export function branch(condition: string, span: Span, ifTrue: () => Block, ifFalse: () => Block): Block {
  if (condition === "true" || condition === "false") return condition === "true" ? ifTrue() : ifFalse();
  return [{ kind: "if", condition, blocks: [ifTrue(), ifFalse()], span }];
}

export function either(all: readonly Block[], span: Span): Block {
  const blocks = all.filter((block) => !isDisabled(block));
  return blocks.length > 1 ? [{ kind: "either", blocks, span }] : (blocks[0] ?? when("false", span));
}

/** A choice that only guards read becomes a condition, which the search for lemmas can quote. */
export function pick(heads: readonly Head[], span: Span, block: Block): Block {
  if (isDisabled(block)) return areSafe(heads) ? block : when(`(exists ${printHeads(heads)}: false)`, span);
  return heads.reduceRight((body, head): Block => {
    const uses = body
      .map((each) => printBlock([each]))
      .map((text) => wordsOf(head.pattern).some((id) => mentions(text, id)));
    const [first, end] = [uses.indexOf(true), uses.lastIndexOf(true) + 1];
    const guards = body.slice(0, end).flatMap((each) => (each.kind === "when" ? [each.condition] : []));
    const isLarge = head.binds?.type.some(({ kind }) => kind === "function") || head.set.startsWith("powerset");
    if (first < 0 || guards.length < end || isLarge) return [{ kind: "pick", head, body, span }];
    // A guard that moves before the head would hide its error.
    const start = head.isSafe ? first : 0;
    const areGuardsSafe = isSafeBlock(body.slice(start, end));
    const condition = printExists(head, and(guards.slice(start)), areGuardsSafe);
    const isSafe = areGuardsSafe && head.isSafe === true;
    return [...body.slice(0, start), { kind: "when", condition, span, isSafe }, ...body.slice(end)];
  }, block);
}

/** @param mayStop true if it may stop at its first witness, and miss an error for another element */
function printExists(head: Head, body: string, mayStop: boolean): string {
  if (mayStop) return `(exists ${printHeads([head])}: ${body})`;
  return quantifyStrictly("exists", [{ heads: [head], guard: "true", value: boolean(body) }]);
}

/** Returns the condition that a block without assignments can run to its end. */
export function conditionOf(block: Block): string {
  const parts = block.map((each) => {
    if (each.kind === "pick") return printExists(each.head, conditionOf(each.body), isSafeBlock(each.body));
    if (each.kind === "if") return ifElse(each.condition, conditionOf(each.blocks[0]), conditionOf(each.blocks[1]));
    return each.kind === "either" ? or(each.blocks.map(conditionOf)) : each.kind === "when" ? each.condition : "true";
  });
  return and(parts);
}

export function printBlock(block: Block, indent = ""): string {
  const inner = `${indent}  `;
  const lines = block.map((each) => inner + draft.site(printStatement(each, inner), each.span));
  return draft.spend(`{\n${lines.join("\n") || `${inner}skip`}\n${indent}}`);
}

function printStatement(statement: Statement, indent: string): string {
  switch (statement.kind) {
    case "when":
      return `when ${statement.condition};`;
    case "assign":
      return `${statement.target} := ${statement.text};`;
    case "let":
      return `let ${statement.target} = ${statement.text};`;
    case "pick":
      return `pick ${printHeads([statement.head])} ${printBlock(statement.body, indent)}`;
    case "if": {
      const blocks = statement.blocks.filter((block, i) => i === 0 || block.length > 0);
      return `if ${statement.condition} ${blocks.map((block) => printBlock(block, indent)).join(" else ")}`;
    }
    case "either":
      return `either ${statement.blocks.map((block) => printBlock(block, indent)).join(" or ")}`;
  }
}
