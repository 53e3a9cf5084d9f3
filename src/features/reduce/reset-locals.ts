import { present } from "../../core/base/present.js";
import { isSwitchedOff } from "../../core/base/shortcuts.js";
import type { Span } from "../../core/base/source.js";
import { shownName } from "../../core/contracts/scopes.js";
import type { Model } from "../../core/language/model.js";
import {
  assignsWhole,
  findLive,
  findObserved,
  readsOf,
  repeatWhileGrowing,
  type Slots,
} from "../../core/model/analysis/live-locals.js";
import { withoutCrash } from "../../core/model/crashes.js";
import type { Access, Block, Expr, Process, Statement, StatementNode, Type } from "../../core/model/ir.js";
import { blocksOf, eachStatement, hasStatement, targetsIn, withParts } from "../../core/model/visit.js";
import { structureOf } from "../../speed/symmetry/totality.js";

/*
 * Assigns a fixed value, its blank, to each local before a `goto` after which it is dead. States that differ only in
 * dead locals are bisimilar, branch by branch. See Bozga, Fernandez and Ghirvu, "State space reduction based on live
 * variables analysis", SAS 1999.
 */

/** Returns undefined if no local needs a reset. `selected`: indices into `Model.claims`. */
export function resetDeadLocals(model: Model, selected: readonly number[]): Model | undefined {
  if (isSwitchedOff("dead-locals")) return undefined;
  const observed = findObserved(model, selected);
  const isAboutStates = selected.every((at) => ["invariant", "reachable"].includes(present(model.claims[at]).kind));
  // Such claims cannot see stuttering. Specs with only ordered loops keep the counts that models and checkpoints store.
  const mayIgnoreStuttering =
    isAboutStates && model.processes.some(({ labels }) => labels.some(({ body }) => hasStatement(body, isLoopChoice)));
  const isStutteringSeen = (step: Block, label: number): boolean => !mayIgnoreStuttering || maySpin(step, label);
  const rewriters = model.processes.map(
    (process) => new ProcessRewriter(process, model, observed, findLive(process, model, isStutteringSeen)),
  );
  const processes = rewriters.map((each) => each.rewrite());
  const locals = model.variables.flatMap((variable, slot) =>
    rewriters.some(({ reset }) => reset.has(slot)) ? writtenLocal(variable) : [],
  );
  return locals.length === 0 ? undefined : { ...model, processes, reduction: { original: model, locals } };
}

/** True if a step may need the finding that it changes nothing. One that enters a loop changes the state. */
function maySpin(step: Block, label: number): boolean {
  return targetsIn(withoutCrash(step)).includes(label) && !hasStatement(step, isLoopChoice);
}

function isLoopChoice(statement: Statement): boolean {
  return statement.kind === "pick" && statement.isOfLoop === true;
}

/** A hidden variable counts as the parameter or the loop name to which it belongs. */
function writtenLocal(variable: Model["variables"][number]): string {
  const name = shownName(variable);
  return variable.scope?.kind === "hidden" ? name.slice(0, name.lastIndexOf(".")) : name;
}

class ProcessRewriter {
  /** The locals that have got a reset. */
  readonly reset = new Set<number>();
  readonly #process: Process;
  readonly #blanks = new Map<number, Expr>();
  readonly #live: readonly Slots[];
  /** For each label, the locals that may differ from their blanks. This only avoids needless resets. */
  readonly #filled: readonly Set<number>[];

  constructor(process: Process, model: Model, observed: Slots, live: readonly Slots[]) {
    this.#process = process;
    this.#live = live;
    this.#filled = process.labels.map(() => new Set());
    for (const { slot, initial, span } of model.initialisations) {
      if (!process.locals.includes(slot) || observed.has(slot)) continue;
      const { type, scope } = present(model.variables[slot]);
      if (scope?.kind === "temporary") continue;
      const isConstant = initial.kind === "value" && readsOf([initial.value], model).size === 0;
      const ofMember = process.parameter !== undefined && type.kind === "function" ? type.value : type;
      const blank = isConstant ? initial.value : someValueOf(ofMember, span);
      if (blank === undefined) continue;
      this.#blanks.set(slot, blank);
      if (!isConstant) this.#filled[0]?.add(slot);
    }
  }

  rewrite(): Process {
    const labels = repeatWhileGrowing(this.#filled, () =>
      this.#process.labels.map((label, at) => ({
        ...label,
        body: this.#rewriteBlock(label.body, new Set(this.#filled[at]), at),
      })),
    );
    return { ...this.#process, labels };
  }

  /** Updates `filled` for the branches that reach the end of the block. `from`: the label at which the step starts. */
  #rewriteBlock(block: Block, filled: Set<number>, from: number): Block {
    return block.flatMap((statement) => {
      if (statement.kind === "goto") return [...this.#resetsBefore(statement, filled, from), statement];
      if (blocksOf(statement).length > 0) return this.#rewriteNested(statement, filled, from);
      this.#noteAssignment(statement, filled);
      return statement;
    });
  }

  #rewriteNested(statement: Statement, filled: Set<number>, from: number): Statement {
    if (statement.kind === "for")
      eachStatement(statement.body, { statement: (each) => each.kind === "assign" && filled.add(each.slot) });
    const before = [...filled];
    if (statement.kind !== "for") filled.clear();
    const rewriteInner = (inner: Block): Block => {
      const inside = new Set(before);
      const rewritten = this.#rewriteBlock(inner, inside, from);
      for (const slot of inside) filled.add(slot);
      return rewritten;
    };
    return withParts(statement, (expr) => expr, rewriteInner);
  }

  #noteAssignment(statement: Statement, filled: Set<number>): void {
    if (statement.kind !== "assign") return;
    const { slot, value } = statement;
    const blank = this.#blanks.get(slot);
    if (blank && assignsWhole(statement, this.#process) && structureOf(value) === structureOf(blank))
      filled.delete(slot);
    else filled.add(slot);
  }

  #resetsBefore({ label, span }: StatementNode<"goto">, filled: Set<number>, from: number): Block {
    const resets: Statement[] = [];
    for (const [slot, value] of this.#blanks) {
      if (!filled.has(slot)) continue;
      // A reset must not turn a stuttering step into one that changes the state.
      if (label === from || present(this.#live[label]).has(slot)) this.#filled[label]?.add(slot);
      else {
        resets.push({ kind: "assign", slot, path: pathToOwn(this.#process, span), value, deadAt: label, span });
        this.reset.add(slot);
      }
    }
    filled.clear();
    return resets;
  }
}

function pathToOwn({ parameter: binding }: Process, span: Span): readonly Access[] {
  return binding ? [{ kind: "key", key: { kind: "binding", binding, type: binding.type, span }, span }] : [];
}

/** Returns a simple value of a type; undefined if it has none, or if that would single out a symmetric value. */
function someValueOf(type: Type, span: Span): Expr | undefined {
  switch (type.kind) {
    case "bool":
      return { kind: "literal", value: false, type, span };
    case "int":
    case "range":
      return { kind: "literal", value: type.kind === "range" ? type.low : 0, type, span };
    case "option":
      return { kind: "literal", value: null, type, span };
    case "set":
    case "seq":
      return { kind: type.kind, elements: [], type, span };
    case "variants": {
      const variant = type.variants.findIndex(({ fields }) => fields.length === 0);
      return variant < 0 ? undefined : { kind: "variant", variant, arguments: [], type, span };
    }
    default:
      return undefined;
  }
}
