import { COST_ROW_BYTES, costColumns } from "../../speed/abi/abi.js";
import { profileImages } from "../engine/checked-machine.js";
import type { BranchVisitor } from "../engine/machine.js";
import type { Host } from "./host.js";

/** One in this many states is timed. A prime avoids aliasing. */
const INTERVAL = 13;

/** Returns a function that expands `now`, and adds the costs to the rows at an address (`costColumns`). */
export function profiled({ machine, views }: Host, visitor: BranchVisitor, rows: number): () => void {
  profileImages(machine);
  const clock = machine.transitions.length;
  const add = (row: number, column: keyof typeof costColumns, amount = 1): void => {
    const { doubles } = views;
    const at = (rows + row * COST_ROW_BYTES + costColumns[column]) / 8;
    doubles[at] = (doubles[at] as number) + amount;
  };
  let expanded = 0;
  let isTimed = false;
  let running = -1;
  let start = 0;
  const switchTo = (transition: number): void => {
    const time = performance.now();
    if (running >= 0) {
      add(running, "time", time - start);
      add(running, "timed");
    }
    running = transition;
    start = time;
  };
  const measuring: BranchVisitor = {
    begin: (transition) => {
      add(transition, "tried");
      if (isTimed && transition !== running) switchTo(transition);
    },
    state: (transition) => {
      add(transition, "taken");
      return visitor.state(transition);
    },
    fault: visitor.fault,
  };
  return () => {
    // The first state pays for compiling the actions.
    isTimed = expanded++ % INTERVAL === 1;
    add(clock, "tried");
    if (isTimed) add(clock, "timed");
    machine.successors(measuring);
    if (isTimed) switchTo(-1);
  };
}
