import { Random } from "../../../../src/speed/search/walk/random-walk.js";

/** How to write a number of 0..2 as a message, and how to read it. `node` is a member of `N`. */
const MESSAGES: readonly {
  readonly type: string;
  write(value: string, node: string): string;
  read(message: string): string;
}[] = [
  { type: "0..2", write: (value) => value, read: (message) => message },
  { type: "int", write: (value) => value, read: (message) => message },
  { type: "1..1", write: () => "1", read: (message) => message },
  { type: "{a: int, b: int, c: int}", write: (value) => `{a: 1, b: ${value}, c: 9}`, read: (each) => `${each}.b` },
  { type: "(set of 0..2)", write: (value) => `{${value}}`, read: (message) => `min(${message})` },
  { type: "(seq of 0..2)", write: (value) => `[${value}]`, read: (message) => `head(${message})` },
  { type: "{f: N, v: 0..2}", write: (value, node) => `{f: ${node}, v: ${value}}`, read: (each) => `${each}.v` },
];

interface Channel {
  readonly name: string;
  readonly keys: number;
  readonly message: (typeof MESSAGES)[number];
}

interface Scope {
  readonly nodes: readonly string[];
  readonly values: readonly string[];
  readonly labels?: readonly string[];
}

const START: Scope = { nodes: ["n"], values: [] };

/** Returns a small spec with channels, and with most constructs that the search by events has to know. */
export function randomSpec(seed: number): string {
  return new Writer(new Random(7919 * seed)).spec();
}

class Writer {
  #names = 0;
  readonly #channels: readonly Channel[];

  constructor(readonly random: Random) {
    this.#channels = Array.from({ length: 1 + random.below(3) }, (_, at) => ({
      name: `c${at}`,
      keys: this.#one(0, 0, 1, 1, 2),
      message: this.#one(...MESSAGES),
    }));
  }

  spec(): string {
    const hasCopies = this.#percent(35);
    const actions = Array.from({ length: 1 + this.random.below(3) }, (_, at) => `S${at}`);
    return [
      "spec Random",
      `type N = ${this.#one("symmetric 2", "symmetric 2", "symmetric 3", "1..2", "1..2")}`,
      `var x: 0..2 = 0  var y: ${this.#one("0..2", "int", "0..")} = 0  var z: N -> 0..2 = [_: 0]`,
      this.#percent(30) && "var pad: 1..7 -> int = [_: 3]",
      ...this.#channels.map((channel) => this.#declare(channel, hasCopies)),
      `def isIdle(w: N) = ${this.#anyMailbox({ nodes: ["w"], values: [] })} == []`,
      this.#percent(30) && `init { pick n in N { ${this.#send(START)} } }`,
      `action Go(n in N) { ${this.#send(START)}  ${this.#block(START, 2)} }`,
      ...actions.map((name) => `action ${name}(n in N) { ${this.#block(START, 0)} }`),
      this.#percent(50) && this.#process(),
      this.#percent(60) && `invariant I: forall n in N: ${this.#isOther()} or ${this.#isOther()} or ${this.#ofState()}`,
      this.#percent(30) && `step invariant T: forall n in N: ${this.#isOther()} or ${this.#ofStep()}`,
      this.#percent(25) && `constraint C: forall n in N: ${this.#isOther()} or ${this.#ofState()}`,
      this.#percent(40) && `reachable R: exists n in N: not (${this.#isOther()} or ${this.#ofState()})`,
      "done when true",
    ]
      .filter(Boolean)
      .join("\n");
  }

  #declare({ name, keys, message }: Channel, hasCopies: boolean): string {
    const max = this.#percent(20) ? ` max ${this.#one(1, 2, 3, 40, 3000)}` : "";
    const words = [
      this.#percent(15) && "fifo",
      this.#percent(45) && this.#one("lossy", "fair lossy"),
      hasCopies && this.#percent(60) && "duplicating",
    ];
    const head = `channel ${name}${["", ": N", ": (N, N)"][keys]} of ${message.type}${max}`;
    return [head, ...words.filter(Boolean)].join(", ");
  }

  #process(): string {
    const scope = { ...START, labels: ["l0", "l1"] };
    const hasCall = this.#percent(40);
    return [
      hasCall ? `procedure f(n: N) { inner: ${this.#block(START, 1)} }` : "",
      "process P(n in N) {",
      ...scope.labels.map((label) => `  ${label}: ${this.#block(scope, 0)}`),
      hasCall ? "  l2: f(n)\n  l3: goto l0" : this.#one("  goto l0", ""),
      this.#percent(30) ? `  on crash { ${this.#block(START, 1)}  goto l0 }` : "",
      "}",
    ].join("\n");
  }

  #block(outer: Scope, depth: number): string {
    let scope = outer;
    const statements: string[] = [];
    for (let left = 1 + this.random.below(3); left > 0; left--) {
      if (!this.#percent(22)) {
        statements.push(this.#statement(scope, depth));
        continue;
      }
      const channel = this.#one(...this.#channels);
      const name = this.#name();
      statements.push(`receive ${name} from ${this.#mailbox(channel, scope)}`);
      const nodes = channel.message.type.startsWith("{f") ? [...scope.nodes, `${name}.f`] : scope.nodes;
      scope = { ...scope, nodes, values: [...scope.values, channel.message.read(name)] };
    }
    return statements.join("  ");
  }

  #statement(scope: Scope, depth: number): string {
    const name = this.#name();
    const value = () => this.#value(scope);
    const test = () => this.#condition(scope);
    const inner = (own = scope) => `{ ${this.#block(own, depth + 1)} }`;
    const assign = () => `${this.#one("x", "y", "z[n]")} := (${value()} + ${this.#one("1", value())}) mod 3`;
    const simple = [assign, assign, () => this.#send(scope), () => this.#send(scope)];
    const guard = () => (this.#percent(6) ? `assert ${test()} or ${test()}` : `when ${test()}`);
    const nested = [
      () => `if ${test()} ${inner()} else ${inner()}`,
      () => `either ${inner()} or ${inner()}`,
      () => `pick ${name} in N ${inner({ ...scope, nodes: [...scope.nodes, name] })}`,
      () => `for ${name} in N { ${this.#send({ ...scope, nodes: [name] })} }`,
      () => `for ${name} in 0..1 { ${this.#block({ ...scope, labels: [] }, depth + 1)}  if ${test()} { break } }`,
      ...(scope.labels ?? []).map((label) => () => `if ${test()} { goto ${label} }`),
    ];
    return this.#one(...simple, guard, ...(depth > 1 ? [] : nested))();
  }

  #send(scope: Scope): string {
    const channel = this.#one(...this.#channels);
    const message = channel.message.write(this.#value(scope), this.#one(...scope.nodes));
    return `send ${message} to ${this.#mailbox(channel, scope)}`;
  }

  #condition(scope: Scope): string {
    const mailbox = this.#anyMailbox(scope);
    if (this.#percent(6)) return this.#one(`${mailbox} == []`, `len(${mailbox}) < 2`, "isIdle(n)");
    return `${this.#value(scope)} ${this.#one("==", "!=", "<", "<=")} ${this.#value(scope)}`;
  }

  #ofState(): string {
    const box = this.#anyMailbox(START);
    const ofMailbox = [`${box} == []`, `${box} != []`, `len(${box}) < 2`, `len(${box}) != 1`, "isIdle(n)"];
    const ofMessages = [`(forall m in range(${box}): x == 0)`, `(exists m in range(${box}): true)`];
    return this.#one(this.#isOther(), this.#isOther(), "not enabled S0(n)", ...ofMailbox, ...ofMessages);
  }

  #ofStep(): string {
    const box = this.#anyMailbox(START);
    const ofSteps = ["not enabled S0(n)", "not taken S0(n)"];
    return this.#one("x' >= x", "y' != 0 or y == 0", "x' != x", `len(${box}') >= len(${box})`, ...ofSteps);
  }

  #isOther(): string {
    return `${this.#one("x", "y", "z[n]")} != ${this.#one(1, 2)}`;
  }

  #value({ nodes, values }: Scope): string {
    return this.#one("0", "1", "2", "x", "y", `z[${this.#one(...nodes)}]`, ...values, ...values);
  }

  #anyMailbox(scope: Scope): string {
    return this.#mailbox(this.#one(...this.#channels), scope);
  }

  #mailbox({ name, keys }: Channel, { nodes }: Scope): string {
    return keys === 0 ? name : `${name}[${Array.from({ length: keys }, () => this.#one(...nodes)).join(", ")}]`;
  }

  #name(): string {
    return `v${++this.#names}`;
  }

  #percent(chance: number): boolean {
    return this.random.below(100) < chance;
  }

  #one<T>(...all: readonly T[]): T {
    return all[this.random.below(all.length)] as T;
  }
}
