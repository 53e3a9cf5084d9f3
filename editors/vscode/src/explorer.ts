import { posix } from "node:path";
import {
  type Disposable,
  Range,
  type TextDocument,
  Uri,
  ViewColumn,
  type WebviewPanel,
  window,
  workspace,
} from "vscode";
import { isAbsolutePath, relativePath, resolvePath } from "../../../src/base/sources/paths.js";
import type { CheckState } from "../../../src/cli/lsp/protocol.js";
import { fetchTexts, type Texts } from "../../../src/steps/syntax/spec-graph.js";
import { type Marked, Markers, toPosition } from "./markers.js";
import type { Reports } from "./reports.js";

/** The explorer as one document, in this extension. */
const PAGE = "dist/site.html";

/** Milliseconds after the last change until the explorer gets the text. */
const PAUSE = 500;

type FromExplorer =
  | { readonly type: "everystep:ready" }
  | ({ readonly type: "everystep:positions" } & Marked)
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
  readonly #changes: Disposable;
  #panel: WebviewPanel | undefined;
  #shown: Shown | undefined;
  /** The checks that the language server runs. */
  #running: readonly CheckState[] = [];
  /** True if the explorer got its text during such a check, and has not checked it. */
  #isWaiting = false;
  #isReady = false;
  /** The URIs of the other files of the spec that is shown. */
  #others = new Set<string>();
  #timer: NodeJS.Timeout | undefined;

  constructor(extension: Uri, reports: Reports) {
    this.#extension = extension;
    this.#reports = reports;
    this.#changes = workspace.onDidChangeTextDocument(({ document, contentChanges }) => {
      const isNeeded = document === this.#shown?.document || this.#others.has(document.uri.toString());
      if (!isNeeded || contentChanges.length === 0) return;
      this.#markers.clear();
      clearTimeout(this.#timer);
      this.#timer = setTimeout(() => this.#send(), PAUSE);
    });
  }

  dispose(): void {
    clearTimeout(this.#timer);
    this.#changes.dispose();
    this.#markers.dispose();
    this.#panel?.dispose();
  }

  /** Opens a spec at the failure of the latest check. Without a URI, opens the active document. */
  async open(uri: string | undefined, model: string | undefined): Promise<void> {
    const document =
      typeof uri === "string" ? await workspace.openTextDocument(Uri.parse(uri)) : window.activeTextEditor?.document;
    if (document === undefined) return;
    this.#markers.clear();
    const latest = this.#reports.get(document, undefined)?.spec.model;
    this.#shown = { document, model: typeof model === "string" ? model : latest };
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

  get #isServerChecking(): boolean {
    const { document, model } = this.#shown ?? {};
    const checks = this.#running.filter(({ uri }) => uri === document?.uri.toString());
    return checks.some((check) => model === undefined || check.model === model);
  }

  async #create(): Promise<void> {
    const column = { viewColumn: ViewColumn.Beside, preserveFocus: true };
    const panel = window.createWebviewPanel("everystep.explorer", "Explorer", column, {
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
    const document = this.#shown?.document;
    if (message.type === "everystep:ready") {
      this.#isReady = true;
      await this.#send();
    } else if (document === undefined) {
      return;
    } else if (message.type === "everystep:positions") {
      this.#markers.show(document, message);
    } else if (message.type === "everystep:line") {
      const start = toPosition(document, { line: Math.max(1, message.line), column: 1 });
      const selection = message.line > 0 ? { selection: new Range(start, start) } : {};
      const editor = window.visibleTextEditors.find((each) => each.document === document);
      await window.showTextDocument(document, { viewColumn: editor?.viewColumn ?? ViewColumn.One, ...selection });
    }
  }

  async #send(): Promise<void> {
    if (this.#shown === undefined || !this.#isReady) return;
    const { document, model } = this.#shown;
    const path = workspace.getWorkspaceFolder(document.uri)
      ? workspace.asRelativePath(document.uri, false)
      : posix.basename(document.uri.path);
    const files = await this.#readOthers(document, path);
    const report = this.#reports.get(document, model);
    const isCurrent = report !== undefined && hasTexts({ file: path, files }, report.spec);
    this.#isWaiting = this.#isServerChecking;
    await this.#panel?.webview.postMessage({
      type: "everystep:open",
      text: document.getText(),
      path,
      model,
      files,
      ...(this.#isWaiting ? { check: false } : {}),
      trace: isCurrent ? report.trace : undefined,
    });
  }

  /** Returns the other files that are in the workspace, by their paths. The explorer reports the rest as missing. */
  async #readOthers(document: TextDocument, path: string): Promise<Texts> {
    const others = new Set<string>();
    const texts = await fetchTexts({ name: path, text: document.getText() }, async (name) => {
      if (name.startsWith("../") || name.includes("\\") || isAbsolutePath(name)) return undefined;
      const uri = Uri.joinPath(document.uri, "..", relativePath(path, name));
      others.add(uri.toString());
      try {
        return (await workspace.openTextDocument(uri)).getText();
      } catch {
        return undefined;
      }
    });
    this.#others = others;
    return texts;
  }
}

type Named = { readonly file: string; readonly files: Texts };

/** True if the files of a check still have its texts. A report has fewer folders in its paths than the workspace. */
function hasTexts(now: Named, checked: Named): boolean {
  return Object.entries(checked.files).every(
    ([name, text]) => now.files[resolvePath(now.file, relativePath(checked.file, name))] === text,
  );
}
