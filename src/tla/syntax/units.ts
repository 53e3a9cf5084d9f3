/* Modules and the units in them. */
import type { Module, Name, Unit } from "./ast.js";
import type { Cursor } from "./cursor.js";
import { isAtDefinition, parseDeclaration, parseDefinition, parseInstance, parseRecursive } from "./definitions.js";
import { syntaxError } from "./errors.js";
import { parseExpression } from "./expressions.js";
import { describe, UNIT, unexpected } from "./mistakes.js";
import { isAtAssumeProve, skipFacts, skipProof, skipStatement } from "./proofs.js";

export const HEADER_HINT = "a module starts with `---- MODULE Name ----` and ends with `====`";

export function parseModule(cursor: Cursor): Module {
  const outer = cursor.enter();
  const header = cursor.next();
  const name = cursor.word();
  if (!cursor.accept("----")) {
    const message = `expected \`----\` after the name of the module, found ${describe(cursor.token)}`;
    throw syntaxError(cursor.token.isFirstInLine ? name.span : cursor.token, message, { hint: HEADER_HINT });
  }
  const extended = cursor.accept("EXTENDS") ? cursor.list(() => cursor.word()) : [];
  const units: Unit[] = [];
  while (!cursor.accept("====")) {
    if (
      cursor.at("end") ||
      (cursor.at("==") && cursor.token.isFirstInLine && cursor.index + 3 >= cursor.tokens.length)
    ) {
      const notes = [{ message: "the module starts here", span: name.span }];
      const hint = "end it with a line of four or more `=`";
      throw syntaxError(cursor.token, `the module \`${name.text}\` has no closing \`====\``, { hint, notes });
    }
    if (cursor.at("USE") || cursor.at("HIDE")) skipFacts(cursor);
    else if (!cursor.accept("----")) units.push(parseUnit(cursor));
  }
  cursor.leave(outer);
  return { kind: "module", name, extends: extended, units, span: cursor.from(header) };
}

function parseUnit(cursor: Cursor): Unit {
  const { kind, token } = cursor;
  switch (kind) {
    case "header":
      return parseModule(cursor);
    case "CONSTANT":
      cursor.next();
      return { kind: "constants", declarations: cursor.list(parseDeclaration), span: cursor.from(token) };
    case "VARIABLE":
      cursor.next();
      return { kind: "variables", names: cursor.list(() => cursor.name()), span: cursor.from(token) };
    case "RECURSIVE":
      return parseRecursive(cursor);
    case "INSTANCE":
      return parseInstance(cursor);
    case "LOCAL":
      cursor.next();
      return cursor.at("INSTANCE") ? parseInstance(cursor, token) : parseDefinition(cursor, token);
    case "ASSUME":
    case "ASSUMPTION":
    case "AXIOM": {
      const name = parseStatementName(cursor);
      const body = parseExpression(cursor);
      return { kind: "assume", name, isAxiom: kind === "AXIOM", body, span: cursor.from(token) };
    }
    case "THEOREM":
      return parseTheorem(cursor);
    default:
      if (!isAtDefinition(cursor)) throw unexpected(cursor, UNIT);
      return parseDefinition(cursor);
  }
}

/** Reads `ASSUME` or `THEOREM`, and `Name ==` if that follows. */
function parseStatementName(cursor: Cursor): Name | undefined {
  cursor.next();
  if (cursor.peek(1).kind !== "==") return undefined;
  const name = cursor.name();
  cursor.next();
  return name;
}

function parseTheorem(cursor: Cursor): Unit {
  const first = cursor.token;
  const name = parseStatementName(cursor);
  const body = isAtAssumeProve(cursor) ? undefined : parseExpression(cursor);
  if (body === undefined) skipStatement(cursor);
  const span = cursor.from(first);
  skipProof(cursor);
  return { kind: "theorem", name, body, span };
}
