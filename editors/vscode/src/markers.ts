import { type Disposable, Position, Range, type TextDocument, ThemeColor, window } from "vscode";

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
    after: { margin: "0 0 0 1.5em", color: new ThemeColor("charts.blue"), fontWeight: "600" },
  });
  readonly #taken = window.createTextEditorDecorationType({
    backgroundColor: new ThemeColor("editor.stackFrameHighlightBackground"),
  });
  #shown: readonly [TextDocument, Marked] | undefined;
  /** An editor loses its decorations when another tab hides it. */
  readonly #tabs = window.onDidChangeVisibleTextEditors(() => this.#shown && this.show(...this.#shown));

  show(document: TextDocument, { positions, executed = [] }: Marked): void {
    this.#shown = [document, { positions, executed }];
    const lines = new Map<number, string[]>();
    for (const { line, process } of positions) lines.set(line - 1, [...(lines.get(line - 1) ?? []), process]);
    const processes = [...lines]
      .filter(([line]) => line < document.lineCount)
      .map(([line, names]) => {
        const { end } = document.lineAt(line).range;
        return { range: new Range(end, end), renderOptions: { after: { contentText: `◀ ${names.join(", ")}` } } };
      });
    const ranges = executed.map((each) => new Range(toPosition(document, each), toPosition(document, endOf(each))));
    for (const editor of window.visibleTextEditors) {
      if (editor.document !== document) continue;
      editor.setDecorations(this.#process, processes);
      editor.setDecorations(this.#taken, ranges);
    }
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
