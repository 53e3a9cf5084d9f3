import { present } from "../../core/base/present.js";
import { walkAsMember } from "../../core/model/analysis/accesses.js";
import { type Cells, keysOf, placeOf } from "../../core/model/analysis/cells.js";
import { isAmong, type LabelPlace } from "../../core/model/analysis/settings.js";
import { withoutCrash } from "../../core/model/crashes.js";
import type { Block, Expr, Statement, StatementNode } from "../../core/model/ir.js";
import {
  blocksOf,
  eachChild,
  hasPart,
  ownExpressions,
  replaceStatements,
  statementsIn,
} from "../../core/model/visit.js";

/** All counts stop here. */
const SEVERAL = 2;

/** Returns the parts of a loop in an expression that are evaluated for each element. Other expressions have none. */
export function repeatedPartsOf(expr: Expr): readonly Expr[] {
  const laterSets = "binders" in expr ? expr.binders.slice(1).map(({ set }) => set) : [];
  if (expr.kind === "map") return [...laterSets, expr.element];
  if (expr.kind === "filter") return [expr.predicate];
  return "binders" in expr || "binder" in expr ? [...laterSets, expr.body] : [];
}

/** The most that any path to a statement has done. */
interface Path {
  readonly count: number;
  readonly hasWritten: boolean;
  /** Outside waits and assertions. */
  readonly hasRead: boolean;
  /** True if it has branched after such a read. */
  readonly hasDecided: boolean;
}

/** Counts the accesses of one process, from above: 0, 1, or 2 for several. */
export class Accesses {
  readonly #ofDefinitions = new Map<number, number>();

  constructor(
    readonly cells: Cells,
    readonly process: number,
  ) {}

  inExprs(exprs: readonly Expr[]): number {
    const total = exprs.reduce((sum, expr) => sum + this.inExpr(expr), 0);
    return Math.min(total, SEVERAL);
  }

  inExpr(expr: Expr): number {
    const place = placeOf(expr);
    if (place !== undefined) {
      const isFree = !this.cells.isCell(place.slot) || this.cells.isOwn(place, this.process);
      const own = isFree ? 0 : this.cells.hasParts(place) ? SEVERAL : 1;
      return Math.min(this.inExprs(keysOf(place)) + own, SEVERAL);
    }
    const repeated = repeatedPartsOf(expr);
    let total = expr.kind === "call" ? this.#inDefinition(expr.definition) : 0;
    eachChild(expr, (child) => {
      total += this.inExpr(child) * (repeated.includes(child) ? SEVERAL : 1);
    });
    return Math.min(total, SEVERAL);
  }

  #inDefinition(index: number): number {
    return this.#ofDefinitions.getOrInsertComputed(index, () => {
      const { body, result } = present(this.cells.model.definitions[index]);
      if (result === undefined) return this.inExpr(body);
      return this.cells.readsCell(body) ? SEVERAL : 0;
    });
  }

  /** Leaves out nested blocks. */
  inStatement(statement: Statement): number {
    if (isAtomicAccess(statement)) return 1;
    if (statement.kind === "assert") return Number(this.#readsOthers(statement.condition));
    if (statement.kind === "assign" && this.cells.isGhost(statement.slot)) return 0;
    let total = this.inExprs(ownExpressions(statement));
    if ("channel" in statement) total++;
    if (statement.kind === "for") total += this.inExprs(statement.binders.slice(1).map(({ set }) => set));
    if (statement.kind === "assign" && this.cells.shared.has(statement.slot))
      total += this.cells.hasParts(statement) ? SEVERAL : 1;
    return Math.min(total, SEVERAL);
  }

  /** Counts on the longest path. A wait after a write or a decision counts too, because it must not undo them. */
  inStep(body: Block): number {
    let most = 0;
    // Returns undefined if each path ends the step.
    const follow = (block: Block, start: Path): Path | undefined => {
      let path = start;
      for (const statement of block) {
        if (statement.kind === "goto" || most >= SEVERAL) return undefined;
        const isLate = path.hasWritten ? this.#mayWait(statement) : path.hasDecided && this.mayBlock(statement);
        const count = path.count + this.inStatement(statement) + Number(isLate);
        const hasRead = path.hasRead || this.isPlainRead(statement);
        const hasDecided = path.hasDecided || (hasRead && isBranch(statement));
        const entered = { count, hasWritten: path.hasWritten || this.#isWrite(statement), hasRead, hasDecided };
        most = Math.max(most, count);
        const blocks = splitBlocksOf(statement);
        const ends = blocks.flatMap((inner) => follow(inner, entered) ?? []);
        if (statement.kind === "for" && ends.some((end) => end.count > count)) most = SEVERAL;
        if (statement.kind === "for" || blocks.length === 0) ends.push(entered);
        if (ends.length === 0) return undefined;
        path = {
          count: Math.max(...ends.map((end) => end.count)),
          hasWritten: ends.some((end) => end.hasWritten),
          hasRead: ends.some((end) => end.hasRead),
          hasDecided: ends.some((end) => end.hasDecided),
        };
      }
      return path;
    };
    follow(body, { count: 0, hasWritten: false, hasRead: false, hasDecided: false });
    return Math.min(most, SEVERAL);
  }

  /** True if it reads a cell, and is neither a wait nor an assertion. */
  isPlainRead(statement: Statement): boolean {
    if (isWait(statement) || statement.kind === "assert") return false;
    return this.inStatement(statement) > 0 && this.inExprs(ownExpressions(statement)) > 0;
  }

  /** True for a statement at which the state can make a process wait. */
  mayBlock(statement: Statement): boolean {
    const { channels, definitions } = this.cells.model;
    if (isAtomicAccess(statement)) return statementsIn(statement.then).some((each) => this.mayBlock(each));
    if (statement.kind === "send") return present(channels[statement.channel]).max !== undefined;
    if (statement.kind !== "pick") return statement.kind === "when" || statement.kind === "receive";
    const varies = ({ kind }: Expr) => kind === "variable" || kind === "filter";
    return !statement.isOfLoop && statement.binders.some(({ set }) => hasPart(set, definitions, varies));
  }

  /** True if it reads a cell that others write, a ghost, or another process's label or local. */
  #readsOthers(condition: Expr): boolean {
    const { cells, process } = this;
    let reads = this.inExpr(condition) > 0;
    const walk = walkAsMember(cells.model, present(cells.model.processes[process]), (access, isOfSelf) => {
      const { role, scope } = present(cells.model.variables[access.slot]);
      const isOfPeer = "process" in role && scope?.kind !== "temporary" && !(role.process === process && isOfSelf);
      reads ||= isOfPeer || cells.isGhost(access.slot);
    });
    walk.visitExpr(condition);
    return reads;
  }

  #isWrite(statement: Statement): boolean {
    if (isAtomicAccess(statement)) return true;
    return statement.kind === "send" || (statement.kind === "assign" && this.cells.shared.has(statement.slot));
  }

  #mayWait(statement: Statement): boolean {
    if (statement.kind !== "pick") return statement.kind === "when";
    const varies = ({ kind }: Expr) => kind === "variable" || kind === "binding" || kind === "constant";
    const { definitions } = this.cells.model;
    return !statement.isOfLoop && statement.binders.some(({ set }) => hasPart(set, definitions, varies));
  }
}

/** True for the body of an `atomic def`. */
export function isAtomicAccess(statement: Statement): statement is StatementNode<"if"> & { readonly isAtomic: true } {
  return statement.kind === "if" && statement.isAtomic === true;
}

/** Returns the nested blocks whose accesses are separate. */
export function splitBlocksOf(statement: Statement): readonly Block[] {
  return isAtomicAccess(statement) ? [] : blocksOf(statement);
}

export function withoutAtomicAccesses(block: Block): Block {
  return replaceStatements(block, (each) => (isAtomicAccess(each) ? [] : undefined));
}

export function isWait(statement: Statement): boolean {
  return statement.kind === "when" || (statement.kind === "pick" && !statement.isOfLoop);
}

export function isChoice(statement: Statement): boolean {
  return statement.kind === "either" || (statement.kind === "pick" && !statement.isOfLoop);
}

export function isBranch(statement: Statement): boolean {
  return statement.kind === "match" || (statement.kind === "if" && !statement.isAtomic);
}

/** Returns the steps with several accesses that are not atomic. Each has the span of its label. */
export function findSplitSteps(cells: Cells, atomic: readonly LabelPlace[] = []): readonly LabelPlace[] {
  return cells.model.processes.flatMap(({ labels }, process) => {
    const accesses = new Accesses(cells, process);
    return labels.flatMap(({ body, span, isAtomic }, label) => {
      const isWhole = isAtomic || isAmong(atomic, process, label) || accesses.inStep(withoutCrash(body)) < SEVERAL;
      return isWhole ? [] : [{ process, label, span }];
    });
  });
}
