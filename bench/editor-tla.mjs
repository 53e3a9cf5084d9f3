// The time from a key to the errors of a TLA+ module of 2,000 lines, by the clock and through `everystep lsp`.
import { rewriteModule } from "everystep/tla";
import { startServer } from "./editor-server.mjs";
import { median } from "./rounds.mjs";

const LIMIT_MS = 300;
const uri = "file:///Edited.tla";

const repeat = (count, make) => Array.from({ length: count }, (_, index) => make(index)).join("\n");
const moduleOf = (body) =>
  `---- MODULE Edited ----\nEXTENDS Integers, Sequences, FiniteSets\nCONSTANT N\n${body}\n====\n`;

const action = (index) => `\\* Node n takes a message of round ${index}.
Take${index}(n) ==
  /\\ \\E m \\in sent :
       /\\ m.to = n /\\ m.round = ${index}
       /\\ LET later == {k \\in sent : k.round > m.round}
          IN sent' = IF Cardinality(later) > N THEN later ELSE sent \\ {m}
       /\\ log' = [log EXCEPT ![n] = Append(@, m)]
  /\\ count' = count + 1`;

const step = (index) => `  take${index}:
    with m \\in {k \\in sent : k.to = self} do
      if m.round > ${index} then
        log := Append(log, m);
      else
        count := count + 1;
      end if;
    end with;`;

const algorithm = (steps) =>
  moduleOf(`(* --algorithm Edited
variables sent = {}, count = 0;
process Node \\in 1..N
variables log = <<>>;
begin
${repeat(steps, step)}
end process;
end algorithm *)`);

export const modules = () => ({
  "TLA+": moduleOf(`VARIABLES sent, log, count\n${repeat(250, action)}`),
  PlusCal: algorithm(250),
  "PlusCal with its translation": rewriteModule(algorithm(110)).rewritten.module,
});

export async function measureTla() {
  const { server, client } = await startServer();
  let version = 0;
  await client.sendNotification("textDocument/didOpen", { textDocument: { uri, version, text: "" } });
  const change = (contentChange) =>
    new Promise((resolve) => {
      client.onNotification("textDocument/publishDiagnostics", (params) => {
        if (params.version === version) resolve(params.diagnostics.filter(({ severity }) => severity === 1));
      });
      const textDocument = { uri, version: ++version };
      void client.sendNotification("textDocument/didChange", { textDocument, contentChanges: [contentChange] });
    });
  console.log("| module | lines | median | slowest key |\n| --- | ---: | ---: | ---: |");
  for (const [name, text] of Object.entries(modules())) {
    const times = await type(change, text);
    const shown = [median(times), Math.max(...times)].map((time) => `${time.toFixed(0)} ms`);
    console.log(`| ${[name, text.split("\n").length - 1, ...shown].join(" | ")} |`);
    if (Math.max(...times) > LIMIT_MS) process.exitCode = 1;
  }
  server.kill();
}

/** Types a text that is by turns correct, without an operand, and with an unknown name. */
async function type(change, text) {
  if ((await change({ text })).length > 0) throw new Error("the module has an error");
  const lines = text.split("\n");
  const line = lines.findIndex((each, index) => index > 800 && each.includes("count + 1"));
  const times = [];
  let errors = [];
  for (const [index, key] of [..." + count * Len(log) - cuont"].entries()) {
    const start = { line, character: lines[line].indexOf("+ 1") + "+ 1".length + index };
    const sent = performance.now();
    errors = await change({ range: { start, end: start }, text: key });
    times.push(performance.now() - sent);
  }
  if (errors[0]?.range.start.line !== line) throw new Error("the unknown name was not reported");
  return times;
}
