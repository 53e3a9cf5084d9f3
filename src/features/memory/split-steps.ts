import { present } from "../../core/base/present.js";
import type { Cells } from "../../core/model/analysis/cells.js";
import { isAmong, type LabelPlace, type MemorySettings, type Pause } from "../../core/model/analysis/settings.js";
import type { Builder } from "../../core/model/build/terms.js";
import { withoutCrash, withStepAndCrash } from "../../core/model/crashes.js";
import type { Access, Block, Expr, Label, Process, Statement } from "../../core/model/ir.js";
import { beforeJumps, statementsIn, withParts } from "../../core/model/visit.js";
import { Accesses, isAtomicAccess, isChoice, isWait } from "./accesses.js";
import { Log } from "./log.js";
import { firstOf } from "./loops.js";
import { Replay } from "./replay.js";
import { ExpressionSplitter } from "./split-expressions.js";
import { StatementSplitter } from "./split-statements.js";
import type { Store } from "./store.js";
import { Temporaries } from "./temporaries.js";

/** Rewrites the steps of all processes. No label is added, so scopes and monitors keep their meaning. */
export class StepSplitter {
  /** By process. */
  readonly #logs = new Map<number, Log>();
  readonly #temporaries: Temporaries;

  constructor(
    readonly t: Builder,
    readonly cells: Cells,
    readonly store: Store,
    readonly settings: MemorySettings,
    readonly splitSteps: readonly LabelPlace[],
    readonly pauses: readonly Pause[],
  ) {
    for (const { process } of splitSteps)
      this.#logs.getOrInsertComputed(process, () => new Log(t, process, settings.separatesReads));
    this.#temporaries = new Temporaries(t);
  }

  rewriteProcesses(): readonly Process[] {
    return this.cells.model.processes.map((written, process) => {
      const labels = written.labels.map((label, at) => this.t.at(label.span, () => this.#label(label, process, at)));
      return { ...written, labels };
    });
  }

  /** Returns conditions that are all true if no unfinished step has had an effect. */
  flushed(): readonly Expr[] {
    const { t } = this;
    return [...this.#logs].map(([process, { hasEffect }]) =>
      t.forMembers(present(t.model.processes[process]), (member) => t.not(hasEffect.of(member))),
    );
  }

  #label(label: Label, process: number, at: number): Label {
    if (label.body.length === 0) return label;
    const log = isAmong(this.splitSteps, process, at) ? this.#logs.get(process) : undefined;
    const ofCrash = (crash: Block): Block => [...(log?.clear() ?? []), ...this.#whole(crash, process)];
    return { ...label, body: withStepAndCrash(label.body, () => this.#step(label, process, at, log), ofCrash) };
  }

  #step(label: Label, process: number, at: number, log: Log | undefined): Block {
    const { t, settings } = this;
    const body = withoutCrash(label.body);
    const drained = this.store.of(process).drained();
    if (label.isAtomic || isAmong(settings.atomic, process, at)) return [...drained, ...body];
    const step = log ? this.#split(body, process, at, log) : this.#whole(body, process);
    if (settings.level === "safe") return [...drained, ...step];
    if (!isAmong(settings.fences, process, at)) return step;
    return log ? [t.branch(log.hasEffect.get(), [], drained), ...step] : [...drained, ...step];
  }

  #whole(block: Block, process: number): Block {
    if (this.settings.level === "sequential") return block;
    const { see, store, drained } = this.store.of(process);
    return block.flatMap((statement) =>
      this.t.at(statement.span, () => {
        if (isAtomicAccess(statement)) return [...drained(), statement];
        const seen = withParts(statement, see, (inner) => this.#whole(inner, process));
        return seen.kind === "assign" && this.cells.shared.has(seen.slot) ? store(seen) : [seen];
      }),
    );
  }

  #split(body: Block, process: number, label: number, log: Log): Block {
    const statements = inRunningOrder(body);
    const saves: Statement[] = [];
    const restore = this.#restore(statements, process, saves);
    const mayChooseAgain = mayBlockAfterChoice(statements);
    const mayForget = mayChooseAgain || statements.some(isWait);
    const replay = new Replay(log, this.#temporaries, { label, restore, mayForget, mayChooseAgain });
    const assigned = new Set(statements.flatMap((each) => (each.kind === "assign" ? each.slot : [])));
    const reader = new ExpressionSplitter(replay, new Accesses(this.cells, process), this.store.of(process), assigned);
    const pauses = this.pauses.filter((each) => each.process === process && each.label === label);
    const step = [...saves, ...replay.start(), ...new StatementSplitter(reader, pauses).block(body)];
    return beforeJumps(step, this.#temporaries.release());
  }

  /** Returns statements that undo the assignments that are no effects. They need those appended to `saves`. */
  #restore(statements: readonly Statement[], process: number, saves: Statement[]): Block {
    const { t, cells } = this;
    const { parameter } = present(t.model.processes[process]);
    const path: Access[] = parameter ? [{ kind: "key", key: t.use(parameter), span: t.span }] : [];
    const bySlot = new Map<number, Statement>();
    for (const statement of statements) {
      if (statement.kind !== "assign" || !cells.isReplayed(statement, process) || bySlot.has(statement.slot)) continue;
      const { slot } = statement;
      if (t.variables[slot]?.scope?.kind !== "temporary") {
        const value = t.bind(t.place({ slot, path }), saves);
        bySlot.set(slot, t.statement("assign", { slot, path, value, implicit: "fill" }));
      } else if (statement.implicit === "blank") bySlot.set(slot, { ...statement, shownAs: undefined });
    }
    return [...bySlot.values()];
  }
}

/** Lists all statements. If one can run after another, it also stands somewhere after it. */
export function inRunningOrder(block: Block): readonly Statement[] {
  return statementsIn(block).flatMap((statement) => {
    if (statement.kind === "for") return [statement, ...statementsIn(statement.body)];
    return statement.kind === "pick" && firstOf(statement.binders).rest.length > 0 ? [statement, statement] : statement;
  });
}

function mayBlockAfterChoice(statements: readonly Statement[]): boolean {
  const choice = statements.findIndex(isChoice);
  return choice >= 0 && statements.slice(choice + 1).some((each) => isWait(each) || "channel" in each);
}
