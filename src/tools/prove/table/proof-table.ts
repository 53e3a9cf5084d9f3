import { present } from "../../../core/base/present.js";
import { withRemarks } from "../../../core/contracts/remark.js";
import { remarksOnCaveat } from "../../../core/contracts/remarks/caveat.js";
import type { Trace } from "../../../core/contracts/result.js";
import { type TransitionSource, transitionSources } from "../../../core/interpreter/semantics/successors.js";
import type { Model } from "../../../core/language/model.js";
import { SECOND_PROOFS } from "../../../features/assembly/doubts-of-proofs.js";
import type { SecondProof } from "../../../features/doubts/second-proof.js";
import { assumeWholeTicks } from "../../../features/time/time.js";
import { type Sizes, sizesOf } from "../check/every.js";
import { isProvable, isStatePremise } from "../check/obligations.js";
import { ownSize } from "../check/small-sizes.js";
import { Deadline, OutOfTime } from "../deadline.js";
import { Unencodable } from "../encode/system.js";
import { checkForRemarks, needsCheck } from "../findings-stage.js";
import { BRIEF } from "../finite/budget.js";
import { joinSearches, restrictTo } from "../finite/small-search.js";
import { coverTime, judgeBetweenTicks } from "../half-ticks.js";
import { DEFAULT_PROOF_SECONDS } from "../options.js";
import { Problem, type ProofInput, ProofRefused, type Size } from "../problem.js";
import { explainFlaw } from "../progress/explain.js";
import { proveClaims } from "../prove.js";
import type { ProofVerdict } from "../result.js";
import { provedIn } from "../result.js";
import { scopeOf, withSize } from "../scope.js";
import { proverOfEdits, SPARE_WORK } from "../second-proof.js";
import type { Solver } from "../solver/session.js";
import { boundedChannelsOf, type Subject, withSpansIn } from "../verdicts.js";
import { SECOND, workDone } from "../work.js";
import { chooseArguments, TableArgument } from "./argument.js";
import { type Cell, CellChecker, undecided } from "./cells.js";
import {
  claimRowsOf,
  type LineFlaw,
  type ProofTable,
  provedClaimsOf,
  type TableCell,
  type TableColumn,
  type TableOptions,
  type TableOutcome,
  type TableRow,
} from "./result.js";
import { declarationsOf, ERRORS_ROW, foundRows, lemmasIn, type RowHead, writtenClaims, writtenRow } from "./rows.js";
import { Searches } from "./searches.js";

/** The least work between two reports of the same activity. */
const REPORT_WORK = SECOND / 5;
const MAX_SEARCHED_SIZE = 100;
const GROWING_SIZES = 3;
/** The seconds of work for a crash caveat while the proof has gaps. The user waits for it after each lemma. */
const WEAK_CRASH_WORK = 2;

/**
 * Checks each invariant and each line of an argument against each step, and searches no lemmas.
 * It blocks its thread while the solver works.
 *
 * @throws ProofRefused if the spec has errors, or if its steps cannot be encoded and no row is known to be false
 * @throws RangeError if the spec has no claim with one of the names in `claims`
 */
export async function proofTable(input: ProofInput, solver: Solver, options: TableOptions = {}): Promise<ProofTable> {
  const table = new TableMaker(input, solver, options);
  try {
    await table.fill();
  } catch (error) {
    if (error instanceof OutOfTime) table.stop("the time limit was reached");
    else if (!(error instanceof Unencodable)) throw error;
    else if (table.snapshot().status === "fails") table.stop(error.message);
    else throw new ProofRefused([{ source: table.model.source, ...error.diagnostic }]);
  }
  let result = await table.withRemarks(table.snapshot());
  for (const second of SECOND_PROOFS) result = await withCaveat(second, result, table, options);
  return result;
}

async function withCaveat(
  second: SecondProof,
  table: ProofTable,
  maker: TableMaker,
  { every }: TableOptions,
): Promise<ProofTable> {
  const { model, problem, solver, deadline } = maker;
  const isWeak = table.status === "not-inductive";
  if (!(isWeak || table.status === "proved") || !second.appliesTo(model)) return table;
  const claims = claimRowsOf(table).map(({ name }) => name);
  const seconds = (deadline.stopTime - performance.now()) / 1000;
  const work = isWeak ? WEAK_CRASH_WORK : SPARE_WORK;
  const proveEdited = proverOfEdits(problem, (repaired) =>
    proveClaims(Problem.forEvery(repaired, every), solver, { claims, every, seconds, isInductionOnly: true }, 0, work),
  );
  const caveat = await second.answer({ model, problem, claims }, proveEdited);
  if (caveat === undefined) return table;
  // Rows that have no proof without that crash are not expected to have one with it.
  const isRefuted = caveat.claims.length + caveat.faults.length > 0;
  return isWeak && !isRefuted ? table : withRemarks(table, remarksOnCaveat(caveat));
}

function columnOf({ stepper, label, transition: { name, span } }: TransitionSource, model: Model): TableColumn {
  const process = stepper.kind === "process" ? model.processes[stepper.process] : undefined;
  const written = process?.labels[label]?.copyOf;
  return { name, span, ...(written && { copyOf: `${process.name}.${written.name}` }) };
}

class TableMaker {
  /** The spec as written, with the symbolic constants. */
  readonly model: Model;
  /** Has the premises and the found lemmas as its last claims. */
  readonly problem: Problem;
  readonly claims: readonly number[];
  readonly cells: readonly Cell[];
  readonly deadline: Deadline;
  sizes: Sizes | undefined;
  readonly #written: Problem;
  readonly #integers: readonly string[];
  readonly #heads = new Map<Subject, RowHead>();
  readonly #columns: readonly TableColumn[];
  readonly #searches: Searches;
  readonly #arguments: readonly TableArgument[];
  readonly #untried: ProofTable["untried"];
  readonly #flaws = new Map<Trace, LineFlaw>();
  #room: number | undefined;
  #verdict: ProofVerdict | undefined;
  #reported = { activity: "", work: 0 };

  constructor(
    input: ProofInput,
    readonly solver: Solver,
    private readonly options: TableOptions,
  ) {
    const { every, lemmas, seconds = DEFAULT_PROOF_SECONDS } = options;
    this.deadline = new Deadline(Number.POSITIVE_INFINITY, performance.now() + 1000 * seconds);
    const { problem: written, model, integers } = Problem.forEvery(input, every);
    const { argued, untried } = chooseArguments(model, options);
    const problem = written.withPremises(argued);
    this.#arguments = argued.map((name) => new TableArgument(model, name));
    this.#untried = untried;
    const found = foundRows(lemmasIn(lemmas), input);
    this.model = model;
    this.#written = written;
    this.#integers = integers;
    this.problem = found.length === 0 ? problem : problem.withText(declarationsOf(found));
    const { claims, tree } = this.problem.model;
    if (tree.spec.declarations.length !== problem.model.tree.spec.declarations.length + found.length)
      throw new RangeError("the lemmas are not one invariant");
    const others = [...argued, ...untried.map(({ name }) => name)];
    const invariants = { ...options, claims: options.claims?.filter((name) => !others.includes(name)) };
    for (const claim of writtenClaims(model, invariants)) this.#heads.set(claim, writtenRow(claim, model));
    const names = claims.map(({ name }) => name);
    const premises = this.#arguments.flatMap((each) => each.premises);
    for (const row of [...found, ...premises]) this.#heads.set(names.indexOf(row.name), row);
    this.#heads.set("errors", ERRORS_ROW);
    this.claims = [...this.#heads.keys()].filter((subject) => subject !== "errors");
    const steps = transitionSources(model).map((source) => columnOf(source, model));
    this.#columns = [{ name: "initial states", span: undefined }, ...steps];
    const transitionsOf = (subject: Subject): Cell["transition"][] =>
      isStatePremise(subject, this.problem.model) ? ["all"] : [undefined, ...steps.keys()];
    this.cells = ["errors" as const, ...this.claims].flatMap((subject) =>
      transitionsOf(subject).map((transition): Cell => ({ subject, transition, value: { status: "working" } })),
    );
    this.#searches = new Searches(this.problem, this.claims, this.deadline);
  }

  async fill(): Promise<void> {
    if (this.#integers.length > 0) this.sizes = sizesOf(this.problem, this.#integers, this.solver, this.deadline);
    this.#report("searching for a violation");
    await this.#searches.search(this.sizes?.confirming[0]);
    this.#report("checking each step");
    const checker = new CellChecker(this);
    this.#room = checker.room;
    checker.decide(() => this.#report("checking each step"));
    if (this.cells.every(({ value }) => value.status === "kept")) {
      this.#report("confirming the proof");
      this.#verdict = checker.conclude();
      const names = this.claims.map((claim) => present(this.problem.model.claims[claim]).name);
      for (const argument of this.#arguments) argument.conclude(names, this.#verdict);
    } else await this.#examineGaps(checker);
    await this.#refuteArgued();
  }

  async #examineGaps(checker: CellChecker): Promise<void> {
    for (const cell of this.cells.filter(({ value }) => value.status === "broken")) {
      this.#report("finding counterexamples");
      cell.value = await this.#explained(cell, checker);
    }
    const { sizes } = this;
    for (const size of sizes ? [...sizes.confirming, ownSize(this.problem, this.#integers), sizes.least[0]] : []) {
      if (this.#searches.hasFalseClaim) return;
      this.#report("searching for a violation");
      await this.#searches.search(size);
    }
    await this.#searches.searchLarger(sizes?.growing.slice(0, GROWING_SIZES) ?? []);
  }

  async #refuteArgued(): Promise<void> {
    const { sizes } = this;
    const small = sizes ? [...new Set([...sizes.confirming, ...sizes.growing.slice(0, GROWING_SIZES)])] : [undefined];
    for (const argument of this.#arguments.filter(({ isProved }) => !isProved)) {
      const lines = this.#checkedRows().filter(({ line }) => line?.claim === argument.name);
      // If all its cells are kept, a violation would also break an invariant.
      if (lines.length > 0 && lines.every(({ cells }) => cells.every(({ status }) => status === "kept"))) continue;
      this.#report("searching for a violation");
      const runs = lines.flatMap(({ refutation }) => refutation ?? []);
      await argument.refute(this, small, runs);
    }
  }

  /** Adds to a proof what `prove` would say about its claims. */
  async withRemarks(table: ProofTable): Promise<ProofTable> {
    const { model, sizes, deadline, options } = this;
    const claims = provedClaimsOf(table);
    if (claims.length === 0) return table;
    let search = this.#searches.remarksAt(sizes?.confirming[0]);
    try {
      if (needsCheck(this.#written, claims)) {
        const proof = { problem: this.#written, sizes, deadline, every: options.every };
        const { whole, part } = await checkForRemarks(proof, claims, BRIEF.budget);
        search = whole ?? joinSearches(search, part);
      }
    } catch (error) {
      if (!(error instanceof OutOfTime)) throw error;
    }
    const time = await coverTime(this.#written, model, deadline);
    const between = time && judgeBetweenTicks(time, { claims, errors: { status: "proved" } });
    if (between?.gaps[0])
      return { ...table, status: "undecided", reason: between.gaps[0].reason, remarks: between.remarks };
    const remarks = [...assumeWholeTicks(model, provedIn({ claims })), ...(between?.remarks ?? [])];
    return { ...table, ...boundedChannelsOf(model), remarks, smallSearch: search && restrictTo(claims, search) };
  }

  /** Leaves all unfinished cells undecided. */
  stop(reason: string): void {
    this.#verdict = { status: "undecided", reason };
    for (const cell of this.cells) {
      const { status, counterexample } = cell.value;
      const isShown = cell.transition === undefined ? this.#isFalseInitially(cell.subject) : counterexample;
      if (status === "working" || (status === "broken" && !isShown)) cell.value = undecided(reason);
    }
  }

  /** Without an activity, the table is final. */
  snapshot(activity?: string): ProofTable {
    const { model } = this;
    const leftOut = model.claims.filter((_, claim) => isProvable(claim, model) && !this.#heads.has(claim));
    const [checked, isWorking] = [this.#checkedRows(), activity !== undefined];
    return {
      ...scopeOf(model, this.sizes),
      ...this.#outcome(isWorking),
      remarks: [],
      activity,
      leftOut: leftOut.map(({ name }) => name),
      untried: this.#untried,
      room: this.#room,
      columns: this.#columns,
      rows: [
        ...checked.filter(({ line }) => !line),
        ...this.#arguments.flatMap((each) => each.rows(checked, isWorking)),
      ],
    };
  }

  #outcome(isWorking: boolean): TableOutcome {
    const first = (status: TableCell["status"]) => this.cells.find(({ value }) => value.status === status)?.value;
    if (this.#searches.hasFalseClaim || this.#arguments.some(({ violation }) => violation)) return { status: "fails" };
    if (isWorking) return { status: "working" };
    if (first("broken") || this.#searches.violations.size > 0) return { status: "not-inductive" };
    const open = this.#arguments.find(({ isProved }) => !isProved);
    if (open && this.#verdict?.status === "proved") return { status: "undecided", reason: open.obstacle };
    const { reason, cause } = first("undecided") ?? {};
    return this.#verdict ?? { status: "undecided", reason, cause };
  }

  #checkedRows(): readonly TableRow[] {
    return [...this.#heads].map(([subject, head]) => this.#rowOf(subject, head));
  }

  #rowOf(subject: Subject, head: RowHead): TableRow {
    const { verdict, at } = this.#searches.violations.get(subject) ?? {};
    const row = {
      ...head,
      cells: this.cells.filter((cell) => cell.subject === subject).map(({ value }) => value),
      searches: this.#searches.passedBy(subject),
    };
    if (verdict === undefined) return row;
    const violation = this.#withOwnSpans(withSize(verdict, at, this), at);
    if (head.line === undefined) return { ...row, violation, violatedAt: at };
    return { ...row, refutation: { ...violation, ...this.#flawOf(subject, present(verdict.trace), at) } };
  }

  /** Returns undefined unless the subject is a premise. */
  #flawOf(subject: Subject, trace: Trace, at: Size | undefined): LineFlaw | undefined {
    const { line, name } = present(this.#heads.get(subject));
    const { model } = this.problem.at(at);
    const flaw = line && (this.#flaws.get(trace) ?? explainFlaw(model, name, trace));
    if (flaw !== undefined) this.#flaws.set(trace, flaw);
    return flaw;
  }

  async #explained(cell: Cell, checker: CellChecker): Promise<TableCell> {
    const { subject, transition } = cell;
    const { at } = cell.value;
    const maySearch = Object.values(at ?? {}).every((value) => value <= MAX_SEARCHED_SIZE);
    if (maySearch) await this.#searches.search(at);
    if (transition === undefined) {
      if (maySearch && !this.#isFalseInitially(subject)) await this.#searches.searchDeeply(subject, at, this.solver);
      return this.#isFalseInitially(subject) ? cell.value : undecided("it could not be shown for the initial states");
    }
    const value = checker.explained(cell, this.#searches.stateBeforeViolation(subject, at));
    if (value.counterexample === undefined) return value;
    const { counterexample } = this.#withOwnSpans({ status: "undecided", counterexample: value.counterexample }, at);
    const { trace } = present(counterexample);
    const firstState = value.firstState ?? this.#searches.firstStateOf(trace, subject, at);
    return { ...value, counterexample, firstState, ...this.#flawOf(subject, trace, at) };
  }

  #isFalseInitially(subject: Subject): boolean {
    return this.#searches.violations.get(subject)?.verdict.trace?.states.length === (subject === "errors" ? 0 : 1);
  }

  #withOwnSpans(verdict: ProofVerdict, at: Size | undefined): ProofVerdict {
    return withSpansIn(this.model.source, verdict, this.problem.at(at).model.source);
  }

  #report(activity: string): void {
    if (activity === this.#reported.activity && workDone() < this.#reported.work + REPORT_WORK) return;
    this.#reported = { activity, work: workDone() };
    this.options.onProgress?.(this.snapshot(activity));
  }
}
