import type { Trace } from "everystep";
import type { ComponentChildren } from "preact";
import { useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import {
  drawNestedSets,
  formatNestedSetsSvg,
  SETS_HEIGHT,
  type SetColours,
} from "../../src/tools/pictures/nested-sets.js";
import type { StateSets as Sets } from "../../src/tools/stepping/state-sets.js";
import { render } from "../diagrams/space-time-shapes.jsx";
import { downloadFile, stemOf } from "../page/files/local-files.js";
import type { Session } from "../page/session/session.js";
import { useReply } from "../page/widgets/use-reply.js";
import { PALETTE } from "../palette.js";
import type { SpecInput } from "../types.js";
import "./induction.css";

interface StateSetsProps {
  readonly session: Session;
  readonly spec: SpecInput;
  /** Names of invariants of the spec. */
  readonly claims: readonly string[];
  readonly constants?: SpecInput["constants"] | undefined;
  /** The counterexample whose step becomes the arrow, if it has these constants. */
  readonly step?: Trace | undefined;
  /** Controls that choose the claims. */
  readonly children?: ComponentChildren;
}

const COLOURS: SetColours = { ...PALETTE, good: "var(--good)", weak: "var(--weak)" };
const MIN_WIDTH = 240;
const EXCUSES = {
  infinite: "No picture of the states: the types allow infinitely many.",
  "too large": "No picture of the states: there are too many.",
  "not evaluable": "No picture of the states: these invariants cannot be evaluated in all of them.",
} as const;

/** The reachable states inside those that satisfy some invariants, and a step that leaves them. */
export function StateSets({ session, spec, claims, constants, step, children }: StateSetsProps) {
  const request = { spec: { ...spec, constants: { ...spec.constants, ...constants } }, claims, step };
  const reply = useReply(
    (signal) => session.workers.stepper.call("stateSets", request, { signal }),
    [JSON.stringify(request)],
  );
  if (claims.length === 0) return null;
  const { sets, given = "" } = reply?.value ?? {};
  const excuse = typeof sets === "string" ? EXCUSES[sets] : reply?.error;
  return (
    <>
      {sets !== "infinite" && children}
      {typeof sets === "object" ? (
        <Picture sets={sets} given={given} file={spec.file} />
      ) : (
        <p class="state-sets muted" aria-busy={!reply} style={{ minHeight: reply ? 0 : SETS_HEIGHT }}>
          {excuse ?? "Counting states …"}
        </p>
      )}
    </>
  );
}

function Picture({ sets, given, file }: { readonly sets: Sets; readonly given: string; readonly file: string }) {
  const figure = useRef<HTMLElement>(null);
  const [width, setWidth] = useState(MIN_WIDTH);
  const [state, setState] = useState<string>();
  useLayoutEffect(() => {
    const measure = (): void => setWidth(Math.max(MIN_WIDTH, figure.current?.clientWidth ?? 0));
    measure();
    const observer = new ResizeObserver(measure);
    if (figure.current !== null) observer.observe(figure.current);
    return () => observer.disconnect();
  }, []);
  const { content, caption } = useMemo(() => {
    const drawn = drawNestedSets(sets, width, COLOURS);
    return { ...drawn, content: drawn.shapes.map(render) };
  }, [sets, width]);
  const point = ({ target }: PointerEvent): void => {
    if (target instanceof Element && target.matches(".dot")) setState(target.textContent ?? undefined);
  };
  const save = () => downloadFile(`${stemOf(file)}-states.svg`, formatNestedSetsSvg(sets));
  return (
    <figure class="state-sets" ref={figure}>
      <svg viewBox={`0 0 ${width} ${SETS_HEIGHT}`} role="img" aria-label="Sets of states" onPointerOver={point}>
        {content}
      </svg>
      <figcaption>
        <p>{given === "" ? caption : `With ${given}: ${caption}`}</p>
        <p class="muted">
          {state === undefined ? "Point at a dot to see its state." : <code>{state}</code>}{" "}
          <button type="button" class="link" onClick={save}>
            Save as SVG
          </button>
        </p>
      </figcaption>
    </figure>
  );
}
