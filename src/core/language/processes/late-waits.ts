import { isInside } from "../../base/source.js";
import { type AnySymbol, isTemporary, isVarParameter, type ResolvedSpec } from "../names/symbols.js";
import type * as ast from "../syntax/ast.js";
import { allExpressions, blocksOf, rootOf, statementExpressions } from "../syntax/visit.js";
import { endsStep, isEndless, type Loop } from "./paths.js";

/*
 * Finds the places for labels after which no step waits behind a write. A write is a `send`, or an assignment that is
 * visible outside the process. A `receive` is one only for a later `receive`, because a `when` selects its message.
 */

/** A statement, and the uses of macros that lead to it, the outermost first. */
export interface Occurrence {
  readonly statement: ast.Statement;
  readonly uses: readonly ast.StatementNode<"macro">[];
}

/** The statement that needs a label. It is the wait, or contains it. */
export interface WaitPlace extends Occurrence {
  readonly wait: Occurrence;
  readonly writes: Writes;
}

/** The last write of each path from the start of the step. */
type Writes = readonly Occurrence[];

interface Surroundings extends Pick<Occurrence, "uses"> {
  /** The statements that wait as a whole. A label within an `either` would commit the process to that branch. */
  readonly wholes: readonly (Occurrence & { readonly before: Writes })[];
  readonly exits?: Record<"break" | "continue", Occurrence[]>;
  /** True in the second iteration of a loop. The loops within it have had their own. */
  readonly isRepeated?: boolean;
}

/** @param isObserved true for the name of a local that the steps of others read */
export function findWaitPlaces(
  body: ast.Block,
  resolved: ResolvedSpec,
  isObserved: (name: string) => boolean,
): readonly WaitPlace[] {
  const findNext = (labelled: readonly WaitPlace[]) => new WaitSearch(resolved, isObserved, labelled).findIn(body);
  let places: WaitPlace[] = [];
  for (let next = findNext(places); next !== undefined; next = findNext(places)) places.push(next);
  // A label within a loop can make the one before the loop needless.
  for (const place of places.filter(({ statement, wait }) => statement !== wait.statement)) {
    const others = places.filter((each) => each !== place);
    if (findNext(others) !== undefined) continue;
    places = others;
    const inner = places.find(({ wait }) => isSame(wait, place.wait));
    if (inner) places[places.indexOf(inner)] = { ...inner, writes: [...place.writes, ...inner.writes] };
  }
  return places;
}

export function macroOf({ name }: ast.StatementNode<"macro">, { symbolOf }: Pick<ResolvedSpec, "symbolOf">) {
  const symbol = symbolOf.get(name);
  return symbol?.kind === "macro" ? symbol.declaration : undefined;
}

class WaitSearch {
  readonly #labelled = new Map<ast.Statement, Occurrence[]>();
  #found: WaitPlace | undefined;

  constructor(
    readonly resolved: ResolvedSpec,
    readonly isObserved: (name: string) => boolean,
    labelled: readonly Occurrence[],
  ) {
    for (const each of labelled) this.#labelled.getOrInsert(each.statement, []).push(each);
  }

  findIn({ statements }: ast.Block): WaitPlace | undefined {
    this.#visitAll(statements, [], { uses: [], wholes: [] });
    return this.#found;
  }

  #visitAll(statements: readonly ast.Statement[], before: Writes, around: Surroundings): Writes {
    let writes = before;
    for (const [at, statement] of statements.entries()) {
      if (this.#found !== undefined) break;
      const isLabelled =
        statements[at - 1]?.kind === "label" ||
        (this.#labelled.get(statement) ?? []).some((each) => isSame(each, { statement, uses: around.uses }));
      const isEnd = endsStep(statement, this.resolved);
      if (isLabelled || isEnd) writes = [];
      if (statement.kind === "let") this.#noteNamedWait(statement, statements[at + 1], writes, around);
      if (!isEnd) writes = this.#visit(statement, writes, around, isLabelled);
    }
    return writes;
  }

  #visit(statement: ast.Statement, before: Writes, around: Surroundings, isLabelled: boolean): Writes {
    const { uses, wholes } = around;
    const here = { statement, uses };
    const asWhole = (): Surroundings => ({ ...around, wholes: [...wholes, { ...here, before }] });
    const visitBlocks = (inner: Surroundings): Writes =>
      union(blocksOf(statement).map(({ statements }) => this.#visitAll(statements, before, inner)));
    switch (statement.kind) {
      case "assign":
        return this.#isVisible(statement.target, uses) ? [here] : before;
      case "send":
        return [here];
      case "when":
        this.#noteWait(here, before, around);
        return before;
      case "receive":
        this.#noteWait(here, before, around);
        return [here];
      case "pick":
        if (statement.binders.some(({ condition }) => condition !== undefined)) this.#noteWait(here, before, around);
        return visitBlocks(asWhole());
      case "either":
        return visitBlocks(asWhole());
      case "if":
        return union([visitBlocks(around), statement.else === undefined ? before : []]);
      case "match":
        return visitBlocks(around);
      case "macro": {
        const statements = macroOf(statement, this.resolved)?.body.statements ?? [];
        return this.#visitAll(statements, before, { ...asWhole(), uses: [...uses, statement] });
      }
      case "for":
        return this.#visitLoop(statement, before, asWhole(), false);
      case "while":
        return this.#visitLoop(statement, before, around, isLabelled);
      case "crash": {
        // The crash itself never waits: its `when` says whether it can happen.
        const { statements } = statement.body;
        const recovery = statements.findIndex((each) => endsStep(each, this.resolved));
        if (recovery >= 0) this.#visitAll(statements.slice(recovery), [], around);
        return before;
      }
      case "break":
      case "continue":
        around.exits?.[statement.kind].push(...before);
        return [];
      case "label":
      case "goto":
      case "return":
        return [];
      case "skip":
      case "assert":
      case "let":
      case "var":
        return before;
    }
  }

  #visitLoop(loop: Loop, before: Writes, around: Surroundings, hasOwnLabel: boolean): Writes {
    const exits: NonNullable<Surroundings["exits"]> = { break: [], continue: [] };
    const atEnd = this.#visitAll(loop.body.statements, before, { ...around, exits });
    const carried = hasOwnLabel ? [] : union([atEnd, exits.continue]);
    if (carried.length > 0 && !around.isRepeated)
      this.#visitAll(loop.body.statements, carried, { ...around, exits, isRepeated: true });
    return union(isEndless(loop) ? [exits.break] : [carried, before, exits.break]);
  }

  /** `let free = …  when free` waits as a whole. */
  #noteNamedWait(
    naming: ast.StatementNode<"let">,
    next: ast.Statement | undefined,
    before: Writes,
    around: Surroundings,
  ): void {
    if (next?.kind !== "when") return;
    const symbols = allExpressions([next.condition]).map((part) => this.resolved.symbolOf.get(part));
    if (!symbols.some((each) => each?.kind === "binding" && isInside(each.node.span, naming.span))) return;
    const { uses } = around;
    const wholes = [...around.wholes, { statement: naming, uses, before }];
    this.#noteWait({ statement: next, uses }, before, { ...around, wholes }, [naming.value, next.condition]);
  }

  #noteWait(
    wait: Occurrence,
    all: Writes,
    { wholes }: Surroundings,
    tested = statementExpressions(wait.statement),
  ): void {
    const writes = all.filter(({ statement }) => statement.kind !== "receive" || wait.statement.kind === "receive");
    if (writes.length === 0) return;
    const { statement, uses } = wholes.find(({ before }) => writes.every((each) => before.includes(each))) ?? wait;
    if (this.#mayChange(tested, wait.uses.slice(uses.length))) this.#found = { statement, uses, wait, writes };
  }

  /**
   * True if others may change one of the values. A `when` on any other value only selects among branches.
   *
   * @param uses the macros whose arguments are evaluated after the label
   */
  #mayChange(values: readonly ast.Expr[], uses: Occurrence["uses"], seen = new Set<AnySymbol>()): boolean {
    return allExpressions(values).some((part) => {
      if (part.kind === "enabled" || part.kind === "at") return true;
      const symbol = this.resolved.symbolOf.get(part.kind === "call" ? part.callee : part);
      if (symbol === undefined || seen.has(symbol)) return false;
      seen.add(symbol);
      if (symbol.kind === "definition") return this.#mayChange([symbol.declaration.body], [], seen);
      const argument = this.#argumentFor(symbol, uses);
      if (argument !== undefined) return this.#mayChange([argument], uses.slice(0, -1), seen);
      return ["variable", "channel", "process"].includes(symbol.kind) || isVarParameter(symbol);
    });
  }

  #argumentFor(parameter: AnySymbol, uses: Occurrence["uses"]): ast.Expr | undefined {
    const use = uses.at(-1);
    const parameters = (use && macroOf(use, this.resolved)?.parameters) ?? [];
    return use?.arguments[parameters.findIndex((each) => this.resolved.symbolOf.get(each) === parameter)];
  }

  #isVisible(target: ast.Expr, uses: Occurrence["uses"]): boolean {
    const { symbolOf } = this.resolved;
    const root = rootOf(target);
    const symbol = root && symbolOf.get(root);
    if (symbol === undefined || isTemporary(symbol)) return false;
    if (symbol.kind === "variable") return true;
    if (!isVarParameter(symbol)) return this.isObserved(symbol.name);
    const argument = this.#argumentFor(symbol, uses);
    return argument === undefined || this.#isVisible(argument, uses.slice(0, -1));
  }
}

function isSame(one: Occurrence, other: Occurrence): boolean {
  return one.statement === other.statement && one.uses.every((use, at) => use === other.uses[at]);
}

function union(paths: readonly Writes[]): Writes {
  return [...new Set(paths.flat())];
}
