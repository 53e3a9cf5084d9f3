import { signal } from "@preact/signals";
import type { Decided } from "../../src/check/decide/decision.js";
import { describeSearch } from "../../src/tools/prove/report/verdicts.js";
import type { ProofProgress } from "../../src/tools/prove/result.js";
import { type CellName, claimRowsOf, type Hint, type ProofTable } from "../../src/tools/prove/table/result.js";
import { messageOf } from "../page/session/session.js";
import type { SpecInput } from "../types.js";
import type { Invariants } from "../worker/lemmas.js";
import type { Workers } from "../worker/workers.js";
import { type Download, type ProofAnswer, prover } from "./client.js";
import { settledAt, unsettledSize, withNewRuns } from "./settled-table.js";

export type NoTable = Exclude<ProofAnswer<never>, { kind: "result" }>;

const SETTLING_SECONDS = 40;

/** The work on one text with one choice of rows and constants. Each edit makes a new job, so no answer is outdated. */
export class ProofJob {
  readonly invariants = signal<Invariants | undefined>(undefined);
  /** The constants that a proof can vary. */
  readonly variable = signal<readonly string[] | undefined>(undefined);
  readonly table = signal<Decided<ProofTable> | undefined>(undefined);
  readonly failure = signal<NoTable | undefined>(undefined);
  readonly task = signal<"table" | "hint" | "proof" | undefined>("table");
  readonly activity = signal<string | undefined>(undefined);
  readonly download = signal<Download | undefined>(undefined);
  readonly hint = signal<Extract<Hint, { kind: "lemma" }> | undefined>(undefined);
  /** Why the last search for lemmas has nothing to show. */
  readonly remark = signal<string | undefined>(undefined);
  /** True while the prover decides, behind a final table, whether its rows are true. */
  readonly isSettling = signal(false);
  /** Those of `variable` that a proof most likely should vary. */
  preferred: readonly string[] = [];
  #controller = new AbortController();

  constructor(
    private readonly workers: Workers,
    readonly spec: SpecInput,
    public every: readonly string[],
    /** A found proof brings back the rows that it uses. */
    public without: readonly string[],
    readonly also: readonly string[],
  ) {}

  stop(): void {
    this.#controller.abort();
    if (this.task.peek() === "table") this.failure.value = { kind: "stopped", cause: "signal" };
    else if (this.task.peek() !== undefined) this.remark.value = "The search was stopped.";
    this.task.value = undefined;
  }

  makeTable(lemmas?: string, maySettle = true): Promise<void> {
    return this.#run("table", async (signal) => {
      const { spec, without, also, workers } = this;
      this.table.value = undefined;
      const invariants = await workers.service.call("readInvariants", spec);
      this.invariants.value = invariants;
      if (invariants.errors.length > 0) return { kind: "refused", errors: invariants.errors };
      // This needs no download of the solver.
      if (invariants.whole !== undefined) return { kind: "refused", errors: [] };
      const { names: variable, preferred } = await workers.service.call("everyChoices", spec);
      this.preferred = preferred;
      this.every = this.every.filter((name) => invariants.words.includes(name) || variable.includes(name));
      this.variable.value = [...new Set([...variable, ...this.every])];
      const onProgress = (table: Decided<ProofTable>): void => {
        this.table.value = table;
        this.activity.value = table.activity;
      };
      const onDownload = (download: Download | undefined) => (this.download.value = download);
      const answer = await prover.table(
        { spec, every: this.every, without, also, lemmas },
        { signal, onProgress, onDownload },
      );
      if (answer.kind !== "result") return answer;
      onProgress(answer.result);
      if (maySettle) void this.#settle(answer.result, signal);
      return undefined;
    });
  }

  findHint(cell: CellName | undefined): Promise<void> {
    return this.#run("hint", async (signal) => {
      const { spec, every, without } = this;
      const onProgress = (activity: string) => (this.activity.value = activity);
      const answer = await prover.hint(
        { spec, every, without, cell, table: this.table.peek() },
        { signal, onProgress },
      );
      if (answer.kind !== "result") return answer;
      const { result } = answer;
      if (result.kind === "lemma") this.hint.value = result;
      // The prover says which row it has refuted.
      else if (result.violation) await this.findProof();
      else this.remark.value = `No hint: ${result.reason}.`;
      return undefined;
    });
  }

  /** Runs the whole prover. Only the table that follows can say "proved". */
  findProof(): Promise<void> {
    return this.#run("proof", async (signal) => {
      const table = this.table.peek();
      if (table === undefined) return undefined;
      const claims = claimRowsOf(table).map(({ name }) => name);
      const onProgress = ({ activity }: ProofProgress) => (this.activity.value = activity);
      const spec = { ...this.spec, text: this.invariants.peek()?.plainText ?? this.spec.text };
      // The table needs lemmas, however long they take.
      const goal = { isInductionOnly: spec.lab !== undefined, spareSeconds: Number.POSITIVE_INFINITY };
      const answer = await prover.prove({ spec, every: this.every, claims, ...goal }, { signal, onProgress });
      if (answer.kind !== "result") return answer;
      const { claims: verdicts, errors, lemmas, status } = answer.result;
      const refuted = withNewRuns(table, answer.result);
      if (refuted !== undefined) {
        this.table.value = refuted;
        return undefined;
      }
      const all = [...verdicts, errors];
      this.without = this.without.filter((name) => !all.some(({ uses }) => uses?.includes(name)));
      if (lemmas !== undefined || status === "proved") await this.makeTable(lemmas?.text, false);
      const reason = all.find((each) => each.reason)?.reason;
      const states = all.find(({ method }) => method === "search")?.states;
      if (status !== "proved") this.remark.value = `The prover found no proof${reason ? `: ${reason}` : ""}.`;
      else if (states !== undefined)
        this.remark.value = `The claims are proved ${describeSearch(states)}, but the prover found no induction.`;
      else if (this.table.peek()?.status !== "proved")
        this.remark.value = "The prover found a proof, which this table does not show in full.";
      return undefined;
    });
  }

  /** Shows no lemma. Any other task ends it. */
  async #settle(table: Decided<ProofTable>, signal: AbortSignal): Promise<void> {
    const size = unsettledSize(table);
    // The size of a set is no constant that a request can fix.
    if (size === undefined || Object.keys(size).some((name) => !this.every.includes(name))) return;
    const values = Object.fromEntries(Object.entries(size).map(([name, value]) => [name, `${value}`]));
    const text = this.invariants.peek()?.plainText ?? this.spec.text;
    const request = {
      spec: { ...this.spec, text, constants: { ...this.spec.constants, ...values } },
      every: this.every.filter((name) => !Object.hasOwn(size, name)),
      claims: claimRowsOf(table).map(({ name }) => name),
      seconds: SETTLING_SECONDS,
      spareSeconds: 0,
    };
    this.isSettling.value = true;
    const answer = await prover.prove(request, { signal });
    this.isSettling.value = false;
    if (answer.kind !== "result") return;
    const hasRun = answer.result.status === "fails" || withNewRuns(table, answer.result) !== undefined;
    if (hasRun && this.spec.lab === undefined) return this.findProof();
    if (answer.result.status !== "proved") return;
    this.table.value = settledAt(size, table);
    await this.#settle(this.table.value, signal);
  }

  async #run(task: "table" | "hint" | "proof", work: (signal: AbortSignal) => Promise<NoTable | undefined>) {
    this.#controller.abort();
    this.#controller = new AbortController();
    const { signal } = this.#controller;
    for (const each of [this.failure, this.activity, this.download, this.hint, this.remark]) each.value = undefined;
    this.task.value = task;
    const failure = await work(signal).catch((error): NoTable => ({ kind: "crashed", message: messageOf(error) }));
    if (signal.aborted) return;
    this.task.value = undefined;
    if (failure === undefined) return;
    if (task !== "table") this.remark.value = describeFailure(failure);
    else {
      this.failure.value = failure;
      if (failure.kind !== "stopped") this.table.value = undefined;
    }
  }
}

export function describeFailure(failure: NoTable): string {
  switch (failure.kind) {
    case "stopped":
      return failure.cause === "time" ? "The time limit was reached." : "Nothing is proved yet.";
    case "refused":
      return failure.errors.map(({ message }) => message).join(" ");
    case "no solver":
      return `${failure.message} ${failure.hint}`;
    case "crashed":
      return failure.message;
  }
}
