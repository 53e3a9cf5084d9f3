import { createRequire } from "node:module";
import { formatDiagnostics } from "../core/report/diagnostics.js";
import type { SpecOptions } from "../node/compile-file.js";
import { infiniteGraph, tooManyNodes } from "../node/errors.js";
import { countCores } from "../node/free-memory.js";
import { NodeThreads } from "../node/search-threads.js";
import { MAX_LABELLED } from "../tools/pictures/graph-dots.js";
import { graphSlide } from "../tools/pictures/graph-slide.js";
import { graphSvg, type LayoutEngine } from "../tools/pictures/graph-svg.js";
import { excessForMermaid, graphDot, graphMermaid } from "../tools/pictures/graph-text.js";
import { finiteGraphOf } from "../tools/stepping/finite-graph.js";
import { type StateGraph, stateGraph } from "../tools/stepping/state-graph.js";
import { loadFile } from "./compile-file.js";
import { type ExitStatus, status } from "./exit-status.js";
import type { GraphFormat } from "./option-values.js";
import { Interrupt } from "./supervisor/interrupt.js";
import { termination } from "./supervisor/supervisor-messages.js";
import { styleFor, writeError, writeOut } from "./terminal.js";

export interface GraphCommand extends SpecOptions {
  readonly by?: readonly string[];
  readonly format: GraphFormat;
  readonly labels?: boolean | undefined;
  readonly maxNodes?: number | undefined;
  readonly workers?: number | undefined;
}

/** The most nodes by default, of a picture and of data. */
const MAX_NODES = { drawn: 300, data: 10_000 };

/** @throws CallError if the graph has too many nodes */
export async function runGraph(path: string, command: GraphCommand): Promise<ExitStatus> {
  // The main thread has ended the computation, and there is nothing to report.
  if (termination() !== undefined) return status.incomplete;
  const { model: written } = await loadFile(path, command);
  if (written === undefined) return status.wrong;
  const { model, growing, note } = await finiteGraphOf(written);
  if (model === undefined) throw infiniteGraph(growing);
  const { by = [], format } = command;
  if (command.labels === false && format !== "svg")
    writeError("warning: `--no-labels` has no effect without `--format svg`\n");
  const maxNodes = command.maxNodes ?? (format === "json" ? MAX_NODES.data : MAX_NODES.drawn);
  using interrupt = new Interrupt();
  using threads = new NodeThreads();
  const workers = command.workers ?? countCores();
  const options = { by, maxNodes, workers, threads, signal: interrupt.signal };
  const { graph, diagnostics } = await stateGraph(model, options);
  if (graph === undefined) {
    writeError(formatDiagnostics(diagnostics, undefined, styleFor(process.stderr)));
    return status.wrong;
  }
  if (interrupt.signal.aborted) {
    writeError("Interrupted: no graph was written.\n");
    return status.incomplete;
  }
  if (!graph.isComplete) throw tooManyNodes(maxNodes, by.length > 0, format !== "json");
  const text = formatGraph(graph, command);
  writeOut(text);
  if (note !== undefined) writeError(`${note}\n`);
  const excess = format === "mermaid" ? excessForMermaid(graph, text) : undefined;
  if (excess !== undefined)
    writeError(`warning: ${excess}\nhint: group states with \`--by\`, or use \`--format svg\`\n`);
  return status.done;
}

function formatGraph(graph: StateGraph, { format, labels }: GraphCommand): string {
  switch (format) {
    case "dot":
      return graphDot(graph);
    case "mermaid":
      return graphMermaid(graph);
    case "json":
      return `${JSON.stringify(graph, undefined, 2)}\n`;
    case "svg": {
      const dagre: LayoutEngine = createRequire(import.meta.url)("@dagrejs/dagre");
      const hasLabels = labels ?? (graph.by.length > 0 || graph.nodes.length <= MAX_LABELLED);
      return hasLabels ? graphSvg(graph, dagre) : graphSlide(graph, dagre);
    }
  }
}
