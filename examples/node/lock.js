// The code under test: a lock server and its client. `send(to, message)` is the network.

class Server {
  constructor(send, disk) {
    this.send = send;
    this.disk = disk;
    this.queue = JSON.parse(disk.get("queue") ?? "[]");
  }

  receive(sender, message) {
    const owner = this.queue[0];
    if (message.type === "Ask") this.queue.push(sender);
    if (message.type === "Done") this.queue.shift();
    this.disk.set("queue", JSON.stringify(this.queue));
    if (this.queue.length > 0 && this.queue[0] !== owner) {
      this.send(this.queue[0], { type: "Grant" });
    }
  }
}

class Client {
  constructor(send) {
    this.send = send;
    this.phase = "idle";
  }

  request() {
    this.phase = "waiting";
    this.send("Server", { type: "Ask" });
  }

  release() {
    this.phase = "idle";
    this.send("Server", { type: "Done" });
  }

  receive() {
    this.phase = "holding";
  }
}

module.exports = { Client, Server };
