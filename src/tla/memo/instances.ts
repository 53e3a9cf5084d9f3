import type { Value } from "../values/index.js";
import { Edges, TARGET } from "./edges.js";
import { NEVER, type Probe } from "./probes.js";
import type { Input, ValueSite } from "./site.js";

/** The site of an expression, with a value for each of its inputs. */
export class Instance {
  /** The root of its own tree. */
  root = 0;
  /**
   * Its value if that needs no read, or else `UNSET`. It is decided at the first use inside another site, so that all
   * logs of that site agree. Until then it is `NEVER`.
   */
  constant: Value = NEVER;
  readonly inputs: Input[] = [];
  /** If the site reaches several variables: their values when the last answer was found. */
  readonly seen: Value[] = [];

  constructor(readonly site: ValueSite) {
    // The arrays of `map` have several shapes in V8.
    for (const { value } of site.inputs) this.inputs.push({ value });
    if (site.variables.length > 1) while (this.seen.length < site.variables.length) this.seen.push(NEVER);
  }
}

/** Finds the probe of an instance by the values in the inputs of its site. */
export class Instances {
  /** Leads from the number of a site to an index into `#probes`. Inner nodes are negative. */
  readonly #edges: Edges;
  readonly #probes: Probe[] = [];
  #inner = 0;

  constructor(maxBytes: number) {
    this.#edges = new Edges(maxBytes);
  }

  get isFull(): boolean {
    return this.#edges.isFull;
  }

  find(site: ValueSite): Probe | undefined {
    const { inputs } = site;
    if (inputs.length === 0) return site.only;
    const edges = this.#edges;
    let node = site.number;
    for (let index = 0; index < inputs.length; index++) {
      const at = edges.find(node, (inputs[index] as Input).value);
      if (at < 0) return undefined;
      node = edges.table[at + TARGET] as number;
    }
    return this.#probes[node];
  }

  /** Makes a new probe stand for the site with the values in its inputs. */
  add(site: ValueSite, probe: Probe): Probe {
    const edges = this.#edges;
    const { inputs, variables } = site;
    probe.instance = new Instance(site);
    if (variables.length === 1) probe.dependOn(variables[0] as Probe);
    site.instances += 1;
    if (inputs.length === 0) site.only = probe;
    let node = site.number;
    for (const [index, { value }] of inputs.entries()) {
      const at = edges.find(node, value);
      if (at < 0) edges.add(node, value, index === inputs.length - 1 ? this.#probes.push(probe) - 1 : --this.#inner);
      node = edges.table[edges.find(node, value) + TARGET] as number;
    }
    return probe;
  }
}
