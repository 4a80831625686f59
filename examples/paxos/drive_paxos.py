"""The library composable-paxos, driven by `synod.spec`. Each call returns the message to send."""

from paxos_node import describe_message, describe_state, find_receiver, start_node

from spectrace.testing import Driver, action, on


class Synod(Driver, spec="synod.spec", sizes={"nodes": 3, "rounds": 3}):
    # The messages show these variables, and `spectrace check` decides the property.
    not_checked = ("latest", "promises", "nacks", "heard", "decided_in", "Agreement")
    skip = ("refused Nack",)  # only the bound on the rounds refuses one

    def setup(self):
        names = self.sort("Node")
        self.nodes = {name: start_node(name, len(names)) for name in names}

    def send(self, message):
        if message is None:
            return
        receiver = find_receiver(message)
        if receiver is None:
            self.network.broadcast(message, sender=message.from_uid)
        else:
            self.network.send(receiver, message, sender=message.from_uid)

    @action
    def Begin(self, node):
        self.send(self.nodes[node].prepare())

    @action
    def Propose(self, node, v):
        self.send(self.nodes[node].propose_value(v))

    @on("Prepare", "Promise", "Nack", "Accept", "Accepted")
    def deliver(self, to, message):
        self.send(self.nodes[to].receive(message))

    def translate(self, message):
        return describe_message(message)

    def observe(self):
        states = {name: describe_state(node) for name, node in self.nodes.items()}
        return {
            variable: {name: state[variable] for name, state in states.items()}
            for variable in states[0]
        }
