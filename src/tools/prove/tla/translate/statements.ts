import type { Span } from "../../../../core/base/source.js";
import { and, exists, FALSE, ifElse, isFalse, isTrue, or, TRUE } from "./code.js";
import { draft } from "./draft.js";
import { type Block, uses } from "./lines.js";
import type { Code } from "./node.js";
import { lengthOf } from "./print.js";
import { quantifyStrictly } from "./strict.js";
import type { Head } from "./value.js";
import { areSafe, boolean } from "./values.js";

export const isDisabled = ([first]: Block): boolean => first?.kind === "when" && isFalse(first.condition);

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
export function when(condition: Code, span: Span, rest: () => Block = () => [], isSafe = false): Block {
  if (isTrue(condition)) return rest();
  return [{ kind: "when", condition, span, isSafe }, ...(isFalse(condition) ? [] : rest())];
}

export function branch(condition: Code, span: Span, ifTrue: () => Block, ifFalse: () => Block): Block {
  if (condition.kind === "boolean") return isTrue(condition) ? ifTrue() : ifFalse();
  return [{ kind: "if", condition, blocks: [ifTrue(), ifFalse()], span }];
}

export function either(all: readonly Block[], span: Span): Block {
  const blocks = all.filter((block) => !isDisabled(block));
  return blocks.length > 1 ? [{ kind: "either", blocks, span }] : (blocks[0] ?? when(FALSE, span));
}

/** A choice that only guards read becomes a condition, which the search for lemmas can quote. */
export function pick(heads: readonly Head[], span: Span, block: Block): Block {
  if (isDisabled(block)) return areSafe(heads) ? block : when(exists(heads, FALSE), span);
  return heads.reduceRight((body, head): Block => {
    const isUsed = body.map((each) => uses(counted([each]), head.pattern));
    const [first, end] = [isUsed.indexOf(true), isUsed.lastIndexOf(true) + 1];
    const guards = body.slice(0, end).flatMap((each) => (each.kind === "when" ? [each.condition] : []));
    const isPowerset = head.set.kind === "call" && head.set.id === "powerset";
    const isLarge = head.binds?.type.some(({ kind }) => kind === "function") || isPowerset;
    if (first < 0 || guards.length < end || isLarge) return [{ kind: "pick", head, body, span }];
    // A guard that moves before the head would hide its error.
    const start = head.isSafe ? first : 0;
    const areGuardsSafe = isSafeBlock(body.slice(start, end));
    const condition = writeExists(head, and(guards.slice(start)), areGuardsSafe);
    const isSafe = areGuardsSafe && head.isSafe === true;
    return [...body.slice(0, start), { kind: "when", condition, span, isSafe }, ...body.slice(end)];
  }, block);
}

/** @param mayStop true if it may stop at its first witness, and miss an error for another element */
function writeExists(head: Head, body: Code, mayStop: boolean): Code {
  if (mayStop) return exists([head], body);
  return quantifyStrictly("exists", [{ heads: [head], guard: TRUE, value: boolean(body) }]);
}

/** Returns the condition that a block without assignments can run to its end. */
export function conditionOf(block: Block): Code {
  const parts = block.map((each) => {
    if (each.kind === "pick") return writeExists(each.head, conditionOf(each.body), isSafeBlock(each.body));
    if (each.kind === "if") return ifElse(each.condition, conditionOf(each.blocks[0]), conditionOf(each.blocks[1]));
    return each.kind === "either" ? or(each.blocks.map(conditionOf)) : each.kind === "when" ? each.condition : TRUE;
  });
  return and(parts);
}

/** Counts the work for a block, and returns it. */
export function counted(block: Block): Block {
  draft.count(lengthOf(block));
  return block;
}
