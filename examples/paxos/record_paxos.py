"""Records a run of composable-paxos on a network that loses, repeats and reorders messages.

python record_paxos.py run.ndjson
spectrace validate synod.spec run.ndjson --binding binding.toml
"""

import argparse
import json
import random
from pathlib import Path

from paxos_node import describe_message, describe_state, find_receiver, start_node

BEGIN_CHANCE = 0.04
PROPOSE_CHANCE = 0.05
COPIES = (0, 1, 1, 1, 1, 2)  # of a message that reach a receiver


def run_cluster(size, steps, rng):
    """Yields a line of the log for each step."""
    nodes = [start_node(name, size) for name in range(size)]
    in_flight = []
    for _ in range(steps):
        name = rng.randrange(size)
        if not in_flight or rng.random() < BEGIN_CHANCE:
            line = {"ev": "begin"}
            sent = nodes[name].prepare()
        elif rng.random() < PROPOSE_CHANCE:
            line = {"ev": "propose", "value": rng.choice("xy")}
            sent = nodes[name].propose_value(line["value"])
        else:
            name, message = in_flight.pop(rng.randrange(len(in_flight)))
            line = {"ev": "receive", "src": message.from_uid, "msg": describe_message(message)}
            sent = nodes[name].receive(message)
        line |= {"node": name, "post": describe_state(nodes[name]), "sent": []}
        if sent is not None:
            entry = {"msg": describe_message(sent)}
            receivers = range(size)
            if (receiver := find_receiver(sent)) is not None:
                entry["to"] = receiver
                receivers = [receiver]
            line["sent"].append(entry)
            if entry["msg"]["type"] != "Resolution":  # which is for the application
                for receiver in receivers:
                    in_flight += [(receiver, sent)] * rng.choice(COPIES)
        yield line


def main():
    parser = argparse.ArgumentParser(description="Records a run of composable-paxos.")
    parser.add_argument("out", type=Path)
    parser.add_argument("--nodes", type=int, default=3)
    parser.add_argument("--steps", type=int, default=400)
    parser.add_argument("--seed", type=int, default=0)
    args = parser.parse_args()
    with args.out.open("w") as out:
        for line in run_cluster(args.nodes, args.steps, random.Random(args.seed)):
            print(json.dumps(line), file=out)


if __name__ == "__main__":
    main()
