/* Parses units that may have errors. If the whole fails, each unit is parsed alone, and a broken one keeps its head. */
import { cover } from "../../core/base/source.js";
import type { Module, Unit } from "../syntax/ast.js";
import { Cursor, nameOf } from "../syntax/cursor.js";
import { attempt, Refusal } from "../syntax/errors.js";
import type { Token } from "../syntax/lexer.js";
import { isDefinitionAt } from "../syntax/mistakes.js";
import { parseModule } from "../syntax/units.js";
import type { Declared } from "./declared.js";
import { virtualToken } from "./tokens.js";

export type Body = Pick<Module, "extends" | "units">;

const LISTS = ["EXTENDS", "CONSTANT", "VARIABLE"];
const STARTS = new Set([...LISTS, ..."RECURSIVE INSTANCE LOCAL ASSUME ASSUMPTION AXIOM THEOREM ---- ====".split(" ")]);

/** `tokens` are those between the header of a module and its end. */
export function parseBody(tokens: readonly Token[]): Body {
  const whole = tryParse(tokens);
  if (whole !== undefined) return whole;
  const parts = splitUnits(tokens).flatMap((unit) => tryParse(unit) ?? parseHead(unit) ?? []);
  return { extends: parts.flatMap((part) => part.extends), units: parts.flatMap((part) => part.units) };
}

function tryParse(tokens: readonly Token[]): Body | undefined {
  const virtual = (...kinds: string[]): Token[] => kinds.map((kind) => virtualToken(kind, 0));
  const cursor = new Cursor([...virtual("header", "name", "----"), ...tokens, ...virtual("====", "end")]);
  const module = attempt(() => parseModule(cursor));
  return module instanceof Refusal ? undefined : module;
}

/** A unit starts a line. Unless the one before is a list of names, it is not indented further than that. */
function splitUnits(tokens: readonly Token[]): Token[][] {
  const cursor = new Cursor([...tokens, virtualToken("end", 0)]);
  const units: Token[][] = [];
  for (const [index, token] of tokens.entries()) {
    const first = units.at(-1)?.[0];
    const isAligned = first !== undefined && (token.column <= first.column || LISTS.includes(first.kind));
    const mayStart = token.isFirstInLine && isAligned && tokens[index - 1]?.kind !== "LOCAL";
    if (first === undefined || (mayStart && (STARTS.has(token.kind) || isDefinitionAt(cursor, index)))) units.push([]);
    units.at(-1)?.push(token);
  }
  return units;
}

function parseHead(tokens: readonly Token[]): Body | undefined {
  const [first] = tokens;
  const name = tokens.find(({ kind }) => kind === "name");
  if (first === undefined || name === undefined) return undefined;
  if (LISTS.includes(first.kind)) {
    const others = tokens.filter(({ kind }, at) => kind === "name" && tokens[at - 1]?.kind === ",");
    return tryParse([first, name, ...others.flatMap((each) => [virtualToken(",", 0), each])]);
  }
  const upTo = (wanted: string, more: number) =>
    tokens.slice(0, tokens.findIndex(({ kind }) => kind === wanted) + more);
  const value = virtualToken("number", tokens.at(-1)?.end ?? 0);
  const heads = [upTo("INSTANCE", 2), [...upTo("==", 1), value]];
  if (first === name) heads.push([name, virtualToken("==", 0), value]);
  return heads.map(tryParse).find((body) => body?.units.length);
}

/** Returns the names that a unit declares. A module is not among them. */
export function declaredBy(unit: Unit): Declared[] {
  const { span } = unit;
  switch (unit.kind) {
    case "constants":
      return unit.declarations.map(({ name }) => ({ kind: "constant", name, span: name.span }));
    case "variables":
      return unit.names.map((name) => ({ kind: "variable", name, span: name.span }));
    case "operator":
    case "function":
      return [{ kind: "definition", name: unit.name, span, isLocal: unit.isLocal }];
    case "namedInstance":
      return [{ kind: "instance", name: unit.name, span, isLocal: unit.isLocal, module: unit.instance.module.text }];
    case "assume":
    case "theorem":
      return unit.name ? [{ kind: unit.kind === "assume" ? "assumption" : "theorem", name: unit.name, span }] : [];
    default:
      return [];
  }
}

export function declaredAt(kind: Declared["kind"], name: Token, last: Token = name): Declared {
  return { kind, name: nameOf(name), span: cover(name, last) };
}
