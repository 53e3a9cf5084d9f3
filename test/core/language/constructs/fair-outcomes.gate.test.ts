import { expect, it } from "vitest";
import { byGroup } from "../../../support/remarks.js";
import { useSmallBatches } from "../../../support/small-batches.js";
import { checkWithBoth, statusesOf } from "../../../support/statuses.js";

/* `fairness strong: A when p'` is SF_vars(A /\ p') of TLA+. */

useSmallBatches();

const notify = (fairness: string, threads = "1..2", name = "Notify"): string => `spec ${name}
type Thread = ${threads}
var asleep: set of Thread = {}
action Sleep(t in Thread) { asleep := asleep union {t} }
action Wake { pick t in asleep { asleep := asleep \\ {t} } }
${fairness}
property Woken: forall t in Thread: t in asleep ~> t not in asleep
`;

const outcome = "fairness strong(t in Thread): Wake when t in asleep and t not in asleep'";
const whileAll = (strength: string): string =>
  `fairness weak: Sleep(_)  fairness ${strength}(t in Thread): Wake when asleep == Thread and t not in asleep'`;

it.each([
  [outcome, "holds"],
  ["fairness strong(t in Thread): Wake when t in asleep", "fails"],
  ["fairness strong(t in Thread): Wake when t not in asleep'", "holds"],
  ["fairness strong(t in Thread): Wake when t in asleep'", "fails"],
  [whileAll("weak"), "fails"],
  [whileAll("strong"), "holds"],
  ["fairness weak(t in Thread): Sleep(_) or Wake when t in asleep \\ asleep' and not taken Sleep(_)", "holds"],
])("%s", async (fairness, status) => {
  const [plain, reduced] = [
    await checkWithBoth(notify(fairness)),
    await checkWithBoth(notify(fairness, "symmetric 2")),
  ];
  expect([plain, reduced].map((each) => [statusesOf(each).Woken, each.counts.states])).toEqual([
    [status, 4],
    [status, 3],
  ]);
});

it.each(["1..2", "symmetric 2"])("a refinement has to keep the fairness for an outcome, with %s", async (threads) => {
  const status = async (fairness: string) => {
    const text = notify(`${fairness}\nrefines Abstract from "abstract.steps"`, threads);
    return statusesOf(await checkWithBoth(text, notify(outcome, threads, "Abstract"))).Abstract;
  };
  expect(await status("fairness strong: Wake")).toBe("fails");
  expect(await status("fairness weak(t in Thread): Wake when t in asleep \\ asleep'")).toBe("holds");
});

it("a step that leaves a constraint enables its group", async () => {
  const spec = (value: number) => `spec Edge
    var x: 0..3 = 0
    action Move { either { x := 1 - x } or { x := 2 } }
    constraint Low: x < 2
    fairness weak: Move when x' == ${value}
    property Leaves: eventually x >= 2`;
  expect(statusesOf(await checkWithBoth(spec(2))).Leaves).toBe("undecided");
  expect(statusesOf(await checkWithBoth(spec(3))).Leaves).toBe("fails");
});

it("a lasso names the values for which a group is fair", async () => {
  const { claims } = await checkWithBoth(notify(whileAll("weak")));
  const groups = claims.find(({ name }) => name === "Woken")?.trace?.loop?.fairness.slice(1);
  expect(groups?.map(({ name, treatment }) => `${name}: ${treatment}`)).toEqual([
    "Wake when asleep == Thread and t not in asleep' (t = 1): impossible",
    "Wake when asleep == Thread and t not in asleep' (t = 2): taken",
  ]);
});

it("a group whose steps all stutter is a finding", async () => {
  const { findings } = byGroup(await checkWithBoth(notify("fairness weak: Sleep(_) when asleep' == asleep")));
  expect(findings.map(({ code }) => code)).toEqual(["fair to nothing"]);
});

it("an error in the condition counts only on a step of the group that changes the state", async () => {
  const check = (condition: string) => checkWithBoth(notify(`${outcome}  fairness weak: Sleep(_) when ${condition}`));
  const faulty = await check("1 div (size(asleep') - 2) == 1");
  expect([statusesOf(faulty).Woken, faulty.faults[0]?.fault.kind]).toEqual(["undecided", "division"]);
  expect(statusesOf(await check("1 div size(asleep' \\ asleep) == 1")).Woken).toBe("holds");
});
