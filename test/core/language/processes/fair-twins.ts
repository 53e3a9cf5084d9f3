import { Chance } from "../syntax/chance.js";

const BRANCHES = ["u", "v", "w"];
const GUARDS = ["true", "true", "true", "x != 1", "x < 2", "m[i]", "not m[i]"];
const EFFECTS = ["x := (x + 1) mod 3", "x := 0", "x := 2", "m[i] := not m[i]", "m[i] := true", "skip"];
const HEAD = "spec S\ntype T = symmetric 2\nvar x: 0..2 = 0\nvar m: T -> bool = [k in T: false]";

export const PROPERTIES = `
  property Leaves: always eventually x != 0
  property Returns: x == 2 ~> x != 2
  property Some: eventually (x != 0 or exists k in T: m[k])
  property Each: forall k in T: eventually m[k]
  property Moves: always eventually (x' != x or m' != m)`;

/** The same behaviours, with fairness for named branches and for separate actions. */
export interface Twins {
  readonly named: string;
  readonly separate: string;
}

/** The step at a label, through a branch. */
interface Case {
  readonly label: number;
  readonly branch: string;
}

export class TwinGrower extends Chance {
  /** Two choices in a row. The branches have no effect on control. Each call of the result has other fairness. */
  actions(): () => Twins {
    const [first, second] = [BRANCHES.map(() => this.#body()), [this.#body(), "skip"]];
    const cases = [0, 1].flatMap((label) => BRANCHES.map((branch) => ({ label, branch })));
    const whole = `action A(i in T) { ${eitherOf(first)} either p { ${second[0]} } or q { skip } }`;
    const actions = cases.map(
      (each, at) => `action ${nameOf(each)}(i in T) { ${first[at % 3]} ${second[each.label]} }`,
    );
    const parts = new Map(BRANCHES.map((name) => [`.${name}`, cases.filter(({ branch }) => branch === name)]));
    parts.set(".p", cases.slice(0, 3)).set(".q", cases.slice(3)).set("", cases);
    return () => this.#withFairness({ named: whole, separate: actions.join("\n") }, parts);
  }

  /** A label, then two calls. The branch `w` stays at its label. */
  process(): Twins {
    const [own, called] = [BRANCHES.map(() => this.#body()), BRANCHES.map(() => this.#body())];
    const crash = this.perhaps(() => `when ${this.of(GUARDS)}`);
    const named = `
      procedure f(i: T) { work: ${eitherOf(called.with(2, `${called[2]} goto work`))} }
      process A(i in T) {
        top: ${eitherOf(own.with(2, `${own[2]} goto top`))} f(i) f(i) goto top
        ${crash ? `on crash { ${crash} goto top }` : ""}
      }`;
    const cases = [0, 1, 2].flatMap((label) => BRANCHES.map((branch) => ({ label, branch })));
    const actions = cases.map((each, at) => {
      const body = (each.label === 0 ? own : called)[at % 3];
      const next = each.branch === "w" ? each.label : (each.label + 1) % 3;
      return `action ${nameOf(each)}(i in T) { when pc[i] == ${each.label} ${body} pc[i] := ${next} }`;
    });
    if (crash) actions.push(`action Crash(i in T) { ${crash} pc[i] := 0 }`);
    const parts = new Map([["", cases]]);
    for (const [path, labels] of Object.entries({ "": [0], ".f": [1, 2], ".f[1]": [1], ".f[2]": [2] })) {
      const within = cases.filter(({ label }) => labels.includes(label));
      parts.set(path === "" ? ".top" : path + this.of(["", ".work"]), within);
      for (const name of BRANCHES)
        parts.set(
          `${path}.${name}`,
          within.filter(({ branch }) => branch === name),
        );
    }
    return this.#withFairness({ named, separate: ["var pc: T -> 0..2 = [k in T: 0]", ...actions].join("\n") }, parts);
  }

  #body(): string {
    return `when ${this.of(GUARDS)} ${this.of(EFFECTS)}`;
  }

  #withFairness(steps: Twins, parts: ReadonlyMap<string, readonly Case[]>): Twins {
    const all = [steps, ...this.list(() => this.#fairness(parts), 1, Math.ceil(parts.size / 2))];
    const textOf = (key: keyof Twins): string => [HEAD, ...all.map((each) => each[key])].join("\n");
    return { named: textOf("named"), separate: textOf("separate") };
  }

  #fairness(parts: ReadonlyMap<string, readonly Case[]>): Twins {
    const head = `fairness ${this.of(["weak", "strong"])}(k in T):`;
    const condition = this.of(["", "", "", "when not m[k]", "when x' != x"]);
    const members = this.list(() => [this.of(["k", "k", "_"]), ...this.of([...parts])] as const, 1, 2);
    const named = members.map(([argument, path]) => `A(${argument})${path}`);
    const separate = members.flatMap(([argument, , cases]) => cases.map((each) => `${nameOf(each)}(${argument})`));
    return {
      named: `${head} ${named.join(" or ")} ${condition}`,
      separate: `${head} ${separate.join(" or ")} ${condition}`,
    };
  }
}

function nameOf({ label, branch }: Case): string {
  return `A${label}${branch}`;
}

function eitherOf(bodies: readonly string[]): string {
  return `either ${bodies.map((body, at) => `${BRANCHES[at]} { ${body} }`).join(" or ")}`;
}
