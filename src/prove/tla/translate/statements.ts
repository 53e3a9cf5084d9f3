import type { Span } from "../../../base/source.js";
import { draft } from "./draft.js";
import { printHeads } from "./relations.js";
import { and, FAILED_ASSERTION, ifElse, mentions, or, wordsOf } from "./text.js";
import type { Head } from "./value.js";
import { areSafe } from "./values.js";

export type Statement = { readonly span: Span } & (
  | { readonly kind: "when"; readonly condition: string }
  | { readonly kind: "assign" | "let"; readonly target: string; readonly text: string }
  | { readonly kind: "pick"; readonly head: Head; readonly body: Block }
  | { readonly kind: "if"; readonly condition: string; readonly blocks: readonly [Block, Block] }
  | { readonly kind: "either"; readonly blocks: readonly Block[] }
);

/** In a block of an action, only assignments follow an assignment. */
export type Block = readonly Statement[];

export const isDisabled = ([first]: Block): boolean => first?.kind === "when" && first.condition === "false";

export function when(condition: string, span: Span, rest: () => Block = () => []): Block {
  if (condition === "true") return rest();
  return [{ kind: "when", condition, span }, ...(condition === "false" ? [] : rest())];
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
    // `exists` would stop at its first witness, before an assertion fails for another.
    const asserts = guards.some((guard) => guard.includes(FAILED_ASSERTION));
    if (first < 0 || guards.length < end || isLarge || asserts) return [{ kind: "pick", head, body, span }];
    const condition = `(exists ${printHeads([head])}: ${and(guards.slice(first))})`;
    return [...body.slice(0, first), { kind: "when", condition, span }, ...body.slice(end)];
  }, block);
}

/** Returns the condition that a block without assignments can run to its end. */
export function conditionOf(block: Block): string {
  const parts = block.map((each) => {
    if (each.kind === "pick") return `(exists ${printHeads([each.head])}: ${conditionOf(each.body)})`;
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
