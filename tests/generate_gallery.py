"""The generated part of docs/protocols.md, which tests/generate_docs.py writes.

The facts come from the specs, specs/proofs.toml and the runtime.
"""

from __future__ import annotations

import re
import tomllib

from support.shipped_proofs import shipped_proofs

from spectrace import load
from spectrace.core.base.spec_files import shipped_specs
from spectrace.core.spec.typed.model import Model
from spectrace_impl.local_instance import find_obstacles
from spectrace_impl.settings import read_run_file

# A spec belongs to the first topic whose pattern matches its whole name, or else to "Others".
TOPICS = {
    "Real systems and incidents": r"dynamodb_dns|etcd_raft|kafka_\w+|pysyncobj|zookeeper",
    "Consensus and replicated logs": r"(raft|epaxos)\w*|(\w+_)?(?<!article_)paxos|paxos_log"
    r"|paxos_progress|zab|viewstamped_replication|chandra_toueg|consensus|replicated_log",
    "Byzantine faults": r"bracha|byzantine_generals|pbft|tendermint\w*",
    "Replicated data": r"chain_replication|\w+_quorum|quorum_\w+|or_set|pacifica|primary_backup",
    "Transactions": r"\w+_commit|transaction|\w+_isolation",
    "Locks and leases": r"(lease|lock)_\w+|redlock|mutual_exclusion|peterson|ricart_agrawala",
    "Rings, channels and snapshots": r"alternating_bit|chandy_lamport|chang_roberts|chord|ewd840"
    r"|ring_election",
    "Sequential objects, for checking histories": r"(append_|deletable_)?register|counter|element_set"
    r"|fifo_queue|lifo_stack|mutex",
    "Sketches from articles": r"article_\w+",
    "Others": r"\w+",
}
CITATION = re.compile(r" \(([^()]*\d{4}[^()]*)\)")


def gallery() -> str:
    """A list of protocols for each topic."""
    models = [load(name) for name in shipped_specs()]
    lines = []
    for topic in TOPICS:
        lines += [f"## {topic}", ""]

        lines += [_format_protocol(model) for model in models if _find_topic(model) == topic]
        lines.append("")
    return "\n".join(lines)


def _find_topic(model: Model) -> str:
    return next(topic for topic, pattern in TOPICS.items() if re.fullmatch(pattern, model.name))


def _format_protocol(model: Model) -> str:
    name = model.name
    line = f"- [`{name}`](../specs/{name}/README.md): {CITATION.sub('', model.doc)}"
    marks = []
    if any(proof.spec == name and proof.any for proof in shipped_proofs()):
        marks.append("proved")
    if not find_obstacles(model):
        settings = tomllib.loads(read_run_file(model) or "")
        has_clients = settings.keys() & {"store", "operations", "requests"}
        marks.append("runs with clients" if has_clients else "runs")
    return f"{line} *({', '.join(marks)})*" if marks else line
