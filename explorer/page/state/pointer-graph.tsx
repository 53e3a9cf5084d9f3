import { signal } from "@preact/signals";
import { useEffect, useMemo } from "preact/hooks";
import type { Graph } from "../../../src/check/report/state-tables/blocks.js";
import { type Dagre, LINE_HEIGHT, layOutGraph, reservedHeightOf } from "../../../src/tools/pictures/pointer-graph.js";

const dagre = signal<Dagre | undefined>(undefined);

/** A picture is scaled down to fit, but not below this share of its size. Then it scrolls. */
const MIN_SCALE = 0.7;
const TITLE_REM = 1.5;

/** Draws pointers between nodes. The table of the same variables is its text alternative. */
export function PointerGraph({ graph }: { readonly graph: Graph }) {
  useEffect(() => {
    // The types of dagre omit the fields that a layout adds. If it does not load, the tables remain.
    import("@dagrejs/dagre").then(
      (module) => (dagre.value = module.default as unknown as Dagre),
      () => {},
    );
  }, []);
  const engine = dagre.value;
  const picture = useMemo(() => engine && layOutGraph(graph, engine), [engine, JSON.stringify(graph)]);
  const arrows = graph.edges.map(({ from, to }) => `${from} to ${to}`).join(", ");
  return (
    <div class="content" style={{ minHeight: `${TITLE_REM + reservedHeightOf(graph) / 16}rem` }}>
      <p class="title">
        {graph.name}{" "}
        <span class="faint">{graph.nodes.length === 0 ? "no arrows" : graph.legend && `with ${graph.legend}`}</span>
      </p>
      {picture !== undefined && graph.nodes.length > 0 && (
        // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard has to scroll a wide picture
        <div class="scroll" tabIndex={0}>
          <svg
            class="pointers"
            role="img"
            aria-label={`Graph of ${graph.name}: ${arrows || "no arrows"}`}
            viewBox={`0 0 ${picture.width} ${picture.height}`}
            style={{ width: `clamp(${(MIN_SCALE * picture.width) / 16}rem, 100%, ${picture.width / 16}rem)` }}
          >
            {picture.edges.map(({ edge, path, head, label }, at) => (
              <g key={at} class={`arrow${edge.isAdded ? " added" : ""}${edge.part > 0 ? " other" : ""}`}>
                <path d={path} />
                <polygon points={head} />
                {edge.label !== "" && <text {...label}>{edge.label}</text>}
              </g>
            ))}
            {picture.nodes.map(({ x, y, width, height, lines }, at) => (
              <g key={at} class="box">
                <rect
                  x={x - width / 2}
                  y={y - height / 2}
                  width={width}
                  height={height}
                  rx={lines.length > 1 ? 4 : 11}
                />
                {lines.map(({ text, old }, line) => (
                  <text
                    key={line}
                    x={x}
                    y={y + (line - (lines.length - 1) / 2) * LINE_HEIGHT}
                    class={old !== undefined ? "new" : line === 0 && lines.length > 1 ? "key" : ""}
                  >
                    {text}
                  </text>
                ))}
              </g>
            ))}
          </svg>
        </div>
      )}
    </div>
  );
}
