/** A state of the reference engine. Only `values` decides its identity. */
export interface State {
  /** One value for each of `Spec.variables`. */
  readonly values: Int32Array;
  /** The number of states on the path by which it was found, for `TLCGet("level")`. */
  readonly level: number;
}
