/* The options of the translator. */

export interface PlusCalOptions {
  /** From `-wf`, `-sf`, `-wfNext` or `-nof`. */
  readonly fairness?: "wf" | "sf" | "wfNext" | "nof";
  readonly termination?: boolean;
  /** Adds the missing labels. */
  readonly label?: boolean;
  /** Adds the missing labels, and lists them. */
  readonly reportLabels?: boolean;
  readonly labelRoot?: string;
  readonly lineWidth?: number;
  readonly noDoneDisjunct?: boolean;
  readonly nocfg?: boolean;
  readonly version?: string;
}
