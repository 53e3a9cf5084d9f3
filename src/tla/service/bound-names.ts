/*
 * Finds bound names, parameters, local definitions and fields by their tokens, because proofs, the expressions of an
 * algorithm and broken units have no tree. A scope reaches to the end of the brackets, the item of a bullet list or the
 * unit around it. That can be too far. But in TLA+ no name hides another, so a use belongs to the latest scope.
 */
import type { Unit } from "../syntax/ast.js";
import { Cursor } from "../syntax/cursor.js";
import { parseDefinition } from "../syntax/definitions.js";
import { attempt, Refusal } from "../syntax/errors.js";
import type { Token } from "../syntax/lexer.js";
import { isDefinitionAt } from "../syntax/mistakes.js";
import type { Declared, Inside, Scoped } from "./declared.js";
import { countBefore, isBoundAt, nestingOf, virtualToken } from "./tokens.js";
import { declaredAt, declaredBy } from "./units.js";

const BINDERS = new Set(["\\A", "\\E", "\\AA", "\\EE", "CHOOSE", "LAMBDA", "PICK", "TAKE"]);
const BEFORE_NEW = new Set(["NEW", "CONSTANT", "VARIABLE", "STATE", "ACTION", "TEMPORAL"]);
const OPERAND_ENDS = new Set(["name", "number", "string", "'", "@"]);

/** A bracket, a bullet, or the whole unit. */
interface Frame {
  readonly opening: Token;
  readonly scoped: Scoped[];
  /** For each list of bounds whose `:` has not come yet, the start of its scope. */
  readonly binders: number[];
}

/** Adds the names inside units. Each unit reaches to the next one, so a theorem includes its proof. */
export function scanUnits(units: readonly Unit[], tokens: readonly Token[], last: number, inside: Inside): void {
  for (const [index, unit] of units.entries()) {
    if (["module", "constants", "variables"].includes(unit.kind)) continue;
    const end = units[index + 1]?.span.start ?? last;
    const own = tokens.slice(countBefore(tokens, unit.span.start), countBefore(tokens, end));
    new Scanner(own, end - 1, inside).scan(unit);
  }
}

export class Scanner {
  readonly #cursor: Cursor;
  readonly #outer: Frame[] = [];
  #frame: Frame = { opening: virtualToken("", 0), scoped: [], binders: [] };
  /** The offset of a `RECURSIVE`, by the names that it declares. */
  readonly #recursive = new Map<string, number>();
  #isInHead = false;

  constructor(
    readonly tokens: readonly Token[],
    readonly end: number,
    readonly inside: Inside,
  ) {
    this.#cursor = new Cursor([...tokens, virtualToken("end", end)]);
  }

  scan(unit?: Unit): void {
    if (unit !== undefined) this.#head(unit, this.end);
    for (const [index, token] of this.tokens.entries()) {
      const isClosing = nestingOf(token) < 0;
      while (isBullet(this.#frame.opening) && (isClosing || token.column <= this.#frame.opening.column))
        this.#close(token);
      if (isClosing) this.#close(token);
      else if (token.kind === "name") this.#name(token, index);
      else this.#symbol(token, index);
    }
  }

  #kindAt(index: number): string {
    return this.tokens[index]?.kind ?? "";
  }

  #symbol(token: Token, index: number): void {
    const { kind, start } = token;
    const { opening, binders } = this.#frame;
    const isAfterOperand = OPERAND_ENDS.has(this.#kindAt(index - 1)) || nestingOf(this.tokens[index - 1]) < 0;
    if (nestingOf(token) > 0 || (isBullet(token) && (token.isFirstInLine || !isAfterOperand))) {
      this.#outer.push(this.#frame);
      this.#frame = { opening: token, scoped: [], binders: [] };
      const mayBind = kind === "{" || (kind === "[" && !isAfterOperand);
      if (mayBind && isBoundAt(this.tokens, index + 1)) this.#startBounds(index, start);
    } else if (BINDERS.has(kind)) this.#startBounds(index, start);
    else if (kind === "," && binders.length > 0) this.#bound(index + 1);
    else if (kind === ":" && binders.length === 0 && opening.kind === "{") {
      if (isBoundAt(this.tokens, index + 1)) this.#startBounds(index, opening.start);
    } else if (kind === ":" || kind === "step") binders.pop();
    else if (kind === "==") this.#isInHead = false;
    else if (kind === "RECURSIVE") this.#declareRecursive(index, start);
    else if (kind === ";") for (const each of this.#frame.scoped.splice(0)) each.end = start;
  }

  #close({ start }: Token): void {
    const outer = this.#outer.pop();
    if (outer === undefined) return;
    for (const each of this.#frame.scoped) each.end = Math.min(each.end, start);
    this.#frame = outer;
  }

  #add(declared: Declared, start: number, end = this.end): void {
    const scoped = { declared, start, end };
    this.#frame.scoped.push(scoped);
    this.inside.scoped.push(scoped);
  }

  #startBounds(index: number, start: number): void {
    this.#frame.binders.push(start);
    this.#bound(index + 1);
  }

  /** Adds the `x` or `<<x, y>>` at an index. */
  #bound(index: number): void {
    const isTuple = this.#kindAt(index) === "<<";
    for (let at = index + Number(isTuple); ; at += 2) {
      const token = this.tokens[at];
      if (token?.kind === "name") this.#add(declaredAt("bound name", token), this.#frame.binders.at(-1) ?? 0);
      if (!isTuple || this.#kindAt(at + 1) !== ",") return;
    }
  }

  #declareRecursive(index: number, start: number): void {
    for (let at = index + 1; ["name", "(", "_", ",", ")"].includes(this.#kindAt(at)); at++)
      this.#recursive.set(this.tokens[at]?.text ?? "", start);
  }

  #name(token: Token, index: number): void {
    const [before, after] = [this.#kindAt(index - 1), this.#kindAt(index + 1)];
    const { opening, binders } = this.#frame;
    const startsEntry = opening.kind === "[" && binders.length === 0 && (before === "[" || before === ",");
    if (before === "." || (startsEntry && after === ":") || ((before === "[" || before === ",") && after === "|->"))
      this.inside.fields.set(token.start, token.text);
    else if (BEFORE_NEW.has(before)) this.#add(declaredAt("bound name", token), token.start);
    else if (!this.#isInHead && isDefinitionAt(this.#cursor, index)) this.#definition(token, index);
  }

  #definition(token: Token, index: number): void {
    const cursor = new Cursor(this.#cursor.tokens);
    cursor.index = index - 1;
    cursor.next();
    const unit = attempt(() => parseDefinition(cursor));
    const start = this.#recursive.get(token.text) ?? token.start;
    this.#recursive.delete(token.text);
    if (unit instanceof Refusal) this.#brokenDefinition(token, index, start);
    else {
      // The body of `x == CHOOSE x : …` may bind the same name.
      const isRecursive = unit.kind === "function" || start < token.start;
      for (const each of declaredBy(unit)) {
        this.#add(each, isRecursive ? start : unit.span.end + 1);
        this.#add(each, each.name.span.start, each.name.span.end);
      }
      this.#head(unit, unit.span.end);
    }
  }

  #brokenDefinition(token: Token, index: number, start: number): void {
    this.#add(declaredAt("definition", token), start);
    for (const each of this.tokens.slice(index + 1)) {
      if (each.kind === "==" || each.kind === "\\in") break;
      if (each.kind === "name") this.#add(declaredAt("parameter", each), token.start);
    }
    this.#isInHead = true;
  }

  #head(unit: Unit, end: number): void {
    const parameters = "parameters" in unit ? unit.parameters.map(({ name }) => name) : [];
    for (const name of unit.kind === "function" ? unit.bounds.flatMap(({ names }) => names) : parameters)
      this.#add({ kind: "parameter", name, span: name.span }, unit.span.start, end);
    this.#isInHead = "name" in unit && unit.name !== undefined;
  }
}

function isBullet({ kind }: Token): boolean {
  return kind === "/\\" || kind === "\\/";
}
