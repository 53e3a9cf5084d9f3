import { useEffect, useMemo, useRef, useState } from "preact/hooks";
import type { Walk } from "../types.js";

/** For so long, a step forward shows the last state before the step that fails in it. */
const PAUSE_MS = 1500;

/**
 * A step that fails leads to no state, so the last position of its walk has two frames. Returns true for the first of
 * them, and a function that changes to the other one.
 */
export function useBeforeFailure(walk: Walk, position: number): readonly [boolean, () => void] {
  const last = useRef({ walk, position });
  const visit = useMemo(() => {
    const isStepped = last.current.walk === walk && last.current.position === position - 1;
    last.current = { walk, position };
    return { isStepped: isStepped && position === walk.steps.length };
  }, [walk, position]);
  const [choice, choose] = useState({ visit: {}, isBefore: false });
  const isChosen = choice.visit === visit;
  const isBefore = isChosen ? choice.isBefore : visit.isStepped;
  useEffect(() => {
    if (isChosen || !isBefore) return;
    const timer = setTimeout(() => choose({ visit, isBefore: false }), PAUSE_MS);
    return () => clearTimeout(timer);
  }, [visit, isChosen]);
  return [isBefore, () => choose({ visit, isBefore: !isBefore })];
}
