import {
  type CancellationToken,
  type CodeAction,
  type CodeLens,
  CodeLensRefreshRequest,
  type Command,
  type Connection,
  type Diagnostic,
  type InitializeParams,
  MessageType,
  type Range,
  ShowMessageNotification,
  type TextDocumentContentChangeEvent,
  type WorkDoneProgressServerReporter,
} from "vscode-languageserver/node";
import { languageOfFile } from "../../core/contracts/language.js";
import { referencesIn } from "../../core/language/syntax/references.js";
import { CheckProcess, type CheckRequest } from "./check-process.js";
import { followData } from "./data-stamps.js";
import type { Documents } from "./documents.js";
import { constantsForEvery, inputsOf, type ListedModel, modelsOf } from "./models.js";
import { type CheckReport, type CheckState, commands, constantsRequest, stateNotification } from "./protocol.js";
import { isTlaUri } from "./tla-workspace.js";
import { normalizeUri, pathOf } from "./uris.js";
import { TrackedVerdict, type Verdict } from "./verdicts.js";

/** What a client has said about itself. */
export type Client = Pick<InitializeParams, "capabilities" | "initializationOptions">;

/** Checks models on request, and shows their verdicts as lenses and diagnostics. */
export class CheckCommands {
  /** At most one process for each model. */
  readonly #running = new Map<string, CheckProcess>();
  /** The latest verdicts, by document and model. */
  readonly #verdicts = new Map<string, Map<string | undefined, TrackedVerdict>>();

  /** @param publish publishes the diagnostics anew */
  constructor(
    readonly connection: Connection,
    readonly documents: Documents,
    readonly client: () => Client,
    readonly publish: () => void,
  ) {
    connection.onRequest(constantsRequest, ({ uri, model }: Pick<CheckState, "uri" | "model">) =>
      constantsForEvery(documents, normalizeUri(uri), model ?? undefined),
    );
    connection.onCodeLens(({ textDocument }) => {
      const uri = documents.use(textDocument.uri);
      if (uri === undefined) return [];
      return modelsOf(documents, uri).flatMap((model) => this.#lenses(uri, model));
    });
  }

  execute(command: string, [given, name]: readonly unknown[], token: CancellationToken) {
    const { documents } = this;
    // Some editors also run the lens with the verdict, whose command is empty.
    if (!Object.values<string>(commands).includes(command)) return null;
    const uri = typeof given === "string" ? normalizeUri(given) : (documents.current ?? "");
    const [first] = documents.isOpen(uri) ? modelsOf(documents, uri) : [];
    const model = typeof name === "string" ? name : first?.name;
    const cancel = () => this.#running.get(keyOf(uri, model))?.cancel();
    if (command === commands.cancel) return cancel();
    if (command === commands.start) return void this.#check(uri, model);
    if (token.isCancellationRequested) return { kind: "cancelled" };
    token.onCancellationRequested(cancel);
    return this.#check(uri, model);
  }

  /** Returns the diagnostics of the models that a document still has. */
  diagnostics(uri: string): readonly Diagnostic[] {
    const verdicts = this.#verdicts.get(uri);
    if (verdicts === undefined) return [];
    return modelsOf(this.documents, uri).flatMap(({ name }) => verdicts.get(name)?.diagnostics ?? []);
  }

  change(uri: string, changes: readonly TextDocumentContentChangeEvent[]): void {
    for (const verdict of this.#verdicts.get(normalizeUri(uri))?.values() ?? []) verdict.change(changes);
  }

  close(uri: string): void {
    this.#verdicts.delete(normalizeUri(uri));
  }

  /** Offers the check of a model whose declaration touches a range, for editors without lenses. */
  actions(uri: string, { start, end }: Range): CodeAction[] {
    return modelsOf(this.documents, uri)
      .filter(({ range }) => range.start.line <= end.line && start.line <= range.end.line)
      .map(({ name }) => {
        const subject = name === undefined ? "this spec" : `model ${name}`;
        const command = this.#command(uri, name, `Check ${subject}`, `Cancel the check of ${subject}`);
        return { title: command.title, command };
      });
  }

  /** Returns the lenses of a model: one that checks it or cancels the check, and one with the verdict. */
  #lenses(uri: string, { name, range }: ListedModel): CodeLens[] {
    const start = { start: range.start, end: range.start };
    // All models of a TLA+ module share one line.
    const suffix = name !== undefined && languageOfFile(this.documents.toClientUri(uri)) === "tla" ? ` ${name}` : "";
    const act = { range: start, command: this.#command(uri, name, `Check${suffix}`, `Cancel${suffix}`) };
    const { text } = this.#state(uri, name);
    return text === undefined ? [act] : [act, { range: start, command: { title: text, command: "" } }];
  }

  /** Returns the command that starts the check of a model, or that cancels it if it runs. */
  #command(uri: string, model: string | undefined, toStart: string, toCancel: string): Command {
    const [title, command] = this.#running.has(keyOf(uri, model))
      ? [toCancel, commands.cancel]
      : [toStart, commands.start];
    return { title, command, arguments: [this.documents.toClientUri(uri), ...(model === undefined ? [] : [model])] };
  }

  /** The text of a lens about a check is its progress, or the verdict. */
  #state(uri: string, model: string | undefined): { isRunning: boolean; text: string | undefined } {
    const check = this.#running.get(keyOf(uri, model));
    return { isRunning: check !== undefined, text: check ? check.progress : this.#verdicts.get(uri)?.get(model)?.text };
  }

  /** Joins a running check of the same texts. A check of older texts is ended first. */
  async #check(uri: string, model: string | undefined): Promise<CheckReport> {
    this.documents.refreshFiles();
    while (this.documents.isOpen(uri)) {
      if (this.documents.isTla(uri) && !isTlaUri(pathOf(uri) ?? ""))
        return this.#announce({ kind: "invalid", message: "save this text as a .tla or .cfg file to check it" }, model);
      const word = this.#referenceWithoutFolder(uri);
      if (word !== undefined) {
        return this.#announce({ kind: "invalid", message: `save this spec as a file to check its \`${word}\`` }, model);
      }
      const request = this.documents.checkOf(uri, model);
      const known = this.#running.get(keyOf(uri, model));
      if (known === undefined) return this.#announce(await this.#run(uri, request), model);
      if (known.isChecking(request)) return known.report;
      known.kill();
      await known.report;
    }
    return this.#announce({ kind: "invalid", message: "open a spec to check it" }, undefined);
  }

  /** Returns the keyword that names a neighbour of a document that is no file. A check would read a file instead. */
  #referenceWithoutFolder(uri: string): string | undefined {
    if (pathOf(uri) !== undefined || uri.startsWith("untitled:")) return undefined;
    return referencesIn(this.documents.text(uri) ?? "")[0]?.kind;
  }

  async #run(uri: string, request: CheckRequest): Promise<CheckReport> {
    const { model } = request;
    const began = Date.now();
    const texts = inputsOf(this.documents, uri, request);
    const verdict = new TrackedVerdict(uri, (spec) => this.documents.text(spec));
    const verdicts = this.#verdicts.get(uri) ?? new Map<string | undefined, TrackedVerdict>();
    this.#verdicts.set(uri, verdicts.set(model, verdict));
    const check = new CheckProcess(request, (line) => {
      void progress.then((shown) => shown?.report(line));
      this.#notify(uri, model);
    });
    const progress = this.#showProgress(check, model);
    this.#running.set(keyOf(uri, model), check);
    this.#notify(uri, model);
    const report = await check.report;
    this.#running.delete(keyOf(uri, model));
    void progress.then((shown) => shown?.done());
    verdict.set(verdictOf(report, texts, began));
    this.#notify(uri, model);
    return report;
  }

  async #showProgress(check: CheckProcess, model = "the spec"): Promise<WorkDoneProgressServerReporter | undefined> {
    const progress = await this.connection.window.createWorkDoneProgress().catch(() => undefined);
    progress?.begin(`Checking ${model}`, undefined, "", true);
    progress?.token.onCancellationRequested(() => check.cancel());
    return progress;
  }

  /** Notifies the client that the state of a check has changed. */
  #notify(uri: string, model: string | undefined): void {
    const { isRunning, text = "" } = this.#state(uri, model);
    const state: CheckState = { uri: this.documents.toClientUri(uri), model, running: isRunning, text };
    void this.connection.sendNotification(stateNotification, state);
    this.publish();
    this.refreshLenses();
  }

  /** Makes the client request all lenses again, if one of them can have a verdict. */
  refreshLenses(): void {
    if (this.#verdicts.size === 0 || !this.client().capabilities.workspace?.codeLens?.refreshSupport) return;
    this.connection.sendRequest(CodeLensRefreshRequest.type).catch(() => {});
  }

  /** Shows a report as a message, because many editors support lenses and do not show them. */
  #announce(report: CheckReport, model: string | undefined): CheckReport {
    if (report.kind === "cancelled" || this.client().initializationOptions?.showMessages === false) return report;
    const [type, text]: [MessageType, string] =
      report.kind === "invalid"
        ? [MessageType.Error, report.message]
        : [report.passed ? MessageType.Info : MessageType.Warning, report.text];
    const message = model === undefined ? text : `${model}: ${text}`;
    // The messages of `connection.window` are requests, and some editors wait until the user answers them.
    void this.connection.sendNotification(ShowMessageNotification.type, { type, message });
    return report;
  }
}

function verdictOf(report: CheckReport, texts: Verdict["texts"], began: number): Verdict {
  if (report.kind === "checked") {
    const { text, diagnostics, dataFiles = [] } = report;
    return { text, diagnostics, texts, hasDataChanged: followData(dataFiles, began), hasResult: true };
  }
  const text = report.kind === "invalid" ? `✗ Not checked: ${report.message.split("\n")[0]}` : "? Cancelled";
  return { text, diagnostics: [], texts, hasResult: false };
}

function keyOf(uri: string, model = ""): string {
  return `${uri} ${model}`;
}
