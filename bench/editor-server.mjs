// The time from a keystroke to the answer of `everystep lsp`, with and without a running check. Each keystroke also
// goes to a language service in this process. The times are medians by the clock, so they need a quiet machine.
import { spawn } from "node:child_process";
import { setTimeout as delay } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { createLanguageService } from "everystep";
import { createProtocolConnection } from "vscode-languageserver-protocol/node";
import { median } from "./rounds.mjs";

const uri = "file:///edited.steps";
const methods = { highlighting: "textDocument/semanticTokens/full", completion: "textDocument/completion" };

/** A spec whose check takes longer than the measurement. */
const large = {
  uri: "untitled:large.steps",
  text: `spec Large
var n: 1..12 -> 0..9 = [i in 1..12: 0]
action A(i in 1..12) { n[i] := (n[i] + 1) mod 10 }
invariant Small: n[1] < 10`,
};

export async function startServer() {
  const main = fileURLToPath(new URL("../dist/cli/main.js", import.meta.url));
  const server = spawn(process.execPath, [main, "lsp"], { stdio: ["pipe", "pipe", "inherit"] });
  const client = createProtocolConnection(server.stdout, server.stdin);
  client.listen();
  const capabilities = { textDocument: { completion: { completionItem: { snippetSupport: true } } } };
  await client.sendRequest("initialize", { processId: process.pid, rootUri: null, capabilities });
  return { server, client };
}

export async function measureServer(texts, places, requests) {
  const { server, client } = await startServer();
  for (const each of [large, { uri, text: "" }])
    await client.sendNotification("textDocument/didOpen", { textDocument: { ...each, version: 0 } });
  const execute = (command) => client.sendRequest("workspace/executeCommand", { command, arguments: [large.uri] });
  const type = typist(client, requests);
  const table = async (check) => {
    for (const text of texts) {
      for (const request of Object.keys(requests)) {
        const times = await measure(type, text, places(text, 12), request);
        console.log(`| ${[check, text.split("\n").length - 1, request, ...times].join(" | ")} |`);
      }
    }
  };
  console.log("| check | lines | answer | service | server | difference |\n| --- | ---: | --- | ---: | ---: | ---: |");
  await table("none");
  const check = execute("everystep.check");
  await delay(2000);
  await table("running");
  await execute("everystep.cancel");
  const report = await check;
  server.kill();
  if (report.kind === "invalid") throw new Error(report.message);
  console.log(`\nThe check: ${report.text ?? report.kind}`);
}

/** Returns a function that makes a change, and returns the milliseconds of the service and of the server. */
function typist(client, requests) {
  const service = createLanguageService();
  service.open(uri, "");
  let version = 0;
  return async (change, request) => {
    const position = change.range?.start;
    const textDocument = { uri, version: ++version };
    const published = new Promise((resolve) =>
      client.onNotification("textDocument/publishDiagnostics", (params) => params.version === version && resolve()),
    );
    const sent = performance.now();
    void client.sendNotification("textDocument/didChange", { textDocument, contentChanges: [change] });
    await (request in methods ? client.sendRequest(methods[request], { textDocument, position }) : published);
    const remote = performance.now() - sent;
    await published;
    const begun = performance.now();
    service.change(uri, [change]);
    requests[request](service, position);
    const local = performance.now() - begun;
    service.diagnostics(uri);
    return [local, remote, remote - local];
  };
}

async function measure(type, text, offsets, request) {
  await type({ text }, "diagnostics");
  const times = [];
  for (const offset of offsets) {
    const lines = text.slice(0, offset).split("\n");
    const start = { line: lines.length - 1, character: lines.at(-1).length };
    for (const space of "    ") times.push(await type({ range: { start, end: start }, text: space }, request));
  }
  const warm = times.slice(times.length / 4);
  return [0, 1, 2].map((column) => `${median(warm.map((each) => each[column])).toFixed(1)} ms`);
}
