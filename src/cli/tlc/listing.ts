import type { ViolationListener } from "../../check/listing-search.js";
import type { TlcTrace } from "../../features/assembly/languages.js";
import { printFailure, violationOf } from "./failures.js";
import type { Job } from "./load.js";

/** Prints the violations that `-continue` passes. */
export class Listing implements ViolationListener {
  hasPrintedInitial = false;
  lastTrace: TlcTrace | undefined;

  constructor(
    private readonly job: Job,
    private readonly printInitial: ViolationListener["onInitial"],
  ) {}

  onInitial(generated: number, distinct: number): void {
    this.hasPrintedInitial = true;
    this.printInitial(generated, distinct);
  }

  onViolation(claim: number, path: readonly unknown[]): boolean {
    const { job } = this;
    const failure = violationOf(job, claim, path.length === 1);
    if (!failure.isPassable) return false;
    this.lastTrace = job.view.traceOfPath(path);
    job.out.together(() => printFailure(job, failure, this.lastTrace));
    return true;
  }
}
