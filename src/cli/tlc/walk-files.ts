import { writeOutput } from "../../node/files.js";
import { refuseOutput } from "../../node/outputs.js";
import type { Job } from "./load.js";
import { WALK } from "./outputs.js";
import { formatLabel, formatState } from "./traces.js";

/** Returns a function that writes each run of `-simulate file=` as a module. The workers' numbers take turns. */
export function walkWriter(job: Job, prefix: string): (path: readonly unknown[]) => void {
  const { view, flags } = job;
  const [initial] = view.actions();
  let count = 0;
  return (path) => {
    const name = `${prefix}_${count % flags.workers}_${Math.floor(count / flags.workers)}`;
    count += 1;
    const definitions = view.statesOfWalk(path).map((state, at) => {
      const label = formatLabel(job, state.action ?? initial);
      return `\\* ${label}\nSTATE_${at + 1} == \n${formatState(job, state)}\n\n\n`;
    });
    refuseOutput(name, WALK, job.inputs);
    writeOutput(name, `${"-".repeat(16)} MODULE ${name} ${"-".repeat(17)}\n${definitions.join("")}${"=".repeat(49)}\n`);
  };
}
