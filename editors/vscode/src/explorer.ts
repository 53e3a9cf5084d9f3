import { Disposable, Range, type TextDocument, Uri, ViewColumn, type WebviewPanel, window, workspace } from "vscode";
import type { CheckedModel, CheckState } from "../../../src/cli/lsp/protocol.js";
import { type Marked, Markers, toPosition } from "./markers.js";
import { isCurrent, type Reports } from "./reports.js";
import { readSpecFiles, SPEC_FILES, type SpecFiles } from "./spec-files.js";

/** The explorer as one document, in this extension. */
const PAGE = "dist/site.html";

const VIEW = "everystep.explorer";

/** Milliseconds after the last change until the explorer gets the text. */
const PAUSE = 500;

type FromExplorer =
  | { readonly type: "everystep:ready" }
  | ({ readonly type: "everystep:positions"; readonly file?: string } & Marked)
  | { readonly type: "everystep:line"; readonly line: number };

interface Shown {
  readonly document: TextDocument;
  readonly model: string | undefined;
}

/** Shows the explorer beside a spec, and its processes in the text. explorer/page/session/embedded.ts has the messages. */
export class Explorer implements Disposable {
  readonly #extension: Uri;
  readonly #reports: Reports;
  readonly #markers = new Markers();
  readonly #listeners: Disposable;
  #panel: WebviewPanel | undefined;
  #shown: Shown | undefined;
  /** The checks that the language server runs. */
  #running: readonly CheckState[] = [];
  /** True if the explorer got its text during such a check, and has not checked it. */
  #isWaiting = false;
  #isReady = false;
  #spec: SpecFiles | undefined;
  /** True if the user has edited since choosing Explore. The text then scrolls only while the explorer has the focus. */
  #isEdited = false;
  #timer: NodeJS.Timeout | undefined;

  constructor(extension: Uri, reports: Reports) {
    this.#extension = extension;
    this.#reports = reports;
    const watcher = workspace.createFileSystemWatcher(SPEC_FILES);
    const isOpen = (uri: Uri) => workspace.textDocuments.some((each) => each.uri.toString() === uri.toString());
    this.#listeners = Disposable.from(
      watcher,
      watcher.onDidCreate((uri) => this.#follow(uri)),
      watcher.onDidDelete((uri) => this.#follow(uri)),
      watcher.onDidChange((uri) => isOpen(uri) || this.#follow(uri)),
      workspace.onDidChangeTextDocument((edit) => edit.contentChanges.length > 0 && this.#follow(edit.document.uri)),
      // Without this, a reload leaves an empty group of editors.
      window.registerWebviewPanelSerializer(VIEW, { deserializeWebviewPanel: async (panel) => panel.dispose() }),
    );
  }

  #follow(changed: Uri): void {
    if (![...(this.#spec?.uris.values() ?? [])].some((uri) => uri.toString() === changed.toString())) return;
    this.#isEdited = true;
    this.#markers.clear();
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.#send(), PAUSE);
  }

  dispose(): void {
    clearTimeout(this.#timer);
    this.#listeners.dispose();
    this.#markers.dispose();
    this.#panel?.dispose();
  }

  /** Opens a spec at the failure of the latest check. Without a URI, opens the active document. */
  async open(uri: string | undefined, model: string | undefined): Promise<void> {
    const document =
      typeof uri === "string" ? await workspace.openTextDocument(Uri.parse(uri)) : window.activeTextEditor?.document;
    if (document === undefined) return;
    this.#markers.clear();
    this.#isEdited = false;
    this.#shown = { document, model: typeof model === "string" ? model : await this.#latestModel(document) };
    if (this.#panel === undefined) await this.#create();
    else {
      this.#panel.reveal(undefined, true);
      await this.#send();
    }
  }

  /** Keeps the explorer from checking a model while the language server does. */
  async onCheckState(state: CheckState): Promise<void> {
    const others = this.#running.filter(({ uri, model }) => uri !== state.uri || model !== state.model);
    this.#running = state.running ? [...others, state] : others;
    if (this.#isServerChecking) await this.#panel?.webview.postMessage({ type: "everystep:cancel" });
    else if (this.#isWaiting) await this.#send();
  }

  /** The checks of a server end with it, and send no state. */
  async onServerStop(): Promise<void> {
    this.#running = [];
    if (this.#isWaiting) await this.#send();
  }

  /** Shows the result of a check if it is about the model that is shown. */
  async onReport(uri: string, { spec, result }: CheckedModel): Promise<void> {
    const { document, model = spec.model } = this.#shown ?? {};
    if (result === undefined || document?.uri.toString() !== uri || model !== spec.model) return;
    this.#shown = { document, model };
    await this.#send();
  }

  /** Returns the model of the latest check, unless the text has changed since. */
  async #latestModel(document: TextDocument): Promise<string | undefined> {
    const { model, text } = this.#reports.get(document.uri.toString(), undefined)?.spec ?? {};
    return model !== undefined && text === (await readSpecFiles(document, model)).text ? model : undefined;
  }

  get #isServerChecking(): boolean {
    const { document, model } = this.#shown ?? {};
    const checks = this.#running.filter(({ uri }) => uri === document?.uri.toString());
    return checks.some((check) => model === undefined || check.model === model);
  }

  async #create(): Promise<void> {
    const column = { viewColumn: ViewColumn.Beside, preserveFocus: true };
    const panel = window.createWebviewPanel(VIEW, "Explorer", column, {
      enableScripts: true,
      retainContextWhenHidden: true,
      localResourceRoots: [],
    });
    this.#panel = panel;
    panel.onDidDispose(() => {
      this.#panel = undefined;
      this.#isReady = false;
      this.#markers.clear();
    });
    panel.webview.onDidReceiveMessage((message: FromExplorer) => this.#receive(message));
    const page = await workspace.fs.readFile(Uri.joinPath(this.#extension, PAGE));
    panel.webview.html = new TextDecoder().decode(page);
  }

  async #receive(message: FromExplorer): Promise<void> {
    if (message.type === "everystep:ready") {
      this.#isReady = true;
      return this.#send();
    }
    const uri = this.#spec?.uris.get(("file" in message && message.file) || this.#spec.path);
    if (uri === undefined) return;
    const document = await workspace.openTextDocument(uri);
    const editor = window.visibleTextEditors.find((each) => each.document === document);
    const viewColumn =
      editor?.viewColumn ?? (this.#panel?.viewColumn === ViewColumn.One ? ViewColumn.Two : ViewColumn.One);
    if (message.type === "everystep:positions") {
      this.#markers.show(document, message);
      if (this.#isEdited && !this.#panel?.active) return;
      // A step of TLA+ is often in another file than the one with the lens.
      if (editor === undefined && this.#panel?.active)
        await window.showTextDocument(document, { viewColumn, preserveFocus: true });
      this.#markers.reveal();
    } else if (message.type === "everystep:line") {
      const start = toPosition(document, { line: Math.max(1, message.line), column: 1 });
      const selection = message.line > 0 ? { selection: new Range(start, start) } : {};
      await window.showTextDocument(document, { viewColumn, ...selection });
    }
  }

  async #send(): Promise<void> {
    const shown = this.#shown;
    if (shown === undefined || !this.#isReady) return;
    const spec = await readSpecFiles(shown.document, shown.model);
    if (shown !== this.#shown) return;
    this.#spec = spec;
    const report = this.#reports.get(shown.document.uri.toString(), shown.model);
    const isUsable = report !== undefined && report.spec.model === shown.model && isCurrent(report, spec);
    const { trace, result } = isUsable ? report : {};
    const { text, path, model, files } = spec;
    this.#isWaiting = this.#isServerChecking;
    const message = { type: "everystep:open", text, path, model, files, trace, result };
    await this.#panel?.webview.postMessage(this.#isWaiting ? { ...message, check: false } : message);
  }
}
