import { createConnection, ProposedFeatures } from "vscode-languageserver/node";
import { Lifecycle } from "./lifecycle.js";
import { serve } from "./server.js";

const connection = createConnection(ProposedFeatures.all, process.stdin, process.stdout, {
  messageStrategy: new Lifecycle(),
});
connection.onRequest(Lifecycle.refusal, Lifecycle.refuse);
serve(connection);
connection.listen();
