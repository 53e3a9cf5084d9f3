/*
 * Proofs are read only to find where they end. Their levels are not checked, and their names are not resolved.
 * A proof is thus a flat row of steps and leaves.
 */
import type { Cursor } from "./cursor.js";
import { isAtDefinition, parseDeclaration, parseDefinition, parseInstance } from "./definitions.js";
import { parseBound, parseExpression } from "./expressions.js";
import { isDefinitionAt } from "./mistakes.js";
import { isOperator } from "./operators.js";

const LEVELS = ["CONSTANT", "VARIABLE", "STATE", "ACTION", "TEMPORAL"];
const OPERANDS = new Set("name number string step MODULE ( { [ << IF CASE LET CHOOSE \\A \\E WF_ SF_".split(" "));

/** Skips the proof of a theorem, if there is one. */
export function skipProof(cursor: Cursor): void {
  cursor.isInProof = true;
  for (;;) {
    if (cursor.accept("step")) skipStep(cursor);
    else if (cursor.at("BY")) skipFacts(cursor);
    else if (!cursor.accept("PROOF") && !cursor.accept("OBVIOUS") && !cursor.accept("OMITTED")) break;
  }
  cursor.isInProof = false;
}

function skipStep(cursor: Cursor): void {
  if (cursor.accept("QED")) return;
  if (cursor.at("USE") || cursor.at("HIDE")) skipFacts(cursor);
  else if (cursor.at("INSTANCE")) parseInstance(cursor);
  else if (cursor.accept("DEFINE") || isDefinitionAt(cursor, 0)) {
    do parseDefinition(cursor);
    while (isAtDefinition(cursor));
  } else if (cursor.accept("WITNESS")) cursor.list(parseExpression);
  else if (cursor.accept("TAKE") || cursor.accept("PICK")) {
    cursor.list(() => parseBound(cursor, "optional"));
    if (cursor.accept(":")) parseExpression(cursor);
  } else {
    if (cursor.at("HAVE") || cursor.at("CASE") || cursor.at("SUFFICES")) cursor.next();
    skipStatement(cursor);
  }
}

/** Skips `BY`, `USE` or `HIDE` with its facts and definitions. */
export function skipFacts(cursor: Cursor): void {
  const wasInProof = cursor.isInProof;
  cursor.isInProof = true;
  cursor.next();
  cursor.accept("ONLY");
  const isAtFact = (OPERANDS.has(cursor.kind) || isOperator(cursor.kind)) && !cursor.token.text.endsWith(".");
  if (isAtFact && !isDefinitionAt(cursor, 0)) cursor.list(skipFact);
  if (cursor.accept("DEF")) cursor.list(skipDefinitionName);
  cursor.isInProof = wasInProof;
}

function skipFact(cursor: Cursor): void {
  if (cursor.accept("MODULE")) cursor.name();
  else parseExpression(cursor);
}

function skipDefinitionName(cursor: Cursor): void {
  if (isOperator(cursor.kind)) cursor.next();
  else skipFact(cursor);
}

/** True before `ASSUME … PROVE …`, which may have a label. */
export function isAtAssumeProve(cursor: Cursor): boolean {
  return cursor.at("ASSUME") || (cursor.peek(1).kind === "::" && cursor.peek(2).kind === "ASSUME");
}

/** Skips an expression or `ASSUME … PROVE …`. */
export function skipStatement(cursor: Cursor): void {
  if (!isAtAssumeProve(cursor)) {
    parseExpression(cursor);
    return;
  }
  const outer = cursor.enter();
  while (!cursor.at("ASSUME") && !cursor.at("outside")) cursor.next();
  const opening = cursor.next();
  cursor.list(skipAssumption);
  cursor.expect("PROVE", opening);
  parseExpression(cursor);
  cursor.leave(outer);
}

function skipAssumption(cursor: Cursor): void {
  const isNew = cursor.accept("NEW");
  if (LEVELS.some((level) => cursor.accept(level)) || isNew) {
    parseDeclaration(cursor);
    if (cursor.accept("\\in")) parseExpression(cursor);
  } else skipStatement(cursor);
}
