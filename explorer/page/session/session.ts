import { batch, computed, signal } from "@preact/signals";
import type { CheckResult, StepperState, StepperStep, TextRange, Trace } from "everystep";
import type { DeclaredComparison } from "../../../src/core/base/claims.js";
import { languageOfFile } from "../../../src/core/contracts/language.js";
import { isSameDatum } from "../../../src/core/report/plain-data.js";
import { useLanguage } from "../../../src/core/report/values.js";
import { checksumsOf } from "../../fingerprints.js";
import { isTla, withProposal, withText } from "../../spec-texts.js";
import type { SpecInput, Walk } from "../../types.js";
import type { CheckProgress, CheckReport, Outcome } from "../../worker/check.js";
import type { Settings } from "../../worker/compile.js";
import type { View } from "../../worker/describe-state.js";
import type { LabReport } from "../../worker/lab.js";
import type { NamedRun } from "../../worker/named-run.js";
import type { Workers } from "../../worker/workers.js";
import { type VerdictMode, withoutSpoilers } from "../result/hidden-verdict.js";
import { Edits } from "./edits.js";
import { grade, labOf } from "./lab.js";
import type { LinkedWalk } from "./link.js";

/* The state of the page. Components read the signals and call the methods. */

export type Run =
  | { readonly kind: "none" }
  | { readonly kind: "running"; readonly progress: CheckProgress | undefined; readonly cancel: () => void }
  | { readonly kind: "done"; readonly spec: SpecInput; readonly report: CheckReport; readonly lab?: LabReport }
  | { readonly kind: "failed"; readonly message: string };

/** A walk with the state that is shown. */
export interface Shown {
  readonly spec: SpecInput;
  readonly walk: Walk;
  readonly position: number;
  readonly view: View;
  /** The outcome whose trace this is, until another step is taken. */
  readonly outcome: Outcome | undefined;
  /** The run of the spec that this is, until another step is taken. */
  readonly run?: NamedRun | undefined;
}

/** The time limit of a check that starts by itself, in seconds. */
const AUTOMATIC_CHECK_SECONDS = 10;
/** Milliseconds after which the page shows an initial state, although the check has not ended. */
const LONG_CHECK_MS = 1500;

interface OpenOptions {
  /** The walk to show instead of the first failure. */
  readonly walk?: LinkedWalk | Trace | undefined;
  /** The name of the run to show. It takes the place of the walk. */
  readonly run?: string | undefined;
  /** The state of that run, if not its last. */
  readonly position?: number | undefined;
  /** True to show an initial state without a check. */
  readonly isUnchecked?: boolean;
  /** A saved result, which replaces the check. */
  readonly result?: CheckResult | undefined;
  readonly verdict?: VerdictMode | undefined;
  /** True if the walk is a game. Without a walk, the game begins in an initial state. */
  readonly isPlaying?: boolean | undefined;
}

interface LineRequest {
  readonly line: number;
  /** The text to select. */
  readonly range?: TextRange | undefined;
  readonly isAtEnd?: boolean;
  readonly isQuiet?: boolean;
}

export class Session {
  readonly spec = signal<SpecInput>({ file: "new.steps", text: "", model: undefined, constants: {} });
  readonly settings = signal<Settings>({ models: [], constants: [], errors: [] });
  readonly run = signal<Run>({ kind: "none" });
  readonly shown = signal<Shown | undefined>(undefined);
  /** An error message above the page. */
  readonly notice = signal<string | undefined>(undefined);
  /** Expressions whose values are shown in every state. */
  readonly expressions = signal<readonly string[]>([]);
  /** The projection of the state graph; undefined until the user chooses one. */
  readonly groupBy = signal<readonly string[] | undefined>(undefined);
  /** The comparison that fills the window. */
  readonly comparison = signal<DeclaredComparison | undefined>(undefined);
  /** The line that the editor has to show. 0 only moves the focus there. A quiet request only scrolls. */
  readonly line = signal<LineRequest | undefined>(undefined);
  readonly verdict = signal<VerdictMode>("shown");
  /** True while the walk is a game in the scene. A new check or a trace ends that, but no result replaces a game. */
  readonly isPlaying = signal(false);
  readonly edits = new Edits(this.spec);

  readonly #walk = computed(() => this.shown.value?.walk);
  /** The states of the walk. */
  readonly path = computed<readonly StepperState[]>(() => {
    const walk = this.#walk.value;
    return walk === undefined ? [] : [walk.start, ...walk.steps.flatMap(({ state }) => state ?? [])];
  });
  /** True if the text, model or constants changed since the run. */
  readonly isStale = computed(() => {
    const run = this.run.value;
    const of = run.kind === "done" ? run.spec : this.shown.value?.spec;
    return of !== undefined && !isSameDatum(of, this.spec.value);
  });

  /** The run of a lab's hint. It may be in another model than the chosen one, so it has a spec of its own. */
  readonly #hintRun = computed(() => (this.run.value.kind === "done" ? this.run.value.lab?.run : undefined));
  /** That run, while the page shows one of its states. */
  readonly shownHint = computed(() =>
    this.#hintRun.value?.spec === this.shown.value?.spec ? this.#hintRun.value : undefined,
  );

  readonly #checksums = computed(() => {
    const walk = this.#walk.value;
    return walk === undefined ? { names: [], details: [] } : checksumsOf(walk.start, walk.steps, walk.end);
  });
  /** The walk as a link stores it; undefined if it belongs to an earlier text. */
  readonly linkedWalk = computed<LinkedWalk | undefined>(() => {
    const shown = this.shown.value;
    if (shown === undefined || !isSameDatum(shown.spec, this.spec.value)) return undefined;
    return { ...this.#checksums.value, outcome: shown.outcome?.name, position: shown.position };
  });

  /** The spec of the latest check. Late replies about other specs are dropped. */
  #checkedSpec: SpecInput | undefined;
  /** Aborts the calls about that spec when another one is checked. */
  #specCalls = new AbortController();
  /** False after the user has chosen a model or a constant. The page then shows that model instead of a hint. */
  #isHintWanted = true;
  #settingsRead: Promise<void> = Promise.resolve();
  /** The name of the latest run of the open spec. Its author returns to it after an edit. */
  #lastRun: string | undefined;
  /** The initial state that the page has shown by itself, and not by the user's choice. */
  #firstWalk: Walk | undefined;
  #lastViewId = 0;
  #moves: Promise<unknown> = Promise.resolve();

  constructor(readonly workers: Workers) {}

  readonly reportError = (error: unknown): void => {
    this.notice.value = messageOf(error);
  };

  /** Opens a spec, checks it, and shows its first failure. */
  open(spec: SpecInput, options: OpenOptions = {}): Promise<void> {
    const opening = this.#open(spec, options);
    // The check has started by now, and has ended any earlier game.
    this.isPlaying.value = options.isPlaying === true;
    return opening;
  }

  async #open(spec: SpecInput, options: OpenOptions): Promise<void> {
    const { walk, run, position, result, isUnchecked, verdict, isPlaying } = options;
    useLanguage(languageOfFile(spec.file));
    batch(() => {
      this.#switchTo(spec);
      if (verdict !== undefined) this.verdict.value = verdict;
      this.spec.value = spec;
      this.shown.value = undefined;
      this.notice.value = undefined;
    });
    this.#isHintWanted = true;
    this.#lastRun = undefined;
    if (isUnchecked) {
      this.run.value = { kind: "none" };
      return this.#showStart(spec);
    }
    if (run !== undefined && this.verdict.peek() !== "hidden") return this.#openRun(spec, run, position, result);
    if (walk === undefined) {
      const checking = this.check(AUTOMATIC_CHECK_SECONDS, result);
      // A game does not wait for the check. If the spec has errors, the check reports them.
      if (isPlaying) await this.#showStart(spec).catch(() => {});
      await checking;
      const shown = this.shown.peek();
      if (position !== undefined && shown?.spec === spec && shown.outcome !== undefined) await this.go(position);
      return;
    }
    // If the spec has errors, the replay throws, and the check reports them.
    const [outcomes, early] = await Promise.all([
      this.#runCheck(spec, AUTOMATIC_CHECK_SECONDS, result),
      this.#replay(spec, walk, []).catch(() => undefined),
    ]);
    if (outcomes === undefined) return;
    const starts = outcomes.flatMap(({ trace }) => trace?.states[0] ?? []);
    const replayed = early ?? (await this.#replay(spec, walk, starts));
    const isAsLinked = !("states" in walk) && replayed === this.#walk.peek() && this.verdict.peek() !== "hidden";
    if (replayed !== undefined) return this.#attachOutcome(spec, outcomes, isAsLinked ? walk : undefined);
    this.notice.value = "The link starts in a state that was not found among the initial states of this spec.";
    await this.#showResult(spec, "states" in walk ? outcomes : [...outcomesNamedBy(walk, outcomes), ...outcomes]);
  }

  /** A run needs no search, so it appears while the check goes on. */
  async #openRun(spec: SpecInput, name: string, position?: number, result?: CheckResult): Promise<void> {
    // If the spec has errors, following the run throws, and the check reports them.
    const [outcomes, isShown] = await Promise.all([
      this.#runCheck(spec, AUTOMATIC_CHECK_SECONDS, result),
      this.showRun(spec, [name], position).catch(() => false),
    ]);
    if (outcomes === undefined || isShown) return;
    if (this.verdict.peek() !== "hidden") this.notice.value = `This spec has no run ${name}.`;
    await this.#showResult(spec, outcomes);
  }

  focusEditor(): void {
    this.line.value = { line: 0 };
  }

  /** Replaces the text of a file. The result for the old text stays until the next check. */
  edit(file: string, text: string): void {
    this.spec.value = withText(this.spec.peek(), file, text);
  }

  async configure(
    change: Partial<Pick<SpecInput, "model" | "constants" | "allClaims" | "checksDeadlock">>,
  ): Promise<void> {
    this.spec.value = { ...this.spec.peek(), ...change };
    await this.check(AUTOMATIC_CHECK_SECONDS, undefined, false);
  }

  /** Searches within rising bounds, until it is cancelled. */
  checkWithinBounds(): Promise<void> {
    return this.check(undefined, undefined, true, true);
  }

  /** Checks the spec and shows its first failure. */
  async check(seconds?: number, result?: CheckResult, isHintWanted = true, isBounded = false): Promise<void> {
    const spec = this.spec.peek();
    this.#isHintWanted = isHintWanted;
    // If the spec has errors, the check reports them.
    const showStart = (): unknown => labOf(spec) === undefined && this.#showStart(spec).catch(() => {});
    const timer = setTimeout(showStart, LONG_CHECK_MS);
    const outcomes = await this.#runCheck(spec, seconds, result, isBounded);
    clearTimeout(timer);
    if (outcomes !== undefined) await this.#showResult(spec, outcomes).catch(this.reportError);
  }

  /** Ends a game, and shows the verdict with its trace or run. A running check shows its result by itself. */
  async showAnswer(): Promise<void> {
    const run = this.run.peek();
    if (this.verdict.peek() === "hidden") this.verdict.value = "revealed";
    this.isPlaying.value = false;
    if (run.kind === "done" && run.report.errors === undefined) await this.#showResult(run.spec, run.report.outcomes);
  }

  /**
   * Hides or shows the verdict. A walk of the user stays. The trace of the check comes and goes with the verdict.
   * Showing it ends a game, whose bar stands in its place.
   */
  async setVerdict(mode: VerdictMode): Promise<void> {
    const shown = this.shown.peek();
    const wasHidden = this.verdict.peek() === "hidden";
    this.verdict.value = mode;
    if (shown === undefined || wasHidden === (mode === "hidden")) return;
    const { spec, walk, position, outcome } = shown;
    if (mode === "hidden") {
      if (outcome === undefined && shown.run === undefined) return this.#show(spec, walk, position);
      this.shown.value = undefined;
      return this.#showStart(this.#checkedSpec ?? spec);
    }
    this.isPlaying.value = false;
    // A replay restores the marks of the steps.
    await this.#replay(spec, { ...this.#checksums.peek(), position }, [walk.start]);
    // A check may have ended meanwhile, also that of another model. A running one shows its result by itself.
    const run = this.run.peek();
    if (run.kind !== "done" || run.report.errors !== undefined) return;
    const { outcomes } = run.report;
    const isOwnWalk = walk.steps.length > 0 && run.spec === spec;
    await (isOwnWalk ? this.#attachOutcome(spec, outcomes) : this.#showResult(run.spec, outcomes));
  }

  /** Stops a running check, which then reports its partial result. */
  cancel(): void {
    const run = this.run.peek();
    if (run.kind === "running") run.cancel();
  }

  /** Runs a move after the earlier ones, so that each of several quick key presses starts from the right state. */
  enqueue(move: (shown: Shown) => unknown): void {
    this.#moves = this.#moves.then(() => this.shown.value && move(this.shown.value)).catch(this.reportError);
  }

  /** Shows the trace of an outcome at its last state, or before the step that breaks an induction. */
  async showOutcome(spec: SpecInput, outcome: Outcome): Promise<void> {
    if (outcome.trace === undefined) return;
    const wasHidden = this.verdict.peek() === "hidden";
    const hasGameBegun = this.#watchForGame();
    const walk = await this.workers.stepper.call("replayTrace", { spec, trace: outcome.trace });
    if (hasGameBegun()) return;
    if (!wasHidden && this.verdict.peek() === "hidden") return this.#showStart(this.#checkedSpec ?? spec);
    await this.#show(spec, walk, outcome.weakness ? 0 : walk.steps.length, outcome);
  }

  /** Shows the first of these runs that the model has, by default at its end. Returns false if it has none. */
  async showRun(spec: SpecInput, names: readonly string[], position = Infinity): Promise<boolean> {
    const hasGameBegun = this.#watchForGame();
    const found = await this.workers.stepper.call("followRun", { spec, names }, this.#specCalls);
    if (found === undefined || this.verdict.peek() === "hidden") return false;
    if (hasGameBegun()) return true;
    await this.#show(spec, found.walk, Math.min(position, found.walk.steps.length), undefined, found.run);
    return true;
  }

  /** Returns a test of whether the user has begun a game since this call. A late reply must not replace it. */
  #watchForGame(): () => boolean {
    const wasPlaying = this.isPlaying.peek();
    return () => !wasPlaying && this.isPlaying.peek() && this.shown.peek()?.spec === this.#checkedSpec;
  }

  /** Shows another state of the walk. */
  async go(to: number): Promise<void> {
    const shown = this.shown.peek();
    const position = to === this.path.peek().length ? (shown?.walk.back?.to ?? to) : to;
    if (shown === undefined || position < 0 || position >= this.path.peek().length) return;
    await this.#show(shown.spec, shown.walk, position, shown.outcome, shown.run);
  }

  /** Takes a step out of the state that is shown. A new branch replaces the rest of the walk. */
  async take(step: StepperStep): Promise<void> {
    const shown = this.shown.peek();
    if (shown === undefined || step.state === undefined) return;
    const { spec, walk, position } = shown;
    const next = walk.steps[position];
    if (next?.description === step.description && isSameDatum(next.state?.values, step.state.values))
      return this.go(position + 1);
    const steps = [...walk.steps.slice(0, position), step];
    await this.#show(spec, { start: walk.start, steps }, steps.length);
  }

  /** Takes several steps out of the state that is shown. */
  async extend(next: readonly StepperStep[]): Promise<void> {
    const shown = this.shown.peek();
    if (shown === undefined) return;
    const steps = [...shown.walk.steps.slice(0, shown.position), ...next];
    await this.#show(shown.spec, { start: shown.walk.start, steps }, steps.length);
  }

  /** Replaces the walk, and shows one of its states. */
  async show(walk: Walk, position = walk.steps.length): Promise<void> {
    const spec = this.shown.peek()?.spec ?? this.spec.peek();
    await this.#show(spec, walk, position);
  }

  /** Returns undefined if the spec has errors, or if a later check has replaced this one. */
  async #runCheck(
    spec: SpecInput,
    seconds?: number,
    result?: CheckResult,
    isBounded?: boolean,
  ): Promise<readonly Outcome[] | undefined> {
    this.#switchTo(spec);
    const controller = new AbortController();
    const cancel = (): void => controller.abort();
    const isCurrent = (): boolean => {
      const run = this.run.peek();
      return run.kind === "running" && run.cancel === cancel;
    };
    const onProgress = (progress: CheckProgress): void => {
      if (isCurrent()) this.run.value = { kind: "running", progress, cancel };
    };
    this.run.value = { kind: "running", progress: undefined, cancel };
    // If compiling throws, the check reports it.
    this.#settingsRead = this.#readSettings(spec).catch(() => {});
    try {
      const lab = await grade(spec, this.workers, controller.signal);
      if (!isCurrent()) return undefined;
      const options = { signal: controller.signal, onProgress };
      const request = { spec, seconds: lab === undefined ? seconds : AUTOMATIC_CHECK_SECONDS, result, isBounded };
      const isGraded = lab === undefined || lab.status === "right" || lab.status === "wrong";
      const report = isGraded ? await this.workers.search.call("checkSpec", request, options) : { errors: [] };
      if (!isCurrent()) return undefined;
      if ("proposal" in report) {
        this.spec.value = withProposal(this.spec.peek(), report.proposal);
        await this.check(seconds);
        return undefined;
      }
      this.run.value = { kind: "done", spec, report, ...(lab && { lab }) };
      if (report.errors === undefined) return report.outcomes;
      if (lab?.run !== undefined && this.verdict.peek() !== "hidden") return [lab.run.outcome];
      this.#showNothing();
    } catch (error) {
      if (!isCurrent()) return undefined;
      this.run.value = { kind: "failed", message: messageOf(error) };
      if (this.shown.peek() === undefined) this.#showNothing();
    }
    return undefined;
  }

  /** Without a state there is no game, and the result has to say why. */
  #showNothing(): void {
    this.shown.value = undefined;
    this.isPlaying.value = false;
  }

  /** Stops the check, and the calls about any other spec. */
  #switchTo(spec: SpecInput): void {
    this.cancel();
    this.isPlaying.value = false;
    const question = (of: SpecInput | undefined) => [
      of?.text,
      of?.model,
      of?.constants,
      of && isTla(of) && of.files,
      of?.data,
    ];
    if (this.verdict.peek() === "revealed" && !isSameDatum(question(spec), question(this.#checkedSpec)))
      this.verdict.value = "hidden";
    if (spec !== this.#checkedSpec) {
      this.#specCalls.abort();
      this.#specCalls = new AbortController();
    }
    this.#checkedSpec = spec;
  }

  async #readSettings(spec: SpecInput): Promise<void> {
    const settings = await this.workers.stepper.call("readSettings", spec, this.#specCalls);
    if (spec === this.#checkedSpec) this.settings.value = settings;
  }

  async #showResult(spec: SpecInput, outcomes: readonly Outcome[]): Promise<void> {
    // The result may be about other values or the other version. A game with moves keeps its model until it ends.
    const [run, isPlaying] = [this.run.peek(), this.isPlaying.peek()];
    const other = run.kind === "done" && run.report.errors === undefined ? run.report.ofOther : undefined;
    if (other !== undefined && spec === this.spec.peek() && !(isPlaying && this.path.peek().length > 1)) {
      this.spec.value = { ...spec, ...other.shown };
      const checking = this.check(undefined, other.result, this.#isHintWanted);
      this.isPlaying.value = isPlaying;
      return checking;
    }
    const failure = outcomes.find(({ status, trace }) => status === "fails" && trace !== undefined);
    if (isPlaying) return this.#showWinnableStart(spec, failure?.trace);
    const isHidden = this.verdict.peek() === "hidden";
    const hint = this.#hintRun.peek();
    if (hint !== undefined && !isHidden && (this.#isHintWanted || failure === hint.outcome))
      return this.showOutcome(hint.spec, hint.outcome);
    if (failure !== undefined && !isHidden) return this.showOutcome(spec, failure);
    if (isHidden || !(await this.#showFirstRun(spec))) await this.#showStart(spec);
  }

  /** Moves an untouched game to the first state of a counterexample. That would give a hidden verdict away. */
  async #showWinnableStart(spec: SpecInput, trace: Trace | undefined): Promise<void> {
    await this.#showStart(spec);
    if (trace === undefined || trace.arbitrary || trace.omitted) return;
    const { start } = await this.workers.stepper.call("replayTrace", { spec, trace });
    this.enqueue(({ walk }) => {
      const isOpen = walk === this.#firstWalk && this.isPlaying.peek() && this.verdict.peek() !== "hidden";
      return isOpen && !isSameDatum(start.values, walk.start.values) && this.#show(spec, { start, steps: [] }, 0);
    });
  }

  /** If the model holds, shows the run that was shown before, or else its first. Steps of the user stay. */
  async #showFirstRun(spec: SpecInput): Promise<boolean> {
    const check = this.run.peek();
    if (check.kind !== "done" || check.report.errors !== undefined || check.report.status !== "holds") return false;
    await this.#settingsRead;
    const [{ runs = [] }, shown] = [this.settings.peek(), this.shown.peek()];
    const isWalking = shown?.spec === spec && (shown.walk.steps.length > 0 || this.isPlaying.peek());
    if (runs.length === 0 || isWalking || spec !== this.#checkedSpec) return false;
    return this.showRun(spec, [...(this.#lastRun ? [this.#lastRun] : []), ...runs]);
  }

  /** Shows an initial state, unless the page already shows a state of this spec. */
  async #showStart(spec: SpecInput): Promise<void> {
    const viewId = this.#lastViewId;
    const start = await this.workers.stepper.call("firstState", spec, this.#specCalls);
    if (spec !== this.#checkedSpec || spec === this.shown.peek()?.spec || viewId !== this.#lastViewId) return;
    if (start === undefined) return this.#showNothing();
    this.#firstWalk = { start, steps: [] };
    await this.#show(spec, this.#firstWalk, 0);
  }

  /** Shows a stored walk as far as its steps are enabled. Returns undefined if its first state is not found. */
  async #replay(
    spec: SpecInput,
    stored: LinkedWalk | Trace,
    starts: readonly StepperState[],
  ): Promise<Walk | undefined> {
    const { stepper } = this.workers;
    const isTrace = "states" in stored;
    const walk = isTrace
      ? await stepper.call("replayTrace", { spec, trace: stored })
      : await stepper.call("replayLink", {
          spec,
          fingerprints: stored.names,
          details: stored.details,
          end: stored.end,
          starts,
        });
    if (walk === undefined) return undefined;
    const last = walk.steps.length;
    await this.#show(spec, walk, isTrace ? last : Math.min(stored.position, last));
    const notices = [];
    if ("isAmbiguous" in walk && walk.isAmbiguous)
      notices.push("This link of an earlier release fits several traces. Its author may have seen another one.");
    if (last + 1 < (isTrace ? stored.states : stored.names).length)
      notices.push(`This spec has no such step after state ${last}, so the rest of the trace is left out.`);
    if (notices.length > 0) this.notice.value = notices.join(" ");
    return walk;
  }

  /**
   * If the walk is the trace of an outcome, adds its explanation and its loop.
   *
   * @param link the link that gave the walk. If it fits several traces, that of an outcome replaces the walk.
   * So does the trace of its own outcome, if that has changed.
   */
  async #attachOutcome(spec: SpecInput, all: readonly Outcome[], link?: LinkedWalk): Promise<void> {
    const shown = this.shown.peek();
    if (shown?.spec !== spec) return;
    const { names: fingerprints, details } = link !== undefined && !link.details ? link : this.#checksums.peek();
    const named = link === undefined ? [] : outcomesNamedBy(link, all);
    const outcomes = named.length > 0 ? named : all;
    const traces = outcomes.map(({ trace }) => (trace?.states.length === fingerprints.length ? trace : undefined));
    const found = await this.workers.stepper.call("findLinkedTrace", { spec, fingerprints, details, traces });
    this.enqueue((now) => {
      // A game stays a game, also if its moves are those of a counterexample.
      if (now.walk !== shown.walk || this.isPlaying.peek()) return;
      if (found !== undefined) return this.#show(spec, found.walk, now.position, outcomes[found.index]);
      return link && this.#replaceWalk(now, link, named[0] ?? outcomeCutFrom(link, this.path.peek(), all));
    });
  }

  /** Shows today's trace of the outcome that a link was made for. A link to the end of its walk opens at the end. */
  async #replaceWalk({ spec, walk, position }: Shown, link: LinkedWalk, outcome: Outcome | undefined): Promise<void> {
    if (outcome?.trace !== undefined) {
      const present = await this.workers.stepper.call("replayTrace", { spec, trace: outcome.trace });
      if (this.#walk.peek() !== walk || this.verdict.peek() === "hidden") return;
      const last = present.steps.length;
      this.notice.value = `This check found another trace for ${outcome.name}. It replaces that of the link.`;
      await this.#show(spec, present, position === walk.steps.length ? last : Math.min(position, last), outcome);
    } else if (link.outcome !== undefined && spec.lab === undefined)
      this.notice.value ??= `The link has a trace for ${link.outcome}, but this check found none.`;
  }

  async #show(spec: SpecInput, walk: Walk, position: number, outcome?: Outcome, run?: NamedRun): Promise<void> {
    const isCurrent = (): boolean => spec === this.#checkedSpec || spec === this.#hintRun.peek()?.spec;
    if (!isCurrent()) return;
    const viewId = ++this.#lastViewId;
    const givesAway = (outcome ?? run) !== undefined && this.verdict.peek() !== "hidden";
    const step = walk.steps[position - 1];
    const state = step?.state ?? walk.start;
    const before = position < 2 ? walk.start : walk.steps[position - 2]?.state;
    try {
      const view = await this.workers.stepper.call(
        "describeState",
        { spec, state, before: step && before, step },
        this.#specCalls,
      );
      if (viewId !== this.#lastViewId || !isCurrent()) return;
      // The user may have hidden the verdict meanwhile.
      if (givesAway && this.verdict.peek() === "hidden") return await this.#showStart(this.#checkedSpec ?? spec);
      const shown = { spec, walk, position, view, outcome, run };
      this.#lastRun = run?.name ?? this.#lastRun;
      if (outcome !== undefined) this.isPlaying.value = false;
      this.shown.value = this.verdict.peek() === "hidden" ? withoutSpoilers(shown, this.isPlaying.peek()) : shown;
    } catch (error) {
      if (isCurrent()) this.reportError(error);
    }
  }
}

function outcomesNamedBy(link: LinkedWalk, outcomes: readonly Outcome[]): readonly Outcome[] {
  return outcomes.filter(({ name, trace }) => name === link.outcome && trace !== undefined);
}

/** Links of releases up to 0.3.0 name no outcome. Returns the one whose trace was cut from a lasso along this path. */
function outcomeCutFrom(link: LinkedWalk, path: readonly StepperState[], outcomes: readonly Outcome[]) {
  if (link.details !== undefined) return undefined;
  const isOnPath = ({ values }: StepperState, at: number): boolean => isSameDatum(values, path[at]?.values ?? values);
  // The step back into a loop counts, and stuttering does not.
  const isAsLong = (steps: number | undefined): boolean => steps === path.length || steps === path.length - 1;
  return outcomes.find(({ trace }) => isAsLong(trace?.lassoSteps) && trace?.states.every(isOnPath));
}

export function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}
