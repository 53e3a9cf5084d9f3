import { fileURLToPath, pathToFileURL } from "node:url";
import type * as vscode from "vscode";

/* The parts of VS Code's API that the extension uses, without a window. The tests import this file as `vscode`. */

export class Position {
  constructor(
    readonly line: number,
    readonly character: number,
  ) {}
}

export class Range {
  readonly start: Position;
  readonly end: Position;

  constructor(...places: [Position, Position] | [number, number, number, number]) {
    if (places.length === 2) [this.start, this.end] = places;
    else {
      this.start = new Position(places[0], places[1]);
      this.end = new Position(places[2], places[3]);
    }
  }
}

export class Uri {
  private constructor(readonly url: URL) {}
  static parse = (text: string): Uri => new Uri(new URL(text));
  static file = (path: string): Uri => new Uri(pathToFileURL(path));
  static joinPath = ({ url }: Uri, ...parts: string[]): Uri =>
    new Uri(new URL(parts.join("/"), url.href.replace(/\/?$/, "/")));
  get scheme(): string {
    return this.url.protocol.slice(0, -1);
  }
  get path(): string {
    return this.url.pathname;
  }
  get fsPath(): string {
    return fileURLToPath(this.url);
  }
  toString(): string {
    return this.url.href;
  }
}

export class CodeLens {
  constructor(
    readonly range: Range,
    readonly command?: vscode.Command,
  ) {}
}

export class Location {
  constructor(
    readonly uri: Uri,
    readonly range: Range,
  ) {}
}

export class TestMessage {
  location: Location | undefined;
  constructor(readonly message: string) {}
}

export class ThemeColor {
  constructor(readonly id: string) {}
}

export class Disposable {
  constructor(readonly dispose: () => void) {}
  static from = (...all: { dispose(): void }[]): Disposable =>
    new Disposable(() => {
      for (const each of all) each.dispose();
    });
}

export class ProcessExecution {
  constructor(
    readonly process: string,
    readonly args: string[],
    readonly options: object,
  ) {}
}

export class Task {
  constructor(
    readonly definition: object,
    readonly scope: unknown,
    readonly name: string,
    readonly source: string,
    readonly execution: ProcessExecution,
  ) {}
}

export const tasks = { executeTask: async (task: Task) => void fake.tasks.push(task) };
export const TaskScope = { Workspace: 2 };
export const ViewColumn = { One: 1, Beside: -2 };
export const TextEditorRevealType = { InCenterIfOutsideViewport: 2 };
export const TestRunProfileKind = { Run: 1 };

/** What a test sets and reads. */
export const fake = {
  files: new Map<string, string>(),
  tasks: [] as Task[],
  errors: [] as string[],
  /** The labels that the user ticks. Undefined cancels. */
  picks: undefined as string[] | undefined,
  changeTabs: (): void => {},
  editors: [] as unknown[],
  commands: new Map<string, (...args: never[]) => unknown>(),
  panel: undefined as { html: string; sent: unknown[]; receive(message: unknown): Promise<void> } | undefined,
  controller: undefined as FakeController | undefined,
};

const nothing = (): Disposable => new Disposable(() => {});

export const workspace = {
  fs: { readFile: async (uri: Uri) => new TextEncoder().encode(textAt(uri)) },
  findFiles: async () => [...fake.files.keys()].filter((uri) => uri.endsWith(".steps")).map(Uri.parse),
  openTextDocument: async (uri: Uri) => documentOf(uri),
  textDocuments: [] as object[],
  isTrusted: true,
  workspaceFolders: [{ uri: Uri.parse("file:///specs") }],
  getWorkspaceFolder: ({ scheme }: Uri) => (scheme === "file" ? { uri: Uri.parse("file:///specs") } : undefined),
  asRelativePath: (uri: Uri) => uri.toString().split("/").at(-1),
  createFileSystemWatcher: () => ({
    onDidCreate: nothing,
    onDidChange: nothing,
    onDidDelete: nothing,
    dispose: () => {},
  }),
  onDidOpenTextDocument: nothing,
  onDidChangeTextDocument: nothing,
};

export const window = {
  get visibleTextEditors() {
    return fake.editors;
  },
  onDidChangeVisibleTextEditors: (listener: () => void) => {
    fake.changeTabs = listener;
    return nothing();
  },
  createTextEditorDecorationType: (options: object) => ({ ...options, dispose: () => {} }),
  showErrorMessage: (message: string) => fake.errors.push(message),
  showQuickPick: async (items: { label: string }[]) =>
    fake.picks && items.filter(({ label }) => fake.picks?.includes(label)),
  registerWebviewPanelSerializer: nothing,
  createWebviewPanel: () => {
    const sent: unknown[] = [];
    let receive: (message: unknown) => Promise<void> = async () => {};
    const webview = {
      html: "",
      onDidReceiveMessage: (handler: typeof receive) => {
        receive = handler;
      },
      postMessage: async (message: unknown) => void sent.push(message),
    };
    fake.panel = {
      sent,
      receive: (message) => receive(message),
      get html() {
        return webview.html;
      },
    };
    return { webview, onDidDispose: nothing, reveal: () => {}, dispose: () => {} };
  },
};

export const commands = {
  executeCommand: async (name: string, ...args: never[]) => fake.commands.get(name)?.(...args),
};

interface Item {
  readonly id: string;
  readonly label: string;
  readonly uri: Uri;
  readonly children: Items;
}

class Items extends Map<string, Item> {
  add = (item: Item): void => void this.set(item.id, item);
  replace = (items: readonly Item[]): void => {
    this.clear();
    for (const item of items) this.add(item);
  };
}

class FakeController {
  readonly items = new Items();
  readonly outcomes: [outcome: string, label: string, messages?: unknown][] = [];
  run: ((request: object, token: object) => Promise<void>) | undefined;
  createTestItem = (id: string, label: string, uri: Uri): Item => ({ id, label, uri, children: new Items() });
  createRunProfile = (_label: string, _kind: number, run: FakeController["run"]): void => {
    this.run = run;
  };
  createTestRun = () => {
    const note =
      (outcome: string) =>
      ({ label }: Item, messages?: unknown): void =>
        void this.outcomes.push([outcome, label, ...(typeof messages === "object" ? [messages] : [])] as never);
    const silent = (): void => {};
    return {
      enqueued: silent,
      started: silent,
      end: silent,
      appendOutput: silent,
      passed: note("passed"),
      failed: note("failed"),
    };
  };
  dispose(): void {}
}

export const tests = {
  createTestController: () => {
    fake.controller = new FakeController();
    return fake.controller;
  },
};

function textAt(uri: Uri): string {
  const text = fake.files.get(uri.toString());
  if (text === undefined) throw new Error(`there is no ${uri}`);
  return text;
}

export function documentOf(uri: Uri) {
  const text = textAt(uri);
  const lines = text.split("\n");
  const lineAt = (line: number) => {
    const content = lines[line] ?? "";
    return { text: content, range: new Range(line, 0, line, content.length) };
  };
  return { uri, version: 1, lineCount: lines.length, getText: () => text, lineAt };
}
