import { type Disposable, Position, Range, type TextDocument, TextEditorRevealType, ThemeColor, window } from "vscode";

/** A place in the text. Lines and columns count from 1, and columns count code points. */
interface Place {
  readonly line: number;
  readonly column: number;
}

interface Extent extends Place {
  readonly endLine: number;
  readonly endColumn: number;
}

/** Where the processes are, and the statements that ran in the latest step. */
export interface Marked {
  readonly positions: readonly (Extent & { readonly process: string })[];
  readonly executed?: readonly Extent[] | undefined;
}

/** Marks the processes of the explorer in the text of the spec. */
export class Markers implements Disposable {
  readonly #process = window.createTextEditorDecorationType({
    before: { margin: "0 0.5em 0 0", color: new ThemeColor("charts.blue"), fontWeight: "600" },
  });
  readonly #taken = window.createTextEditorDecorationType({
    backgroundColor: new ThemeColor("editor.stackFrameHighlightBackground"),
  });
  #shown: readonly [TextDocument, Marked] | undefined;
  /** An editor loses its decorations when another tab hides it. */
  readonly #tabs = window.onDidChangeVisibleTextEditors(() => this.#shown && this.show(...this.#shown));

  show(document: TextDocument, { positions, executed = [] }: Marked): void {
    this.#shown = [document, { positions, executed }];
    const labels = new Map(positions.map((place) => [`${place.line}:${place.column}`, place]));
    const processes = [...labels.values()]
      .filter(({ line }) => line <= document.lineCount)
      .map((label) => {
        const here = positions.filter(({ line, column }) => line === label.line && column === label.column);
        const contentText = `${here.map(({ process }) => process).join(", ")} ▶`;
        const start = toPosition(document, label);
        return { range: new Range(start, start), renderOptions: { before: { contentText } } };
      });
    const ranges = executed.map((each) => new Range(toPosition(document, each), toPosition(document, endOf(each))));
    for (const editor of window.visibleTextEditors) {
      editor.setDecorations(this.#process, editor.document === document ? processes : []);
      editor.setDecorations(this.#taken, editor.document === document ? ranges : []);
    }
  }

  /** Scrolls to the latest step or, in an initial state, to the first process. */
  reveal(): void {
    if (this.#shown === undefined) return;
    const [document, { positions, executed }] = this.#shown;
    const place = executed?.[0] ?? positions[0];
    if (place === undefined) return;
    const start = toPosition(document, { line: place.line, column: 1 });
    const editor = window.visibleTextEditors.find((each) => each.document === document);
    editor?.revealRange(new Range(start, start), TextEditorRevealType.InCenterIfOutsideViewport);
  }

  clear(): void {
    this.#shown = undefined;
    for (const editor of window.visibleTextEditors) {
      editor.setDecorations(this.#process, []);
      editor.setDecorations(this.#taken, []);
    }
  }

  dispose(): void {
    this.#tabs.dispose();
    this.#process.dispose();
    this.#taken.dispose();
  }
}

function endOf({ endLine, endColumn }: Extent): Place {
  return { line: endLine, column: endColumn };
}

/** Converts a place to a position of VS Code, which counts from 0 and in UTF-16 code units. */
export function toPosition(document: TextDocument, { line, column }: Place): Position {
  const index = Math.min(line, document.lineCount) - 1;
  const before = [...document.lineAt(index).text].slice(0, column - 1).join("");
  return new Position(index, before.length);
}
