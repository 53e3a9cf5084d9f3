import { present } from "../../core/base/present.js";
import type { Builder } from "../../core/model/build/terms.js";
import type { Block, Expr, MilestoneKind, Sighting, Statement, Type } from "../../core/model/ir.js";
import { BOOL, WILDCARD } from "../../core/model/terms.js";
import { type Log, POSITION } from "./log.js";
import type { Temporaries, Temporary } from "./temporaries.js";

/*
 * A split step runs in parts. Each part starts at the label, replays the log, and makes one new access. Before a second
 * one, it pauses: it undoes what the next part will compute again, and jumps to its own label.
 */

export interface StepShape {
  readonly label: number;
  /** Undoes the assignments that are no effects. */
  readonly restore: Block;
  /** True if it has a wait that can start again. */
  readonly mayForget: boolean;
  /** True if it can block after a choice. */
  readonly mayChooseAgain: boolean;
}

/** Writes the statements with which one split step keeps its log. */
export class Replay {
  readonly t: Builder;
  /** The number of entries that this part has replayed or added. */
  readonly position: Temporary;
  /** The number of entries that a pause keeps. Later choices are made again. */
  readonly #kept: Temporary;
  readonly #hasAccessed: Temporary;
  /** True if blocking must not undo the access of this part. */
  readonly #isCommitted: Temporary;
  /** True if the step has made a choice since its last effect. */
  readonly #hasChosen: Temporary;
  readonly #isChoosingAgain: Temporary;

  constructor(
    readonly log: Log,
    readonly temporaries: Temporaries,
    readonly shape: StepShape,
  ) {
    this.t = log.t;
    this.position = temporaries.take(POSITION);
    this.#kept = temporaries.take(POSITION);
    this.#hasAccessed = temporaries.take(BOOL);
    this.#isCommitted = temporaries.take(BOOL);
    this.#hasChosen = temporaries.take(BOOL);
    this.#isChoosingAgain = temporaries.take(BOOL);
  }

  /**
   * A choice binds only at an effect. So one more branch forgets it, and runs through the next effect at once. If that
   * branch could pause earlier, a deadlock would become an endless loop.
   */
  start(): Block {
    const { t, log } = this;
    const flags = [this.#hasAccessed, this.#isCommitted, this.#hasChosen, this.#isChoosingAgain];
    const counts = [this.position, this.#kept];
    const reset = [...counts.map((each) => each.put(t.number(0))), ...flags.map((each) => each.put(t.truth(false)))];
    reset.push(this.milestone("replayed"));
    if (!this.shape.mayChooseAgain) return reset;
    const hasLooseEntries = t.less(log.mark.get(), log.length());
    const again = [this.#select(hasLooseEntries), log.cut(log.mark.get()), this.#isChoosingAgain.put(t.truth(true))];
    return [...reset, t.statement("either", { branches: [[], again] })];
  }

  /** Moves past the next entry. If there is none, runs `first` and logs the values. Otherwise `sightings` apply. */
  once(first: Block, values: readonly Expr[] = [], sightings: readonly Sighting[] = [], slot?: number): Block {
    const { t, log, position } = this;
    const isNew = t.equal(position.get(), log.length());
    const replayed = this.milestone("replayed", sightings);
    return [t.branch(isNew, [...first, log.append(values, slot)], [replayed]), position.put(this.#next())];
  }

  /** Returns the values of the entry that `once` has passed. */
  recall(types: readonly Type[], out: Statement[], slot?: number): readonly Expr[] {
    const names = types.map((type) => this.t.name(type));
    const parts = names.map(({ pattern }) => pattern);
    out.push(this.t.bindPattern(this.log.pattern(types, parts, slot), this.log.at(this.position.get())));
    return names.map(({ value }) => value);
  }

  /** Returns the value that an expression had when the step first came here. */
  remember(first: Block, value: Expr, out: Statement[], slot?: number, sightings: readonly Sighting[] = []): Expr {
    out.push(...this.once(first, [value], sightings, slot));
    return present(this.recall([value.type], out, slot)[0]);
  }

  /** Precedes a new read. That of a wait or an assertion can be forgotten, as can one after a choice. */
  beforeRead(isLoose: boolean): Block {
    const { t } = this;
    const access = this.#access();
    if (isLoose || !this.shape.mayForget) return access;
    const commit = [this.log.mark.put(this.#next()), this.#isCommitted.put(t.truth(true))];
    return [...access, t.branch(this.#hasChosen.get(), [], commit)];
  }

  /** Also precedes a `send` or a `receive`. */
  beforeWrite(): Block {
    return [...this.#access(), this.#isCommitted.put(this.t.truth(true))];
  }

  /** Runs the statements once, and never forgets that. */
  effect(statements: Block, values: readonly Expr[] = [], sightings: readonly Sighting[] = []): Block {
    const { t, log } = this;
    const writes = sightings.filter(({ kind }) => kind === "write");
    const done = [
      ...statements,
      log.hasEffect.put(t.truth(true)),
      this.#kept.put(this.#next()),
      this.milestone("kept", writes),
    ];
    if (!this.shape.mayForget) return this.once(done, values, sightings);
    const commit = [log.mark.put(this.#next()), this.#isChoosingAgain.put(t.truth(false))];
    return [...this.once([...done, ...commit], values, sightings), this.#hasChosen.put(t.truth(false))];
  }

  /** Ends the part that first comes here, as a label would. */
  pauseOnce(): Block {
    const { t, log, position } = this;
    const pause = [...this.effect([]), ...this.#pause(this.#kept.get(), "pause")];
    return [t.branch(t.equal(position.get(), log.length()), pause), ...this.effect([])];
  }

  /** Begins a branch that the values identify. In a replay, only the logged branch continues. */
  follow(values: readonly Expr[]): Block {
    const { t, log } = this;
    return [...this.once([], values), this.#select(t.equal(log.at(this.position.get()), log.entry(values)))];
  }

  /** The same for a choice in the text. */
  choose(values: readonly Expr[]): Block {
    return [...this.follow(values), this.#hasChosen.put(this.t.truth(true))];
  }

  /**
   * Waits for a condition that is `asRead` by the log. If only old reads make it false, they are forgotten. If it is
   * also false by the memory, `waitNow` blocks the step, so a deadlock remains one.
   */
  wait(asRead: Expr, waitNow: Statement): Statement {
    const { t } = this;
    const block = t.branch(this.#isCommitted.get(), [], [waitNow]);
    return t.branch(t.renamed(asRead), [], [block, ...this.#pause(this.log.mark.get(), "retry")]);
  }

  /** Replaces all entries after the first `base` by one. */
  collapse(base: Expr, values: readonly Expr[]): Block {
    const { t, log, position } = this;
    const replace = [log.cut(base), log.append(values), position.put(log.length()), this.#kept.put(position.get())];
    replace.push(this.milestone("kept"));
    if (!this.shape.mayForget) return replace;
    return [...replace, t.branch(t.less(base, log.mark.get()), [log.mark.put(position.get())])];
  }

  /** Returns a statement that does nothing. Traces find the new part of a step by these. */
  milestone(milestone: MilestoneKind, sightings: readonly Sighting[] = []): Statement {
    const { t } = this;
    return t.statement("let", { pattern: WILDCARD, value: t.truth(true), isParameter: true, milestone, sightings });
  }

  /** Ends the branches in which the condition is false. The process does not wait for it. */
  #select(condition: Expr): Statement {
    return this.t.statement("when", { condition, isSilent: true });
  }

  #access(): Block {
    const { t } = this;
    const isSecond = t.join("and", this.#hasAccessed.get(), t.not(this.#isChoosingAgain.get()));
    const pause = t.branch(isSecond, this.#pause(this.#kept.get(), "pause"));
    return [pause, this.#hasAccessed.put(t.truth(true)), this.#kept.put(this.#next())];
  }

  #pause(length: Expr, reason: MilestoneKind): Block {
    const { restore, label } = this.shape;
    return [this.milestone(reason), this.log.cut(length), ...restore, this.t.statement("goto", { label })];
  }

  #next(): Expr {
    return this.t.plus(this.position.get(), this.t.number(1));
  }
}
