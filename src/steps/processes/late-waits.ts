import { cached } from "../../base/cached.js";
import { isTemporary, isVarParameter, processNamedBy, type ResolvedSpec } from "../names/symbols.js";
import type * as ast from "../syntax/ast.js";
import { blocksOf, expressionsIn, rootOf } from "../syntax/visit.js";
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

export function findWaitPlaces(body: ast.Block, resolved: ResolvedSpec): readonly WaitPlace[] {
  const findNext = (labelled: readonly WaitPlace[]) => new WaitSearch(resolved, labelled).findIn(body);
  let places: WaitPlace[] = [];
  for (let next = findNext(places); next !== undefined; next = findNext(places)) places.push(next);
  // A label within a loop can make the one before the loop needless.
  for (const place of places.filter(({ statement, wait }) => statement !== wait.statement)) {
    const others = places.filter((each) => each !== place);
    if (findNext(others) === undefined) places = others;
  }
  return places;
}

export function macroOf({ name }: ast.StatementNode<"macro">, { symbolOf }: ResolvedSpec) {
  const symbol = symbolOf.get(name);
  return symbol?.kind === "macro" ? symbol.declaration : undefined;
}

class WaitSearch {
  readonly #labelled = new Map<ast.Statement, Occurrence[]>();
  #found: WaitPlace | undefined;

  constructor(
    readonly resolved: ResolvedSpec,
    labelled: readonly Occurrence[],
  ) {
    for (const each of labelled) cached(this.#labelled, each.statement, () => []).push(each);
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
        (this.#labelled.get(statement) ?? []).some(({ uses }) => uses.every((use, i) => use === around.uses[i]));
      if (endsStep(statement, this.resolved)) writes = [];
      else writes = this.#visit(statement, isLabelled ? [] : writes, around, isLabelled);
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

  #noteWait(wait: Occurrence, all: Writes, { wholes }: Surroundings): void {
    const writes = all.filter(({ statement }) => statement.kind !== "receive" || wait.statement.kind === "receive");
    if (writes.length === 0) return;
    const { statement, uses } = wholes.find(({ before }) => writes.every((each) => before.includes(each))) ?? wait;
    this.#found = { statement, uses, wait, writes };
  }

  #isVisible(target: ast.Expr, uses: Occurrence["uses"]): boolean {
    const { symbolOf } = this.resolved;
    const root = rootOf(target);
    const symbol = root && symbolOf.get(root);
    if (symbol === undefined || isTemporary(symbol)) return false;
    if (symbol.kind === "variable") return true;
    if (!isVarParameter(symbol)) return findVisibleLocals(this.resolved).has(symbol.name);
    const use = uses.at(-1);
    const parameters = (use && macroOf(use, this.resolved)?.parameters) ?? [];
    const argument = use?.arguments[parameters.findIndex((each) => symbolOf.get(each) === symbol)];
    return argument === undefined || this.#isVisible(argument, uses.slice(0, -1));
  }
}

const visibleLocals = new WeakMap<ResolvedSpec, ReadonlySet<string>>();

/** Returns each `x` of a `P(i).x` that is not just displayed. */
function findVisibleLocals(resolved: ResolvedSpec): ReadonlySet<string> {
  return cached(visibleLocals, resolved, () => {
    const readers = resolved.spec.declarations.filter(({ kind }) => kind !== "show" && kind !== "narration");
    const fields = readers.flatMap(expressionsIn).filter((each) => each.kind === "field");
    const members = fields.filter((each) => resolved.members.has(each) || processNamedBy(each.target, resolved));
    return new Set(members.map(({ name }) => name.text));
  });
}

function union(paths: readonly Writes[]): Writes {
  return [...new Set(paths.flat())];
}
