"""A node of the library composable-paxos, with its state and messages in the terms of `synod.spec`.

The library was written for Python 2, in which `None` is less than everything. `ProposalID` restores
that order, so its source runs unchanged.
"""

import composable_paxos as paxos

NO_BALLOT = (0, 0)


class ProposalID(paxos.ProposalID):
    def __lt__(self, other):
        return tuple(self) < tuple(other or NO_BALLOT)

    def __gt__(self, other):
        return tuple(self) > tuple(other or NO_BALLOT)

    def __le__(self, other):
        return not self > other

    def __ge__(self, other):
        return not self < other


paxos.ProposalID = ProposalID


def start_node(name, cluster_size):
    node = paxos.PaxosInstance(name, quorum_size=cluster_size // 2 + 1)
    node.highest_accepted_id = ProposalID(*NO_BALLOT)  # Python 3 cannot order two `None`s either
    return node


def to_ballot(proposal_id):
    return tuple(proposal_id or NO_BALLOT)


def describe_state(node):
    return {
        "promised": to_ballot(node.promised_id),
        "voted": to_ballot(node.accepted_id),
        "vote": node.accepted_value,
        "ballot": to_ballot(node.proposal_id),
        "highest": to_ballot(node.highest_proposal_id),
        "leader": node.leader,
        "proposal": node.proposed_value,
        "decision": node.final_value,
        "holders": sorted(node.final_acceptors or ()),
    }


def describe_message(message):
    kind = type(message).__name__
    if kind == "Resolution":
        return {"type": kind, "value": message.value}
    fields = {"type": kind, "ballot": to_ballot(message.proposal_id)}
    if kind == "Promise":
        fields["voted"] = to_ballot(message.last_accepted_id)
        fields["vote"] = message.last_accepted_value
    elif kind == "Nack":
        fields["promised"] = to_ballot(message.promised_proposal_id)
    elif kind in ("Accept", "Accepted"):
        fields["value"] = message.proposal_value
    return fields


def find_receiver(message):
    """The proposer that a message answers; None if it is for all nodes."""
    return getattr(message, "proposer_uid", None)
