"""Replicates a Python object with the shipped Raft: python bank.py FOLDER

For brevity all three nodes run in this process. Run it twice: the balances are still there.
"""

import asyncio
import sys
from collections import Counter
from contextlib import AsyncExitStack

import spectrace


class Bank:
    """The application. It knows nothing about replication."""

    def __init__(self):
        self.balances = Counter()

    def apply(self, command):
        match command:
            case ["deposit", account, amount]:
                self.balances[account] += amount
            case ["transfer", source, target, amount] if self.balances[source] >= amount:
                self.balances[source] -= amount
                self.balances[target] += amount
            case _:
                return "refused"
        return "done"


async def main(folder):
    banks = {name: Bank() for name in spectrace.prepare_cluster("raft", data=folder, nodes=3)}
    async with AsyncExitStack() as stack:
        nodes = [
            await stack.enter_async_context(spectrace.Node(folder, name, apply=bank.apply))
            for name, bank in banks.items()
        ]
        await nodes[0].submit(["deposit", "ann", 100], timeout=60)

        # Any node takes commands. Ann can afford only one of these, and all nodes agree on which.
        transfers = [node.submit(["transfer", "ann", "bob", 100], timeout=60) for node in nodes]
        print(sorted(await asyncio.gather(*transfers)))

        for node in nodes:
            await node.sync(timeout=60)
            print(node.name, dict(banks[node.name].balances))


if __name__ == "__main__":
    asyncio.run(main(sys.argv[1]))
