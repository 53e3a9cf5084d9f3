import { passedIn, withNewFailures, withoutPassed } from "../../check/agenda/finds.js";
import { recall } from "../../check/decide/recall.js";
import { type Journal, type Outcome, type Row, type Turn, takeTurns } from "../../check/decide/turns.js";
import type { CombinationJson, EachDocument } from "../../check/report/formats/each-json.js";
import { formatJson } from "../../check/report/formats/json.js";
import { acceptingTextOf } from "../../check/report/remarks/of-tests.js";
import { withoutAccepted } from "../../check/report/remarks/of-warnings.js";
import { strictStatusOfCheck } from "../../check/report/strict.js";
import {
  type CheckedCombination,
  formatCombinationLine,
  formatOtherVerdicts,
  nameOf,
} from "../../check/report/verdict/combinations.js";
import { formatCommand } from "../../core/base/advised-command.js";
import { formatBounds } from "../../core/base/bounds.js";
import { isError } from "../../core/base/diagnostic.js";
import { present } from "../../core/base/present.js";
import { type Combination, combinationError, listAssignments } from "../../core/contracts/language/combinations.js";
import type { Outline } from "../../core/contracts/outline.js";
import type { CheckResult } from "../../core/contracts/result.js";
import { toDiagnosticJson } from "../../core/report/diagnostics.js";
import { joinBlocks } from "../../core/report/phrases.js";
import { sanitize, widthOf } from "../../core/report/printable-text.js";
import { withCountsOf } from "../../features/hunt/hunt-account.js";
import { describeExclusion, inputsOf } from "../../node/compile-file.js";
import { FileCheck, type Host, seedOfTurn } from "../../node/file-check.js";
import { refuseOutput, SAVED_RUN } from "../../node/outputs.js";
import {
  type CheckCommand,
  host,
  isProgressShown,
  report,
  runOf,
  type SearchedSpec,
  type SeveralChecks,
  saveChecked,
  seedOf,
} from "../check.js";
import { onPrint, printDiagnostics } from "../compile-file.js";
import { type ExitStatus, exitStatusOf, status } from "../exit-status.js";
import { acceptColumns } from "../figures.js";
import { formatEarlyFailures, ProgressLine } from "../progress.js";
import { Interrupt } from "../supervisor/interrupt.js";
import { supervisor } from "../supervisor/supervision.js";
import { continueAfterReport, send, termination } from "../supervisor/supervisor-messages.js";
import { styleFor, writeError, writeOut } from "../terminal.js";

/*
 * `everystep check lock.steps --each N=1..4`, and the check of a model with `N in 1..4`. It checks each combination as
 * `--const N=…` would, prints a line for it, and then the whole report of the first failure.
 */

interface Details
  extends Omit<CombinationJson, "constants" | "status" | "seconds">,
    Pick<CheckedCombination, "result" | "warnings" | "isInDoubt">,
    Pick<Outcome, "isOutOfTime"> {
  /** True if the result is that of the algorithm of a PlusCal file. */
  readonly isRenewed?: boolean;
}

type CheckOutcome = Outcome & Details;

const OF_ONE_SEARCH = ["checkpoint", "profile", "cluster", "store", "machines", "partitions"] as const;

export async function checkEach({ file, combinations }: SeveralChecks, command: CheckCommand): Promise<ExitStatus> {
  const option = OF_ONE_SEARCH.find((name) => command[name] !== undefined);
  if (option !== undefined)
    throw combinationError(`\`--${option}\` is for one search, not for several values`, "choose one with `--const`");

  // The turns, with a line for each combination.
  const isText = command.format === "text";
  const [print, style] = [isText ? writeOut : writeError, styleFor(isText ? process.stdout : process.stderr)];
  const column = Math.max(...combinations.map((values) => widthOf(nameOf(values))));
  const printRow = (row: Row<CheckOutcome>): void => print(`${formatCombinationLine(flatten(row), column, style)}\n`);
  const interrupt = new Interrupt();
  const checks = new Checks(file, command, interrupt.signal);
  const { time: seconds, hunt: isHunt, continue: mayContinue } = command;
  const policy = { seconds, isHunt, mayContinue, signal: interrupt.signal };
  const taking = takeTurns(combinations, policy, (turn) => checks.take(turn), journalOf(printRow));
  const decided = await taking.finally(() => interrupt.release());
  const { rows } = decided;
  const all = rows.map(flatten);
  const verdict = all.some((each) => each.status === "error") ? "error" : decided.status;

  // The report of the first failure, or the document.
  const failed = rows.find(({ outcome }) => outcome?.status === "fails");
  const searched = failed && (await checks.recall(failed));
  let ofReport: ExitStatus | undefined;
  if (command.format === "json") {
    const listed = all.map(({ result, warnings, isInDoubt, isOutOfTime, isRenewed, ...json }) => json);
    const head = { format: "everystep-each", version: 1, file, status: verdict } as const;
    const document: EachDocument = { ...head, seed: isHunt ? seedOf(command) : undefined, combinations: listed };
    writeOut(`${JSON.stringify(document, undefined, 2)}\n`);
    if (searched !== undefined) await saveChecked(searched, command);
  } else if (searched !== undefined) {
    print("\n");
    ofReport = await report(searched.check, searched, { ...command, ...searched.check.settings });
  }

  // What the lines leave out, and the command of the failure.
  const closing = failed === undefined || mayContinue ? formatOtherVerdicts(all, style) : [];
  if (failed === undefined) closing.push(describeScope(command));
  else closing.push(`To repeat it: ${sanitize(present(failed.outcome?.command))}`);
  print(`\n${joinBlocks([closing])}`);
  if (failed === undefined && (command.out !== undefined || (!isText && command.format !== "json")))
    writeError("No combination fails, so there is no trace to show or save.\n");
  return verdict === "error" || ofReport === status.wrong ? status.wrong : exitStatusOf(decided);
}

/** The main thread keeps the rows. */
function journalOf(onFinal: (row: Row<CheckOutcome>) => void): Journal<CheckOutcome> {
  return {
    kept: termination()?.rows as Journal<CheckOutcome>["kept"],
    keep: (at, row) => send({ kind: "row", at, row }),
    termination,
    onBegin: (seconds) => send({ kind: "begun", seconds, isResumed: false }),
    onGoOn: continueAfterReport,
    onFinal,
  };
}

function flatten({ values, outcome, seconds }: Row<CheckOutcome>): Details & Omit<CombinationJson, "check"> {
  return { constants: values, ...outcome, status: outcome?.status ?? ("not checked" as const), seconds };
}

function describeScope(command: CheckCommand): string {
  if (!command.hunt) return "That says nothing about other values.";
  return `The hunt had --seed ${seedOf(command)}. A hunt without a find is no verdict: it skips states and loops.`;
}

/** Compiles and searches single combinations. */
class Checks {
  readonly #printed = new Set<string>();

  constructor(
    private readonly file: string,
    private readonly command: CheckCommand,
    private readonly signal: AbortSignal,
  ) {}

  async take({ values, turns, outcome: before, beginSearch }: Turn<CheckOutcome>): Promise<CheckOutcome> {
    const { command, signal } = this;
    const seed = command.hunt ? seedOfTurn(seedOf(command), turns) : seedOf(command);
    const check = await this.#open(values, seed);
    const compiled = await check.compile();
    const { model, diagnostics, source } = compiled;
    const assumption = describeExclusion(compiled);
    if (assumption !== undefined) return { status: "skipped", assumption };
    printDiagnostics({ source, diagnostics: diagnostics.filter(({ message }) => this.#isNew(message)) }, "text");
    const again = this.#formatCommand(check);
    if (model === undefined || !acceptColumns(model, command)) {
      const errors = diagnostics.filter(isError).map((each) => toDiagnosticJson(each, source));
      return { status: "error", diagnostics: errors, command: again };
    }
    if (command.out !== undefined) refuseOutput(command.out, SAVED_RUN, inputsOf(compiled));

    await check.reclaim();
    const line = new ProgressLine(!isProgressShown(command), `${nameOf(values)}: `);
    const session = { seconds: beginSearch(), signal, supervisor, onProgress: line.show.bind(line) };
    const { result: latest, compilation } = await check.search(compiled, session).finally(() => line.clear());
    const searched = present(compilation.model);
    const goesOn = command.hunt === true && command.continue === true;
    const isCut = latest.cut?.kind === "time";
    if (goesOn && isCut) this.#printNew(values, latest, searched);

    // A hunt keeps what its earlier turns have found, and the command of the last one that found more.
    const earlier = command.hunt ? before?.result : undefined;
    if (before && earlier?.status === "fails" && !withoutPassed(latest, passedIn(earlier)))
      return { ...before, isOutOfTime: isCut };
    const summed = earlier && { ...withCountsOf(latest, earlier), seconds: latest.seconds + earlier.seconds };
    const result = summed ? recall(withNewFailures(summed, earlier, searched)) : latest;
    const warnings = withoutAccepted(diagnostics, command.pluscal);
    const strictly = strictStatusOfCheck(result, warnings, acceptingTextOf(searched));
    const verdict = command.strict ? strictly : result.status;
    const { result: shown } = await runOf({ result, compilation });
    const json = command.format === "json" ? formatJson(shown, compilation.source, undefined, warnings) : undefined;
    const [isOutOfTime, isRenewed] = [isCut && (goesOn || verdict === "incomplete"), compilation !== compiled];
    const document = json && JSON.parse(json);
    const found = { result: shown, warnings: warnings.map(({ code, message }) => ({ code, message })) };
    return {
      ...recall({ status: verdict }),
      ...found,
      isInDoubt: strictly === "fails",
      isOutOfTime,
      isRenewed,
      check: document,
      command: again,
    };
  }

  /** Compiles a combination again for its report, because a row has only plain data. */
  async recall({ values, outcome }: Row<CheckOutcome>): Promise<SearchedSpec & { readonly check: FileCheck }> {
    const check = await this.#open(values, undefined);
    const compiled = await check.compile();
    const compilation = (outcome?.isRenewed && compiled.renewed?.compilation) || compiled;
    return { check, compiled, compilation, result: present(outcome?.result) };
  }

  #open(values: Combination, seed: number | undefined): Promise<FileCheck> {
    const { command } = this;
    const own = { constants: { ...command.constants, ...values }, each: undefined, seed, onPrint };
    const onNotice = (text: string): void => void (this.#isNew(text) && host.onNotice(text));
    const optionsFor: Host["optionsFor"] = (settings) => ({
      ...host.optionsFor?.(settings),
      hasOtherValues: true,
      onGoingOn: (found, model) => this.#printNew(values, found, model),
    });
    return FileCheck.open(this.file, { ...command, ...own }, { ...host, onNotice, optionsFor });
  }

  /** Prints each failure early for the first combination that has it. */
  #printNew(values: Combination, found: CheckResult, model: Outline): void {
    const claims = found.claims.filter(({ status, name }) => status === "fails" && this.#isNew(name));
    const faults = found.faults.filter(({ fault }) =>
      this.#isNew(JSON.stringify(model.source.position(fault.span.start))),
    );
    if (claims.length + faults.length > 0)
      writeError(`With ${nameOf(values)}: ${formatEarlyFailures({ ...found, claims, faults }, model)}\n`);
  }

  /** Most warnings and notices are the same for all combinations. */
  #isNew(text: string): boolean {
    return this.#printed.size < this.#printed.add(text).size;
  }

  #formatCommand({ settings }: FileCheck): string {
    const { constants = {}, hunt = false, seed, bounded = false, maxStates, maxDepth, why = false } = settings;
    return formatCommand("check", this.file, {
      "--const": listAssignments(constants),
      "--hunt": hunt,
      "--seed": [seed?.toString()],
      "--bounded": typeof bounded === "object" ? [formatBounds(bounded)] : bounded,
      "--max-states": [maxStates?.toString()],
      "--max-depth": [maxDepth?.toString()],
      "--continue": settings.continue === true,
      "--why": why,
    });
  }
}
