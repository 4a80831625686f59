// spectrace drive lock.spec -- node driver.js
const readline = require("node:readline");
const { Client, Server } = require("./lock.js");

let clients, server, disk, sent;
const sendFrom = (from) => (to, message) => sent.push({ from, to, message });

function perform(request) {
  switch (request.op) {
    case "reset":
      disk = new Map();
      server = new Server(sendFrom("Server"), disk);
      clients = new Map(request.sorts.Client.map((name) => [name, new Client(sendFrom(name))]));
      return;
    case "action": // Request or Release
      return clients.get(request.process)[request.name.toLowerCase()]();
    case "deliver":
      return (clients.get(request.to) ?? server).receive(request.from, request.message);
    case "crash":
      server = new Server(sendFrom("Server"), disk);
      return;
    default:
      throw new Error(`unknown request: ${request.op}`);
  }
}

async function answer(request) {
  if (request.op === "hello") return {};
  sent = [];
  try {
    await perform(request);
  } catch (error) {
    return { error: error.stack };
  }
  const phase = Object.fromEntries([...clients].map(([name, client]) => [name, client.phase]));
  return { state: { queue: server.queue, phase }, sent };
}

async function main() {
  for await (const line of readline.createInterface({ input: process.stdin })) {
    const request = JSON.parse(line);
    console.log(JSON.stringify({ id: request.id, ...(await answer(request)) }));
  }
}

main();
