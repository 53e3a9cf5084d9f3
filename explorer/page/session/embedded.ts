import { effect } from "@preact/signals";
import type { CheckResult, Trace } from "everystep";
import { Source } from "../../../src/core/base/source.js";
import { textOf } from "../../spec-texts.js";
import type { SpecInput } from "../../types.js";
import type { Session } from "./session.js";

/*
 * Lets another page show the explorer beside its own editor: in a webview of VS Code, or in a frame whose address ends
 * in `?embedded`. The editor of the explorer is hidden. `dist/site.html` is the whole page in one document: it needs no
 * server, and has a content security policy.
 *
 *   explorer → host   { type: "everystep:ready" }
 *   host → explorer   { type: "everystep:open", text, path, model?, constants?, files?, trace?, check?, result? }
 *                     { type: "everystep:cancel" }
 *   explorer → host   { type: "everystep:positions",
 *                       positions: [{ process, line, column, endLine, endColumn }], taken?, executed?, file? }
 *                     { type: "everystep:line", line }
 *
 * The host sends `open` after `ready`, and again when the text has changed. The explorer checks the spec, and shows the
 * trace or, without one, the first failure. `trace` is one that `everystep check --format json` writes, or one of the
 * library. `files` has the texts of other files, by path. `positions` has the label of each process in the state that
 * is shown, and `taken` the statements of the step that led there. `line` asks the host to show an error in the text; 0
 * only moves the focus there. `executed` has the parts of the text that ran in the step.
 * Lines and columns count from 1, as in the JSON output.
 *
 * A host that runs a check itself stops that of the explorer with `cancel`, and opens texts with `check: false`.
 * Its `result` replaces the check. `file` names the TLA+ module that has the positions, unless that is the main one.
 */

interface Host {
  postMessage(message: unknown): void;
}

declare const acquireVsCodeApi: (() => Host) | undefined;

/** True if another page shows this one beside its own editor. */
export const isEmbedded = typeof acquireVsCodeApi === "function" || location.search === "?embedded";

interface Open extends Pick<SpecInput, "text" | "files"> {
  readonly type: "everystep:open";
  readonly path: string;
  readonly model?: string;
  readonly constants?: SpecInput["constants"];
  readonly check?: boolean;
  readonly result?: CheckResult;
  readonly trace?: Trace | NamedTrace;
}

/** A trace as in the JSON output: each state has its values by name. */
interface NamedTrace extends Omit<Trace, "states"> {
  readonly states: readonly (Omit<Trace["states"][number], "values"> & {
    readonly values: Readonly<Record<string, Trace["states"][number]["values"][number]>>;
  })[];
}

/** Opens the specs that the host sends, and reports the positions of their processes. */
export function followHost(session: Session): void {
  const host = hostOf();
  const send = (type: string, content: object = {}): void =>
    host.postMessage({ type: `everystep:${type}`, ...content });
  addEventListener("message", ({ data }: MessageEvent<unknown>) => {
    if (typeOf(data) === "everystep:cancel") session.cancel();
    if (!isOpen(data)) return;
    const { text, path: file, model, constants = {}, files, trace, result } = data;
    const spec: SpecInput = { file, text, model, constants, files };
    session
      .open(spec, { walk: trace && withLists(trace), result, isUnchecked: data.check === false })
      .catch(session.reportError);
  });
  effect(() => {
    const shown = session.shown.value;
    if (shown === undefined) return;
    const file = shown.view.takenIn;
    const source = new Source("", textOf(shown.spec, file ?? shown.spec.file));
    const placed = ({ start, end }: { readonly start: number; readonly end: number }) => {
      const [from, to] = [source.position(start), source.position(end)];
      return { line: from.line, column: from.column, endLine: to.line, endColumn: to.column };
    };
    const { markers, executed, read, takenIn } = shown.view;
    const taken = takenIn === file ? shown.view.taken : undefined;
    const positions = markers.map(({ process, ...range }) => ({ process, ...placed(range) }));
    send("positions", {
      positions,
      taken: taken && placed(taken),
      executed: taken && [...executed, ...read].map(placed),
      file,
    });
  });
  effect(() => {
    const requested = session.line.value;
    if (requested !== undefined) send("line", requested);
  });
  send("ready");
}

/** VS Code sets its theme as a class of the body. */
function followTheme(): void {
  const { body, documentElement: root } = document;
  const read = (): void => {
    root.dataset.theme = /\bvscode-(light|high-contrast-light)\b/.test(body.className) ? "light" : "dark";
  };
  new MutationObserver(read).observe(body, { attributeFilter: ["class"] });
  read();
}

function hostOf(): Host {
  if (typeof acquireVsCodeApi === "function") {
    followTheme();
    return acquireVsCodeApi();
  }
  // Any origin may receive positions: they refer to a text that the host sent.
  return { postMessage: (message) => parent.postMessage(message, "*") };
}

function isOpen(data: unknown): data is Open {
  return typeOf(data) === "everystep:open";
}

function typeOf(data: unknown): unknown {
  return typeof data === "object" && data !== null && "type" in data ? data.type : undefined;
}

function isList<Item>(value: readonly Item[] | Readonly<Record<string, Item>>): value is readonly Item[] {
  return Array.isArray(value);
}

function withLists(trace: Trace | NamedTrace): Trace {
  const names = trace.variables.map(({ name }) => name);
  const states = trace.states.map(({ values, ...state }) => ({
    ...state,
    values: isList(values) ? values : names.map((name) => values[name] ?? null),
  }));
  return { ...trace, states };
}
